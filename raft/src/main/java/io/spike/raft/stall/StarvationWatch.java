package io.spike.raft.stall;

import io.spike.raft.model.Stall;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Decides whether this node steps aside because it gets too little CPU time. Delays alone do not show that: an
 * overloaded leader has them too, and so would its successor. The peers must be able to get several times as much.
 * One thread samples; any thread may read the result.
 */
final class StarvationWatch {
  /** Ends in the middle of a CPU limit's period of 100 ms, when a throttled process cannot run. */
  static final Duration INTERVAL = Duration.ofMillis(150);
  private static final long MIN_DELAY_NANOS = Duration.ofMillis(20).toNanos();
  private static final long QUIET_NANOS_UNTIL_RETURN = Duration.ofSeconds(4).toNanos();
  private static final long MIN_CHECK_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MAX_CHECK_PAUSE_NANOS = Duration.ofSeconds(30).toNanos();
  private static final int MIN_SPEEDUP = 3;
  /** Smaller shares cannot be measured precisely enough to compare them. */
  private static final int MIN_PERCENT = 7;
  private static final int MAX_PERCENT = 25;

  private final Duration limit;
  private final LongSupplier nanoTime;
  private final IntSupplier capacityTest;
  private final BiPredicate<Duration, Integer> tryStepAside;
  private volatile Optional<Stall> stall = Optional.empty();
  private long lastOnTimeNanos;
  private OptionalLong dueNanos = OptionalLong.empty();
  private long lastDelayedNanos;
  private long nextCheckNanos;
  private long checkPauseNanos = MIN_CHECK_PAUSE_NANOS;

  /** @param tryStepAside takes the duration of the delays, and the percentage of a processor that a healthy peer gets */
  StarvationWatch(Duration limit, LongSupplier nanoTime, IntSupplier capacityTest,
      BiPredicate<Duration, Integer> tryStepAside) {
    this.limit = limit;
    this.nanoTime = nanoTime;
    this.capacityTest = capacityTest;
    this.tryStepAside = tryStepAside;
    lastDelayedNanos = nanoTime.getAsLong();
    nextCheckNanos = lastDelayedNanos;
  }

  /** Present while this node has stepped aside. */
  Optional<Stall> stall() {
    return stall;
  }

  /** Call after each pause of {@link #INTERVAL}. Blocks while it compares this node with its peers. */
  void sample() {
    long now = nanoTime.getAsLong();
    if (now - dueNanos.orElse(now) >= MIN_DELAY_NANOS) {
      lastDelayedNanos = now;
    } else {
      lastOnTimeNanos = now;
    }
    Duration delayedFor = Duration.ofNanos(now - lastOnTimeNanos);
    if (now - lastDelayedNanos >= QUIET_NANOS_UNTIL_RETURN) {
      stall = Optional.empty();
      checkPauseNanos = MIN_CHECK_PAUSE_NANOS;
      nextCheckNanos = now;
    } else if (now - nextCheckNanos >= 0 && (stall.isPresent() || delayedFor.compareTo(limit) >= 0)) {
      check(delayedFor.compareTo(limit) > 0 ? delayedFor : limit);
      now = nanoTime.getAsLong();
      nextCheckNanos = now + checkPauseNanos;
    }
    dueNanos = OptionalLong.of(now + INTERVAL.toNanos());
  }

  private void check(Duration delayedFor) {
    int percent = capacityTest.getAsInt();
    if (percent <= MAX_PERCENT && tryStepAside.test(delayedFor, MIN_SPEEDUP * Math.max(percent, MIN_PERCENT))) {
      stall = Optional.of(new Stall(Stall.PROCESSOR, delayedFor, true));
      checkPauseNanos = 2 * MIN_CHECK_PAUSE_NANOS;
    } else {
      stall = Optional.empty();
      // A check costs CPU time on all nodes, which they lack if they are throttled alike.
      checkPauseNanos = Math.min(2 * checkPauseNanos, MAX_CHECK_PAUSE_NANOS);
    }
  }
}
