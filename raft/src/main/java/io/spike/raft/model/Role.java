package io.spike.raft.model;

/** A node's current Raft role. */
public enum Role {
  /** Accepts writes. It may have been deposed without knowing, which is why reads check with a quorum. */
  LEADER,
  /** Follows a leader or waits for one. */
  FOLLOWER, CANDIDATE,
  /** Receives the log but does not vote. */
  LISTENER,
  /** Shut down or broken; this process is about to exit. */
  CLOSED
}
