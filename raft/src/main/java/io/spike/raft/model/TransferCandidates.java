package io.spike.raft.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Whom a leader hands over to.
 *
 * @param fitness how well a node that says this about itself would lead: 0 for not at all, of others the highest is preferred
 */
public record TransferCandidates(ToIntFunction<PeerReport> fitness) {

  /** Raft entries that an heir may lack: it gets them before it leads. */
  private static final long CAUGHT_UP = 100;

  /** Whether this node would lead at all. */
  public boolean mayLead(PeerReport peer) {
    return fitness.applyAsInt(peer) > 0;
  }

  /** The fittest of those that have caught up with the one that has applied most, and of equal ones that one; empty for none. */
  public Optional<PeerReport> best(List<PeerReport> peers) {
    long most = peers.stream().mapToLong(PeerReport::applied).max().orElse(0);
    return peers.stream().filter(peer -> peer.applied() + CAUGHT_UP >= most)
        .max(Comparator.comparingInt(fitness).thenComparingLong(PeerReport::applied));
  }
}
