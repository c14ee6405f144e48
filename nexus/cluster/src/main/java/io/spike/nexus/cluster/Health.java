package io.spike.nexus.cluster;

import io.spike.api.HealthAnswer;
import io.spike.api.NodeRole;
import io.spike.api.Position;
import io.spike.api.SealState;
import io.spike.store.log.LogState;
import org.jspecify.annotations.Nullable;

/** A node's health for load balancers and probes, conveyed mainly by the HTTP status. */
public final class Health {

  private Health() {}

  /** 200 leader, 429 follower that serves, 501 not initialized, 503 sealed or without a leader. */
  public static int httpStatus(NodeState node) {
    if (node.sealState() == SealState.UNINITIALIZED) {
      return 501;
    }
    if (!node.isServing()) {
      return 503;
    }
    return node.role() == NodeRole.LEADER ? 200 : 429;
  }

  public static HealthAnswer response(NodeState node) {
    boolean initialized = node.sealState() != SealState.UNINITIALIZED;
    return new HealthAnswer(initialized, node.sealState() != SealState.UNSEALED,
        node.sealState() == SealState.SEALED_BY_OPERATOR, node.role(), node.leaderName().orElse(null),
        position(node.logState()), node.version());
  }

  /** Null before initialization. */
  static @Nullable Position position(LogState state) {
    return state.cluster() == null
        ? null
        : new Position(state.position().clusterEpoch(), state.position().sequence());
  }
}
