package io.spike.api;

import java.util.List;

/**
 * The progress of an upgrade, as the responding node sees it.
 *
 * @param featureLevel the version of the log's format; a release that supports it can still run
 * @param targetLevel the highest level that a member supports
 * @param state {@code finalized}, {@code in-progress}, {@code held} or {@code finalizing}
 * @param summary the state and the next step, as a clause
 * @param nodes all members
 */
@Json
public record UpgradeStatus(int featureLevel, int targetLevel, String state, String summary, List<UpgradeNode> nodes) {

  /** The log is at the target level. */
  public static final String FINALIZED = "finalized";
  /** A member is unreachable, or does not support the target level. */
  public static final String IN_PROGRESS = "in-progress";
  /** All members are upgraded, and the level waits for an operator. */
  public static final String HELD = "held";
  /** All members are upgraded, and the level is about to rise by itself. */
  public static final String FINALIZING = "finalizing";

  public UpgradeStatus {
    nodes = List.copyOf(nodes);
  }
}
