package io.spike.dev;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Detects that the machine or VM was suspended. Timers stop meanwhile, so SVIDs expire without renewal. Not
 * thread-safe.
 */
final class SleepWatch {

  /** Larger than an ordinary clock correction. */
  private static final Duration MIN_SLEEP = Duration.ofSeconds(2);

  private final InstantSource clock;
  private final LongSupplier nanos;
  private long before;

  /** @param nanos a clock like {@link System#nanoTime}, which stops during suspend */
  SleepWatch(InstantSource clock, LongSupplier nanos) {
    this.clock = clock;
    this.nanos = nanos;
    before = clockOffset();
  }

  /** Whether the machine has slept since the last call. */
  boolean hasSlept() {
    long now = clockOffset();
    boolean slept = now - before > MIN_SLEEP.toMillis();
    before = now;
    return slept;
  }

  private long clockOffset() {
    return clock.millis() - nanos.getAsLong() / 1_000_000;
  }
}
