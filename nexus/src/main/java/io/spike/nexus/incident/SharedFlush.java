package io.spike.nexus.incident;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Lets reports share flushes of all journals, so that one tenant's requests cannot defeat everyone's batching. Thread-safe. */
final class SharedFlush {

  private static final long MIN_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

  private final Supplier<List<String>> flush;
  private final ReentrantLock lock = new ReentrantLock(/* fair= */ true);
  private long lastStart = System.nanoTime() - MIN_INTERVAL_NANOS;
  private List<String> unreachable = List.of();

  SharedFlush(Supplier<List<String>> flush) {
    this.flush = flush;
  }

  /** Waits for a flush that starts after this call, and returns the nodes that could not take part. */
  List<String> await() throws InterruptedException {
    long requested = System.nanoTime();
    lock.lockInterruptibly();
    try {
      if (lastStart - requested <= 0) {
        TimeUnit.NANOSECONDS.sleep(lastStart + MIN_INTERVAL_NANOS - System.nanoTime());
        long start = System.nanoTime();
        unreachable = flush.get();
        lastStart = start;
      }
      return unreachable;
    } finally {
      lock.unlock();
    }
  }
}
