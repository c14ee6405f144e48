package io.spike.raft.recovery;

import io.spike.raft.marker.ReceivedFilesTracker;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.ReplicaFiles;
import io.spike.raft.peer.PeerBroadcast;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.snapshot.SnapshotDirectory;
import io.spike.raft.snapshot.SnapshotFetcher;
import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a corrupt store (the state machine's database): ensures that there is a snapshot from which the local Raft
 * log can continue, and moves the store aside. That snapshot and log hold everything that the store did, so the node
 * keeps its ID and vote.
 *
 * <p>Snapshots share files with the store, so each is fully verified before it is trusted.
 */
public final class StoreRebuild {

  private static final Logger LOG = LoggerFactory.getLogger(StoreRebuild.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final RaftSettings settings;
  private final NodeDirectory directory;
  private final ReplicaFiles<?> files;
  private final PeerBroadcast broadcast;

  public StoreRebuild(RaftSettings settings, NodeDirectory directory, ReplicaFiles<?> files, PeerBroadcast broadcast) {
    this.settings = settings;
    this.directory = directory;
    this.files = files;
    this.broadcast = broadcast;
  }

  /** Blocks until the store is gone and the newest snapshot is intact and connects to the log. */
  public void run(String damage) throws IOException {
    SnapshotDirectory snapshots = new SnapshotDirectory(directory.snapshots(), directory.temporary());
    quarantineDamagedSnapshots(snapshots);
    long first = LogCheck.firstIndex(directory.log());
    // Without any log there is nothing to replay, and any snapshot will do; before the first start none is needed.
    boolean hasVoteFile = Files.exists(directory.log().resolve("raft-meta"));
    long requiredIndex = first < Long.MAX_VALUE ? first - 1 : hasVoteFile ? 0 : -1;
    boolean hasLocalSnapshot = snapshots.refresh().index() >= requiredIndex;
    if (!hasLocalSnapshot) {
      fetch(snapshots, requiredIndex);
    }
    Path quarantined = new Quarantine(settings).moveDamaged(files.directory(), "store");
    LOG.warn("{}; rebuilding the store from {} and the Raft log; the damaged copy is kept in {}", damage,
        snapshots.refresh().index() < 0
            ? "nothing"
            : (hasLocalSnapshot ? "this node's snapshot " : "a peer's snapshot ") + snapshots.path(snapshots.newest()),
        quarantined);
  }

  /** Ratis resumes from the newest snapshot, so no corrupt one may remain; the newest corrupt one is quarantined. */
  private void quarantineDamagedSnapshots(SnapshotDirectory snapshots) throws IOException {
    for (RaftPosition position : snapshots.list()) {
      Path snapshot = snapshots.path(position);
      Path scratch = directory.temporary().resolve("verify");
      try {
        Files.createDirectories(scratch);
        files.verify(snapshot, scratch);
      } catch (DamagedException e) {
        Path quarantined = new Quarantine(settings).moveDamaged(snapshot, "snapshot");
        LOG.warn("ignoring damaged snapshot {}: {}; moved to {}", snapshot, e.getMessage(), quarantined);
      } finally {
        FileTrees.delete(scratch);
      }
    }
  }

  private void fetch(SnapshotDirectory snapshots, long requiredIndex) throws IOException {
    SnapshotFetcher fetcher = new SnapshotFetcher(snapshots, directory.temporary(), settings.snapshotBytesPerSecond(),
        new ReceivedFilesTracker(settings), broadcast::connect);
    LOG.warn("no intact local snapshot reaches the first Raft log entry, {}; requesting one from a peer",
        requiredIndex + 1);
    while (true) {
      try {
        fetcher.fetch(requiredIndex - 1, broadcast.peerNames());
        break;
      } catch (IOException e) {
        LOG.warn("no peer provided a snapshot that covers Raft index {}: {}", requiredIndex, e.getMessage());
        sleepBeforeRetry();
      }
    }
    // The snapshot may extend beyond the local log, and so hide a membership change that this node would never see.
    List<PeerBroadcast.Response> responses = broadcast.request(PeerRpc.Kind.VOTERS, new byte[0]);
    for (PeerBroadcast.Response response : responses) {
      if (response.granted()) {
        MetaFiles.adoptIfNewer(directory.log(), response.content());
      }
    }
    new MetaFileCopy(directory.log()).save();
  }

  /** Waits before recovery retries a request to its peers; throws if the thread is interrupted. */
  public static void sleepBeforeRetry() throws IOException {
    try {
      Thread.sleep(RETRY_DELAY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for other nodes", e);
    }
  }
}
