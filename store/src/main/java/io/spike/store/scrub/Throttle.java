package io.spike.store.scrub;

import java.util.concurrent.TimeUnit;

/** Rate-limits a reader, allowing bursts of one chunk. Not thread-safe. */
public final class Throttle {

  private final long bytesPerSecond;
  private final long limitNanos;
  private final long began = System.nanoTime();
  private long read;

  /**
   * Starts now.
   *
   * @param bytesPerSecond maximum average rate
   * @param limitSeconds {@link #read} returns false after this time
   */
  public Throttle(long bytesPerSecond, long limitSeconds) {
    this.bytesPerSecond = bytesPerSecond;
    this.limitNanos = TimeUnit.SECONDS.toNanos(limitSeconds);
  }

  /** Records that {@code bytes} were read and waits until more are allowed; false if the time is up. */
  public boolean read(long bytes) throws InterruptedException {
    read += bytes;
    long due = (long) ((double) read / bytesPerSecond * TimeUnit.SECONDS.toNanos(1));
    long now = System.nanoTime() - began;
    if (Math.max(due, now) > limitNanos) {
      return false;
    }
    TimeUnit.NANOSECONDS.sleep(due - now);
    return true;
  }
}
