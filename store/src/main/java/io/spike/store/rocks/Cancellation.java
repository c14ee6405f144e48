package io.spike.store.rocks;

import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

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

  /** Runs the compaction; a null bound is unbounded. Throws if it is canceled. */
  void compactRange(RocksDB db, ColumnFamilyHandle family, byte @Nullable [] from, byte @Nullable [] to,
      CompactRangeOptions options) throws RocksDBException {
    attach(options);
    try {
      db.compactRange(family, from, to, options);
    } finally {
      attach(null);
    }
  }

  private synchronized void attach(@Nullable CompactRangeOptions options) {
    running = options;
    if (options != null) {
      // Even if false: RocksDB watches the flag only if it was set before the compaction started.
      options.setCanceled(canceled);
    }
  }
}
