package io.spike.nexus.backup;

import io.spike.api.Backoff;
import io.spike.nexus.task.PeriodicTask;
import io.spike.store.SealedException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Work that costs much, and so is tried again after twice the pause each time that it fails in a row. For one thread. */
final class RetrySchedule {

  private final Backoff backoff;
  private final LongSupplier nanos;
  private long retries;
  private long next;
  private @Nullable Exception failure;

  /**
   * Has failed at nothing yet.
   *
   * @param longest no pause is longer
   * @param nanos counts as {@link System#nanoTime} does
   */
  RetrySchedule(Duration first, Duration longest, LongSupplier nanos) {
    this.backoff = Backoff.of(first, longest);
    this.nanos = nanos;
  }

  /** Does the work; during the pause after a failure it does nothing, and throws that again. */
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
