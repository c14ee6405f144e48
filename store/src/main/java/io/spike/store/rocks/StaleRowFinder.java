package io.spike.store.rocks;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;

/**
 * Finds the table files of one column family that may hold deleted or overwritten rows. It reads only the files, so the
 * result also holds for those of another node or version. Thread-safe.
 *
 * <p>Such a row is in the same file as the write that replaced it, or in an older file with an overlapping key range.
 */
public final class StaleRowFinder {
  private static final Comparator<LiveFileMetaData> NEWEST_FIRST = Comparator.comparingInt(LiveFileMetaData::level)
      .thenComparing(Comparator.comparingLong(LiveFileMetaData::largestSeqno).reversed());

  private final Supplier<List<LiveFileMetaData>> liveFiles;
  /** Files never change, and an open database never reuses a name. */
  private final Set<String> cleanFiles = ConcurrentHashMap.newKeySet();

  StaleRowFinder(Supplier<List<LiveFileMetaData>> liveFiles) {
    this.liveFiles = liveFiles;
  }

  public sealed interface Result {}

  /** Compact this range, which moves one file towards those that it overlaps, and search again. */
  public record Overlap(KeyRange range) implements Result {}

  /** No files overlap, so all stale rows are gone once these ranges are rewritten. */
  public record Remaining(List<KeyRange> ranges) implements Result {}

  /** @param upTo from {@link Database#pinWrites}; those writes must be flushed and still pinned */
  public Result find(long upTo) {
    List<LiveFileMetaData> files = liveFiles.get().stream().filter(file -> file.smallestSeqno() <= upTo)
        .sorted(NEWEST_FIRST).toList();
    for (int i = 0; i < files.size(); i++) {
      LiveFileMetaData file = files.get(i);
      if (file.level() > 0 && file.level() == files.getLast().level()) {
        // Only the files of level 0 overlap each other.
        break;
      }
      if (files.subList(i + 1, files.size()).stream().anyMatch(older -> overlap(file, older))) {
        // One key, because a file's range can span the whole store. RocksDB splits the file on its way down.
        return new Overlap(new KeyRange(file.smallestKey(), file.smallestKey()));
      }
    }
    cleanFiles.retainAll(files.stream().map(LiveFileMetaData::fileName).collect(Collectors.toSet()));
    Map<ByteBuffer, List<LiveFileMetaData>> byFirstKey = files.stream()
        .collect(Collectors.groupingBy(file -> ByteBuffer.wrap(file.smallestKey())));
    List<KeyRange> ranges = new ArrayList<>();
    for (LiveFileMetaData file : files) {
      if (!isClean(file) || touchesNeighbor(file, byFirstKey)) {
        ranges.add(new KeyRange(file.smallestKey(), file.largestKey()));
      }
    }
    return new Remaining(ranges);
  }

  private static boolean overlap(LiveFileMetaData a, LiveFileMetaData b) {
    return Arrays.compareUnsigned(a.smallestKey(), b.largestKey()) <= 0
        && Arrays.compareUnsigned(b.smallestKey(), a.largestKey()) <= 0;
  }

  /** Within a level, a file can end between two versions of a key. The newer one has a sequence number. */
  private static boolean touchesNeighbor(LiveFileMetaData file, Map<ByteBuffer, List<LiveFileMetaData>> byFirstKey) {
    return file.largestSeqno() > 0
        && byFirstKey.getOrDefault(ByteBuffer.wrap(file.largestKey()), List.of()).stream()
            .anyMatch(other -> !other.fileName().equals(file.fileName()));
  }

  /** A file that was written while a snapshot was open can hold several versions of a key. */
  private boolean isClean(LiveFileMetaData file) {
    // Versions of a key differ in their sequence number.
    if (file.largestSeqno() == 0 || cleanFiles.contains(file.fileName())) {
      return true;
    }
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options);
        ReadOptions read = new ReadOptions().setFillCache(false)) {
      reader.open(Path.of(file.path(), file.fileName()).toString());
      long hiddenRows = reader.getTableProperties().getNumEntries();
      try (SstFileReaderIterator rows = reader.newIterator(read)) {
        for (rows.seekToFirst(); rows.isValid(); rows.next()) {
          hiddenRows--;
        }
        rows.status();
      }
      if (hiddenRows == 0) {
        cleanFiles.add(file.fileName());
      }
      return hiddenRows == 0;
    } catch (RocksDBException _) {
      // A compaction has replaced the file, or it is damaged, which the rewrite reports.
      return false;
    }
  }
}
