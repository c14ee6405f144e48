package io.spike.raft.read;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.write.Deadline;
import io.spike.store.log.Replica;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Callers waiting for the replica (the local state machine) to apply a Raft index. Thread-safe. */
public final class AppliedWaiters {

  /** Callers choose the indexes, so the number of waiters is bounded. */
  private static final int MAX_WAITERS = 100_000;
  private static final String SHUTDOWN_MESSAGE = "this node is shutting down";

  private record Waiter(long index, Deadline deadline, CompletableFuture<@Nullable Void> done) {}

  private final Replica replica;
  private final Executor executor;
  private final Runnable scheduleExpiry;
  private final ReentrantLock lock = new ReentrantLock();
  private final PriorityQueue<Waiter> waiting = new PriorityQueue<>((a, b) -> Long.compare(a.index, b.index));
  /** Guarded by lock. */
  private boolean closed;

  /**
   * @param replica provides the applied index
   * @param executor completes the futures
   * @param scheduleExpiry arranges calls of {@link #expire} at short intervals, until that returns false
   */
  public AppliedWaiters(Replica replica, Executor executor, Runnable scheduleExpiry) {
    this.replica = replica;
    this.executor = executor;
    this.scheduleExpiry = scheduleExpiry;
  }

  /**
   * Completes once the replica has applied {@code index}; fails with LAGGING at the deadline. Callbacks must not block.
   */
  public CompletableFuture<@Nullable Void> await(long index, Deadline deadline) {
    if (replica.appliedPosition().index() >= index) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<@Nullable Void> done = new CompletableFuture<>();
    lock.lock();
    try {
      if (closed) {
        return CompletableFuture.failedFuture(new UnavailableException(Reason.CLOSED, SHUTDOWN_MESSAGE));
      }
      if (waiting.size() >= MAX_WAITERS) {
        return CompletableFuture
            .failedFuture(
                new UnavailableException(Reason.OVERLOADED, "too many requests are waiting for this node to catch up"));
      }
      waiting.add(new Waiter(index, deadline, done));
    } finally {
      lock.unlock();
    }
    scheduleExpiry.run();
    // The replica may have reached the index before this waiter was queued.
    completeReached();
    return done;
  }

  /** Wakes those whose index has been reached; called after each apply. */
  public void completeReached() {
    List<Waiter> ready = new ArrayList<>();
    lock.lock();
    try {
      if (waiting.isEmpty()) {
        return;
      }
      long applied = replica.appliedPosition().index();
      while (!waiting.isEmpty() && waiting.peek().index <= applied) {
        ready.add(waiting.poll());
      }
    } finally {
      lock.unlock();
    }
    if (!ready.isEmpty()) {
      executor.execute(() -> ready.forEach(waiter -> waiter.done.complete(null)));
    }
  }

  /** Fails those whose deadline has passed; returns whether others still wait. */
  public boolean expire() {
    boolean hasWaiters;
    List<Waiter> expired = new ArrayList<>();
    lock.lock();
    try {
      for (Iterator<Waiter> all = waiting.iterator(); all.hasNext();) {
        Waiter waiter = all.next();
        if (waiter.deadline.hasPassed()) {
          all.remove();
          expired.add(waiter);
        }
      }
      hasWaiters = !waiting.isEmpty();
    } finally {
      lock.unlock();
    }
    long applied = replica.appliedPosition().index();
    expired.forEach(waiter -> executor.execute(() -> waiter.done.completeExceptionally(new UnavailableException(
        Reason.LAGGING,
        "this node has applied Raft index " + applied + " and has not reached index " + waiter.index))));
    return hasWaiters;
  }

  /** Fails all current and future waiters, since nothing more will be applied. */
  public void close() {
    lock.lock();
    try {
      closed = true;
    } finally {
      lock.unlock();
    }
    failAll(Reason.CLOSED, SHUTDOWN_MESSAGE);
  }

  /** Fails all current waiters, for example because the replica is about to be replaced. */
  public void failAll(Reason reason, String message) {
    List<Waiter> all;
    lock.lock();
    try {
      all = new ArrayList<>(waiting);
      waiting.clear();
    } finally {
      lock.unlock();
    }
    all.forEach(waiter -> executor
        .execute(() -> waiter.done.completeExceptionally(new UnavailableException(reason, message))));
  }
}
