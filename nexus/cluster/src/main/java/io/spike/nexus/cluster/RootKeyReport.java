package io.spike.nexus.cluster;

import io.spike.api.HoldersResponse;
import io.spike.api.RootKeyStatus;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.Rotation;
import org.jspecify.annotations.Nullable;

/**
 * Describes the root key's epoch (its generation number) and any rotation in progress, for status output. Stateless.
 */
public final class RootKeyReport {

  private RootKeyReport() {}

  /** Null before initialization. */
  static @Nullable RootKeyStatus status(@Nullable Cluster cluster, @Nullable HoldersResponse holders) {
    return cluster == null
        ? null
        : new RootKeyStatus(Integer.toUnsignedLong(cluster.rootEpoch()),
            Integer.toUnsignedLong(cluster.recoveryShardsEpoch()),
            describeRotation(cluster, holders != null && holders.ready()), holders);
  }

  /** A rotation's progress and what it is waiting for, as a clause; null if none is in progress. */
  public static @Nullable String describeRotation(Cluster cluster, boolean hasHolders) {
    Rotation rotation = cluster.rotation();
    if (rotation == null) {
      return null;
    }
    String oldEpoch = Integer.toUnsignedString(rotation.previousEpoch().number());
    String validityNote = "; recovery shards of epoch " + oldEpoch
        + " unseal this cluster until then, but restore no later change from a continuous backup";
    if (!rotation.shardsDistributed()) {
      return "distributing new shards to the Keepers, then rewrapping keys and closing epoch " + oldEpoch
          + validityNote;
    }
    if (rotation.remainingKeyRows() > 0) {
      return "rewrapping the keys of " + rotation.remainingKeyRows() + " remaining entries, then closing epoch "
          + oldEpoch + validityNote;
    }
    return rotation.skipsRecoveryShards() || cluster.recoveryShardsEpoch() == cluster.rootEpoch()
        ? "closing epoch " + oldEpoch + validityNote
        : (hasHolders
            ? "storing the holders' shards at the backup target"
            : "waiting for 'spike operator shards export'")
            + " before closing epoch " + oldEpoch + validityNote;
  }
}
