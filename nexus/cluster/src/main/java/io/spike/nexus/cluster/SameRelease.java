package io.spike.nexus.cluster;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import java.time.Duration;
import java.time.Instant;

/** Checks the nodes before an empty cluster gets its first data, which a node of an earlier release could not apply. */
public final class SameRelease {

  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);

  private SameRelease() {}

  /** Ignores the nodes that are down, because a restore often follows the loss of a zone. */
  public static void require(RaftNode raft, int maxFeatureLevel, Instant deadline) throws Exception {
    for (PeerReport peer : Await.on(raft.collectPeerReports(PEER_TIMEOUT), deadline)) {
      if (NodeStatus.isReported(peer) && NodeStatus.decode(peer.status()).maxFeatureLevel() < maxFeatureLevel) {
        throw Failure.notReady(Reason.UNINITIALIZED,
            "node " + peer.id() + " runs an earlier release; start all nodes of a new cluster on the same release");
      }
    }
  }
}
