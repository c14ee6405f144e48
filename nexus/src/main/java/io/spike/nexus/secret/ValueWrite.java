package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.NEWEST;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.secret.IdempotencyCache.Attempt;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * One request that writes a new version, whole or as a patch.
 *
 * @param cas the version that the caller expects {@code selection} to select, 0 for none; empty for any
 * @param standardMaxVersions how many versions a new secret keeps unless its metadata says otherwise
 */
record ValueWrite(SecretLog log, VersionSelection selection, OptionalLong cas, IdempotencyCache retries,
    KeyNames keys, int standardMaxVersions) {

  /** Writes {@code json}, which the caller wipes. Returns the version as it was written, possibly before this node has applied it. */
  Result<Secret.Version> put(byte[] json) throws Exception {
    return once(new Attempt(log.call().requestId(), cas), json, attempt -> {
      while (true) {
        SecretState secret = stateForPut();
        requireCas(secret);
        if (selection == NEWEST && cas.orElse(0) != 0 && cas.getAsLong() <= secret.metadata().removed()) {
          throw Failure.conflict(secret.head(NEWEST));
        }
        try {
          return append(attempt, json, secret, true);
        } catch (Failure e) {
          requireRetryable(e);
        }
      }
    });
  }

  /** This node may lag, so it catches up before it refuses a write or relies on something that the log will not check. */
  private SecretState stateForPut() throws Exception {
    SecretState known = selection == CURRENT ? log.metadata().latest().settings(log.tenant(), log.path()) : log.state();
    boolean sufficient = cas.isEmpty()
        ? !known.casRequired()
        : selection == CURRENT || cas.getAsLong() == 0 || cas.getAsLong() == known.head(CURRENT);
    return sufficient ? known : log.confirmedState();
  }

  /**
   * Patches the selected version. This node must have caught up.
   *
   * @param mayRead whether the caller may read the secret. A retry is recognized by the values that it produces, so recognizing one for any
   *     other caller would let it guess them
   * @return empty if the selected version is not readable; nothing is written then
   */
  Optional<Result<Secret.Version>> patch(Patch patch, boolean mayRead) throws Exception {
    while (true) {
      // Read first, so that an earlier attempt cannot be mistaken for another caller's change.
      SecretState secret = log.state();
      if (mayRead && log.firstEntry().isPresent()) {
        return Optional.of(retriedPatch(patch).orElseThrow(() -> Failure.REQUEST_REUSED));
      }
      try {
        return patch(patch, secret, mayRead);
      } catch (RefusedException e) {
        if (!mayRead || !log.mayBeRetry(e)) {
          throw e;
        }
      } catch (Failure e) {
        requireRetryable(e);
      }
    }
  }

  /** The log recognizes a retry by its values, so patch the version that the first attempt patched. */
  private Optional<Result<Secret.Version>> retriedPatch(Patch patch) throws Exception {
    Optional<Result<Secret.Version>> recognized = patch(patch, log.stateBeforeThisRequest(), true);
    if (recognized.isPresent()) {
      return recognized;
    }
    // That version has been destroyed since. The retry can still succeed if it would change nothing.
    try (SecretValue latest = value(log.state(), 0).orElse(null)) {
      if (latest == null) {
        return Optional.empty();
      }
      byte[] json = patch.on(latest.json());
      boolean unchanged = MessageDigest.isEqual(json, latest.json());
      Crypto.wipe(json);
      return unchanged ? Optional.of(new Result<>(latest.version(), log.store().state().position())) : Optional.empty();
    }
  }

  private Optional<Result<Secret.Version>> patch(Patch patch, SecretState secret, boolean mayRead) throws Exception {
    requireCas(secret);
    long head = secret.head(selection);
    long expected = cas.orElse(head);
    // A number below the newest never becomes the newest again, so the log can only refuse it or recognize a retry.
    long number = selection == NEWEST ? Math.max(expected, head) : expected;
    Optional<SecretValue> found = number == 0 ? Optional.empty() : value(secret, number);
    if (found.isEmpty()) {
      if (expected == head || (head == 0 && selection == NEWEST)
          || (expected == secret.current() && selection == CURRENT)) {
        return Optional.empty();
      }
      throw Failure.conflict(head);
    }
    try (SecretValue base = found.get()) {
      byte[] json = patch.on(base.json());
      Attempt first = new Attempt(log.call().requestId(), OptionalLong.of(expected));
      try {
        return Optional.of(mayRead
            ? once(first, json, next -> append(next, json, secret, true))
            : append(first, json, secret, false));
      } finally {
        Crypto.wipe(json);
      }
    }
  }

  private Optional<SecretValue> value(SecretState secret, long number) {
    return secret.version(selection, number).filter(SecretState.Version::readable)
        .flatMap(version -> SecretValue.read(log.store(), version.stored()));
  }

  private void requireCas(SecretState secret) throws Failure {
    if (cas.isEmpty() && secret.casRequired()) {
      throw SecretService.CAS_REQUIRED;
    }
  }

  /** A conflict is final only if the caller's own expectation fails; otherwise this node built the precondition from an older state. */
  private void requireRetryable(Failure e) throws Failure {
    if (!SecretLog.isConflict(e)
        || (cas.isPresent() && (selection == CURRENT || cas.getAsLong() != log.state().head(NEWEST)))) {
      throw e;
    }
  }

  /** @param repeatable whether the caller may know {@code json}, so that a retry may be recognized */
  private Result<Secret.Version> append(Attempt attempt, byte[] json, SecretState secret, boolean repeatable)
      throws Exception {
    keys.requireValid(secret.attributes().type(), json);
    SecretLog.Conditional<Outcome.Accepted> proposal = (expected, guard) -> log.submit(attempt.requestId(),
        Stream.concat(Stream.of(repeatable
            ? Mutation.of(log.path(), command(secret, expected), json)
            : Mutation.unrepeatable(log.path(), command(secret, expected), json)), guard.stream()).toList());
    Outcome.Accepted made = selection == CURRENT
        ? log.ifCurrent(attempt.cas(), proposal)
        : proposal.expecting(attempt.cas(), List.of());
    return new Result<>(new Secret.Version(made.versions().getFirst(), made.sequence(), made.logTime(), 0, 0),
        new LogPosition(made.clusterEpoch(), made.sequence() + made.versions().size() - 1));
  }

  private SecretCommand command(SecretState secret, OptionalLong expected) throws Failure {
    if (selection == CURRENT || expected.isEmpty()) {
      return secret.writeCommand(expected, standardMaxVersions);
    }
    log.requirePreconditions();
    Secret stored = secret.stored();
    // Version numbers continue after a secret is removed, so "no version" means none since then.
    long highest = expected.getAsLong() == 0 && stored != null
        ? Math.min(stored.highest(), secret.metadata().removed())
        : expected.getAsLong();
    SecretCommand write = new SecretCommand.IfNewest(highest,
        secret.writeCommand(OptionalLong.empty(), standardMaxVersions));
    // The newest version stays the newest when it is deleted, destroyed or removed, so check that it is still current too.
    return highest != 0 && highest == secret.head(CURRENT) ? new SecretCommand.IfCurrent(highest, write) : write;
  }

  /** KV clients retry without a request ID, so their retries are recognized by content. Other clients send one, which the log checks. */
  private Result<Secret.Version> once(Attempt first, byte[] json, IdempotencyCache.Write<Result<Secret.Version>> write)
      throws Exception {
    if (selection == CURRENT) {
      return write.as(first);
    }
    // A patch expects a version even if its caller names none, so it must not be taken for a put.
    String request = log.tenant() + " " + cas + " " + first.cas().isPresent();
    return retries.once(first, write, made -> {
      log.await(made.position().sequence());
      return isStillValid(made.value().number());
    }, log.call().principal().toString().getBytes(UTF_8), log.path().getBytes(UTF_8), request.getBytes(UTF_8), json);
  }

  /**
   * After another write or a delete, an identical request may be a new one that wants the old values back. One with check-and-set cannot
   * be, even if newer versions have displaced the one that it wrote.
   */
  private boolean isStillValid(long written) {
    SecretState secret = log.state();
    return written > secret.metadata().removed()
        && secret.version(NEWEST, written).map(SecretState.Version::readable).orElse(true)
        && (cas.isPresent() || written == secret.head(NEWEST));
  }
}
