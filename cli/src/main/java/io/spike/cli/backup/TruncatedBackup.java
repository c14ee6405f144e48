package io.spike.cli.backup;

import io.spike.api.RestoreRequest;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.UndoneKeyChanges;
import io.spike.store.backup.BackupFile;
import io.spike.store.log.LogCopy;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
   * @param shards decrypt the names and versions of keys; may be empty
   * @return how the copy's transit and cipher keys differ from the backup's, one clause for each key
   */
  static List<String> write(Path file, long sequence, Path tempDirectory, Path truncatedFile,
      List<RestoreRequest> shards, Console console) throws IOException, CommandException {
    try (EventStore store = EventStore.open(tempDirectory.resolve("store"))) {
      try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
        Backups.restore(store.replica(), in);
      }
      if (!shards.isEmpty())
        BackupUnsealer.unseal(store, shards, console);
      try (LogCopy copy = LogCopy.asOf(store.log(), sequence, tempDirectory.resolve("replay"));
          OutputStream out = new BufferedOutputStream(Files.newOutputStream(truncatedFile))) {
        BackupFile.write(copy, Optional.empty(), out);
        return UndoneKeyChanges.describe(store, copy.state().sequence());
      }
    }
  }
}
