package io.spike.store.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Lets callers wait until the log entry with a given sequence has been applied and is visible to readers. Thread-safe.
 */
final class SequenceWaiters {

  private record Waiter(long sequence, CompletableFuture<@Nullable Void> done) {}

  private final ReentrantLock lock = new ReentrantLock();
  private final PriorityQueue<Waiter> waiting = new PriorityQueue<>(Comparator.comparingLong(Waiter::sequence));
  private long appliedSequence;

  CompletableFuture<@Nullable Void> await(long sequence) {
    lock.lock();
    try {
      if (sequence <= appliedSequence) {
        return CompletableFuture.completedFuture(null);
      }
      waiting.removeIf(w -> w.done.isDone());
      Waiter waiter = new Waiter(sequence, new CompletableFuture<>());
      waiting.add(waiter);
      return waiter.done;
    } finally {
      lock.unlock();
    }
  }

  /** Completes the waiters on another thread, since this is the apply thread. */
  void advanceTo(long sequence) {
    List<CompletableFuture<@Nullable Void>> reached = new ArrayList<>();
    lock.lock();
    try {
      appliedSequence = sequence;
      for (Waiter first = waiting.peek(); first != null && first.sequence <= sequence; first = waiting.peek()) {
        waiting.remove();
        reached.add(first.done);
      }
    } finally {
      lock.unlock();
    }
    if (!reached.isEmpty()) {
      // Most waiters are virtual threads, which then continue on the same carrier.
      Thread.startVirtualThread(() -> reached.forEach(waiter -> waiter.complete(null)));
    }
  }
}
