package io.spike.raft.membership;

import io.spike.raft.model.Member;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import io.spike.raft.ratis.LeaderView;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs membership changes on the leader: queries all members first, and makes one change at a time. Thread-safe. */
public final class MembershipChanges {

  private static final Logger LOG = LoggerFactory.getLogger(MembershipChanges.class);
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(1);

  private final Map<String, Member> members;
  private final PeerName self;
  private final LeaderView group;
  private final Function<Duration, CompletableFuture<List<PeerReport>>> collectReports;
  private final Runnable sendCommitIndex;
  private final Executor delayedExecutorForReports;
  private final AtomicReference<@Nullable String> currentChange = new AtomicReference<>();
  private final Set<PeerName> removed = ConcurrentHashMap.newKeySet();

  /**
   * @param members a live view of all members, by name
   * @param collectReports collects all members' self-reports; never fails
   * @param sendCommitIndex sends the commit index to the followers
   * @param executor queries the members
   */
  public MembershipChanges(Map<String, Member> members, PeerName self, LeaderView group,
      Function<Duration, CompletableFuture<List<PeerReport>>> collectReports, Runnable sendCommitIndex,
      Executor executor) {
    this.members = members;
    this.self = self;
    this.group = group;
    this.collectReports = collectReports;
    this.sendCommitIndex = sendCommitIndex;
    delayedExecutorForReports = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, executor);
  }

  LeaderView group() {
    return group;
  }

  /** A member's address. */
  Optional<String> address(String name) {
    return Optional.ofNullable(members.get(name)).map(Member::raftAddress);
  }

  /**
   * Queries all members; fails with {@link UnavailableException} unless this node is the leader throughout.
   *
   * @param requiredIndex the Raft index up to which the others must hold all entries, fixed before the members are queried
   */
  CompletableFuture<ChangeRules.GroupState> collectGroupState(long requiredIndex) {
    if (!group.isReadyLeader()) {
      return failedWithRefusal("this node is not the leader");
    }
    long term = group.term();
    sendCommitIndex.run();
    // The commit index needs a moment to reach the others.
    return CompletableFuture.supplyAsync(() -> collectReports.apply(REPORT_TIMEOUT), delayedExecutorForReports)
        .thenCompose(pending -> pending)
        .thenCompose(reports -> {
          Voters voters = group.voters();
          ChangeRules.GroupState state = new ChangeRules.GroupState(self, members.keySet(),
              voters.current().stream().map(PeerName::parse).collect(Collectors.toSet()), !voters.previous().isEmpty(),
              term, requiredIndex, reports);
          // If it is still the leader, the responses prove that it was the leader when they were sent.
          return group.isReadyLeader() && group.term() == term
              ? CompletableFuture.completedFuture(state)
              : failedWithRefusal("this node is not the leader");
        });
  }

  /** One clause that describes the change in progress; empty if there is none. */
  Optional<String> currentChange() {
    return Optional.ofNullable(currentChange.get());
  }

  /** Whether this leader has removed that voter; further requests from it are stale. */
  boolean wasRemoved(PeerName node) {
    return removed.contains(node);
  }

  /**
   * Starts a change and logs its result.
   *
   * @param description one clause that describes it
   * @param leaving the voter to remove; null for none
   * @param joining the node that becomes a voter once it has caught up; null for none
   * @param address that node's address
   * @return completes with the change; fails with {@link UnavailableException} if another change is in progress or it
   *     was refused
   */
  CompletableFuture<byte[]> begin(String description, @Nullable PeerName leaving, @Nullable PeerName joining,
      String address) {
    if (!currentChange.compareAndSet(null, description)) {
      return failedWithRefusal(
          "another membership change is in progress: " + currentChange().orElse("it just finished, so retry"));
    }
    LOG.warn("{}", description);
    CompletableFuture<?> change;
    try {
      change = group.changeVoters(leaving, joining, address);
    } catch (IOException | RuntimeException e) {
      change = CompletableFuture.failedFuture(e);
    }
    return change.handle((_, error) -> {
      if (error == null && leaving != null) {
        removed.add(leaving);
      }
      currentChange.set(null);
      if (error != null) {
        LOG.warn("membership change failed ({}): {}", description, error.getMessage());
        throw new CompletionException(
            new UnavailableException(Reason.NOT_LEADER,
                "the membership change was rejected: " + error.getMessage()));
      }
      LOG.warn("membership change completed: {}", description);
      return new byte[0];
    });
  }

  static <T> CompletableFuture<T> failedWithRefusal(String reason) {
    return CompletableFuture.failedFuture(new UnavailableException(Reason.NOT_LEADER, reason));
  }
}
