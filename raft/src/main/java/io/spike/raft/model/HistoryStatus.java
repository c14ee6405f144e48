package io.spike.raft.model;

import java.util.List;

/**
 * Whether a node's cluster has data, and whether it conflicts with a peer whose Raft log belongs to a separately
 * founded cluster (another history).
 *
 * @param initialized whether this node's group is known to have been bootstrapped or restored, even if this node has
 *     applied nothing yet
 * @param hasData whether the group has committed any proposal; true before {@code initialized} during a restore
 * @param peersThatMayHaveData the other members that have not just reported that they have no data
 * @param problem what is wrong and what to do about it; empty if nothing is
 * @param mustNotServe whether the problem means that clients could reach the wrong history through this node
 */
public record HistoryStatus(boolean initialized, boolean hasData, List<String> peersThatMayHaveData, String problem,
    boolean mustNotServe) {

  public HistoryStatus {
    peersThatMayHaveData = List.copyOf(peersThatMayHaveData);
  }
}
