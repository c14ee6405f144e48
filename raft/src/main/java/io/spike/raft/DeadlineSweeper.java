package io.spike.raft;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Checks deadlines at short intervals, but only while requests are pending. A timer per request would cost a thread
 * wake-up each, and a permanent one would keep waking an idle node. Thread-safe.
 */
final class DeadlineSweeper {

  private static final Duration INTERVAL = Duration.ofMillis(20);

  private final ScheduledExecutorService timer;
  private final BooleanSupplier sweep;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** @param sweep fails the expired requests, and returns whether any request is still pending */
  DeadlineSweeper(ScheduledExecutorService timer, BooleanSupplier sweep) {
    this.timer = timer;
    this.sweep = sweep;
  }

  /** Call after a new request has become visible to the sweep. */
  void schedule() {
    if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
      timer.schedule(this::run, INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void run() {
    // Cleared first, so that a request that this sweep misses schedules the next one.
    scheduled.set(false);
    if (sweep.getAsBoolean()) {
      schedule();
    }
  }
}
