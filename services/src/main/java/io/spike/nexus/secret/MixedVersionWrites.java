package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.FALLBACK;
import static io.spike.nexus.secret.VersionSelection.NEWEST;

import io.spike.api.Reason;
import io.spike.nexus.access.Credential;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.WriteExecutor.Request;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.RecordedRequest;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Keeps secret writes compatible with older nodes during a rolling upgrade, while the cluster is below
 * {@link FeatureLevel#PRECONDITIONS}. There, commands carry their own expected versions, and the fingerprint (the hash
 * by which a retry is recognized) covers the first mutation instead of the request. Proposals have the form that older
 * nodes give them, so that a node of any version recognizes a retry.
 */
final class MixedVersionWrites {

  private final EventStore store;
  private final LogWriter writer;
  private final MetadataReader metadata;

  MixedVersionWrites(EventStore store, LogWriter writer, MetadataReader metadata) {
    this.store = store;
    this.writer = writer;
    this.metadata = metadata;
  }

  boolean isActive() {
    return isBelowFeatureLevel(FeatureLevel.PRECONDITIONS);
  }

  private boolean isBelowFeatureLevel(int level) {
    return store.state().requireCluster().featureLevel() < level;
  }

  /** The log cannot check yet that a token was not revoked, or that an expected version was not removed. */
  boolean requiresCatchUp(Request request) {
    return isActive() && (request.call().principal().credential().method() == Credential.Method.TOKEN
        || (request.write() instanceof PutWrite put && put.cas().orElse(0) != 0));
  }

  List<Mutation> mutations(Request request, SecretState secret, WritePlan plan) throws Exception {
    WriteContext context = request.context().apply(secret);
    List<Mutation> mutations = new ArrayList<>(plan.mutations());
    mutations.set(0, firstMutation(request, context, plan));
    boolean isTyped = request.write() instanceof TypedWrite;
    // Rewriting unchanged metadata is the only way to require that it is still the same. A typed write's values must get its
    // attributes, and an undelete can renew an expired version by changing only the metadata.
    boolean replacesExpired = plan.dependsOnVersions() && context.selection() != NEWEST
        && secret.fallbackVersionNumber() != secret.selectedVersionNumber(FALLBACK);
    if ((isTyped || replacesExpired) && !writesMetadata(mutations)) {
      mutations.add(context.newMetadata(secret.metadata()));
    }
    if (isTyped) {
      // Older nodes would keep the attributes, but not enforce them.
      writer.awaitFeatureLevel(FeatureLevel.SECRET_ATTRIBUTES, request.call().deadline());
    }
    if (isBelowFeatureLevel(FeatureLevel.EXPECTED_VERSIONS)
        && (writesMetadata(mutations) || (plan.dependsOnVersions() && context.selection() == NEWEST))) {
      throw Failure.notReady(Reason.LAGGING, "some nodes run a version that does not support secret metadata or write "
          + "preconditions; finish the upgrade");
    }
    return mutations;
  }

  private static boolean writesMetadata(List<Mutation> mutations) {
    return mutations.getLast().command() instanceof MetadataCommand;
  }

  private Mutation firstMutation(Request request, WriteContext context, WritePlan plan) {
    Mutation first = plan.mutations().getFirst();
    if (!plan.dependsOnVersions() || !(first.command() instanceof SecretCommand command)) {
      return first;
    }
    SecretCommand conditional = withVersionCondition(command, context.selection(), context.secret());
    // A patch's fingerprint covers values that it did not send, so a recognized retry would confirm a guess at them.
    return request.write() instanceof PatchWrite
        && !ValueAccess.mayRead(request.call(), context.secret(), store.state())
            ? Mutation.unrepeatable(first.path(), conditional, first.content())
            : Mutation.of(first.path(), conditional, first.content());
  }

  private static SecretCommand withVersionCondition(SecretCommand command, VersionSelection selection,
      SecretState secret) {
    long current = secret.selectedVersionNumber(FALLBACK);
    if (selection != NEWEST) {
      return command instanceof SecretCommand.WriteSecret write
          ? new SecretCommand.WriteSecret(OptionalLong.of(current), write.maxVersions())
          : new SecretCommand.IfCurrent(current, command);
    }
    Secret stored = secret.stored();
    long highest = stored == null ? 0 : stored.highest();
    SecretCommand ifNewest = new SecretCommand.IfNewest(highest, command);
    // The newest version stays the newest when it is deleted, destroyed or removed, so check that it is still current too.
    return highest != 0 && highest == current ? new SecretCommand.IfCurrent(highest, ifNewest) : ifNewest;
  }

  /** Whether the request repeats one that committed in this form. That can be shortly before the feature level rose. */
  boolean isRetry(Request request, RecordedRequest earlier) throws Exception {
    long first = earlier.outcome().sequence();
    SecretState before = secretAt(request, first - 1).withTime(earlier.outcome().logTime());
    SecretState after = secretAt(request, first + earlier.outcome().versions().size() - 1);
    // The fingerprint does not cover attributes that were written together with values.
    if (request.write() instanceof TypedWrite typed && !after.attributes().equals(typed.attributes())) {
      return false;
    }
    WriteContext context = request.context().apply(before);
    try (WritePlan plan = request.write().plan(context)) {
      if (plan.mutations().isEmpty()) {
        return request.write() instanceof PatchWrite patch && isContainedInVersion(request, patch, after, first);
      }
      Mutation mutation = firstMutation(request, context, plan);
      return earlier.matchesFirstMutation(mutation)
          || (store.metadata().sequence(request.tenant(), mutation.path(), first) == first
              && mutation.command() instanceof MetadataCommand
              && isApplied(request.write(), metadata.metadataAt(first)));
    } catch (Failure _) {
      // The earlier request succeeded in this state, so it was a different one.
      return false;
    }
  }

  private SecretState secretAt(Request request, long sequence) {
    return metadata.asOf(store.history().asOf(sequence), null).secret(request.tenant(), request.path());
  }

  /**
   * Whether the patch would not change the version that entry {@code sequence} wrote. This recognizes a retry after the
   * patched version was destroyed, but also confirms a guess at the values.
   */
  private boolean isContainedInVersion(Request request, PatchWrite write, SecretState secret, long sequence)
      throws Exception {
    if (!ValueAccess.mayRead(request.call(), metadata.latest().secret(request.tenant(), request.path()),
        store.state())) {
      return false;
    }
    try (SecretValue written = secret.version(CURRENT, 0).map(SecretState.Version::stored)
        .filter(version -> version.sequence() == sequence).flatMap(request.context().apply(secret).valueReader())
        .orElse(null)) {
      if (written == null) {
        return false;
      }
      byte[] patched = write.patch().apply(written.json());
      boolean unchanged = MessageDigest.isEqual(patched, written.json());
      Crypto.wipe(patched);
      return unchanged;
    }
  }

  /** A metadata record has a timestamp, so its fingerprint cannot be reproduced. */
  private static boolean isApplied(SecretWrite write, MetadataFields written) throws Failure {
    return switch (write) {
      case MetadataWrite update -> update.update().apply(written).equals(written);
      case TypedWrite typed -> written.attributes().equals(typed.attributes());
      default -> false;
    };
  }
}
