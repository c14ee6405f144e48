package io.spike.nexus.upgrade;

import io.spike.api.UpgradeNode;
import io.spike.api.UpgradeStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides from the members' reports whether the feature level can rise above the floor.
 *
 * @param level the log's feature level
 * @param unsafeSettings how many findings hold the step to the target level
 */
record UpgradeProgress(int level, List<UpgradeNode> nodes, int unsafeSettings) {

  private static final String FINALIZE = "'spike operator upgrade finalize'";

  int targetLevel() {
    return nodes.stream().mapToInt(UpgradeNode::maxFeatureLevel).reduce(level, Math::max);
  }

  boolean isSupportedByAll(int candidate) {
    return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.maxFeatureLevel() >= candidate);
  }

  /** One member's setting is enough, so that the outcome does not depend on which node leads. */
  private boolean isHeld() {
    return nodes.stream().anyMatch(UpgradeNode::hold);
  }

  UpgradeProgress withUnsafeSettings(int count) {
    return new UpgradeProgress(level, nodes, count);
  }

  String describeUnsafeSettings() {
    return (unsafeSettings == 1 ? "1 unsafe setting holds" : unsafeSettings + " unsafe settings hold")
        + " the upgrade to level " + targetLevel() + "; run the commands that 'spike operator upgrade check' lists,"
        + " or accept what each finding describes with 'spike operator upgrade finalize --force'";
  }

  boolean canRiseAutomatically() {
    return isSupportedByAll(level + 1) && !isHeld() && unsafeSettings == 0;
  }

  /** What an operator must do before the log can reach {@code needed}; empty if waiting may be enough. */
  Optional<String> requiredAction(int needed) {
    if (nodes.stream().anyMatch(node -> node.reachable() && node.maxFeatureLevel() < needed)) {
      return Optional.of("all nodes must be upgraded first; see 'spike operator upgrade status'");
    }
    return isHeld()
        ? Optional.of("the upgrade is held until a superuser runs " + FINALIZE)
        : Optional.empty();
  }

  /** Names the members that keep the log from the target level. */
  String describePendingNodes() {
    return nodes.stream().filter(node -> node.maxFeatureLevel() < targetLevel())
        .map(node -> node.name() + (node.reachable() ? " is not upgraded" : " is unreachable"))
        .collect(Collectors.joining(", "));
  }

  UpgradeStatus status() {
    int target = targetLevel();
    if (target == level) {
      return status(UpgradeStatus.FINALIZED, "releases below feature level " + level + " cannot run this cluster");
    }
    if (!isSupportedByAll(target)) {
      return status(UpgradeStatus.IN_PROGRESS, describePendingNodes() + "; level " + target + (isHeld()
          ? " is held"
          : " follows the last node and prevents a rollback, because no responding node holds it"));
    }
    if (unsafeSettings > 0) {
      return status(UpgradeStatus.HELD, describeUnsafeSettings());
    }
    return isHeld()
        ? status(UpgradeStatus.HELD, "the upgrade to level " + target + " is held; roll back, or run " + FINALIZE)
        : status(UpgradeStatus.FINALIZING, "rising to level " + target + " as soon as an unsealed node leads");
  }

  private UpgradeStatus status(String state, String summary) {
    return new UpgradeStatus(level, targetLevel(), state, summary, nodes);
  }
}
