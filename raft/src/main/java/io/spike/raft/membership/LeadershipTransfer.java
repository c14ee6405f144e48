package io.spike.raft.membership;

import io.spike.raft.model.PeerReport;
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.write.Batcher;
import io.spike.raft.write.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.jspecify.annotations.Nullable;

/**
 * Transfers Raft leadership without losing proposals (write requests): queued ones go to the new leader. One transfer
 * at a time; thread-safe.
 */
public final class LeadershipTransfer {

  private static final Duration RETRY_DELAY = Duration.ofMillis(50);
  private static final Duration REPORT_TIMEOUT = Duration.ofMillis(500);

  private final String self;
  private final Members members;
  private final RatisGroup group;
  private final Batcher batcher;
  private final Function<Duration, CompletableFuture<List<PeerReport>>> collectReports;
  private final TransferCandidates candidates;
  private final Executor executor;
  private final AtomicBoolean inProgress = new AtomicBoolean();

  /**
   * Creates the transfer for this group.
   *
   * @param collectReports collects all members' self-reports within the given timeout
   * @param candidates chooses the target if none is named
   */
  public LeadershipTransfer(String self, Members members, RatisGroup group, Batcher batcher,
      Function<Duration, CompletableFuture<List<PeerReport>>> collectReports, TransferCandidates candidates,
      Executor executor) {
    this.self = self;
    this.members = members;
    this.group = group;
    this.batcher = batcher;
    this.collectReports = collectReports;
    this.candidates = candidates;
    this.executor = executor;
  }

  public CompletableFuture<@Nullable Void> transferTo(@Nullable String requestedTarget, Duration timeout) {
    if (!group.isReadyLeader()) {
      return failed(Reason.NOT_LEADER, "this node is not the leader");
    }
    if (requestedTarget != null && members.client(requestedTarget) == null) {
      return failed(Reason.NO_LEADER, "node '" + requestedTarget + "' is not one of the other members");
    }
    if (!inProgress.compareAndSet(false, true)) {
      return failed(Reason.OVERLOADED, "a leadership transfer is already in progress");
    }
    return attempt(requestedTarget, Deadline.in(timeout)).whenComplete((_, _) -> inProgress.set(false));
  }

  /** Ratis refuses during a membership change. Proposals are held during each attempt, but not between attempts. */
  private CompletableFuture<@Nullable Void> attempt(@Nullable String requestedTarget, Deadline deadline) {
    CompletableFuture<String> target = requestedTarget != null
        ? CompletableFuture.completedFuture(requestedTarget)
        : chooseCandidate(deadline);
    return target.thenCompose(name -> batcher.pause().copy()
        .orTimeout(Math.max(1, deadline.remainingNanos()), TimeUnit.NANOSECONDS)
        .thenCompose(_ -> transfer(name, deadline)))
        .handleAsync((_, error) -> {
          batcher.resume();
          return error;
        }, executor).thenCompose(error -> {
          if (error == null) {
            return CompletableFuture.completedFuture(null);
          }
          Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
          if (cause instanceof TransferLeadershipException && group.isReadyLeader()
              && deadline.remainingNanos() > RETRY_DELAY.toNanos()) {
            return CompletableFuture.supplyAsync(() -> attempt(requestedTarget, deadline),
                CompletableFuture.delayedExecutor(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS, executor))
                .thenCompose(nextAttempt -> nextAttempt);
          }
          return CompletableFuture.failedFuture(cause instanceof UnavailableException
              ? cause
              : new UnavailableException(Reason.NO_LEADER, "leadership transfer failed: " + cause.getMessage()));
        });
  }

  private CompletableFuture<?> transfer(String target, Deadline deadline) {
    try {
      return group.transferLeadership(target, deadline.remainingAtMost(Duration.ofDays(1)));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<String> chooseCandidate(Deadline deadline) {
    return collectReports.apply(deadline.remainingAtMost(REPORT_TIMEOUT))
        .thenCompose(reports -> candidates.chooseBest(reports.stream()
            .filter(report -> report.reachable() && !report.id().equals(self)).toList()).map(PeerReport::id)
            .map(CompletableFuture::completedFuture)
            .orElseGet(() -> failed(Reason.NO_MAJORITY, "no other member is reachable")));
  }

  private static <T extends @Nullable Object> CompletableFuture<T> failed(Reason reason, String message) {
    return CompletableFuture.failedFuture(new UnavailableException(reason, message));
  }
}
