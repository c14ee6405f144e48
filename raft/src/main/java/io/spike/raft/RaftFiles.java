package io.spike.raft;

import io.spike.raft.marker.ReceivedFilesTracker;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.node.SnapshotInstaller;
import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.Quarantine;
import io.spike.raft.snapshot.SnapshotTaker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Operations on a node's Raft log and snapshot files, used to erase destroyed secret values from disk. Thread-safe. */
public final class RaftFiles {

  private final RaftSettings settings;
  private final Path logDirectory;
  private final SnapshotInstaller snapshotInstaller;
  private final SnapshotTaker snapshots;
  private final ReceivedFilesTracker receivedFiles;

  RaftFiles(RaftSettings settings, Path logDirectory, SnapshotInstaller snapshotInstaller, SnapshotTaker snapshots,
      ReceivedFilesTracker receivedFiles) {
    this.settings = settings;
    this.logDirectory = logDirectory;
    this.snapshotInstaller = snapshotInstaller;
    this.snapshots = snapshots;
    this.receivedFiles = receivedFiles;
  }

  /** Takes a snapshot now, unless the newest one covers everything; returns the Raft index that it covers. */
  public CompletableFuture<Long> triggerSnapshot() {
    return snapshots.takeSnapshot();
  }

  /** The lowest Raft index that any Raft log file may hold; earlier entries are gone from this node's log. */
  public long firstLogIndex() throws IOException {
    return LogCheck.firstIndex(logDirectory);
  }

  /**
   * Snapshots the applied state and deletes all older snapshots and abandoned downloads. Blocks. Returns false if
   * nothing was applied since the newest snapshot, a peer is reading an older one, or one is being fetched. Callers take
   * turns, so that none mistakes a snapshot that another began earlier for its own.
   */
  public synchronized boolean replaceSnapshots() throws IOException {
    return snapshotInstaller.deleteLeftovers() && snapshots.replaceSnapshots();
  }

  public void deleteQuarantined() throws IOException {
    new Quarantine(settings).delete();
  }

  /**
   * Identifies the latest transfer of files from another node, which may still hold data that this node had erased. 0
   * if there was none; the number changes whenever more files arrive. Persists across restarts until
   * {@link #markReceivedFilesErased}; never blocks.
   */
  public long lastFileTransferId() {
    return receivedFiles.lastTransferId();
  }

  /**
   * Records that the files received up to the time {@link #lastFileTransferId} returned {@code transferId} have been purged. Does
   * nothing if more arrived since.
   */
  public void markReceivedFilesErased(long transferId) throws IOException {
    receivedFiles.markErased(transferId);
  }
}
