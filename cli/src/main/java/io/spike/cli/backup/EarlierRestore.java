package io.spike.cli.backup;

import io.spike.api.Position;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.store.backup.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Restores a backup only up to an earlier position. */
final class EarlierRestore {

  private EarlierRestore() {}

  static int run(SpikeClient client, Path file, Backup backup, Position to, RestoreJob job) throws CommandException {
    Console console = job.console;
    if (!backup.cluster().containsPosition(to.epoch(), to.sequence())) {
      throw CommandException
          .usage(BackupRestore.TO + ": position " + to + " is not in this backup, which ends at " + backup.position()
              + ".");
    }
    Path truncatedFile = job.tempPath("earlier");
    List<String> keyChanges;
    try (Progress _ = Progress.start(console, "replaying the backup up to " + to)) {
      keyChanges = TruncatedBackup.write(file, to.sequence(), Files.createDirectory(job.tempPath("truncation")),
          truncatedFile, job.shards, console);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(BackupRestore.TO + ": " + e.getMessage() + ".");
    } catch (IOException e) {
      throw CommandException.usage("cannot replay the backup to an earlier position: " + e.getMessage() + ".");
    }
    console
        .notice("token renewals, and secret IDs with limited uses or a TTL of at most a day, may not survive a restore "
            + "to an earlier position; log in or create them again");
    if (!keyChanges.isEmpty())
      warnOfKeyChanges(keyChanges, to, !job.shards.isEmpty(), console);
    if (job.parsed.has(BackupRestore.DRY_RUN)) {
      if (keyChanges.isEmpty())
        console.notice("a restore to " + to + " keeps all of the backup's transit and cipher keys");
      return keyChanges.isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
    }
    if (!keyChanges.isEmpty() && console.isInteractive() && !Confirmation.confirm(job.parsed, console, "Continue?"))
      return ExitCode.OK;
    return BackupUpload.run(client, truncatedFile.toString(), job);
  }

  private static void warnOfKeyChanges(List<String> changes, Position to, boolean hasShards, Console console) {
    console.notice("a restore to " + to + " changes these keys:");
    changes.forEach(change -> console.err().println("  " + change));
    if (!hasShards)
      console.notice("for names and versions, pass the recovery shards with " + BackupRestore.SHARD);
    console.notice(
        "only a full restore of this backup can decrypt what a lost version encrypted, so keep the file. To keep "
            + "all keys, restore without " + BackupRestore.TO + " and roll secrets back with 'spike tenant restore'");
  }

}
