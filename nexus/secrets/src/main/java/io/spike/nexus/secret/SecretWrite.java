package io.spike.nexus.secret;

import io.spike.nexus.access.DeniedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.log.LogState;

/** A request to change a secret or its metadata. {@link WriteExecutor} runs it. */
sealed interface SecretWrite permits PutWrite, PatchWrite, TypedWrite, VersionChange, SecretRemoval, MetadataWrite {

  /** Adds the operation's name and its arguments, as the caller sent them. */
  void addToDigest(RequestDigest digest);

  /**
   * Derives the mutations. Has no side effects, because it runs again whenever the state turns out to be stale.
   *
   * @throws io.spike.nexus.call.Failure if the request is not valid in this state
   */
  WritePlan plan(WriteContext context) throws Exception;

  /** Enforces what the secret's attributes require in addition to the permission for the operation. */
  default void authorize(Call call, SecretState secret, LogState state) throws DeniedException, Failure {}

  /** Whether the first attempt may be planned on a lagging node, because the precondition covers everything that it depends on. */
  default boolean isOptimistic() {
    return false;
  }

  /** Whether planning needs the secret's versions, and not only its metadata. */
  default boolean readsVersions() {
    return true;
  }
}
