package io.spike.store.log;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Finds the log entry for a point in time by binary search, and caches the entry times that it reads. Landmarks, evenly
 * spaced entries that are further apart in a longer log, are cached permanently; other entries temporarily, since reads
 * as of one instant repeat the same search. Valid until the log is replaced, as entries never change. Thread-safe.
 */
final class EntryTimeIndex {

  private static final int LANDMARK_CAPACITY = 1 << 16;
  private static final int RECENT_CAPACITY = 1 << 12;

  private record CachedTime(long sequence, long time) {}

  private final AtomicReferenceArray<@Nullable CachedTime> landmarks = new AtomicReferenceArray<>(LANDMARK_CAPACITY);
  private final AtomicReferenceArray<@Nullable CachedTime> recent = new AtomicReferenceArray<>(RECENT_CAPACITY);

  /**
   * The newest sequence whose log time is at most {@code instant}; 0 when there is none.
   *
   * @param maxSequence a sequence that exists, or 0
   * @param logTimeOf gives the log time of a sequence from 1 on, rising
   */
  long find(long instant, long maxSequence, LongUnaryOperator logTimeOf) {
    long landmarkSpacing = Math.max(1, 2 * Long.highestOneBit(maxSequence / LANDMARK_CAPACITY));
    long found = 0;
    // Step by powers of two, so that all searches probe the same entries first even as the log grows.
    for (long step = Long.highestOneBit(maxSequence); step > 0; step /= 2) {
      long next = found + step;
      if (next <= maxSequence && time(next, landmarkSpacing, logTimeOf) <= instant) {
        found = next;
      }
    }
    return found;
  }

  private long time(long sequence, long landmarkSpacing, LongUnaryOperator logTimeOf) {
    boolean landmark = sequence % landmarkSpacing == 0;
    AtomicReferenceArray<@Nullable CachedTime> cache = landmark ? landmarks : recent;
    int slot = (int) (landmark ? sequence / landmarkSpacing : sequence % RECENT_CAPACITY);
    CachedTime cached = cache.get(slot);
    if (cached != null && cached.sequence == sequence) {
      return cached.time;
    }
    long time = logTimeOf.applyAsLong(sequence);
    cache.set(slot, new CachedTime(sequence, time));
    return time;
  }
}
