package io.spike.nexus.incident;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Lets reports share flushes of all journals, so that one tenant's requests cannot defeat everyone's batching. Flushes
 * may overlap, because a silent node makes each last until its timeout. Thread-safe.
 */
final class SharedFlush {

  private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private final Supplier<List<String>> flush;
  /** Replaced just before it flushes. Its first caller runs it. */
  private volatile FutureTask<List<String>> next;

  SharedFlush(Supplier<List<String>> flush) {
    this.flush = flush;
    this.next = flushAt(System.nanoTime());
  }

  /** Waits for a flush that starts after this call, and returns the nodes that could not take part. */
  List<String> await() throws InterruptedException, ExecutionException {
    FutureTask<List<String>> shared = next;
    shared.run();
    return shared.get();
  }

  private FutureTask<List<String>> flushAt(long earliestNanos) {
    return new FutureTask<>(() -> {
      while (earliestNanos - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(earliestNanos - System.nanoTime());
      }
      next = flushAt(System.nanoTime() + MIN_INTERVAL_NANOS);
      return flush.get();
    });
  }
}
