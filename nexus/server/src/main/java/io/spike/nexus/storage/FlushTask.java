package io.spike.nexus.storage;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Limits what a node must replay after a crash. RocksDB flushes by size, which for small writes is tens of
 * thousands of entries. Runs from construction to {@link #close()}.
 */
public final class FlushTask implements AutoCloseable {
  private static final long MAX_UNFLUSHED_ENTRIES = 2048;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration MERGE_INTERVAL = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  private final LogStore log;
  private final AtomicBoolean hasNewFiles = new AtomicBoolean();
  private final RunningTask flushing;
  private final RunningTask merging;
  private long flushedUpTo;

  /** @param hasRoom false while the disk is nearly full, since flushes cause compactions, which first take space */
  public FlushTask(LogStore log, BooleanSupplier hasRoom) {
    this.log = log;
    this.flushedUpTo = log.state().sequence();
    this.flushing = PeriodicTask.every("flush", POLL_INTERVAL, this::flush)
        .onlyWhen(() -> log.state().sequence() - flushedUpTo >= MAX_UNFLUSHED_ENTRIES && hasRoom.getAsBoolean())
        .afterFailure(RETRY_DELAY).onPlatformThread().start();
    // On its own thread, because a merge waits for other compactions.
    this.merging = PeriodicTask.every("merge-files", MERGE_INTERVAL, log::mergeSmallFiles)
        .onlyWhen(() -> hasNewFiles.getAndSet(false)).afterFailure(RETRY_DELAY).onPlatformThread().start();
  }

  private void flush() throws IOException {
    long applied = log.state().sequence();
    log.flush();
    flushedUpTo = applied;
    hasNewFiles.set(true);
  }

  @Override
  public void close() {
    flushing.stop();
    merging.stop();
  }
}
