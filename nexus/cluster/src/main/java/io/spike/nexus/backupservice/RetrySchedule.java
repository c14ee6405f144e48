package io.spike.nexus.backupservice;

import io.spike.api.Backoff;
import io.spike.nexus.task.PeriodicTask;
import io.spike.store.crypto.SealedException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Exponential backoff for expensive work: the pause doubles after each consecutive failure. Not thread-safe. */
final class RetrySchedule {

  private final Backoff backoff;
  private final LongSupplier nanoClock;
  private long retries;
  private long nextAttemptNanos;
  private @Nullable Exception lastFailure;

  /**
   * @param maxPause the maximum pause
   * @param nanoClock a clock like {@link System#nanoTime}
   */
  RetrySchedule(Duration initialPause, Duration maxPause, LongSupplier nanoClock) {
    this.backoff = Backoff.of(initialPause, maxPause);
    this.nanoClock = nanoClock;
  }

  /** Runs the work. During a backoff pause, rethrows the last failure instead. */
  void run(PeriodicTask.Work work) throws Exception {
    if (lastFailure != null && nanoClock.getAsLong() - nextAttemptNanos < 0) {
      throw lastFailure;
    }
    try {
      work.run();
      lastFailure = null;
      retries = 0;
    } catch (InterruptedException | SealedException e) {
      throw e;
    } catch (Exception e) {
      lastFailure = e;
      nextAttemptNanos = nanoClock.getAsLong() + backoff.delay(retries++).toNanos();
      throw e;
    }
  }
}
