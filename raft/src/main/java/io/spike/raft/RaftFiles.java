package io.spike.raft;

import io.spike.raft.marker.Inheritance;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.node.SnapshotInstall;
import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.Quarantine;
import io.spike.raft.snapshot.SnapshotTaker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Operations on a node's Raft log and snapshot files, used to erase destroyed secret values from disk. Thread-safe. */
public final class RaftFiles {

  private final RaftSettings settings;
  private final Path log;
  private final SnapshotInstall install;
  private final SnapshotTaker snapshots;
  private final Inheritance inheritance;

  RaftFiles(RaftSettings settings, Path log, SnapshotInstall install, SnapshotTaker snapshots,
      Inheritance inheritance) {
    this.settings = settings;
    this.log = log;
    this.install = install;
    this.snapshots = snapshots;
    this.inheritance = inheritance;
  }

  /** Takes a snapshot now, unless the newest one covers everything; returns the Raft index that it covers. */
  public CompletableFuture<Long> triggerSnapshot() {
    return snapshots.take();
  }

  /** The lowest Raft index that any Raft log file may hold; earlier entries are gone from this node's log. */
  public long firstInLog() throws IOException {
    return LogCheck.firstIndex(log);
  }

  /**
   * Snapshots the applied state and deletes all older snapshots and abandoned downloads. Blocks. Returns false if
   * nothing was applied since the newest snapshot, a peer is reading an older one, or one is being fetched.
   */
  public boolean renewSnapshots() throws IOException {
    return install.deleteLeftovers() && snapshots.renew();
  }

  public void deleteQuarantined() throws IOException {
    new Quarantine(settings).delete();
  }

  /**
   * Identifies the latest transfer of files from another node, which may still hold data that this node had erased. 0
   * if there was none; the number changes whenever more files arrive. Persists across restarts until
   * {@link #inheritanceErased}; never blocks.
   */
  public long lastInheritance() {
    return inheritance.newest();
  }

  /**
   * Records that the files received up to the time {@link #lastInheritance} returned {@code seen} have been purged. Does
   * nothing if more arrived since.
   */
  public void inheritanceErased(long seen) throws IOException {
    inheritance.erased(seen);
  }
}
