package io.spike.nexus.auth;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits how many rejected logins a node records. Anyone who reaches the token listener can cause one, and log entries
 * are permanent. Each issuer has two budgets, so that forged JWTs cannot crowd out those that it really signed.
 * Thread-safe.
 */
final class RejectedLoginAuditLimiter {

  static final int BURST = 60;
  static final Duration REFILL_INTERVAL = Duration.ofMinutes(1);

  private final InstantSource clock;
  private final Map<Key, Bucket> buckets = new ConcurrentHashMap<>();

  private record Key(String issuer, boolean hasValidSignature) {}

  private static final class Bucket {
    private Instant fullAt = Instant.EPOCH;
    private Instant lastAttemptAt = Instant.EPOCH;
    private long skippedCount;

    synchronized OptionalLong tryAcquire(InstantSource clock) {
      Instant now = clock.instant();
      if (now.isBefore(lastAttemptAt)) {
        // Setting the clock back must not use up the budget.
        fullAt = fullAt.minus(Duration.between(now, lastAttemptAt));
      }
      lastAttemptAt = now;
      Instant nextFullAt = (fullAt.isAfter(now) ? fullAt : now).plus(REFILL_INTERVAL);
      if (nextFullAt.isAfter(now.plus(REFILL_INTERVAL.multipliedBy(BURST)))) {
        skippedCount++;
        return OptionalLong.empty();
      }
      long previouslySkipped = skippedCount;
      fullAt = nextFullAt;
      skippedCount = 0;
      return OptionalLong.of(previouslySkipped);
    }
  }

  RejectedLoginAuditLimiter(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Takes one record from the budget of an existing issuer.
   *
   * @return how many rejections were skipped since the last record; empty if this one must be skipped too
   */
  OptionalLong tryAcquire(String issuer, boolean hasValidSignature) {
    return buckets.computeIfAbsent(new Key(issuer, hasValidSignature), _ -> new Bucket()).tryAcquire(clock);
  }
}
