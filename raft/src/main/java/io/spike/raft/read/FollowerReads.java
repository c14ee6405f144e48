package io.spike.raft.read;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests the read index (Raft's ReadIndex) from the leader, for linearizable reads on a follower. One request is in
 * flight at a time; reads that arrive meanwhile share the next. Thread-safe.
 */
final class FollowerReads {

  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(1);
  private static final Logger LOG = LoggerFactory.getLogger(FollowerReads.class);

  private final Function<Duration, CompletableFuture<Long>> leaderRpc;
  private final Executor executor;
  private final ReentrantLock lock = new ReentrantLock();
  /** Guarded by lock. */
  private List<CompletableFuture<Long>> waiting = new ArrayList<>();
  private boolean requestInFlight;

  /**
   * @param leaderRpc sends the request with a timeout; fails with {@link UnavailableException}
   * @param executor sends the next request
   */
  FollowerReads(Function<Duration, CompletableFuture<Long>> leaderRpc, Executor executor) {
    this.leaderRpc = leaderRpc;
    this.executor = executor;
  }

  /** The read index, from a request sent after this call. Callbacks must not block. */
  CompletableFuture<Long> readIndex() {
    CompletableFuture<Long> readIndex = new CompletableFuture<>();
    lock.lock();
    try {
      waiting.add(readIndex);
      if (requestInFlight) {
        return readIndex;
      }
      requestInFlight = true;
    } finally {
      lock.unlock();
    }
    sendNextRequest();
    return readIndex;
  }

  private void sendNextRequest() {
    List<CompletableFuture<Long>> batch;
    lock.lock();
    try {
      batch = waiting;
      requestInFlight = !batch.isEmpty();
      waiting = new ArrayList<>();
    } finally {
      lock.unlock();
    }
    if (batch.isEmpty()) {
      return;
    }
    requestReadIndex().whenComplete((index, error) -> {
      if (endRequest()) {
        executor.execute(this::sendNextRequest);
      }
      completeReads(batch, index, error);
    });
  }

  /** Returns whether more reads are waiting; the caller must then send the next request. */
  private boolean endRequest() {
    lock.lock();
    try {
      requestInFlight = !waiting.isEmpty();
      return requestInFlight;
    } finally {
      lock.unlock();
    }
  }

  private CompletableFuture<Long> requestReadIndex() {
    try {
      return leaderRpc.apply(RPC_TIMEOUT);
    } catch (RuntimeException e) {
      // The group is shutting down. Fail the waiters; the next caller sends a new request.
      LOG.warn("cannot request the read index from the leader", e);
      return CompletableFuture
          .failedFuture(new UnavailableException(Reason.NO_LEADER, "cannot request the read index from the leader"));
    }
  }

  private static void completeReads(List<CompletableFuture<Long>> batch, Long index, @Nullable Throwable error) {
    for (CompletableFuture<Long> read : batch) {
      if (error == null) {
        read.complete(index);
      } else {
        read.completeExceptionally(error);
      }
    }
  }
}
