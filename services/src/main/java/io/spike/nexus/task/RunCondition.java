package io.spike.nexus.task;

import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;

/**
 * Whether this node should run a periodic task now. Only a hint, checked before each run: the log decides what a run
 * proposes, so two nodes that both think they lead do no harm. Never blocks.
 */
@FunctionalInterface
public interface RunCondition {

  RunCondition ALWAYS = () -> true;

  boolean isMet();

  static RunCondition unsealed(EventStore store) {
    return store.sealManager()::isUnsealed;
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

  /** Like {@link #leader}, but only while unsealed. */
  static RunCondition unsealedLeader(EventStore store, RaftNode raft) {
    RunCondition isLeader = leader(store, raft);
    return () -> isLeader.isMet() && store.sealManager().isUnsealed();
  }

  /** Like {@link #unsealedLeader}, for a task whose entries a frozen cluster refuses. */
  static RunCondition writableLeader(EventStore store, RaftNode raft) {
    RunCondition isUnsealedLeader = unsealedLeader(store, raft);
    return () -> isUnsealedLeader.isMet() && !store.state().isFrozen();
  }
}
