package io.spike.raft.stall;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Measures for how long one component has been waiting for the same operation. Thread-safe, and never blocks. */
final class ProgressWatch {

  static final Duration TICK = Duration.ofMillis(100);
  /** For how many ticks a wait still counts after it has ended, so that a series of slow operations is one stall. */
  static final int MEMORY_TICKS = 40;
  static final long IDLE = -1;
  /** This many operations in a row that take half the limit are a stall too, because a request needs several. */
  private static final int SLOW_OPERATIONS = 3;
  private static final int MAX_TICKS_BETWEEN_SLOW_OPERATIONS = 10;

  private final String component;
  private final Duration limit;
  private final LongSupplier pendingOperation;
  private final long[] recentWaitNanos = new long[MEMORY_TICKS];
  private long tick;
  private long operation = IDLE;
  private long startTick;
  private long startNanos;
  private long lastStalledTick = -MEMORY_TICKS;
  private Duration lastStall = Duration.ZERO;
  private long lastSlowTick;
  private int slowOperations;

  /** @param pendingOperation a number that changes with any progress, or a negative one if no work is pending */
  ProgressWatch(String component, Duration limit, LongSupplier pendingOperation) {
    this.component = component;
    this.limit = limit;
    this.pendingOperation = pendingOperation;
  }

  String component() {
    return component;
  }

  /** Call once per {@link #TICK}. A stall is counted in ticks, so that a pause of the process counts as only one. */
  void sample(long nowNanos) {
    long pending = pendingOperation.getAsLong();
    synchronized (this) {
      tick++;
      recentWaitNanos[(int) (tick % MEMORY_TICKS)] = operation < 0 ? 0 : nowNanos - startNanos;
      if (pending < 0 || pending != operation) {
        operation = pending;
        startTick = tick;
        startNanos = nowNanos;
      }
      Duration waited = TICK.multipliedBy(tick - startTick);
      if (waited.multipliedBy(2).compareTo(limit) >= 0) {
        countSlowOperation();
        if (waited.compareTo(limit) >= 0 || slowOperations >= SLOW_OPERATIONS) {
          lastStalledTick = tick;
          lastStall = waited;
        }
      }
    }
  }

  private void countSlowOperation() {
    if (lastSlowTick < startTick) {
      slowOperations = startTick - lastSlowTick <= MAX_TICKS_BETWEEN_SLOW_OPERATIONS ? slowOperations + 1 : 1;
    }
    lastSlowTick = tick;
  }

  synchronized boolean isStalled() {
    return lastStalledTick == tick;
  }

  /** The duration of a stall that continues or has just ended. */
  synchronized Optional<Duration> recentStall() {
    return tick - lastStalledTick < MEMORY_TICKS ? Optional.of(lastStall) : Optional.empty();
  }

  /** In elapsed time instead of ticks, so that a starved process does not look healthy to its peers. */
  synchronized Duration maxRecentWait() {
    return Duration.ofNanos(Arrays.stream(recentWaitNanos).max().orElseThrow());
  }
}
