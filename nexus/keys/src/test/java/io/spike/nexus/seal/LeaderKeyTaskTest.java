package io.spike.nexus.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SealState;
import io.spike.nexus.cluster.DiskSpace;
import io.spike.nexus.cluster.NodeStatus;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LeaderKeyTaskTest {
  private static final PeerReport UNSEALED_PEER = new PeerReport("b", true, 0, Role.FOLLOWER, 1, 10, 0, 0,
      new NodeStatus(SealState.UNSEALED, "", "", "", List.of(), true, 0, "", -1, -1,
          DiskSpace.AMPLE, List.of(), false, List.of(), NodeStatus.UNKNOWN.backups()).encode(),
      "");

  @Test
  void sealedLeaderTransfersToUnsealedPeer() throws Exception {
    assertThat(LeaderKeyTask.chooseCandidate("a", () -> List.of(UNSEALED_PEER), () -> false)).contains(UNSEALED_PEER);
  }

  @Test
  void leaderThatUnsealsWhilePollingKeepsLeadership() throws Exception {
    AtomicBoolean isUnsealed = new AtomicBoolean();

    assertThat(LeaderKeyTask.chooseCandidate("a", () -> {
      isUnsealed.set(true);
      return List.of(UNSEALED_PEER);
    }, isUnsealed::get)).isEmpty();
  }
}
