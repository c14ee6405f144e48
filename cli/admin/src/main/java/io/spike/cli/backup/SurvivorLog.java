package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.ResultCode;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The log of a node that survived a loss of quorum, loaded to be compared with the backup target. */
record SurvivorLog(LogStore log, Console console) implements AutoCloseable {

  static SurvivorLog load(Path file, RestoreJob job) throws IOException, CommandException {
    LogStore log = LogStore.open(job.tempPath("survivor"));
    try {
      BackupInspector.read(file.toString(), job.console, "loading the file", (_, chunk) -> log.load(chunk));
      return new SurvivorLog(log, job.console);
    } catch (CommandException | RuntimeException e) {
      log.close();
      throw e;
    }
  }

  Optional<TargetHistory> findHistory(TargetHistories histories) {
    String id = log.shortHistoryId().orElseThrow();
    return histories.all().stream().filter(history -> history.id().equals(id)).findFirst();
  }

  /** The target has only committed entries. A survivor's last ones may have been replaced by a later leader. */
  LogStore orIfAhead(@Nullable LogStore target) throws CommandException {
    if (target == null) {
      console.notice("warning: using the file, because the target has no usable backup of its history");
      ResultCode.NO_USABLE_BACKUP.record(console);
      return log;
    }
    if (!Arrays.equals(log.state().requireCluster().logPublicKey(), target.state().requireCluster().logPublicKey()))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "nothing was restored: the target's backups are not signed by the file's log key; restore the file without "
              + TargetFlags.FROM + ".");
    long end = target.state().sequence();
    boolean isAhead = log.state().sequence() > end;
    // Only entries that were committed long ago are packed, and their tree roots may be gone.
    boolean extendsTarget = isAhead
        && (log.storage().packedUpTo() > end || Arrays.equals(log.tree().root(end), target.tree().root(end)));
    console.notice("the file ends at " + log.state().position() + " and the target at " + target.state().position()
        + "; using the "
        + (extendsTarget
            ? "file"
            : isAhead ? "target, because the file's last entries were never committed" : "target"));
    return extendsTarget ? log : target;
  }

  @Override
  public void close() {
    log.close();
  }
}
