package io.spike.nexus.cluster;

import io.spike.api.BackupTargetStatus;
import io.spike.api.KeeperState;
import io.spike.raft.model.HistoryStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What to tell the operator of nodes that have no data. They look the same before the first bootstrap as after losing
 * their disks, so bootstrap is advised only when every node and Keeper has confirmed that it is empty. Keepers are the
 * servers that each hold one Shamir shard of the root key.
 */
public final class BootstrapAdvice {

  private BootstrapAdvice() {}

  /** @param keepers the state of each Keeper, index 1 first */
  static String of(boolean initialized, HistoryStatus history, List<KeeperState> keepers, List<String> keeperNames) {
    if (initialized) {
      return "this node has not received the cluster's data yet";
    }
    if (history.hasData()) {
      return "a restore has begun; if it was interrupted, run 'spike operator backup restore' again with the same file";
    }
    List<String> concerns = new ArrayList<>();
    history.peersThatMayHaveData().forEach(node -> concerns.add(node + " may hold data"));
    for (int i = 0; i < keepers.size(); i++) {
      if (keepers.get(i) == KeeperState.HOLDS_SHARD) {
        concerns.add(keeperNames.get(i) + " holds a shard");
      } else if (keepers.get(i) != KeeperState.EMPTY) {
        concerns.add(keeperNames.get(i) + " may hold a shard");
      }
    }
    return concerns.isEmpty()
        ? "the cluster is not initialized; if it has lost its data, restore a backup. Only for a first installation, run 'spike bootstrap'"
        : "this node has no data, but the cluster may already be initialized: " + String.join(", ", concerns)
            + ". Start all nodes and Keepers; if the data is lost, restore a backup";
  }

  static Optional<String> aboutTarget(BackupTargetStatus target) {
    return switch (target.state()) {
      case NOT_CONFIGURED, EMPTY -> Optional.empty();
      case HAS_BACKUPS -> Optional.of("the backup target has backups (" + target.detail()
          + "); if they are this cluster's, do not bootstrap, but run 'spike operator backup restore',"
          + " or 'spike init finish' if you began with 'spike init --restore'");
      case UNREADABLE -> Optional.of("the backup target cannot be checked for earlier backups: " + target.detail());
      case UNWRITABLE -> Optional.ofNullable(target.detail());
      case UNKNOWN -> Optional.of("the backup target has not been checked for earlier backups yet");
    };
  }
}
