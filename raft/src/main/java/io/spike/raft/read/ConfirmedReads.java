package io.spike.raft.read;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.model.Voters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Linearizable reads on the leader, confirmed by a quorum round (Raft's ReadIndex). Thread-safe.
 *
 * <p>After a read arrives, the other voters are asked for their terms. If a majority, including this node, is still in
 * this leader's term, no newer leader existed when the round started: it would need a majority's votes, a voter raises
 * its term before it votes, and terms never decrease. Everything that any node had acknowledged or served before the
 * read is therefore at or below this node's commit index. The applied index would not do: a follower can apply an entry
 * and serve it before the leader does. The argument relies on no clock or timer.
 *
 * <p>One round is in flight at a time; reads that arrive meanwhile share the next. Ratis 3.3.0's own reads skip the
 * quorum check whenever nothing was committed since the last one.
 */
final class ConfirmedReads {

  /** The group state that a round needs. */
  interface Group {
    /** Whether this node is the leader and has applied all entries that earlier leaders committed. */
    boolean isReadyLeader();

    long term();

    /** The voters to query. */
    Voters voters();

    /** Requests another voter's current term. */
    CompletableFuture<Long> fetchPeerTerm(String peer, Duration timeout);
  }

  /** One unresponsive peer does not delay a round; without a quorum, the round fails after this time. */
  static final Duration ROUND_TIMEOUT = Duration.ofMillis(500);
  /** The timeout is counted in ticks, so that a pause of this process, however long, uses up only one of them. */
  private static final int TIMEOUT_TICKS = 10;
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY = Duration.ofMillis(25);
  /** If one voter's response is enough, only that voter is asked; the others are asked after this delay. */
  private static final Duration HEDGE_DELAY = Duration.ofMillis(10);
  private static final int MAX_WAITING = 100_000;
  private static final Voters NO_VOTERS = new Voters(Set.of(), Set.of());
  private static final Logger LOG = LoggerFactory.getLogger(ConfirmedReads.class);

  private final String self;
  private final Group group;
  private final LongSupplier commitIndex;
  private final Executor executor;
  private final ScheduledExecutorService timer;
  private final ReentrantLock lock = new ReentrantLock();
  /** Guarded by lock. */
  private List<CompletableFuture<Long>> waiting = new ArrayList<>();
  private boolean roundInFlight;
  /** The peer whose response completed the last round that needed one; initially empty. */
  private volatile String fastestPeer = "";

  /**
   * @param commitIndex the highest Raft index that this node knows to be committed
   * @param executor starts the next round
   */
  ConfirmedReads(String self, Group group, LongSupplier commitIndex, Executor executor,
      ScheduledExecutorService timer) {
    this.self = self;
    this.group = group;
    this.commitIndex = commitIndex;
    this.executor = executor;
    this.timer = timer;
  }

  /**
   * Confirms that this node is still the leader. Returns the Raft index that any replica, including this node's, must
   * have applied to serve a read that arrived before this call. Fails with {@link UnavailableException}. Callbacks must
   * not block.
   */
  CompletableFuture<Long> confirm() {
    CompletableFuture<Long> readIndex = new CompletableFuture<>();
    List<CompletableFuture<Long>> batch = null;
    lock.lock();
    try {
      if (waiting.size() >= MAX_WAITING) {
        return CompletableFuture.failedFuture(new UnavailableException(Reason.OVERLOADED, "too many pending reads"));
      }
      waiting.add(readIndex);
      if (!roundInFlight) {
        roundInFlight = true;
        batch = waiting;
        waiting = new ArrayList<>();
      }
    } finally {
      lock.unlock();
    }
    if (batch != null) {
      startRound(batch);
    }
    return readIndex;
  }

  private void startRound(List<CompletableFuture<Long>> batch) {
    Round round = null;
    try {
      round = new Round(batch, group.voters(), group.term());
      round.start();
    } catch (RuntimeException e) {
      // The group is shutting down. Fail the waiters; the next caller starts a new round.
      LOG.warn("cannot start a leadership check for pending reads", e);
      (round == null ? new Round(batch, NO_VOTERS, -1) : round).end(-1, Reason.NOT_LEADER);
    }
  }

  /**
   * Confirms leadership for another voter's reads, given the term that it was in after they arrived there. That term is
   * what a round would have got from it, so if that voter and this node form a quorum, no other is asked.
   */
  CompletableFuture<Long> confirm(String voter, long voterTerm) {
    long term = group.term();
    boolean sufficient = voterTerm == term && !voter.equals(self) && group.isReadyLeader()
        && group.voters().isMajority(Set.of(self, voter));
    long readIndex = commitIndex.getAsLong();
    return sufficient && group.term() == term ? CompletableFuture.completedFuture(readIndex) : confirm();
  }

  private final class Round {
    private final List<CompletableFuture<Long>> batch;
    private final Voters voters;
    private final long term;
    /** Guarded by this. */
    private final Set<String> confirmed = new HashSet<>();
    private boolean ended;
    private @Nullable ScheduledFuture<?> expiry;
    /** The voters that were not asked immediately. */
    private Set<String> deferred = Set.of();
    private @Nullable ScheduledFuture<?> hedge;

    Round(List<CompletableFuture<Long>> batch, Voters voters, long term) {
      this.batch = batch;
      this.voters = voters;
      this.term = term;
    }

    void start() {
      // Read the term before leadership: a node that leads in that term and is still in it afterwards led throughout.
      if (!group.isReadyLeader() || group.term() != term) {
        end(-1, Reason.NOT_LEADER);
        return;
      }
      // Taken at the start, so that followers need not wait for later writes.
      long readIndex = commitIndex.getAsLong();
      if (recordConfirmation(self, readIndex)) {
        return;
      }
      expireAfter(TIMEOUT_TICKS);
      Set<String> others = new HashSet<>(voters.current());
      others.addAll(voters.previous());
      others.remove(self);
      String preferred = fastestPeer;
      if (!others.contains(preferred) || !voters.isMajority(Set.of(self, preferred))) {
        others.forEach(peer -> requestTerm(peer, readIndex));
        return;
      }
      others.remove(preferred);
      synchronized (this) {
        deferred = others;
      }
      requestTerm(preferred, readIndex);
      synchronized (this) {
        if (!ended && !deferred.isEmpty()) {
          hedge = timer.schedule(() -> requestDeferred(readIndex), HEDGE_DELAY.toNanos(), TimeUnit.NANOSECONDS);
        }
      }
    }

    private synchronized void expireAfter(int ticks) {
      if (!ended) {
        Runnable next = ticks == 1 ? () -> end(-1, Reason.NO_MAJORITY) : () -> expireAfter(ticks - 1);
        expiry = timer.schedule(next, ROUND_TIMEOUT.toNanos() / TIMEOUT_TICKS, TimeUnit.NANOSECONDS);
      }
    }

    private void requestDeferred(long readIndex) {
      Set<String> remainingPeers;
      synchronized (this) {
        remainingPeers = ended ? Set.of() : deferred;
        deferred = Set.of();
      }
      remainingPeers.forEach(peer -> requestTerm(peer, readIndex));
    }

    private void requestTerm(String peer, long readIndex) {
      group.fetchPeerTerm(peer, RPC_TIMEOUT).whenComplete((peerTerm, error) -> {
        if (error != null) {
          // Most likely the connection just closed, so retry within this round.
          timer.schedule(() -> retryUnlessEnded(peer, readIndex), RETRY_DELAY.toNanos(), TimeUnit.NANOSECONDS);
          requestDeferred(readIndex);
        } else if (peerTerm == term) {
          recordConfirmation(peer, readIndex);
        } else if (peerTerm > term) {
          end(-1, Reason.NOT_LEADER);
        } else {
          requestDeferred(readIndex);
        }
      });
    }

    private void retryUnlessEnded(String peer, long readIndex) {
      synchronized (this) {
        if (ended) {
          return;
        }
      }
      requestTerm(peer, readIndex);
    }

    private boolean recordConfirmation(String peer, long readIndex) {
      synchronized (this) {
        confirmed.add(peer);
        if (!voters.isMajority(confirmed)) {
          return false;
        }
        if (!ended && !peer.equals(self)) {
          fastestPeer = peer;
        }
      }
      boolean isReadyLeader = group.isReadyLeader() && group.term() == term;
      end(readIndex, isReadyLeader ? null : Reason.NOT_LEADER);
      return true;
    }

    private void completeReads(long readIndex, @Nullable Reason failure) {
      for (CompletableFuture<Long> read : batch) {
        if (failure == null) {
          read.complete(readIndex);
        } else {
          read.completeExceptionally(new UnavailableException(failure,
              failure == Reason.NO_MAJORITY
                  ? "a quorum of nodes did not respond"
                  : "this node is not the leader, or is still replaying the log"));
        }
      }
    }

    private void end(long readIndex, @Nullable Reason failure) {
      synchronized (this) {
        if (ended) {
          return;
        }
        ended = true;
        if (expiry != null) {
          expiry.cancel(false);
        }
        if (hedge != null) {
          hedge.cancel(false);
        }
      }
      List<CompletableFuture<Long>> next;
      lock.lock();
      try {
        next = waiting;
        roundInFlight = !next.isEmpty();
        waiting = new ArrayList<>();
      } finally {
        lock.unlock();
      }
      if (!next.isEmpty()) {
        // Not recursive: a single-node group completes its rounds immediately.
        executor.execute(() -> startRound(next));
      }
      completeReads(readIndex, failure);
    }
  }
}
