package io.spike.nexus.storage;

import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.store.index.AuditIndex;
import io.spike.store.log.LogStore;
import io.spike.store.log.RewriteRunner;
import io.spike.store.segment.StorageState;
import java.io.IOException;
import java.time.Duration;

/**
 * Returns the space of packed and deleted audit records to the file system, on every node, sealed or not. Rewriting the
 * store's files is not enough, because snapshots hold hard links to the old ones; a new snapshot also purges the Raft
 * log. Runs from construction to {@link #close()}.
 */
public final class SpaceReclaimTask implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final Duration INTERVAL_AFTER_BULK_REMOVAL = Duration.ofSeconds(30);
  private static final Duration INTERVAL_NEAR_RESERVE = Duration.ofSeconds(5);
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration REWRITE_RETRY_DELAY = Duration.ofSeconds(30);
  private static final long BULK_ENTRIES = 100_000;
  private static final long BULK_BYTES = 64L << 20;

  private final LogStore log;
  private final AuditIndex index;
  private final RaftNode raft;
  private final DiskReserve reserve;
  private final RewriteGuard guard;
  private final RunningTask rewriting;
  private final RunningTask releasing;
  private StorageState reclaimed;
  /** False while work may be left: after a start, and if the index had not yet dropped the packed records. */
  private boolean hasReclaimed;
  private long reclaimedNanos = System.nanoTime();
  /** The highest free space since snapshots were last replaced. */
  private long peakFreeBytes = Long.MAX_VALUE;

  public SpaceReclaimTask(LogStore log, AuditIndex index, RaftNode raft, DiskReserve reserve) {
    this.log = log;
    this.index = index;
    this.raft = raft;
    this.reserve = reserve;
    this.guard = new RewriteGuard(reserve::freeBytes, reserve::bytes,
        () -> log.databaseLoad().map(LogStore.DatabaseLoad::unflushedBytes).orElse(0L), RELEASE_TIMEOUT);
    this.reclaimed = log.storage();
    this.rewriting = PeriodicTask.every("reclaim", POLL_INTERVAL, this::rewriteFiles)
        .afterFailure(REWRITE_RETRY_DELAY).onPlatformThread().start();
    // On its own thread: a long rewrite, also one for an erasure, needs its old files released while it runs.
    this.releasing = PeriodicTask.every("release-snapshots", POLL_INTERVAL, this::releaseSnapshots)
        .onlyWhen(() -> raft.status().leader() != null && !raft.status().installingSnapshot())
        .afterFailure(INTERVAL_NEAR_RESERVE).start();
  }

  /** Runs other rewrites of the store's files so that they do not fill the disk. */
  public RewriteRunner rewriteRunner() {
    return guard::rewriteStore;
  }

  private void rewriteFiles() throws IOException, InterruptedException {
    if (raft.status().installingSnapshot()) {
      return;
    }
    StorageState storage = log.storage();
    if (storage.revision() == (hasReclaimed ? reclaimed.revision() : 0)
        || System.nanoTime() - reclaimedNanos < interval(storage).toNanos()) {
      return;
    }
    boolean isIndexCurrent = index.position() >= storage.revision();
    // First, because no snapshot holds the index's files, so its space is free at once.
    boolean isIndexDone = index.reclaimSpace(guard::rewrite);
    if (!log.reclaimSpace(guard::rewriteStore) || !isIndexDone) {
      throw new IOException("the disk has no room to rewrite some files; add disk space unless this recovers");
    }
    hasReclaimed = isIndexCurrent;
    reclaimed = storage;
    reclaimedNanos = System.nanoTime();
  }

  private Duration interval(StorageState storage) {
    if (reserve.isNear()) {
      return INTERVAL_NEAR_RESERVE;
    }
    return storage.packedUpTo() - reclaimed.packedUpTo() > BULK_ENTRIES
        || reclaimed.localBytes() - storage.localBytes() > BULK_BYTES ? INTERVAL_AFTER_BULK_REMOVAL : INTERVAL;
  }

  private void releaseSnapshots() throws IOException {
    long free = reserve.freeBytes();
    peakFreeBytes = Math.max(peakFreeBytes, free);
    boolean isFilling = reserve.isNear() && peakFreeBytes - free > reserve.bytes() / 8;
    if (!(guard.hasUnreleasedFiles() || isFilling) || !guard.hasRoomToFlush()) {
      return;
    }
    if (guard.release(raft.files()::replaceSnapshots)) {
      peakFreeBytes = reserve.freeBytes();
    } else {
      raft.appendEmptyEntry();
    }
  }

  @Override
  public void close() {
    rewriting.stop();
    releasing.stop();
  }
}
