package io.spike.raft.clock;

import io.spike.raft.peer.PeerClient;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.raft.peer.SelfReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queries the other members' clocks, so that a new leader knows a majority of them before it timestamps Raft entries
 * ({@link ClockGuard}). Thread-safe.
 */
public final class ClockPoller {

  /** Maximum rounds before a new leader proceeds with the clocks that it knows. */
  private static final int MAX_ROUNDS = 5;
  private static final Duration RETRY_DELAY = Duration.ofMillis(20);

  private final ClockGuard clockGuard;
  private final ClusterClock clusterClock;
  private final Map<String, PeerClient> clients;
  private final Executor executor;

  /**
   * @param clockGuard receives every response, as does {@code clusterClock}
   * @param clients clients of the other members, by name
   * @param executor completes the futures
   */
  public ClockPoller(ClockGuard clockGuard, ClusterClock clusterClock, Map<String, PeerClient> clients,
      Executor executor) {
    this.clusterClock = clusterClock;
    this.clockGuard = clockGuard;
    this.clients = clients;
    this.executor = executor;
  }

  /** The timestamp for the next entry of the leader of {@code term}. */
  public CompletableFuture<Long> nextTimestamp(long term) {
    return clockGuard.timestamp(term, () -> measure(MAX_ROUNDS));
  }

  /** Decodes a member's response to a term request and records its clock. */
  public SelfReport recordResponse(String peer, byte[] content, long sentAt) {
    SelfReport report = SelfReport.decode(content);
    String name = new PeerName(peer, report.generation()).toString();
    clockGuard.recordClock(name, report.clockNanos(), sentAt);
    clusterClock.recordClock(name, report.clockNanos());
    return report;
  }

  /** Completes once a majority's clocks are known, or after {@code rounds} rounds, so that clocks never stop writes. */
  private CompletableFuture<@Nullable Void> measure(int rounds) {
    return measureOnce().thenCompose(_ -> clockGuard.hasMajorityOfClocks() || rounds == 1
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(RETRY_DELAY.toMillis(),
            TimeUnit.MILLISECONDS, executor)).thenCompose(_ -> measure(rounds - 1)));
  }

  /** Completes once a majority's clocks are known, or all responses have arrived. */
  private CompletableFuture<@Nullable Void> measureOnce() {
    CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();
    List<CompletableFuture<?>> responses = new ArrayList<>();
    clients.forEach((peer, client) -> {
      long sentAt = System.nanoTime();
      responses.add(client.send(PeerRpc.Kind.TERM, new byte[0], ClockGuard.MAX_ROUND_TRIP)
          .thenAccept(content -> {
            recordResponse(peer, content, sentAt);
            if (clockGuard.hasMajorityOfClocks()) {
              finished.completeAsync(() -> null, executor);
            }
          }));
    });
    CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
        .whenComplete((_, _) -> finished.completeAsync(() -> null, executor));
    return finished;
  }
}
