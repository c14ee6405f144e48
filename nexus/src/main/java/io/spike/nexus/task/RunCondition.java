package io.spike.nexus.task;

import io.spike.raft.RaftNode;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;

/**
 * Whether a duty is this node's at the moment. Only a hint, asked before each look: what a look proposes is decided by the log, so that
 * two nodes that both think they lead do no harm. Never blocks.
 */
@FunctionalInterface
public interface RunCondition {

  /** Every node's, sealed or not. */
  RunCondition ALWAYS = () -> true;

  /** Whether to look now. */
  boolean isMine();

  /** A node's that has its keys. */
  static RunCondition withKeys(EventStore store) {
    return store::isUnsealed;
  }

  /** The leader's, sealed or not, once it has applied what its predecessors left and the Keepers hold the cluster's root key. */
  static RunCondition ofLeader(EventStore store, RaftNode raft) {
    return () -> {
      RaftStatus status = raft.status();
      Cluster cluster = store.state().cluster();
      return status.role() == Role.LEADER && status.ready() && cluster != null && cluster.distributed();
    };
  }

  /** As {@link #ofLeader}, while it has its keys. */
  static RunCondition ofLeaderWithKeys(EventStore store, RaftNode raft) {
    RunCondition leads = ofLeader(store, raft);
    return () -> leads.isMine() && store.isUnsealed();
  }
}
