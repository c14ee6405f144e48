package io.spike.raft.ratis;

import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** The Raft group as a follower sees it, for detecting and replacing a dead leader. */
public interface FollowerView {

  /** The current leader; empty if there is none or this node is not a voter. */
  Optional<PeerName> currentLeader();

  long term();

  Voters voters();

  /** The last entry in this node's log; null if the log is empty. */
  @Nullable
  TermIndex lastEntry();

  /** Starts an election immediately, as if {@code leader} had requested it; returns whether it started. */
  boolean startElection(PeerName leader) throws IOException;
}
