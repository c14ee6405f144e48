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

/** What a node holds of the Raft log and of snapshots, for whoever must be rid of something in it. Thread-safe. */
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

  /** Takes a snapshot now, unless the newest one covers everything; the Raft index it covers. */
  public CompletableFuture<Long> triggerSnapshot() {
    return snapshots.take();
  }

  /** The lowest Raft index that any file of the Raft log may hold; what is below is gone from this node's log. */
  public long firstInLog() throws IOException {
    return LogCheck.firstIndex(log);
  }

  /**
   * Takes a snapshot of what is applied now and deletes every older one, and what was fetched in vain. Blocks; false while
   * nothing was applied since the newest, a peer reads an older one, or one is being fetched.
   */
  public boolean renewSnapshots() throws IOException {
    return install.dropRemains() && snapshots.renew();
  }

  /** Deletes what was kept of files that were damaged or given up. */
  public void deleteSetAside() throws IOException {
    new Quarantine(settings).delete();
  }

  /**
   * Whether files of this node came from another one, which may not have erased from them what this node had erased: 0 for no,
   * else a number that is another one whenever more came. Remembered over restarts until {@link #inheritanceErased}; never
   * blocks.
   */
  public long inherited() {
    return inheritance.newest();
  }

  /** What came from other nodes until {@link #inherited} answered {@code seen} is erased; nothing changes when more came since. */
  public void inheritanceErased(long seen) throws IOException {
    inheritance.erased(seen);
  }
}
