package io.spike.keeper;

import java.util.OptionalLong;

/**
 * The cluster histories whose nodes have recently used this Keeper. A restored copy has the original's root key, so only
 * its history tells it apart. Thread-safe.
 */
final class RecentHistories {

  /** A leader reads its Keepers in every period; the rest allows for an election. */
  private static final long WINDOW_NANOS = ShardReconciler.PERIOD.multipliedBy(3).toNanos();

  private String latest = "";
  private long latestTime;
  private OptionalLong otherTime = OptionalLong.empty();

  /**
   * Records a request, and returns whether another history has made one recently.
   *
   * @param now as from {@link System#nanoTime}
   */
  synchronized boolean isSharedAfterRequest(String history, long now) {
    if (!latest.isEmpty() && !latest.equals(history)) {
      otherTime = OptionalLong.of(latestTime);
    }
    latest = history;
    latestTime = now;
    return otherTime.isPresent() && now - otherTime.getAsLong() < WINDOW_NANOS;
  }
}
