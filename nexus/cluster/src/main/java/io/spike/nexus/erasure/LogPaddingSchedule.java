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
  static final Duration CATCH_UP_GRACE = Duration.ofSeconds(5);
  /** A node that has not recorded its erasure by then may have started too late to use the padding. */
  static final Duration FIRST_PAUSE = Duration.ofSeconds(20);
  static final Duration MAX_PAUSE = Duration.ofMinutes(10);
  private static final Backoff BACKOFF = Backoff.of(FIRST_PAUSE, MAX_PAUSE);

  /** @param dueNanos a {@link System#nanoTime} value, like every {@code now} in this class */
  private record NextPadding(long dueNanos, long retries) {}

  private final String leaderName;
  private final Map<String, NextPadding> nextPaddingByNode = new HashMap<>();
  private long target;

  /** Creates the schedule for the named leader, which never waits if it is lagging itself. */
  LogPaddingSchedule(String leaderName) {
    this.leaderName = leaderName;
  }

  /** Resets the backoff after a leader change. */
  void clear() {
    nextPaddingByNode.clear();
  }

  /**
   * Whether to pad now.
   *
   * @param upTo the sequence number up to which nodes must erase; a new target resets the backoff
   * @param laggingNodes the reachable nodes that have not erased it
   */
  boolean isDue(long upTo, Set<String> laggingNodes, long now) {
    if (upTo != target) {
      nextPaddingByNode.clear();
      target = upTo;
    }
    for (String node : laggingNodes) {
      nextPaddingByNode.putIfAbsent(node,
          new NextPadding(node.equals(leaderName) ? now : now + CATCH_UP_GRACE.toNanos(), 0));
    }
    return laggingNodes.stream()
        .anyMatch(node -> now - Objects.requireNonNull(nextPaddingByNode.get(node)).dueNanos >= 0);
  }

  /** Records that the log was padded for these nodes, previously passed to {@link #isDue}. */
  void markPadded(Set<String> laggingNodes, long now) {
    for (String node : laggingNodes) {
      nextPaddingByNode.computeIfPresent(node,
          (_, before) -> new NextPadding(now + BACKOFF.delay(before.retries).toNanos(), before.retries + 1));
    }
  }
}
