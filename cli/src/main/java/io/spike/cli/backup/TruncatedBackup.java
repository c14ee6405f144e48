package io.spike.cli.backup;

import io.spike.store.Backups;
import io.spike.store.backup.BackupFile;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogStore;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Rewrites a backup to end at an earlier position. Separate so that help and completion do not load the store's
 * classes.
 */
final class TruncatedBackup {

  private TruncatedBackup() {}

  /**
   * Writes a copy of a backup, truncated after {@code sequence}.
   *
   * @param tempDirectory an empty directory with room for both
   */
  static void write(Path file, long sequence, Path tempDirectory, Path truncatedFile) throws IOException {
    try (LogStore log = LogStore.open(tempDirectory.resolve("store"))) {
      try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
        Backups.restore(log, in);
      }
      try (LogCopy copy = LogCopy.asOf(log, sequence, tempDirectory.resolve("replay"));
          OutputStream out = new BufferedOutputStream(Files.newOutputStream(truncatedFile))) {
        BackupFile.write(copy, Optional.empty(), out);
      }
    }
  }
}
