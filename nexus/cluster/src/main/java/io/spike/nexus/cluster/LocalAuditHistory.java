package io.spike.nexus.cluster;

import io.spike.store.log.LogStore;
import io.spike.store.segment.StorageState;
import java.time.Duration;

/** Measures the audit segments on the nodes' disks. */
public final class LocalAuditHistory {

  private LocalAuditHistory() {}

  /** The log time from the oldest segment to now; zero without segments. */
  public static Duration period(LogStore log) {
    return log.segments().findSegment(log.storage().trimmedUpTo(), segment -> !segment.hasArchived())
        .map(segment -> Duration.ofNanos(Math.max(0, log.state().logTime() - log.latestTimeOf(segment.getFirst()))))
        .orElse(Duration.ZERO);
  }

  /** Segments exceed the limit briefly after each is packed, which does not count. */
  static boolean isFarOverLimit(StorageState storage) {
    return storage.isOverLimit() && storage.localBytes() - storage.sizeLimit() > storage.sizeLimit() / 4;
  }
}
