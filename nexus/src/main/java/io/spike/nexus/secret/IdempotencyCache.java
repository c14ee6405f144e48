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
 * Writes of which nobody could say whether they took effect. Vault's clients send such a request again and do not say that it is the same,
 * so both might become a version. Here the next equal writes of the same caller go on as the first, for which the log has one outcome, until
 * that is known. This node's memory alone; thread-safe.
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
   * What the log knows a write by.
   *
   * @param requestId under which it takes effect once
   * @param cas the newest version that it expects, 0 for none; empty: any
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
   * Does {@code write}.
   *
   * @param own what it is sent as unless it is a repetition
   * @param stands whether what a repetition made is an answer to it; else it is sent as {@code own} after all, also where the log has
   *     forgotten what the first was, since its values are gone
   * @param parts who writes what and where: equal for equal requests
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
      // The log has decided, so the outcome is known: what comes now is another write.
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
    // What was kept last goes last.
    writes.remove(what);
    if (writes.size() >= MAX) {
      writes.remove(writes.keySet().iterator().next());
    }
    writes.put(what, new Unsure(attempt, clock.instant().plus(KEPT)));
  }
}
