package io.spike.nexus.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterKeeper;
import io.spike.api.ClusterNode;
import io.spike.api.ClusterProblem;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.SealState;
import io.spike.api.ShardStorage;
import io.spike.api.UpgradeStatus;
import io.spike.api.cluster.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterProblemsTest {

  private static final List<NodeProblem> NOT_SERVING = List.of(new NodeProblem(ProblemCode.NODE_NOT_SERVING, "why"));

  private final Map<String, List<NodeProblem>> reported = new HashMap<>(
      Map.of("a", List.of(), "b", List.of(), "c", List.of()));
  private @Nullable String leader = "a";
  private SealState seal = SealState.UNSEALED;
  private NodeRole roleOfC = NodeRole.FOLLOWER;
  private KeeperState keeperState = KeeperState.HOLDS_SHARD;
  private @Nullable ShardStorage storage = ShardStorage.SAVED;
  private @Nullable UpgradeStatus upgrade;
  private int threshold = 1;

  private ClusterNode node(String name, NodeRole role) {
    return new ClusterNode(name, "", role, 1, 1, 0, role == NodeRole.UNREACHABLE ? SealState.UNKNOWN : seal, "0.3.0",
        null, null);
  }

  private List<ClusterProblem> problems() {
    ClusterAnswer cluster = new ClusterAnswer("00", true,
        List.of(node("a", NodeRole.LEADER), node("b", NodeRole.FOLLOWER), node("c", roleOfC)),
        List.of(new ClusterKeeper("k", "", keeperState, storage, null),
            new ClusterKeeper("l", "", keeperState, storage, null)),
        null, leader, 1, null, null, null, null, false,
        upgrade, null, null);
    ProblemList found = new ProblemList();
    ClusterProblems rules = new ClusterProblems(cluster, reported, found);
    rules.checkNodes();
    rules.checkKeepers(2, threshold);
    rules.checkSetup(true);
    return found.toList(Set.of());
  }

  private List<String> codes() {
    return problems().stream().map(ClusterProblem::code).toList();
  }

  @Test
  void healthyClusterHasNoProblems() {
    assertThat(codes()).isEmpty();
  }

  @Test
  void outageNeedsEveryNodeToFail() {
    reported.putAll(Map.of("a", NOT_SERVING, "b", NOT_SERVING));
    assertThat(codes()).containsExactly("node-not-serving");
    roleOfC = NodeRole.UNREACHABLE;
    assertThat(codes()).containsExactly("no-serving-node", "node-unreachable");
    assertThat(problems().getFirst().details()).containsExactly("a, b: why");
  }

  @Test
  void outageIsNamedForItsCause() {
    reported.put("b", List.of(new NodeProblem(ProblemCode.DISK_FULL, "full")));
    assertThat(codes()).containsExactly("disk-full");
    seal = SealState.SEALED;
    assertThat(codes()).containsExactly("sealed");
    leader = null;
    assertThat(codes()).containsExactly("quorum-lost");
  }

  @Test
  void olderOrNewerNodeIsNoAllClear() {
    reported.put("b", NodeStatus.decode(new byte[]{0}).problemList());
    assertThat(codes()).containsExactly("status-incomplete");
    reported.put("b", List.of(NodeProblem.fromWire("future-code", "why")));
    assertThat(codes()).containsExactly("status-incomplete");
  }

  @Test
  void keeperWithoutConfirmedShardIsNoAllClear() {
    storage = ShardStorage.FAILED;
    assertThat(codes()).containsExactly("keeper-sealer-failing", "sealed-after-restart");
    storage = null;
    assertThat(codes()).containsExactly("sealed-after-restart");
    keeperState = KeeperState.UNKNOWN;
    assertThat(codes()).containsExactly("status-incomplete");
    keeperState = KeeperState.UNREACHABLE;
    assertThat(codes()).containsExactly("too-few-keepers", "keeper-without-shard");
  }

  @Test
  void thresholdOfAllKeepersIsNoRedundancy() {
    threshold = 2;

    assertThat(codes()).containsExactly("no-redundancy");
  }

  @Test
  void heldUpgradeIsListed() {
    upgrade = new UpgradeStatus(6, 7, UpgradeStatus.HELD, "held", List.of());
    assertThat(codes()).containsExactly("upgrade-not-finalized");
  }

  @Test
  void outageAndIncompleteStatusCannotBeAccepted() {
    assertThat(ProblemCode.values()).filteredOn(ProblemCode::isAcceptable).doesNotContain(ProblemCode.STATUS_INCOMPLETE)
        .noneMatch(code -> code.severity() == ProblemCode.Severity.OUTAGE);
  }
}
