package io.spike.store.log;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the log entry for a point in time by binary search, and caches the entry times that it reads. Landmarks, evenly
 * spaced entries that are further apart in a longer log, are cached permanently; other entries temporarily, since reads
 * as of one instant repeat the same search. Valid until the log is replaced, as entries never change. Thread-safe.
 */
final class EntryTimes {

  private static final int LANDMARKS = 1 << 16;
  private static final int OTHERS = 1 << 12;

  private record Known(long sequence, long time) {}

  private final AtomicReferenceArray<@Nullable Known> landmarks = new AtomicReferenceArray<>(LANDMARKS);
  private final AtomicReferenceArray<@Nullable Known> others = new AtomicReferenceArray<>(OTHERS);

  /**
   * The newest sequence whose log time is at most {@code instant}; 0 when there is none.
   *
   * @param newest a sequence that exists, or 0
   * @param log gives the log time of a sequence from 1 on, rising
   */
  long find(long instant, long newest, LongUnaryOperator log) {
    long apart = Math.max(1, 2 * Long.highestOneBit(newest / LANDMARKS));
    long found = 0;
    // Step by powers of two, so that all searches probe the same entries first even as the log grows.
    for (long step = Long.highestOneBit(newest); step > 0; step /= 2) {
      long next = found + step;
      if (next <= newest && time(next, apart, log) <= instant) {
        found = next;
      }
    }
    return found;
  }

  private long time(long sequence, long apart, LongUnaryOperator log) {
    boolean landmark = sequence % apart == 0;
    AtomicReferenceArray<@Nullable Known> known = landmark ? landmarks : others;
    int slot = (int) (landmark ? sequence / apart : sequence % OTHERS);
    Known there = known.get(slot);
    if (there != null && there.sequence == sequence) {
      return there.time;
    }
    long time = log.applyAsLong(sequence);
    known.set(slot, new Known(sequence, time));
    return time;
  }
}
