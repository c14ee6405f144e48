package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.nexus.log.RefusedException;
import io.spike.raft.model.UnavailableException;
import io.spike.store.crypto.Crypto;
import io.spike.store.proposal.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;

/**
 * Remembers writes whose outcome is unknown. Vault's clients retry without a request ID, so both attempts could create
 * a version. Until the outcome is known, an identical write by the same caller reuses the first attempt's request ID,
 * which the log applies at most once. Held only in this node's memory; thread-safe.
 */
final class IdempotencyCache {

  /** Clients try for some seconds. */
  private static final Duration KEPT = Duration.ofMinutes(1);
  private static final int MAX = 10_000;

  private final InstantSource clock;
  private final Map<String, Unsure> writes = new LinkedHashMap<>();

  IdempotencyCache(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Identifies a write in the log.
   *
   * @param requestId the idempotency key
   * @param cas the expected newest version, 0 for none; empty for no check
   */
  record Attempt(String requestId, OptionalLong cas) {}

  private record Unsure(Attempt attempt, Instant until) {}

  /** A write, sent as one attempt or another. */
  @FunctionalInterface
  interface Write<T> {
    T as(Attempt attempt) throws Exception;
  }

  /** Examines the result of a write. */
  @FunctionalInterface
  interface Check<T> {
    boolean test(T result) throws Exception;
  }

  /**
   * Runs {@code write}.
   *
   * @param own the attempt to use unless this is a retry
   * @param stands whether the earlier attempt's result is valid for this request. If not, or if the log can no longer
   *     match that attempt because its values were removed, the write is sent as {@code own}
   * @param parts the caller, path and content; equal for identical requests
   */
  <T> T once(Attempt own, Write<T> write, Check<T> stands, byte[]... parts) throws Exception {
    String what = HexFormat.of().formatHex(digest(parts));
    Optional<Attempt> first = earlier(what).filter(attempt -> !attempt.equals(own));
    if (first.isPresent()) {
      try {
        T made = sent(what, first.get(), write);
        if (stands.test(made)) {
          return made;
        }
      } catch (RefusedException e) {
        if (!(e.refusal() instanceof Refusal.RequestReused)) {
          throw e;
        }
        forget(what, first.get());
      }
    }
    return sent(what, own, write);
  }

  private <T> T sent(String what, Attempt attempt, Write<T> write) throws Exception {
    try {
      T made = write.as(attempt);
      forget(what, attempt);
      return made;
    } catch (UnavailableException e) {
      if (e.outcomeUnknown()) {
        keep(what, attempt);
      }
      throw e;
    } catch (TimeoutException e) {
      keep(what, attempt);
      throw e;
    } catch (Failure e) {
      // The outcome is now known, so the next identical request is a new write.
      forget(what, attempt);
      throw e;
    }
  }

  private static byte[] digest(byte[]... parts) {
    byte[][] digests = new byte[parts.length][];
    for (int i = 0; i < parts.length; i++) {
      digests[i] = Crypto.sha256(parts[i]);
    }
    return Crypto.sha256(digests);
  }

  private synchronized Optional<Attempt> earlier(String what) {
    return Optional.ofNullable(writes.get(what)).filter(unsure -> !unsure.until.isBefore(clock.instant()))
        .map(Unsure::attempt);
  }

  private synchronized void forget(String what, Attempt attempt) {
    writes.computeIfPresent(what, (_, unsure) -> unsure.attempt.equals(attempt) ? null : unsure);
  }

  private synchronized void keep(String what, Attempt attempt) {
    // Reinsert, so that the most recent entry is evicted last.
    writes.remove(what);
    if (writes.size() >= MAX) {
      writes.remove(writes.keySet().iterator().next());
    }
    writes.put(what, new Unsure(attempt, clock.instant().plus(KEPT)));
  }
}
