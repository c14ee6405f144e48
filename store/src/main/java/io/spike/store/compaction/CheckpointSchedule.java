package io.spike.store.compaction;

import io.spike.store.checkpoint.CheckpointDecider;
import io.spike.store.cluster.Cluster;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogStore;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.segment.StorageState;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * When the leader signs the log. Each checkpoint leaves permanent hashes in a compacted log, so one that would cover only
 * audit entries is deferred until a caller needs it. Thread-safe.
 */
public record CheckpointSchedule(LogStore log) {

  public static final Duration MIN_INTERVAL = Duration.ofNanos(CheckpointDecider.MIN_INTERVAL_NANOS);
  static final Duration MAX_INTERVAL = Duration.ofSeconds(15);
  static final int MAX_DEFERRED_ENTRIES = 256;

  public boolean isDeferring() {
    Cluster cluster = log.state().cluster();
    return cluster != null && CheckpointDecider.isScheduledByLeader(cluster, log.storage().enabled());
  }

  /**
   * How long after the newest checkpoint the next is due; empty if there is nothing to sign.
   *
   * @param requestedUpTo the newest entry for which a caller has needed a checkpoint
   */
  public Optional<Duration> interval(long requestedUpTo) {
    long signed = log.checkpointState().treeSize();
    long end = log.state().sequence();
    if (newestEntryToSign() <= signed) {
      return Optional.empty();
    }
    boolean canWait = isDeferring() && requestedUpTo <= signed && end - signed < MAX_DEFERRED_ENTRIES
        && !isPackingUrgent() && LongStream.rangeClosed(signed + 1, end).allMatch(this::isAuditEntry);
    return Optional.of(canWait ? MAX_INTERVAL : MIN_INTERVAL);
  }

  /** Skips the log's entries about itself, which never cause a checkpoint. At least the newest checkpoint's size. */
  public long newestEntryToSign() {
    long signed = log.checkpointState().treeSize();
    long sequence = log.state().sequence();
    while (sequence > signed
        && log.entry(sequence).filter(entry -> entry.header().kind().subject() == Subject.LOG).isPresent()) {
      sequence--;
    }
    return sequence;
  }

  /** Only signed entries are packed, and the size limit covers only packed ones. */
  private boolean isPackingUrgent() {
    StorageState storage = log.storage();
    return storage.sizeLimit() > 0 && storage.pendingBytes() > storage.sizeLimit() / 2;
  }

  private boolean isAuditEntry(long sequence) {
    return log.entry(sequence).filter(entry -> SegmentEvent.isPackable(entry.event())).isPresent();
  }
}
