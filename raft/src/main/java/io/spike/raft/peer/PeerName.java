package io.spike.raft.peer;

import io.spike.raft.model.Member;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * A voter's Raft identity: the node's name and how often it was replaced. Users see only the name. To Raft, each
 * generation is a different peer with its own vote and log, so an earlier generation's votes and acknowledgements never
 * bind or count for a later one. Written {@code nexus-3}, then {@code nexus-3.1}, {@code nexus-3.2} and so on; names
 * contain no dot.
 *
 * @param name as in {@link Member}
 * @param generation 0 for a node that was never replaced
 */
public record PeerName(String name, int generation) {

  public PeerName {
    if (generation < 0) {
      throw new IllegalArgumentException("generation " + generation + " of node " + name + " is negative");
    }
  }

  /** Reads what {@link #toString} wrote; throws {@link IllegalArgumentException} for anything else. */
  public static PeerName parse(String id) {
    int dot = id.lastIndexOf('.');
    return dot < 0 ? new PeerName(id, 0) : new PeerName(id.substring(0, dot), Integer.parseInt(id.substring(dot + 1)));
  }

  public static PeerName of(RaftPeerId id) {
    return parse(id.toString());
  }

  public RaftPeerId id() {
    return RaftPeerId.valueOf(toString());
  }

  @Override
  public String toString() {
    return generation == 0 ? name : name + "." + generation;
  }
}
