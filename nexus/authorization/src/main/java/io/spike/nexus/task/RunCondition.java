package io.spike.nexus.task;

import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;

/**
 * Whether this node should run a periodic task now. Only a hint, checked before each run: the log decides what a run
 * proposes, so two nodes that both think they lead do no harm. Never blocks.
 */
@FunctionalInterface
public interface RunCondition {

  RunCondition ALWAYS = () -> true;

  boolean isMet();

  /** Not below the {@linkplain FeatureLevel#FLOOR floor}, where a task would write what the log's level does not allow. */
  static RunCondition unsealed(EventStore store) {
    return () -> store.sealManager().isUnsealed() && !store.log().isBelowFloor();
  }

  /**
   * The leader, sealed or not, once it has applied its predecessors' entries and the root key's shards have been
   * distributed to the servers that keep them.
   */
  static RunCondition leader(EventStore store, RaftNode raft) {
    return () -> {
      RaftStatus status = raft.status();
      Cluster cluster = store.state().cluster();
      return status.role() == Role.LEADER && status.readyLeader() && cluster != null && cluster.shardsDistributed();
    };
  }

  /** Like {@link #leader}, but only while {@link #unsealed}. */
  static RunCondition unsealedLeader(EventStore store, RaftNode raft) {
    RunCondition isLeader = leader(store, raft);
    RunCondition isUnsealed = unsealed(store);
    return () -> isLeader.isMet() && isUnsealed.isMet();
  }

  /** Like {@link #unsealedLeader}, for a task whose entries a frozen cluster refuses. */
  static RunCondition writableLeader(EventStore store, RaftNode raft) {
    RunCondition isUnsealedLeader = unsealedLeader(store, raft);
    return () -> isUnsealedLeader.isMet() && !store.state().isFrozen();
  }
}
