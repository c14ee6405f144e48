package io.spike.nexus.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Storage for scheduled backups, by name. Thread-safe; calls may block in proportion to file size. */
public interface BackupTarget {

  /** Empty if none is configured. Connects to nothing yet. */
  static Optional<BackupTarget> of(BackupSettings settings) {
    return Optional.of(settings.target()).filter(location -> !location.isEmpty())
        .map(
            location -> settings.isDirectory() ? new DirectoryTarget(Path.of(location)) : new BucketTarget(settings));
  }

  /**
   * For the CLI. A variable that {@code environment} returns as empty has a node's default.
   *
   * @throws IllegalArgumentException if the location or the addressing is invalid
   */
  static BackupTarget at(String location, UnaryOperator<String> environment) {
    return of(BackupSettings.at(location, environment)).orElseThrow();
  }

  /** A failure as a clause. The file system's exceptions often have only a path as their message. */
  static String describe(Exception failure) {
    return failure instanceof FileSystemException
        ? failure.toString()
        : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  /**
   * The names that begin with {@code prefix} and sort after {@code after}, each with a tag that changes with its
   * content. The prefix may start with a folder; other folders are left out.
   */
  Map<String, String> listTags(String prefix, String after) throws IOException, InterruptedException;

  /** Stores a small object atomically; {@code timeout} includes retries, and applies only to a bucket. */
  void putBytes(String name, byte[] content, Duration timeout) throws IOException, InterruptedException;

  /** Reads at most {@code maxBytes} of an object. */
  byte[] getBytes(String name, int maxBytes, Duration timeout) throws IOException, InterruptedException;

  /** All names that begin with {@code prefix}. */
  default List<String> list(String prefix) throws IOException, InterruptedException {
    return List.copyOf(listTags(prefix, "").keySet());
  }

  /** Like {@link #listTags}, for the names that delete markers hide in a versioned bucket. */
  default List<String> listDeleted(String prefix, String after) throws IOException, InterruptedException {
    return List.of();
  }

  /** Whether a versioned bucket keeps the content of any deleted or overwritten object. */
  default boolean hasHiddenVersions() throws IOException, InterruptedException {
    return false;
  }

  /** This target with its backups and increments as they were first written; empty if it cannot have versions. */
  default Optional<BackupTarget> originalVersions() {
    return Optional.empty();
  }

  /** Throws if it is known without a request that this process cannot write here. */
  default void requireWritable() throws IOException {}

  /** Stores a copy of the file atomically. */
  void put(String name, Path file) throws IOException, InterruptedException;

  InputStream get(String name) throws IOException, InterruptedException;

  /** Does nothing if the name does not exist. */
  void delete(String name) throws IOException, InterruptedException;

  /**
   * Removes what the target still retains of the selected deleted names that begin with {@code prefix}. Returns false if
   * the target does not allow that for an overdue one.
   */
  default boolean purge(String prefix, Predicate<String> isSelected, Predicate<String> isOverdue)
      throws InterruptedException {
    return true;
  }
}
