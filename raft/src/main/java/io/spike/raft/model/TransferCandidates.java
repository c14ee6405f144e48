package io.spike.raft.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Chooses the target of a leadership transfer.
 *
 * @param fitness scores the status that a node reported: 0 is ineligible, and the highest score is preferred
 */
public record TransferCandidates(ToIntFunction<PeerReport> fitness) {

  /** Raft entries that a candidate may lag; it receives them before it takes over. */
  private static final long MAX_LAG_ENTRIES = 100;

  /** Whether this node is eligible to lead. */
  public boolean canLead(PeerReport peer) {
    return fitness.applyAsInt(peer) > 0;
  }

  /**
   * The fittest of the peers that have caught up with the most advanced one, breaking ties by applied index; empty if
   * there is none.
   */
  public Optional<PeerReport> chooseBest(List<PeerReport> peers) {
    long maxApplied = peers.stream().mapToLong(PeerReport::appliedIndex).max().orElse(0);
    return peers.stream().filter(peer -> peer.appliedIndex() + MAX_LAG_ENTRIES >= maxApplied)
        .max(Comparator.comparingInt(fitness).thenComparingLong(PeerReport::appliedIndex));
  }
}
