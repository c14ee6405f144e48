package io.spike.nexus.erasure;

import io.spike.api.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Decides when the leader pads the Raft log: appends filler, so that nodes can purge the segment that holds destroyed
 * secret values. Backs off for a node that earlier padding may have helped, but not for one that was unreachable then.
 * Not thread-safe.
 */
final class LogPaddingSchedule {

  /** A returning node receives earlier padding as it catches up, so it rarely needs more. */
  static final Duration SETTLING = Duration.ofSeconds(5);
  /** A node that has not recorded its erasure by then may have started too late to use the padding. */
  static final Duration FIRST_PAUSE = Duration.ofSeconds(20);
  static final Duration MAX_PAUSE = Duration.ofMinutes(10);
  private static final Backoff BACKOFF = Backoff.of(FIRST_PAUSE, MAX_PAUSE);

  /** @param at a {@link System#nanoTime} value, like every {@code now} in this class */
  private record Next(long at, long retries) {}

  private final String self;
  private final Map<String, Next> next = new HashMap<>();
  private long target;

  /** Creates the schedule for the named leader, which never waits if it is lagging itself. */
  LogPaddingSchedule(String self) {
    this.self = self;
  }

  /** Resets the backoff after a leader change. */
  void clear() {
    next.clear();
  }

  /**
   * Whether to pad now.
   *
   * @param upTo the erasure target; a new target resets the backoff
   * @param lagging the reachable nodes that have not erased it
   */
  boolean isDue(long upTo, Set<String> lagging, long now) {
    if (upTo != target) {
      next.clear();
      target = upTo;
    }
    for (String node : lagging) {
      next.putIfAbsent(node, new Next(node.equals(self) ? now : now + SETTLING.toNanos(), 0));
    }
    return lagging.stream().anyMatch(node -> now - Objects.requireNonNull(next.get(node)).at >= 0);
  }

  /** Records that the log was padded for these nodes, previously passed to {@link #isDue}. */
  void markPadded(Set<String> lagging, long now) {
    for (String node : lagging) {
      next.computeIfPresent(node,
          (_, before) -> new Next(now + BACKOFF.delay(before.retries).toNanos(), before.retries + 1));
    }
  }
}
