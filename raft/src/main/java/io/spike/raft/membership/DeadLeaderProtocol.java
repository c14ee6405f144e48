package io.spike.raft.membership;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The messages and rules by which nodes agree that the leader's process has died. Only liveness depends on this: an
 * election started in error is still decided by Raft's own rules. Stateless.
 */
final class DeadLeaderProtocol {

  private DeadLeaderProtocol() {}

  /**
   * Asks a peer whether it also finds the leader of this term dead. Wire format: u64 term, then the name as {@link
   * PeerName} writes it.
   *
   * @param leader the leader that the requester followed
   * @param term the requester's term
   */
  record Suspicion(PeerName leader, long term) {

    byte[] encode() {
      byte[] name = leader.toString().getBytes(StandardCharsets.UTF_8);
      return ByteBuffer.allocate(Long.BYTES + name.length).putLong(term).put(name).array();
    }

    /** Reads what {@link #encode} wrote; throws {@link UnavailableException} for anything else. */
    static Suspicion decode(byte[] content) throws UnavailableException {
      try {
        ByteBuffer in = ByteBuffer.wrap(content);
        long term = in.getLong();
        byte[] name = new byte[in.remaining()];
        in.get(name);
        return new Suspicion(PeerName.parse(new String(name, StandardCharsets.UTF_8)), term);
      } catch (RuntimeException _) {
        throw new UnavailableException(Reason.NOT_LEADER, "malformed leader failure report");
      }
    }
  }

  /**
   * A node's response to a suspicion. Wire format: u64 its term, u8 whether the leader is dead, u8 whether it is
   * eligible to lead, u64 term and u64 index of its last log entry, its name.
   *
   * @param leaderDead whether it follows the suspected leader in the requested term and independently found it dead
   * @param eligible whether the application layer considers it eligible to lead; only breaks ties between equal logs
   * @param lastEntry its last log entry, which determines who can win
   */
  record ProbeResult(PeerName node, long term, boolean leaderDead, boolean eligible, TermIndex lastEntry) {

    private static final int FIXED_BYTES = 3 * Long.BYTES + 2;

    byte[] encode() {
      byte[] name = node.toString().getBytes(StandardCharsets.UTF_8);
      return ByteBuffer.allocate(FIXED_BYTES + name.length).putLong(term).put((byte) (leaderDead ? 1 : 0))
          .put((byte) (eligible ? 1 : 0)).putLong(lastEntry.getTerm()).putLong(lastEntry.getIndex()).put(name).array();
    }

    /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for anything else. */
    static ProbeResult decode(byte[] content) {
      if (content.length <= FIXED_BYTES) {
        throw new IllegalArgumentException("truncated leader probe result: " + content.length + " bytes");
      }
      ByteBuffer in = ByteBuffer.wrap(content);
      long term = in.getLong();
      boolean leaderDead = in.get() == 1;
      boolean eligible = in.get() == 1;
      TermIndex lastEntry = TermIndex.valueOf(in.getLong(), in.getLong());
      byte[] name = new byte[in.remaining()];
      in.get(name);
      return new ProbeResult(PeerName.parse(new String(name, StandardCharsets.UTF_8)), term, leaderDead, eligible,
          lastEntry);
    }

    /** Whether this node should start an election before the other; true for exactly one of two different nodes. */
    boolean hasPriorityOver(ProbeResult other) {
      int logOrder = lastEntry.compareTo(other.lastEntry);
      if (logOrder != 0) {
        return logOrder > 0;
      }
      return eligible != other.eligible ? eligible : node.toString().compareTo(other.node.toString()) < 0;
    }
  }

  /** Whether a majority of each voter set found the leader dead in this term. */
  static boolean isConfirmedByMajority(Voters voters, long term, Collection<ProbeResult> results) {
    Set<String> leaderDead = new TreeSet<>();
    results.stream().filter(result -> result.leaderDead && result.term == term)
        .map(result -> result.node.toString())
        .forEach(leaderDead::add);
    return voters.isMajority(leaderDead);
  }

  /** How many other nodes should start an election before this one: a shorter log cannot win, and wastes a term. */
  static int countHigherPriority(ProbeResult own, Collection<ProbeResult> others) {
    return (int) others.stream()
        .filter(other -> !other.node.equals(own.node) && other.leaderDead && other.hasPriorityOver(own))
        .count();
  }
}
