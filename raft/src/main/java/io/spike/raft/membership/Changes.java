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

/** How a leader changes who votes: it looks at all members first, and does one change at a time. Thread-safe. */
public final class Changes {

  private static final Logger LOG = LoggerFactory.getLogger(Changes.class);
  private static final Duration ASK = Duration.ofSeconds(1);

  private final Map<String, Member> members;
  private final PeerName self;
  private final LeaderView group;
  private final Function<Duration, CompletableFuture<List<PeerReport>>> peers;
  private final Runnable nudge;
  private final Executor afterNudge;
  private final AtomicReference<@Nullable String> underWay = new AtomicReference<>();
  private final Set<PeerName> left = ConcurrentHashMap.newKeySet();

  /**
   * @param members all in the group, by name; a view that follows
   * @param peers asks all members about themselves, never fails
   * @param nudge tells the followers what is committed
   * @param executor asks the members
   */
  public Changes(Map<String, Member> members, PeerName self, LeaderView group,
      Function<Duration, CompletableFuture<List<PeerReport>>> peers, Runnable nudge, Executor executor) {
    this.members = members;
    this.self = self;
    this.group = group;
    this.peers = peers;
    this.nudge = nudge;
    afterNudge = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, executor);
  }

  LeaderView group() {
    return group;
  }

  /** Where a member is. */
  Optional<String> address(String name) {
    return Optional.ofNullable(members.get(name)).map(Member::raftAddress);
  }

  /**
   * All members as they are now; fails with {@link UnavailableException} where this node does not lead all the while.
   *
   * @param needed Raft index up to which others must hold all entries, fixed before the members are asked
   */
  CompletableFuture<ChangeRules.View> look(long needed) {
    if (!group.leads()) {
      return refused("this node does not lead");
    }
    long term = group.term();
    nudge.run();
    // The news of what is committed needs a moment to the others.
    return CompletableFuture.supplyAsync(() -> peers.apply(ASK), afterNudge).thenCompose(asked -> asked)
        .thenCompose(reports -> {
          Voters voters = group.voters();
          ChangeRules.View view = new ChangeRules.View(self, members.keySet(),
              voters.current().stream().map(PeerName::parse).collect(Collectors.toSet()), !voters.previous().isEmpty(),
              term, needed, reports);
          // The answers prove that it led when they were given, if it still does.
          return group.leads() && group.term() == term
              ? CompletableFuture.completedFuture(view)
              : refused("this node does not lead");
        });
  }

  /** What is being changed, one clause; empty for nothing. */
  Optional<String> underWay() {
    return Optional.ofNullable(underWay.get());
  }

  /** Whether this leader has ended this node's vote; what such a node still says comes too late. */
  boolean hasLeft(PeerName who) {
    return left.contains(who);
  }

  /**
   * Begins a change, and tells of its end in the log.
   *
   * @param what one clause
   * @param leaves whose vote ends; null for nobody's
   * @param comes who gets one once it has caught up; null for nobody
   * @param address where that one is
   * @return completes with the change; fails with {@link UnavailableException} where another one is under way or it was refused
   */
  CompletableFuture<byte[]> begin(String what, @Nullable PeerName leaves, @Nullable PeerName comes, String address) {
    if (!underWay.compareAndSet(null, what)) {
      return refused("another change of the members is under way: " + underWay().orElse("it has just ended"));
    }
    LOG.warn("{}", what);
    CompletableFuture<?> change;
    try {
      change = group.change(leaves, comes, address);
    } catch (IOException | RuntimeException e) {
      change = CompletableFuture.failedFuture(e);
    }
    return change.handle((_, error) -> {
      if (error == null && leaves != null) {
        left.add(leaves);
      }
      underWay.set(null);
      if (error != null) {
        LOG.warn("{}: not done, {}", what, error.getMessage());
        throw new CompletionException(
            new UnavailableException(Reason.NOT_LEADER,
                "the change of the members was refused: " + error.getMessage()));
      }
      LOG.warn("{}: done", what);
      return new byte[0];
    });
  }

  static <T> CompletableFuture<T> refused(String why) {
    return CompletableFuture.failedFuture(new UnavailableException(Reason.NOT_LEADER, why));
  }
}
