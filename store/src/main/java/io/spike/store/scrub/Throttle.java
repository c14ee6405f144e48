package io.spike.store.scrub;

import java.util.concurrent.TimeUnit;

/** Rate-limits a reader, allowing bursts of one chunk. Not thread-safe. */
public final class Throttle {

  private final long bytesPerSecond;
  private final long limitNanos;
  private final long startNanos = System.nanoTime();
  private long bytesRead;

  /**
   * Starts now.
   *
   * @param bytesPerSecond maximum average rate
   * @param limitSeconds {@link #acquire} returns false after this time
   */
  public Throttle(long bytesPerSecond, long limitSeconds) {
    this.bytesPerSecond = bytesPerSecond;
    this.limitNanos = TimeUnit.SECONDS.toNanos(limitSeconds);
  }

  /** Records that {@code bytes} were read and waits until more are allowed; false if the time is up. */
  public boolean acquire(long bytes) throws InterruptedException {
    bytesRead += bytes;
    long dueNanos = (long) ((double) bytesRead / bytesPerSecond * TimeUnit.SECONDS.toNanos(1));
    long elapsedNanos = System.nanoTime() - startNanos;
    if (Math.max(dueNanos, elapsedNanos) > limitNanos) {
      return false;
    }
    TimeUnit.NANOSECONDS.sleep(dueNanos - elapsedNanos);
    return true;
  }
}
