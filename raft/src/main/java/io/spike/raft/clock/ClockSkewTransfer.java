package io.spike.raft.clock;

import io.spike.raft.model.PeerReport;
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.peer.PeerName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader whose clock is far from those of the others says so, and hands over to one whose clock is not. What fails, as it does while
 * the members are being changed, is tried again.
 */
public final class ClockSkewTransfer {

  private static final Logger LOG = LoggerFactory.getLogger(ClockSkewTransfer.class);

  /** Looks, a second apart, from a failed attempt to the next: callers may have to wait for as long as one takes. */
  static final int REST = 30;

  private final ClockGuard clocks;
  private final TransferCandidates candidates;
  private final String self;
  private volatile long said = -1;
  /** The term in which it was tried, and need not be again. */
  private volatile long handedOver = -1;
  /** Looks until it is tried again; 0 when the last attempt has not failed. */
  private final AtomicInteger rest = new AtomicInteger();

  /** For the node {@code self}. */
  public ClockSkewTransfer(ClockGuard clocks, TransferCandidates candidates, String self) {
    this.clocks = clocks;
    this.candidates = candidates;
    this.self = self;
  }

  /**
   * Looks; for the leader of {@code term} alone.
   *
   * @param ask asks all peers, which also renews what is known of their clocks
   * @param transfer hands over to a peer
   */
  public void look(long term, Supplier<CompletableFuture<List<PeerReport>>> ask,
      Function<String, CompletableFuture<@Nullable Void>> transfer) {
    if (rest.get() > 0 && rest.decrementAndGet() == 0) {
      handedOver = -1;
    }
    CompletableFuture<List<PeerReport>> asked = ask.get();
    asked.thenAccept(peers -> {
      ClockGuard.Reading now = clocks.read();
      if (!clocks.knowsMajority() || term == handedOver || !now.limited() && !now.behind()) {
        return;
      }
      Optional<PeerReport> candidate = candidates.best(peers.stream()
          .filter(peer -> peer.reachable() && !peer.id().equals(self)).filter(candidates::mayLead)
          .filter(peer -> clocks.isNear(new PeerName(peer.id(), peer.generation()).toString())).toList());
      if (term != said || candidate.isPresent()) {
        said = term;
        LOG.warn("the clock of this leader is {} {} those of the others; {}",
            Duration.ofNanos(Math.abs(now.own() - now.median())), now.limited() ? "ahead of" : "behind",
            candidate.map(peer -> peer.id() + " shall lead").orElse("no other node is fit to lead"));
      }
      if (candidate.isPresent()) {
        handedOver = term;
      }
      candidate.ifPresent(peer -> transfer.apply(peer.id()).exceptionally(error -> {
        LOG.warn("leadership was not handed over to {}: {}", peer.id(), error.getMessage());
        rest.set(REST);
        return null;
      }));
    });
  }
}
