package io.spike.nexus.comparison;

import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks scrub passes, in which the replicas hash and compare all stored rows range by range, and in which of them they
 * agreed on every row. Range boundaries differ between passes. Positions are Raft indexes. Not thread-safe: its owner
 * guards it.
 */
final class Passes {

  private static final int KEPT = 2;

  /** Maps the index at which a pass began to the index at which this node read its last rows; 0 until then. */
  private final TreeMap<Long, Long> ends = new TreeMap<>();
  /** Ranges not yet agreed on, by the index at which they were to be read. */
  private final TreeMap<Long, String> open = new TreeMap<>();

  /** Registers the range read at this index, which either starts a pass or follows the previous range. */
  void reached(long index, String rows, boolean isFirst) {
    if (isFirst) {
      ends.put(index, 0L);
      while (ends.size() > KEPT) {
        ends.pollFirstEntry();
      }
      open.headMap(ends.firstKey()).clear();
    }
    open.put(index, rows);
  }

  /** Marks the range read at this index as the last of its pass. */
  void ended(long index) {
    Map.Entry<Long, Long> pass = ends.floorEntry(index);
    if (pass != null) {
      ends.put(pass.getKey(), index);
    }
  }

  /** Records agreement on this range. Returns the start of the latest fully agreed pass; 0 for none. */
  long agreed(long index, String rows) {
    Long began = ends.floorKey(index);
    if (began != null) {
      // Too few nodes may have read the same range earlier in this pass.
      open.subMap(began, true, index, true).values().removeIf(rows::equals);
    }
    return ends.descendingMap().entrySet().stream()
        .filter(pass -> pass.getValue() != 0 && open.subMap(pass.getKey(), true, pass.getValue(), true).isEmpty())
        .mapToLong(Map.Entry::getKey).findFirst().orElse(0);
  }
}
