package io.spike.raft.stall;

import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A node's response to a stalled peer. Wire format: i32 generation, u64 term, u64 wait in milliseconds, u8 whether it
 * is eligible, u64 term and u64 index of its last log entry.
 *
 * @param maxRecentWait its longest wait for storage in the last seconds
 * @param eligible whether the application layer considers it eligible to lead, which means that it is unsealed
 */
record ProgressReport(PeerName node, long term, Duration maxRecentWait, boolean eligible, TermIndex lastEntry) {

  /** A peer is healthy if it is this many times faster, so that nodes that are slow alike never replace each other. */
  private static final int MIN_SPEEDUP = 4;

  /**
   * The peer that should lead instead of a stalled node; empty unless the healthy peers are a majority with an eligible
   * node. Only the longest log is sure to win. If that node is sealed, it passes leadership on.
   */
  static Optional<ProgressReport> chooseSuccessor(Duration stall, Voters voters, List<ProgressReport> peers) {
    List<ProgressReport> healthy = peers.stream()
        .filter(peer -> peer.maxRecentWait.multipliedBy(MIN_SPEEDUP).compareTo(stall) <= 0).toList();
    List<ProgressReport> candidates = healthy.stream()
        .filter(peer -> voters.current().contains(peer.node.toString())).toList();
    if (!voters.isMajority(healthy.stream().map(peer -> peer.node.toString()).collect(Collectors.toSet()))
        || candidates.stream().noneMatch(ProgressReport::eligible)) {
      return Optional.empty();
    }
    return candidates.stream()
        .max(Comparator.comparing(ProgressReport::lastEntry).thenComparing(ProgressReport::eligible));
  }

  byte[] encode() {
    return ByteBuffer.allocate(Integer.BYTES + 4 * Long.BYTES + 1).putInt(node.generation()).putLong(term)
        .putLong(maxRecentWait.toMillis()).put((byte) (eligible ? 1 : 0)).putLong(lastEntry.getTerm())
        .putLong(lastEntry.getIndex()).array();
  }

  static ProgressReport decode(String name, byte[] content) {
    ByteBuffer in = ByteBuffer.wrap(content);
    return new ProgressReport(new PeerName(name, in.getInt()), in.getLong(), Duration.ofMillis(in.getLong()),
        in.get() == 1, TermIndex.valueOf(in.getLong(), in.getLong()));
  }
}
