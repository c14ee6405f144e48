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
 * Logs when the leader's clock is far from the others', and transfers leadership to a node whose clock is not. A failed
 * transfer, as during a membership change, is retried.
 */
public final class ClockSkewTransfer {

  private static final Logger LOG = LoggerFactory.getLogger(ClockSkewTransfer.class);

  /** Checks, a second apart, between a failed attempt and the next: an attempt may block callers while it lasts. */
  static final int RETRY_AFTER_CHECKS = 30;

  private final ClockGuard clockGuard;
  private final TransferCandidates candidates;
  private final String self;
  private volatile long loggedTerm = -1;
  /** The term in which a transfer was attempted and need not be retried. */
  private volatile long transferredTerm = -1;
  /** Checks left until the retry; 0 if the last attempt did not fail. */
  private final AtomicInteger checksUntilRetry = new AtomicInteger();

  public ClockSkewTransfer(ClockGuard clockGuard, TransferCandidates candidates, String self) {
    this.clockGuard = clockGuard;
    this.candidates = candidates;
    this.self = self;
  }

  /**
   * Performs one check; call only on the leader of {@code term}.
   *
   * @param collectReports queries all peers, which also refreshes their clock readings
   * @param transfer transfers leadership to a peer
   */
  public void check(long term, Supplier<CompletableFuture<List<PeerReport>>> collectReports,
      Function<String, CompletableFuture<@Nullable Void>> transfer) {
    if (checksUntilRetry.get() > 0 && checksUntilRetry.decrementAndGet() == 0) {
      transferredTerm = -1;
    }
    CompletableFuture<List<PeerReport>> reports = collectReports.get();
    reports.thenAccept(peers -> {
      ClockGuard.Reading reading = clockGuard.readClocks();
      if (!clockGuard.hasMajorityOfClocks() || term == transferredTerm || !reading.isAhead() && !reading.isBehind()) {
        return;
      }
      Optional<PeerReport> candidate = candidates.chooseBest(peers.stream()
          .filter(peer -> peer.reachable() && !peer.id().equals(self)).filter(candidates::canLead)
          .filter(peer -> clockGuard.isNearMedian(new PeerName(peer.id(), peer.generation()).toString())).toList());
      if (term != loggedTerm || candidate.isPresent()) {
        loggedTerm = term;
        LOG.warn("this leader's clock is {} {} the median of the nodes' clocks; {}",
            Duration.ofNanos(Math.abs(reading.own() - reading.median())), reading.isAhead() ? "ahead of" : "behind",
            candidate.map(peer -> peer.id() + " will take over as leader")
                .orElse("no other node is eligible to become leader"));
      }
      if (candidate.isPresent()) {
        transferredTerm = term;
      }
      candidate.ifPresent(peer -> transfer.apply(peer.id()).exceptionally(error -> {
        LOG.warn("leadership transfer to {} failed: {}", peer.id(), error.getMessage());
        checksUntilRetry.set(RETRY_AFTER_CHECKS);
        return null;
      }));
    });
  }
}
