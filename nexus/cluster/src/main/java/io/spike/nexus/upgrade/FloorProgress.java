package io.spike.nexus.upgrade;

import io.spike.api.UpgradeNode;
import io.spike.api.UpgradeStatus;
import io.spike.store.cluster.FeatureLevel;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a log below the {@linkplain FeatureLevel#FLOOR floor} can rise to it. The cluster serves nothing until
 * then, so it waits neither for a hold nor for a minority that is down. Such a node stops if it returns on a release that
 * does not support the floor.
 *
 * @param maxFeatureLevel the highest level that this node supports
 * @param widenedAccess how many findings of {@link WidenedAccess} nobody has confirmed
 */
record FloorProgress(int level, int floor, int maxFeatureLevel, List<UpgradeNode> nodes, boolean isFrozen,
    int widenedAccess) {

  boolean canRise() {
    return obstacle().isEmpty() && hasMajority();
  }

  /** What an operator must do first, as a clause; empty if waiting may be enough. */
  Optional<String> obstacle() {
    if (!earlierNodes().isEmpty()) {
      return Optional.of("an earlier release still runs on " + String.join(", ", earlierNodes())
          + ", and a rolling upgrade needs feature level " + floor
          + "; stop all nodes, and then start them on this release");
    }
    if (isFrozen) {
      return Optional.of("the cluster is frozen for a planned move; complete the move, or run"
          + " 'spike operator move cancel'");
    }
    return widenedAccess == 0
        ? Optional.empty()
        : Optional.of("this release widens the access of stored policies or issuers; review them with"
            + " 'spike operator upgrade check', and confirm with 'spike operator upgrade finalize --force'");
  }

  UpgradeStatus status() {
    String state = !earlierNodes().isEmpty() || !hasMajority()
        ? UpgradeStatus.IN_PROGRESS
        : canRise() ? UpgradeStatus.FINALIZING : UpgradeStatus.HELD;
    return new UpgradeStatus(level, floor, state, obstacle().orElse(hasMajority()
        ? "rising to level " + floor + " as soon as an unsealed node leads"
        : "a majority of the nodes is unreachable; start them on this release"), nodes);
  }

  private List<String> earlierNodes() {
    return nodes.stream().filter(node -> node.reachable() && node.maxFeatureLevel() < maxFeatureLevel)
        .map(UpgradeNode::name).toList();
  }

  private boolean hasMajority() {
    return 2 * nodes.stream().filter(UpgradeNode::reachable).count() > nodes.size();
  }
}
