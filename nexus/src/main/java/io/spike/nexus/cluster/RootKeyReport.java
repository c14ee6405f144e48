package io.spike.nexus.cluster;

import io.spike.api.RootKeyStatus;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.Rotation;
import org.jspecify.annotations.Nullable;

/** Describes the state of the cluster's root key. Stateless. */
public final class RootKeyReport {

  private RootKeyReport() {}

  /** Null before initialization. */
  static @Nullable RootKeyStatus status(@Nullable Cluster cluster) {
    return cluster == null
        ? null
        : new RootKeyStatus(Integer.toUnsignedLong(cluster.rootEpoch()),
            Integer.toUnsignedLong(cluster.recoverable()), rotation(cluster));
  }

  /** A rotation's progress and what it is waiting for, as a clause; null if none is in progress. */
  public static @Nullable String rotation(Cluster cluster) {
    Rotation rotation = cluster.rotation();
    if (rotation == null) {
      return null;
    }
    String old = Integer.toUnsignedString(rotation.from().number());
    String until = "; recovery shards of epoch " + old + " remain valid until then";
    if (!rotation.distributed()) {
      return "distributing new shards to the Keepers, then rewrapping keys and closing epoch " + old
          + until;
    }
    if (rotation.remaining() > 0) {
      return "rewrapping the keys of " + rotation.remaining() + " remaining entries, then closing epoch " + old + until;
    }
    return rotation.dropsOldRecovery() || cluster.recoverable() == cluster.rootEpoch()
        ? "closing epoch " + old + until
        : "waiting for 'spike operator recover' before closing epoch " + old + until;
  }
}
