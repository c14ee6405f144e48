package io.spike.nexus.backup;

import io.spike.api.Backoff;
import io.spike.nexus.task.PeriodicTask;
import io.spike.store.crypto.SealedException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Exponential backoff for expensive work: the pause doubles after each consecutive failure. Not thread-safe. */
final class RetrySchedule {

  private final Backoff backoff;
  private final LongSupplier nanos;
  private long retries;
  private long next;
  private @Nullable Exception failure;

  /**
   * @param max the maximum pause
   * @param nanos a clock like {@link System#nanoTime}
   */
  RetrySchedule(Duration first, Duration max, LongSupplier nanos) {
    this.backoff = Backoff.of(first, max);
    this.nanos = nanos;
  }

  /** Runs the work. During a backoff pause, rethrows the last failure instead. */
  void run(PeriodicTask.Work work) throws Exception {
    if (failure != null && nanos.getAsLong() - next < 0) {
      throw failure;
    }
    try {
      work.run();
      failure = null;
      retries = 0;
    } catch (InterruptedException | SealedException e) {
      throw e;
    } catch (Exception e) {
      failure = e;
      next = nanos.getAsLong() + backoff.delay(retries++).toNanos();
      throw e;
    }
  }
}
