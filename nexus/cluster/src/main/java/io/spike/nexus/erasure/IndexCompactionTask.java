package io.spike.nexus.erasure;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.store.index.AuditIndex;
import java.time.Duration;

/**
 * Removes expired and erased audit records from this node's index files. Runs from construction to {@link #close()}.
 */
public final class IndexCompactionTask implements AutoCloseable {

  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  private final RunningTask running;

  /** Compacts at most once an {@code interval}. */
  public IndexCompactionTask(AuditIndex index, Duration interval) {
    this.running = PeriodicTask
        .every("index-compaction", interval.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : interval,
            index::purgeRemoved)
        .onPlatformThread().start();
  }

  @Override
  public void close() {
    running.stop();
  }
}
