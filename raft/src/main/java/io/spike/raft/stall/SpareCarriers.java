package io.spike.raft.stall;

import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps virtual threads running during a stall. A virtual thread that waits for a file or for RocksDB occupies its
 * carrier thread, and there is only one carrier per processor. Thread-safe.
 *
 * <p>Raising the parallelism through {@code VirtualThreadSchedulerMXBean} is not enough: the scheduler starts a carrier
 * only when a task arrives in an empty queue, and by then none is empty. So one additional carrier stands by for the
 * life of the process, and uses its own queue for that.
 */
final class SpareCarriers {

  private static final Logger LOG = LoggerFactory.getLogger(SpareCarriers.class);
  /** The scheduler starts carriers on demand, and ends idle ones. */
  private static final int MAX_SPARES = 256;
  private static final long LEASE_SECONDS = 2;

  /** All nodes in a process share the scheduler. */
  static final SpareCarriers PROCESS = new SpareCarriers();

  private final Semaphore requests = new Semaphore(0);

  private SpareCarriers() {
    findScheduler().ifPresentOrElse(scheduler -> scheduler.execute(() -> standBy(scheduler)),
        () -> LOG.warn("cannot find this JVM's virtual thread scheduler; if the disk hangs, requests may hang too"));
  }

  /** Provides spare carriers for the next seconds. Never blocks. */
  void request() {
    requests.release();
  }

  private static Optional<ForkJoinPool> findScheduler() {
    // Ensures that a carrier exists.
    Thread.startVirtualThread(() -> {});
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getClass().getName().equals("jdk.internal.misc.CarrierThread"))
        .map(carrier -> ((ForkJoinWorkerThread) carrier).getPool()).findAny();
  }

  private void standBy(ForkJoinPool scheduler) {
    int normal = scheduler.getParallelism() + 1;
    try {
      while (true) {
        resize(scheduler, normal);
        requests.acquire();
        do {
          resize(scheduler, normal + MAX_SPARES);
        } while (requests.tryAcquire(LEASE_SECONDS, TimeUnit.SECONDS));
      }
    } catch (InterruptedException _) {
      scheduler.setParallelism(normal - 1);
    }
  }

  /** Also wakes or starts one carrier, which starts others while tasks are waiting. */
  private static void resize(ForkJoinPool scheduler, int parallelism) {
    scheduler.setParallelism(parallelism);
    ForkJoinTask.adapt(() -> {}).fork().tryUnfork();
  }
}
