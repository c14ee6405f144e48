package io.spike.cli.backup;

import io.spike.api.AsOf;
import io.spike.api.Position;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.EventStore;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.files.FileTrees;
import io.spike.store.log.LogChunk;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogStore;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a backup to end at an earlier point.
 *
 * @param latest holds {@code source}
 * @param history has older backups, for a point that the latest state cannot go back to
 */
record TruncatedBackup(LogStore latest, Backup source, Optional<TargetHistory> history, RestoreJob job) {

  Backup write(RestorePoint point, Path file) throws IOException, InterruptedException, CommandException {
    long sequence = sequenceOf(point.to());
    for (RestorePoint.Range range : point.excepted()) {
      requireInBackup(RestorePoint.EXCEPT, range.first());
      requireInBackup(RestorePoint.EXCEPT, range.last());
      if (range.last().sequence() <= sequence)
        throw CommandException.usage(RestorePoint.EXCEPT + ": the restore keeps " + range.last()
            + "; to undo it, choose an earlier " + BackupRestore.TO + ".");
    }
    Path scratch = job.tempPath("replay");
    try (Progress _ = Progress.start(job.console, "replaying the backup up to " + point.to());
        LogCopy copy = LogCopy.asOf(latest, sequence, scratch)) {
      return write(copy, file);
    } catch (LogCopy.IrreversibleException e) {
      if (history.isEmpty())
        throw CommandException.usage(BackupRestore.TO + ": " + e.getMessage() + ", or use " + TargetFlags.FROM
            + ". An older file would bring erased data back.");
      return writeFromOlderBackup(sequence, e.getMessage(), file);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(BackupRestore.TO + ": " + e.getMessage() + ".");
    } finally {
      FileTrees.delete(scratch);
    }
  }

  private Backup writeFromOlderBackup(long sequence, @Nullable String cause, Path file)
      throws IOException, InterruptedException, CommandException {
    Path directory = Files.createDirectory(job.tempPath("older"));
    try (EventStore older = new ChainLoader(history.orElseThrow(), job.shards, job.console)
        .load(sequence, directory.resolve("store")).orElse(null)) {
      if (older == null || older.state().sequence() < sequence)
        throw CommandException
            .usage(BackupRestore.TO + ": no older backup at the target reaches this point, and " + cause + ".");
      try (LogCopy copy = LogCopy.asOf(older.log(), latest, sequence, directory.resolve("replay"))) {
        return write(copy, file);
      }
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(BackupRestore.TO + ": " + e.getMessage() + ".");
    } finally {
      FileTrees.delete(directory);
    }
  }

  private Backup write(LogCopy copy, Path file) throws IOException {
    // The ID depends only on the content, so that a second run resumes the upload even if the source has grown.
    byte[] id = BackupFile.write(copy, new byte[LogChunk.ID_BYTES], Optional.empty(), OutputStream.nullOutputStream())
        .hash();
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      return BackupFile.write(copy, id, Optional.empty(), out);
    }
  }

  private long sequenceOf(AsOf to) throws CommandException {
    return switch (to) {
      case AsOf.At(Position position) -> {
        requireInBackup(BackupRestore.TO, position);
        yield position.sequence();
      }
      case AsOf.When(Instant time) -> {
        // This conversion saturates, however far away the time is.
        long nanos = TimeUnit.NANOSECONDS.convert(Duration.between(Instant.EPOCH, time));
        long sequence = latest.sequenceAt(nanos, source.position().sequence());
        if (sequence == 0)
          throw CommandException.usage(BackupRestore.TO + ": " + time + " is before the log starts; choose a time from "
              + Instant.ofEpochSecond(0, latest.latestTimeOf(1)) + " to " + BackupInspector.time(source) + ".");
        if (nanos > source.time())
          job.console.notice(time + " is after the last entry, so the restore ends at " + BackupInspector.time(source));
        yield sequence;
      }
    };
  }

  private void requireInBackup(String flag, Position position) throws CommandException {
    if (!source.cluster().containsPosition(position.epoch(), position.sequence())
        || position.sequence() > source.position().sequence())
      throw CommandException
          .usage(flag + ": position " + position + " is not in this backup, which ends at " + source.position() + ".");
  }
}
