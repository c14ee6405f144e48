package io.spike.nexus.erasure;

import java.time.Duration;

/**
 * Delays the irreversible pruning of old data after the process starts or the log's clock jumps forward. Must track log
 * time on followers too, because a node may become leader right after a jump. Not thread-safe.
 */
public final class PruningDelay {

  private final long pauseNanos;
  private long endNanos;
  private long lastLogTime;

  /** Starts with a pause of this length; {@code nowNanos} is a {@link System#nanoTime} value. */
  public PruningDelay(Duration pause, long nowNanos) {
    this.pauseNanos = pause.toNanos();
    this.endNanos = nowNanos + this.pauseNanos;
  }

  /** Whether the pause is in effect; {@code logTime} is 0 while there is no log. */
  public boolean isActive(long logTime, long nowNanos) {
    if (lastLogTime != 0 && logTime - lastLogTime > pauseNanos) {
      endNanos = nowNanos + pauseNanos;
    }
    lastLogTime = logTime;
    return endNanos - nowNanos > 0;
  }
}
