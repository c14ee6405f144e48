package io.spike.nexus.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Storage for scheduled backups, by name. Thread-safe; calls may block in proportion to file size. */
interface BackupTarget {

  /** All names that begin with {@code prefix}. */
  List<String> list(String prefix) throws IOException, InterruptedException;

  /** Stores a copy of the file atomically. */
  void put(String name, Path file) throws IOException, InterruptedException;

  InputStream get(String name) throws IOException, InterruptedException;

  /** Does nothing if the name does not exist. */
  void delete(String name) throws IOException, InterruptedException;

  /**
   * Removes what the target still retains of the selected deleted names that begin with {@code prefix}. Returns false if
   * the target does not allow that for all.
   */
  default boolean purge(String prefix, Predicate<String> isSelected) throws InterruptedException {
    return true;
  }
}
