package io.spike.api;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff: the delay doubles with each retry, up to a maximum. Jitter then multiplies it by a random factor,
 * so that callers that failed together do not retry together. Immutable; the caller counts its retries.
 *
 * @param initial the delay before the first retry
 * @param max the longest delay before jitter is applied
 * @param minFactor the lowest jitter factor
 * @param maxFactor the highest jitter factor
 */
public record Backoff(Duration initial, Duration max, double minFactor, double maxFactor) {

  /** Rejects negative delays and an empty jitter range. */
  public Backoff {
    if (initial.isNegative() || max.isNegative())
      throw new IllegalArgumentException("backoff delays must not be negative");
    if (!(minFactor >= 0 && minFactor <= maxFactor))
      throw new IllegalArgumentException("jitter factors must satisfy 0 <= minFactor <= maxFactor");
  }

  /** Creates a backoff without jitter. */
  public static Backoff of(Duration initial, Duration max) {
    return new Backoff(initial, max, 1, 1);
  }

  /** Returns a copy that multiplies each delay by a random factor in the given range. */
  public Backoff withJitter(double minFactor, double maxFactor) {
    return new Backoff(initial, max, minFactor, maxFactor);
  }

  /** Returns the delay before a retry; the first retry is number 0. */
  public Duration delay(long retry) {
    return delay(retry, ThreadLocalRandom.current());
  }

  /** Like {@link #delay(long)}, with the jitter drawn from {@code random}. */
  public Duration delay(long retry, RandomGenerator random) {
    // Floating point saturates where a shift would overflow.
    double nanos = Math.min(Math.scalb((double) initial.toNanos(), Math.clamp(retry, 0, Long.SIZE)),
        (double) max.toNanos());
    return Duration.ofNanos((long) (nanos * (minFactor + (maxFactor - minFactor) * random.nextDouble())));
  }
}
