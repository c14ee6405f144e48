package io.spike.store.rocks;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Selects small table files to merge. If keys only ascend, flushed files never overlap, so RocksDB moves them between
 * levels without merging them, and their number grows with every flush.
 */
final class SmallFiles {

  static final long SMALL_BYTES = 4L << 20;
  static final int MIN_FILES = 16;
  /** Limits the time and the free space that one merge needs. */
  static final long MAX_BYTES = 32L << 20;

  @SuppressWarnings("ArrayRecordComponent")
  record TableFile(byte[] firstKey, long bytes) {}

  private SmallFiles() {}

  /** The first sequence of small files, adjacent in key order, that is long enough to merge; may be empty. */
  static List<TableFile> select(List<TableFile> files) {
    List<TableFile> sorted = files.stream().sorted(Comparator.comparing(TableFile::firstKey, Arrays::compareUnsigned))
        .toList();
    for (int start = 0; start < sorted.size(); start++) {
      int end = start;
      long bytes = 0;
      while (end < sorted.size() && sorted.get(end).bytes() < SMALL_BYTES
          && bytes + sorted.get(end).bytes() <= MAX_BYTES) {
        bytes += sorted.get(end++).bytes();
      }
      if (end - start >= MIN_FILES) {
        return sorted.subList(start, end);
      }
    }
    return List.of();
  }
}
