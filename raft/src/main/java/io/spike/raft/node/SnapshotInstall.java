package io.spike.raft.node;

import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.read.AppliedWaiters;
import io.spike.raft.snapshot.SnapshotFetcher;
import io.spike.store.log.Replica;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A peer's snapshot on its way to take the replica's place. Thread-safe; Ratis asks for one at a time.
 *
 * <p>Until it is in place, Ratis 3.3.0 refuses every entry of the log, and it takes one over only when a leader asks once more. A
 * later leader need not, since it may have all the entries: so what is fetched for another leader is given up, and what was fetched
 * and is forgotten is recalled to Ratis.
 */
public final class SnapshotInstall {

  private final SnapshotFetcher fetcher;
  private final Replica replica;
  private final AppliedWaiters waiters;
  /** Held by who fetches into the directory, or clears it. */
  private final ReentrantLock files = new ReentrantLock();
  private volatile @Nullable Thread fetching;
  /** Index of a fetched snapshot that the replica has not reached yet. */
  private volatile long fetched = -1;
  /** What the newest one was asked for with: the leader, if it is known, and the index to go beyond. */
  private volatile @Nullable String asker;
  private volatile long beyond;
  /** Under whom a fetched one waited at the last look, and in whose name it was last recalled; guarded by this. */
  private RatisGroup.@Nullable Leadership waited;
  private RatisGroup.@Nullable Leadership recalled;

  /** @param waiters are told that the replica does not move meanwhile */
  public SnapshotInstall(SnapshotFetcher fetcher, Replica replica, AppliedWaiters waiters) {
    this.fetcher = fetcher;
    this.replica = replica;
    this.waiters = waiters;
  }

  /**
   * Fetches one, on a thread of its own.
   *
   * @param moreThan it must cover a greater Raft index
   * @param leader who wants it
   * @param peers in the order in which to ask, the leader first
   */
  public CompletableFuture<RaftPosition> begin(long moreThan, @Nullable String leader, List<String> peers) {
    asker = leader;
    beyond = moreThan;
    CompletableFuture<RaftPosition> done = new CompletableFuture<>();
    Thread fetch = Thread.ofVirtual().name("raft-fetch").unstarted(() -> {
      files.lock();
      try {
        RaftPosition at = fetcher.fetch(moreThan, peers);
        fetched = at.index();
        fetching = null;
        done.complete(at);
      } catch (IOException | RuntimeException e) {
        fetching = null;
        done.completeExceptionally(e);
      } finally {
        files.unlock();
      }
    });
    fetching = fetch;
    waiters.fail(Reason.LAGGING, "this node is fetching a snapshot");
    fetch.start();
    return done;
  }

  /** Whether the replica is about to be replaced, so that it does not move and must not be waited for. */
  public boolean underWay() {
    return fetching != null || replica.applied().index() < fetched;
  }

  /** Deletes what was fetched in vain; false while a snapshot is on its way, and then nothing is deleted. */
  public boolean dropRemains() throws IOException {
    if (underWay() || !files.tryLock()) {
      return false;
    }
    try {
      fetcher.dropRemains();
      return true;
    } finally {
      files.unlock();
    }
  }

  /** Gives up what another one than {@code leader} wanted. Does not block. */
  public void leads(String leader) {
    if (!leader.equals(asker)) {
      interrupt();
    }
  }

  /** Recalls to Ratis what was fetched and waits since the last look, under the same leader; to be called every second. */
  public synchronized void look(RatisGroup group) throws IOException {
    RatisGroup.Leadership now = group.leadership();
    boolean waits = fetching == null && replica.applied().index() < fetched;
    // Once for each leadership: Ratis takes it for a sign that the leader lives.
    if (waits && now != null && now.equals(waited) && !now.equals(recalled)) {
      recalled = now;
      group.takeOver(now, beyond);
    }
    waited = waits ? now : null;
  }

  /** Gives up; what was fetched so far is kept. */
  public void interrupt() {
    Thread fetch = fetching;
    if (fetch != null) {
      fetch.interrupt();
    }
  }
}
