package io.spike.raft.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the CRC-32C of snapshot files. RocksDB tables are immutable and snapshots share them through hard links, so
 * each table is read only for the first snapshot that has it. Not thread-safe.
 */
final class ChecksumCache {

  /** Identifies a file independently of its name: a replaced store has different tables under the old names. */
  private record SstFileId(@Nullable Object file, long size, FileTime modifiedTime) {}

  private Map<SstFileId, Integer> previous = Map.of();
  private Map<SstFileId, Integer> current = new HashMap<>();

  /** Evicts tables that were not in the last snapshot. */
  void nextSnapshot() {
    previous = current;
    current = new HashMap<>();
  }

  /** The file's checksum; reads the file unless it is a table of the previous snapshot. */
  int of(Path file) throws IOException {
    if (!file.toString().endsWith(".sst")) {
      return Manifest.crc(file);
    }
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    SstFileId table = new SstFileId(attributes.fileKey(), attributes.size(), attributes.lastModifiedTime());
    Integer known = previous.get(table);
    int sum = known == null ? Manifest.crc(file) : known;
    current.put(table, sum);
    return sum;
  }
}
