package io.spike.raft.node;

import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.ratis.RatisGroup;
import io.spike.raft.read.AppliedWaiters;
import io.spike.raft.snapshot.SnapshotFetcher;
import io.spike.store.log.Replica;
import io.spike.store.log.Replica.RaftPosition;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a peer's snapshot for a follower that is too far behind, and sees that Ratis installs it in place of the
 * replica (the state machine). Thread-safe; Ratis requests one at a time.
 *
 * <p>Until the snapshot is installed, Ratis 3.3.0 rejects every log entry, and it installs one only when a leader sends
 * another notification. A later leader may not send one, since it may have all the entries. A fetch for a previous
 * leader is therefore cancelled, and Ratis is reminded of a fetched snapshot that it has not installed.
 */
public final class SnapshotInstaller {

  private final SnapshotFetcher fetcher;
  private final Replica replica;
  private final AppliedWaiters waiters;
  /** Held while fetching into or clearing the directory. */
  private final ReentrantLock directoryLock = new ReentrantLock();
  private volatile @Nullable Thread fetchThread;
  /** Index of a fetched snapshot that the replica has not reached yet. */
  private volatile long fetchedIndex = -1;
  /** The parameters of the latest request: the leader, if known, and where its log begins. */
  private volatile @Nullable String requestingLeader;
  private volatile long leaderFirstIndex;
  /**
   * The leadership under which a fetched snapshot was waiting at the last check, and under which Ratis was last
   * reminded; guarded by this.
   */
  private RatisGroup.@Nullable Leadership waitingUnder;
  private RatisGroup.@Nullable Leadership remindedUnder;

  /** @param waiters notified that the replica will not advance meanwhile */
  public SnapshotInstaller(SnapshotFetcher fetcher, Replica replica, AppliedWaiters waiters) {
    this.fetcher = fetcher;
    this.replica = replica;
    this.waiters = waiters;
  }

  /**
   * Fetches a snapshot on a separate thread.
   *
   * @param firstLogIndex the first Raft index that the leader still has
   * @param leader the leader that requested it
   * @param peers in the order in which to try them, the leader first
   */
  public CompletableFuture<RaftPosition> startFetch(RatisGroup group, long firstLogIndex, @Nullable String leader,
      List<String> peers) {
    requestingLeader = leader;
    leaderFirstIndex = firstLogIndex;
    CompletableFuture<RaftPosition> done = new CompletableFuture<>();
    Thread fetch = Thread.ofVirtual().name("raft-fetch").unstarted(() -> {
      directoryLock.lock();
      try {
        group.awaitReadyForSnapshot();
        // Accept a snapshot that ends at firstLogIndex - 1; the bound is exclusive. A leader that needs this node for
        // its quorum cannot commit entries for a newer one.
        RaftPosition position = fetcher.fetch(Math.max(0, firstLogIndex - 2), peers);
        fetchedIndex = position.index();
        fetchThread = null;
        done.complete(position);
      } catch (IOException | RuntimeException e) {
        fetchThread = null;
        done.completeExceptionally(e);
      } finally {
        directoryLock.unlock();
      }
    });
    fetchThread = fetch;
    waiters.failAll(Reason.LAGGING, "this node is fetching a snapshot");
    fetch.start();
    return done;
  }

  /** Whether the replica is about to be replaced, so it will not advance and must not be waited for. */
  public boolean isInProgress() {
    return fetchThread != null || replica.appliedPosition().index() < fetchedIndex;
  }

  /** A clause; empty unless {@link #isInProgress}. */
  public Optional<String> progress() {
    if (fetchThread != null) {
      return Optional.of(fetcher.progress().orElse("looking for a node that can send a snapshot"));
    }
    return isInProgress() ? Optional.of("installing a snapshot") : Optional.empty();
  }

  public boolean deleteLeftovers() throws IOException {
    if (isInProgress() || !directoryLock.tryLock()) {
      return false;
    }
    try {
      fetcher.deleteLeftovers();
      return true;
    } finally {
      directoryLock.unlock();
    }
  }

  /** Cancels a fetch that a node other than {@code leader} requested. Does not block. */
  public void onLeader(String leader) {
    if (!leader.equals(requestingLeader)) {
      cancelFetch();
    }
  }

  /**
   * Reminds Ratis of a fetched snapshot that has been waiting under the same leader since the last check. Call every
   * second.
   */
  public synchronized void remindIfWaiting(RatisGroup group) throws IOException {
    RatisGroup.Leadership currentLeadership = group.leadership();
    boolean isWaiting = fetchThread == null && replica.appliedPosition().index() < fetchedIndex;
    // Only once per leadership, since Ratis treats it as a sign that the leader is alive.
    if (isWaiting && currentLeadership != null && currentLeadership.equals(waitingUnder)
        && !currentLeadership.equals(remindedUnder)) {
      remindedUnder = currentLeadership;
      group.installFetchedSnapshot(currentLeadership, leaderFirstIndex);
    }
    waitingUnder = isWaiting ? currentLeadership : null;
  }

  /** Cancels the fetch; the partial download is kept. */
  public void cancelFetch() {
    Thread fetch = fetchThread;
    if (fetch != null) {
      fetch.interrupt();
    }
  }
}
