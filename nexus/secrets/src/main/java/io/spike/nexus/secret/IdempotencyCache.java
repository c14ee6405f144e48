package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.raft.model.UnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Remembers writes whose outcome is unknown. Vault's clients retry without a request ID, so both attempts could create
 * a version. Until the outcome is known, an identical write by the same caller reuses the first attempt's request ID,
 * which the log applies at most once. Held only in this node's memory; thread-safe.
 */
final class IdempotencyCache {

  /** Clients try for some seconds. */
  private static final Duration RETENTION = Duration.ofMinutes(1);
  private static final int MAX_ENTRIES = 10_000;

  private final InstantSource clock;
  private final Map<String, Pending> pendingByDigest = new LinkedHashMap<>();

  IdempotencyCache(InstantSource clock) {
    this.clock = clock;
  }

  private record Pending(String requestId, Instant expiresAt) {}

  /** A write that can be sent under any request ID. */
  @FunctionalInterface
  interface Write<T> {
    T send(String requestId) throws Exception;
  }

  /** Examines the result of a write. */
  @FunctionalInterface
  interface Check<T> {
    boolean test(T result) throws Exception;
  }

  /**
   * Runs {@code write}.
   *
   * @param digest of the caller and the request; equal for identical requests
   * @param requestId the ID to use unless this is a retry
   * @param isValid whether the earlier attempt's result is valid for this request. If not, or if the log cannot match
   *     that attempt, the write is sent under {@code requestId}
   */
  <T> T executeOnce(byte[] digest, String requestId, Write<T> write, Check<T> isValid) throws Exception {
    String key = HexFormat.of().formatHex(digest);
    Optional<String> earlierRequestId = pendingRequestId(key).filter(id -> !id.equals(requestId));
    if (earlierRequestId.isPresent()) {
      try {
        T result = send(key, earlierRequestId.get(), write);
        if (isValid.test(result)) {
          return result;
        }
      } catch (Failure e) {
        if (!e.equals(Failure.REQUEST_REUSED)) {
          throw e;
        }
      }
    }
    return send(key, requestId, write);
  }

  private <T> T send(String key, String requestId, Write<T> write) throws Exception {
    try {
      T result = write.send(requestId);
      forget(key, requestId);
      return result;
    } catch (UnavailableException e) {
      if (e.outcomeUnknown()) {
        remember(key, requestId);
      }
      throw e;
    } catch (TimeoutException e) {
      remember(key, requestId);
      throw e;
    } catch (Failure e) {
      // The outcome is now known, so the next identical request is a new write.
      forget(key, requestId);
      throw e;
    }
  }

  private synchronized Optional<String> pendingRequestId(String key) {
    return Optional.ofNullable(pendingByDigest.get(key)).filter(write -> !write.expiresAt.isBefore(clock.instant()))
        .map(Pending::requestId);
  }

  private synchronized void forget(String key, String requestId) {
    pendingByDigest.computeIfPresent(key, (_, write) -> write.requestId.equals(requestId) ? null : write);
  }

  private synchronized void remember(String key, String requestId) {
    // Reinsert, so that the most recent entry is evicted last.
    pendingByDigest.remove(key);
    if (pendingByDigest.size() >= MAX_ENTRIES) {
      pendingByDigest.remove(pendingByDigest.keySet().iterator().next());
    }
    pendingByDigest.put(key, new Pending(requestId, clock.instant().plus(RETENTION)));
  }
}
