package io.spike.raft.stall;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Measures how much CPU time this process can get. Thread-safe. */
final class CpuMeter {
  /** Spans several periods of a container's CPU limit, and many steps of the kernel's accounting. */
  private static final Duration TEST_TIME = Duration.ofMillis(500);

  private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private CompletableFuture<Integer> test = CompletableFuture.completedFuture(0);

  /** Keeps the calling thread busy for a moment, and returns the percentage of a processor that the process got. */
  int testCapacity() {
    long start = System.nanoTime();
    long cpuAtStart = system.getProcessCpuTime();
    while (System.nanoTime() - start < TEST_TIME.toNanos()) {
      Thread.onSpinWait();
    }
    return Math.clamp(100 * (system.getProcessCpuTime() - cpuAtStart) / (System.nanoTime() - start), 0, 100);
  }

  /** Uses a platform thread, because a busy virtual thread would hold up requests. Concurrent callers share a test. */
  synchronized CompletableFuture<Integer> testCapacityAsync() {
    if (test.isDone()) {
      test = CompletableFuture.supplyAsync(this::testCapacity, Thread.ofPlatform().daemon().name("cpu-test")::start);
    }
    return test;
  }
}
