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
final class RejectionBudget {

  static final int BURST = 60;
  static final Duration REFILL = Duration.ofMinutes(1);

  private final InstantSource clock;
  private final Map<Key, Bucket> buckets = new ConcurrentHashMap<>();

  private record Key(String issuer, boolean signed) {}

  private static final class Bucket {
    private Instant full = Instant.EPOCH;
    private Instant last = Instant.EPOCH;
    private long skipped;

    synchronized OptionalLong take(InstantSource clock) {
      Instant now = clock.instant();
      if (now.isBefore(last)) {
        // Setting the clock back must not use up the budget.
        full = full.minus(Duration.between(now, last));
      }
      last = now;
      Instant next = (full.isAfter(now) ? full : now).plus(REFILL);
      if (next.isAfter(now.plus(REFILL.multipliedBy(BURST)))) {
        skipped++;
        return OptionalLong.empty();
      }
      long before = skipped;
      full = next;
      skipped = 0;
      return OptionalLong.of(before);
    }
  }

  RejectionBudget(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Takes one record from the budget of an existing issuer.
   *
   * @return how many rejections were skipped since the last record; empty if this one must be skipped too
   */
  OptionalLong take(String issuer, boolean signed) {
    return buckets.computeIfAbsent(new Key(issuer, signed), _ -> new Bucket()).take(clock);
  }
}
