package io.spike.raft.write;

import java.time.Duration;
import java.time.Instant;

/** A point on the monotonic clock, unaffected by changes of wall time. Immutable. */
public record Deadline(long nanos) {

  /** Further away than any caller waits; keeps the arithmetic from overflowing. */
  private static final Duration MAX_DURATION = Duration.ofDays(1);

  public static Deadline in(Duration duration) {
    Duration bounded = duration.compareTo(MAX_DURATION) > 0 ? MAX_DURATION : duration;
    return new Deadline(System.nanoTime() + bounded.toNanos());
  }

  /** Converts an instant using the current wall clock. */
  public static Deadline at(Instant instant) {
    return in(Duration.between(Instant.now(), instant));
  }

  public boolean hasPassed() {
    return remainingNanos() <= 0;
  }

  /** Nanoseconds left, negative afterwards. */
  public long remainingNanos() {
    return nanos - System.nanoTime();
  }

  /** The shorter of the remaining time and {@code limit}. */
  public Duration remainingAtMost(Duration limit) {
    Duration left = Duration.ofNanos(Math.max(0, remainingNanos()));
    return left.compareTo(limit) < 0 ? left : limit;
  }
}
