package io.spike.store.rocks;

import org.jspecify.annotations.Nullable;
import org.rocksdb.CompactRangeOptions;

/** Lets another thread cancel one compaction, before or while it runs. Thread-safe. */
public final class Cancellation {

  private @Nullable CompactRangeOptions running;
  private boolean canceled;

  public synchronized void cancel() {
    canceled = true;
    if (running != null) {
      running.setCanceled(true);
    }
  }

  public synchronized boolean isCanceled() {
    return canceled;
  }

  /** @param options null before they are closed */
  synchronized void attach(@Nullable CompactRangeOptions options) {
    running = options;
    if (canceled) {
      cancel();
    }
  }
}
