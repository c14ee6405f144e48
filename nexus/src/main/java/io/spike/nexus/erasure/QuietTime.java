package io.spike.nexus.erasure;

import java.time.Duration;

/**
 * Delays the irreversible pruning of old data after the process starts or the log's clock jumps forward. Must track log
 * time on followers too, because a node may become leader right after a jump. Not thread-safe.
 */
final class QuietTime {

  private final long length;
  private long until;
  private long seen;

  /** Starts with a pause of this length; {@code nowNanos} is a {@link System#nanoTime} value. */
  QuietTime(Duration length, long now) {
    this.length = length.toNanos();
    this.until = now + this.length;
  }

  /** Whether the pause is in effect; {@code logTime} is 0 while there is no log. */
  boolean isActive(long logTime, long now) {
    if (seen != 0 && logTime - seen > length) {
      until = now + length;
    }
    seen = logTime;
    return until - now > 0;
  }
}
