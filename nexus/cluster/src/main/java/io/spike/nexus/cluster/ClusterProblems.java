package io.spike.nexus.cluster;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterKeeper;
import io.spike.api.ClusterNode;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.RootKeyStatus;
import io.spike.api.SealState;
import io.spike.api.ShardStorage;
import io.spike.api.UpgradeStatus;
import io.spike.api.cluster.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Combines what the nodes report about themselves with the problems that show only in the whole cluster. */
final class ClusterProblems {

  private static final int MIN_REDUNDANT_NODES = 3;

  private final ClusterAnswer cluster;
  private final Map<String, List<NodeProblem>> reported;
  private final ProblemList found;

  /** @param reported by node name */
  ClusterProblems(ClusterAnswer cluster, Map<String, List<NodeProblem>> reported, ProblemList found) {
    this.cluster = cluster;
    this.reported = reported;
    this.found = found;
  }

  /** Adds the nodes' problems, and an outage if no node serves reads. */
  void checkNodes() {
    Optional<ProblemCode> outage = findOutage();
    for (ClusterNode node : cluster.nodes()) {
      if (node.role() == NodeRole.UNREACHABLE) {
        found.add(ProblemCode.NODE_UNREACHABLE, node.name(), reasonOf(node));
      } else if (!cluster.initialized()) {
        found.add(ProblemCode.NOT_INITIALIZED, node.name(), reasonOf(node));
        Optional.ofNullable(node.backupTarget()).flatMap(BootstrapAdvice::aboutTarget)
            .ifPresent(advice -> found.add(ProblemCode.NOT_INITIALIZED, node.name(), advice));
      } else {
        problemsOf(node).forEach(problem -> found
            .add(stopsReads(problem) ? outage.orElse(ProblemCode.NODE_NOT_SERVING) : problem.code(), node.name(),
                problem.detail()));
      }
    }
    outage.ifPresent(found::add);
    if (cluster.initialized() && outage.isEmpty() && cluster.nodes().stream()
        .noneMatch(node -> node.role() == NodeRole.LEADER && node.seal() == SealState.UNSEALED)) {
      found.add(ProblemCode.STATUS_INCOMPLETE, "no unsealed leader has reported on zones and rotations");
    }
  }

  private Optional<ProblemCode> findOutage() {
    if (!cluster.initialized()) {
      return Optional.of(ProblemCode.NOT_INITIALIZED);
    }
    if (cluster.leader() == null) {
      return Optional.of(ProblemCode.QUORUM_LOST);
    }
    List<List<NodeProblem>> unsealed = cluster.nodes().stream().filter(node -> node.seal() == SealState.UNSEALED)
        .map(this::problemsOf).toList();
    if (unsealed.isEmpty() && hasNode(SealState.SEALED_BY_OPERATOR)) {
      return Optional.of(ProblemCode.SEALED_BY_OPERATOR);
    }
    if (unsealed.isEmpty() && hasNode(SealState.SEALED)) {
      return Optional.of(ProblemCode.SEALED);
    }
    // One report is enough, because it is about the disks of a quorum.
    if (unsealed.stream().flatMap(List::stream).anyMatch(problem -> problem.code() == ProblemCode.DISK_FULL)) {
      return Optional.of(ProblemCode.DISK_FULL);
    }
    return unsealed.stream().allMatch(problems -> problems.stream().anyMatch(ClusterProblems::stopsReads))
        ? Optional.of(ProblemCode.NO_SERVING_NODE)
        : Optional.empty();
  }

  private static boolean stopsReads(NodeProblem problem) {
    return problem.code() == ProblemCode.NODE_NOT_SERVING || problem.code() == ProblemCode.DISK_FULL;
  }

  private boolean hasNode(SealState seal) {
    return cluster.nodes().stream().anyMatch(node -> node.seal() == seal);
  }

  private List<NodeProblem> problemsOf(ClusterNode node) {
    if (node.seal() == SealState.UNINITIALIZED) {
      // Unlike the node's own report, its row takes into account that the others have data.
      return List.of(new NodeProblem(ProblemCode.NODE_NOT_SERVING, reasonOf(node)));
    }
    return reported.getOrDefault(node.name(), NodeStatus.UNKNOWN.problemList());
  }

  private static String reasonOf(ClusterNode node) {
    return Objects.requireNonNullElse(node.reason(), node.seal().wire());
  }

  /** @param threshold how many of the root key's {@code shares} unseal a node */
  void checkKeepers(int shares, int threshold) {
    if (cluster.keepers().size() != shares) {
      found.add(ProblemCode.KEEPER_COUNT_DIFFERS,
          "configured Keepers: " + cluster.keepers().size() + "; shards of the root key: " + shares);
    }
    List<ClusterKeeper> used = cluster.keepers().stream().limit(shares).toList();
    int mayHoldShard = 0;
    int mayHaveSaved = 0;
    for (ClusterKeeper keeper : used) {
      switch (keeper.state()) {
        case HOLDS_SHARD -> mayHoldShard++;
        case EMPTY, UNREACHABLE, WRONG_SHARD ->
          found.add(ProblemCode.KEEPER_WITHOUT_SHARD, keeper.name(), keeper.state().wire());
        case UNKNOWN -> {
          mayHoldShard++;
          found.add(ProblemCode.STATUS_INCOMPLETE, keeper.name(), "not checked by a leader");
        }
      }
      ShardStorage storage = keeper.storage();
      if (storage != null && storage.isFailure()) {
        found.add(ProblemCode.KEEPER_SEALER_FAILING, keeper.name(),
            Objects.requireNonNullElse(keeper.reason(), storage.wire()));
      }
      if (storage == ShardStorage.KEY_CHANGED) {
        found.add(ProblemCode.SEALER_KEY_CHANGED, keeper.name(),
            Objects.requireNonNullElse(keeper.reason(), storage.wire()));
      }
      // A Keeper that has not responded, or whose key has changed, is already listed and may well have its shard.
      if (storage == ShardStorage.SAVED || storage == ShardStorage.KEY_CHANGED || keeper.state() == KeeperState.UNKNOWN
          || keeper.state() == KeeperState.UNREACHABLE) {
        mayHaveSaved++;
      }
    }
    String ofAll = " of " + used.size() + ", with a threshold of " + threshold;
    if (mayHoldShard < threshold) {
      found.add(ProblemCode.TOO_FEW_KEEPERS, "Keepers with a shard: " + mayHoldShard + ofAll);
    }
    if (used.size() <= threshold) {
      found.add(ProblemCode.NO_REDUNDANCY, "unsealing needs every Keeper");
    }
    if (mayHaveSaved < threshold) {
      found.add(ProblemCode.SEALED_AFTER_RESTART, "Keepers with a saved shard: "
          + used.stream().filter(keeper -> keeper.storage() == ShardStorage.SAVED).count() + ofAll);
    }
  }

  /** Adds the steps that an operator has not taken or finished. */
  void checkSetup(boolean hasRecoveryShards) {
    if (!hasRecoveryShards) {
      found.add(ProblemCode.SHARDS_NOT_EXPORTED);
    }
    if (cluster.nodes().size() < MIN_REDUNDANT_NODES) {
      found.add(ProblemCode.NO_REDUNDANCY);
    }
    if (cluster.frozenAt() != null) {
      found.add(ProblemCode.FROZEN);
    }
    if (cluster.rehearsal()) {
      found.add(ProblemCode.REHEARSAL);
    }
    Optional.ofNullable(cluster.rootKey()).map(RootKeyStatus::rotation)
        .ifPresent(progress -> found.add(ProblemCode.ROOT_ROTATION_UNFINISHED, progress));
    UpgradeStatus upgrade = cluster.upgrade();
    if (upgrade != null && upgrade.featureLevel() < upgrade.targetLevel()) {
      found.add(ProblemCode.UPGRADE_NOT_FINALIZED, upgrade.summary());
    }
  }
}
