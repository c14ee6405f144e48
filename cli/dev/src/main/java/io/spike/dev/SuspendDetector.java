package io.spike.dev;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Detects that the machine or VM was suspended. Timers stop meanwhile, so SVIDs expire without renewal. Not
 * thread-safe.
 */
final class SuspendDetector {

  /** Larger than an ordinary clock correction. */
  private static final Duration MIN_SLEEP = Duration.ofSeconds(2);

  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private long previousOffsetMillis;

  /** @param nanoTime a clock like {@link System#nanoTime}, which stops during suspend */
  SuspendDetector(InstantSource clock, LongSupplier nanoTime) {
    this.clock = clock;
    this.nanoTime = nanoTime;
    previousOffsetMillis = clockOffset();
  }

  /** Whether the machine has slept since the last call. */
  boolean hasSlept() {
    long offsetMillis = clockOffset();
    boolean slept = offsetMillis - previousOffsetMillis > MIN_SLEEP.toMillis();
    previousOffsetMillis = offsetMillis;
    return slept;
  }

  private long clockOffset() {
    return clock.millis() - nanoTime.getAsLong() / 1_000_000;
  }
}
