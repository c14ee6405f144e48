package io.spike.raft.stall;

import io.spike.raft.model.Stall;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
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
  /** The two capacity tests of a check take one second. */
  private static final long MAX_RESPONSE_NANOS = Duration.ofSeconds(3).toNanos();
  private static final int MIN_SPEEDUP = 3;
  /** Smaller shares cannot be measured precisely enough to compare them. */
  private static final int MIN_PERCENT = 7;
  static final int MAX_PERCENT = 25;

  @FunctionalInterface
  interface Peers {
    /**
     * Returns whether the peers can serve without this node.
     *
     * @param minPercent the percentage of a processor that a healthy peer can get
     * @param onResponse called when a peer responds, even with an error
     */
    boolean tryStepAside(Duration delayedFor, int minPercent, Runnable onResponse);
  }

  private final Duration limit;
  private final LongSupplier nanoTime;
  private final IntSupplier capacityTest;
  private final Peers peers;
  private volatile Optional<Stall> stall = Optional.empty();
  /** The start of the checks that have had no timely response. */
  private volatile OptionalLong unansweredSince = OptionalLong.empty();
  private OptionalLong pauseStart = OptionalLong.empty();
  private long delayedNanos;
  private long lastDelayNanos;
  private long nextCheckNanos;
  private long checkPauseNanos = MIN_CHECK_PAUSE_NANOS;
  private int failedPolls;

  StarvationWatch(Duration limit, LongSupplier nanoTime, IntSupplier capacityTest, Peers peers) {
    this.limit = limit;
    this.nanoTime = nanoTime;
    this.capacityTest = capacityTest;
    this.peers = peers;
    lastDelayNanos = nanoTime.getAsLong();
    nextCheckNanos = lastDelayNanos;
  }

  /** Present while this node has stepped aside. */
  Optional<Stall> stall() {
    return stall;
  }

  /** Whether this node is too starved for a round trip to any peer, which its clients' requests need too. */
  boolean isTooSlowToServe() {
    OptionalLong since = unansweredSince;
    return since.isPresent() && nanoTime.getAsLong() - since.getAsLong() > MAX_RESPONSE_NANOS;
  }

  /**
   * Call after each pause of {@link #INTERVAL}. Blocks while it compares this node with its peers.
   *
   * @param requestDelayNanos how long a new request waits for its thread to run
   */
  void sample(long requestDelayNanos) {
    long now = nanoTime.getAsLong();
    long pause = now - pauseStart.orElse(now);
    if (Math.max(pause - INTERVAL.toNanos(), requestDelayNanos) >= MIN_DELAY_NANOS) {
      lastDelayNanos = now;
      delayedNanos = Math.min(delayedNanos + pause, limit.toNanos());
    } else {
      // Even a starved thread sometimes wakes on time.
      delayedNanos /= 2;
    }
    if (now - lastDelayNanos >= QUIET_NANOS_UNTIL_RETURN) {
      stall = Optional.empty();
      unansweredSince = OptionalLong.empty();
      checkPauseNanos = MIN_CHECK_PAUSE_NANOS;
      nextCheckNanos = now;
    } else if (now - nextCheckNanos >= 0 && (isUnready() || delayedNanos == limit.toNanos())) {
      // A comparison costs CPU time on all nodes, which they lack if they are throttled alike.
      checkPauseNanos = check(now) && !isUnready()
          ? Math.min(2 * checkPauseNanos, MAX_CHECK_PAUSE_NANOS)
          : 2 * MIN_CHECK_PAUSE_NANOS;
      long end = nanoTime.getAsLong();
      nextCheckNanos = end + checkPauseNanos;
      // No delay could be observed meanwhile.
      lastDelayNanos += end - now;
    }
    pauseStart = OptionalLong.of(nanoTime.getAsLong());
  }

  private boolean isUnready() {
    return stall.isPresent() || unansweredSince.isPresent();
  }

  /** Returns whether it asked the peers. */
  private boolean check(long startNanos) {
    unansweredSince = OptionalLong.of(unansweredSince.orElse(startNanos));
    int percent = capacityTest.getAsInt();
    if (percent > MAX_PERCENT) {
      stall = Optional.empty();
      unansweredSince = OptionalLong.empty();
    } else if (peers.tryStepAside(limit, MIN_SPEEDUP * Math.max(percent, MIN_PERCENT), () -> onResponse(startNanos))) {
      stall = Optional.of(new Stall(Stall.PROCESSOR, limit, true));
      failedPolls = 0;
    } else if (++failedPolls >= StallMonitor.FAILED_POLLS_UNTIL_RETURN) {
      stall = Optional.empty();
    }
    return percent <= MAX_PERCENT;
  }

  private void onResponse(long startNanos) {
    if (nanoTime.getAsLong() - startNanos <= MAX_RESPONSE_NANOS) {
      unansweredSince = OptionalLong.empty();
    }
  }
}
