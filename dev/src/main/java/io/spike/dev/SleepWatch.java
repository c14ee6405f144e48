package io.spike.dev;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * Notices that the machine has slept, or that its virtual machine was suspended. Timers do not count that time, so that identities
 * expire unrenewed. For one thread.
 */
final class SleepWatch {

  /** More than any correction of a clock that matters to nobody. */
  private static final Duration NAP = Duration.ofSeconds(2);

  private final InstantSource clock;
  private final LongSupplier nanos;
  private long before;

  /** @param nanos a clock like {@link System#nanoTime}, which stands still meanwhile */
  SleepWatch(InstantSource clock, LongSupplier nanos) {
    this.clock = clock;
    this.nanos = nanos;
    before = ahead();
  }

  /** Whether the machine has slept since the last call. */
  boolean hasSlept() {
    long now = ahead();
    boolean slept = now - before > NAP.toMillis();
    before = now;
    return slept;
  }

  private long ahead() {
    return clock.millis() - nanos.getAsLong() / 1_000_000;
  }
}
