package io.spike.nexus.erasure;

import io.spike.nexus.duty.Duty;
import io.spike.nexus.duty.RunningDuty;
import io.spike.store.index.AuditIndex;
import java.time.Duration;

/** Gets expired and erased audit records out of the files of this node's index. Runs from construction to {@link #close()}. */
public final class IndexCompactionDuty implements AutoCloseable {

  private static final Duration SHORTEST = Duration.ofSeconds(1);

  private final RunningDuty running;

  /** Compacts at most once an {@code interval}. */
  public IndexCompactionDuty(AuditIndex index, Duration interval) {
    this.running = Duty.every("index-compaction", interval.compareTo(SHORTEST) < 0 ? SHORTEST : interval,
        index::dropRemoved).asHeavy().start();
  }

  @Override
  public void close() {
    running.stop();
  }
}
