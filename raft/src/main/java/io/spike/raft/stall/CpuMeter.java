package io.spike.raft.stall;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Measures how long requests wait for a processor, and how much CPU time this process can get. */
final class CpuMeter {
  /** Spans several periods of a container's CPU limit, and many steps of the kernel's accounting. */
  private static final long WINDOW_NANOS = Duration.ofMillis(500).toNanos();

  private record Reading(long nanos, long cpuNanos) {
    /** Of one processor, and at most 100. */
    int percentSince(Reading earlier) {
      return Math.clamp(100 * (cpuNanos - earlier.cpuNanos) / (nanos - earlier.nanos), 0, 100);
    }
  }

  private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private CompletableFuture<Integer> test = CompletableFuture.completedFuture(0);
  /** This and the following fields are used by the sampling thread only. */
  private CompletableFuture<Long> probeDelay = CompletableFuture.completedFuture(0L);
  private Reading windowStart = read();
  private int usedPercent;

  /**
   * Returns how many nanoseconds a virtual thread had to wait after the previous call. The caller's own delay is not
   * enough: under a CPU limit, a thread that does little can run on time while the busy ones wait.
   */
  long sample() {
    Reading now = read();
    if (now.nanos - windowStart.nanos >= WINDOW_NANOS) {
      usedPercent = now.percentSince(windowStart);
      windowStart = now;
    }
    long delay = probeDelay.getNow(Long.MAX_VALUE);
    if (probeDelay.isDone()) {
      probeDelay = CompletableFuture.supplyAsync(() -> System.nanoTime() - now.nanos, Thread::startVirtualThread);
    }
    return delay;
  }

  /** For the sampling thread: a percentage of a processor that the process can get. A busy process needs no test. */
  int capacity() {
    return usedPercent > StarvationWatch.MAX_PERCENT ? usedPercent : testCapacity();
  }

  /** For any thread. A busy virtual thread would hold up requests, so a platform thread runs the test. */
  synchronized CompletableFuture<Integer> testCapacityAsync() {
    if (test.isDone()) {
      test = CompletableFuture.supplyAsync(this::testCapacity, Thread.ofPlatform().daemon().name("cpu-test")::start);
    }
    return test;
  }

  private int testCapacity() {
    Reading start = read();
    while (System.nanoTime() - start.nanos < WINDOW_NANOS) {
      Thread.onSpinWait();
    }
    return read().percentSince(start);
  }

  private Reading read() {
    return new Reading(System.nanoTime(), system.getProcessCpuTime());
  }
}
