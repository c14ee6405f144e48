package io.spike.nexus.comparison;

import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks scrub passes, in which the replicas hash and compare all stored rows range by range, and in which of them they
 * agreed on every row. Range boundaries differ between passes. Positions are Raft indexes. Not thread-safe: its owner
 * guards it.
 */
final class ScrubPasses {

  private static final int MAX_TRACKED_PASSES = 2;

  /** Maps the index at which a pass began to the index at which this node read its last rows; 0 until then. */
  private final TreeMap<Long, Long> endIndexByStartIndex = new TreeMap<>();
  /** Ranges not yet agreed on, by the index at which they were to be read. */
  private final TreeMap<Long, String> unagreedRanges = new TreeMap<>();

  /** Registers the range read at this index, which either starts a pass or follows the previous range. */
  void addRange(long index, String rangeKey, boolean isFirst) {
    if (isFirst) {
      endIndexByStartIndex.put(index, 0L);
      while (endIndexByStartIndex.size() > MAX_TRACKED_PASSES) {
        endIndexByStartIndex.pollFirstEntry();
      }
      unagreedRanges.headMap(endIndexByStartIndex.firstKey()).clear();
    }
    unagreedRanges.put(index, rangeKey);
  }

  /** Marks the range read at this index as the last of its pass. */
  void markPassEnded(long index) {
    Map.Entry<Long, Long> pass = endIndexByStartIndex.floorEntry(index);
    if (pass != null) {
      endIndexByStartIndex.put(pass.getKey(), index);
    }
  }

  /** Records agreement on this range. Returns the start of the latest fully agreed pass; 0 for none. */
  long recordAgreement(long index, String rangeKey) {
    Long passStartIndex = endIndexByStartIndex.floorKey(index);
    if (passStartIndex != null) {
      // Too few nodes may have read the same range earlier in this pass.
      unagreedRanges.subMap(passStartIndex, true, index, true).values().removeIf(rangeKey::equals);
    }
    return endIndexByStartIndex.descendingMap().entrySet().stream()
        .filter(
            pass -> pass.getValue() != 0 && unagreedRanges.subMap(pass.getKey(), true, pass.getValue(), true).isEmpty())
        .mapToLong(Map.Entry::getKey).findFirst().orElse(0);
  }
}
