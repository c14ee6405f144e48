package io.spike.cli.backup;

import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.EventStore;
import io.spike.store.backup.Backup;
import io.spike.store.files.FileTrees;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Restores from a backup target: joins a full backup and its increments into one file, and uploads that. */
final class TargetRestore {

  private final RestoreJob job;
  private final ParsedArguments parsed;
  private final Console console;

  TargetRestore(RestoreJob job) {
    this.job = job;
    this.parsed = job.parsed;
    this.console = job.console;
  }

  /** @param survivor a backup of the same history, which is used instead if it is ahead */
  int run(SpikeClient client, Optional<Path> survivor, @Nullable RestorePoint to) throws CommandException {
    TargetHistories histories = TargetHistories.list(parsed.value(TargetFlags.FROM, ""), console);
    Path file = job.tempPath("latest");
    Backup backup;
    Optional<TargetHistory> history;
    Optional<MoveRestore> move;
    try (SurvivorLog other = survivor.isEmpty() ? null : SurvivorLog.load(survivor.get(), job)) {
      history = other == null
          ? Optional
              .of(histories.preferring(TargetFlags.finalPosition(parsed)).select(parsed.value(TargetFlags.HISTORY, "")))
          : other.findHistory(histories);
      history.ifPresent(chosen -> histories.warnOfSuccessors(chosen, console));
      backup = join(history, other, file);
      move = history.isEmpty() ? Optional.empty() : MoveRestore.of(job, history.get().increments(), backup);
      if (history.isPresent() && move.isEmpty() && !parsed.has(BackupRestore.REHEARSAL)
          && !parsed.has(BackupRestore.DRY_RUN))
        requireStopped(history.get());
    } catch (IOException | InterruptedException e) {
      throw TargetHistories.failure(e);
    }
    requireLogKey(backup);
    console.notice("the log is intact up to " + backup.position() + " (" + BackupInspector.time(backup)
        + "), with the key " + backup.key());
    // A target can only vouch for itself.
    if (survivor.isEmpty() && !parsed.has(TargetFlags.LOG_KEY) && !parsed.has(BackupRestore.DRY_RUN)
        && !Confirmation.warnAndConfirm(parsed, console,
            "check that this key is your copy of 'spike audit key', or pass that with " + TargetFlags.LOG_KEY))
      return ExitCode.OK;
    if (to != null)
      return new EarlierRestore(client, backup, to, job).run(file, history);
    if (!parsed.has(BackupRestore.DRY_RUN))
      return move.isPresent() ? move.get().upload(client, file) : BackupUpload.run(client, file.toString(), job);
    console.out()
        .println("A restore would reach position " + backup.position() + ". Recovery shards needed to unseal it: "
            + BackupInspector.describeRequiredShards(backup.cluster()) + ".");
    return ExitCode.OK;
  }

  private Backup join(Optional<TargetHistory> history, @Nullable SurvivorLog survivor, Path file)
      throws IOException, InterruptedException, CommandException {
    Path directory = job.tempPath("chain");
    long end = history.map(TargetHistory::end).orElse(0L);
    try (EventStore chain = history.isEmpty()
        ? null
        : new ChainLoader(history.get(), job.shards, console).load(end, directory).orElse(null)) {
      LogStore log = chain == null ? null : chain.log();
      if (survivor != null)
        log = survivor.orIfAhead(log);
      if (log == null)
        throw new CommandException(ExitCode.VERIFICATION_FAILED,
            "nothing was restored: this history has no usable full backup; the warnings above name any that are damaged.");
      // A longer survivor is no substitute, because its last entries may never have been committed.
      LogState verified = chain == null ? log.state() : chain.state();
      if (verified.sequence() < end)
        requireConsent(verified, history.orElseThrow());
      // The state root as the ID lets a second run resume the upload.
      return BackupUpload.prepare(log, log.state().root(), file, console);
    } finally {
      FileTrees.delete(directory);
    }
  }

  private void requireConsent(LogState reached, TargetHistory history) throws CommandException {
    String loss = "the target has entries up to " + history.end() + " (" + history.newestTime()
        + "), but can be restored only to "
        + reached.position() + " (" + Instant.ofEpochSecond(0, reached.logTime()) + ")";
    if (!parsed.has(TargetFlags.ALLOW_INCOMPLETE))
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "nothing was restored: " + loss
          + "; resolve the warnings above, or accept the loss with " + TargetFlags.ALLOW_INCOMPLETE + ".");
    job.isIncomplete = true;
    console.notice("warning: " + loss + "; later changes may be lost, including revocations and destructions");
  }

  private static void requireStopped(TargetHistory history) throws IOException, InterruptedException, CommandException {
    if (!history.increments().listAfter(history.end()).isEmpty())
      throw CommandException
          .usage("nothing was restored: the original cluster is still writing to the target; stop it, use "
              + "'spike operator move start', or add " + BackupRestore.REHEARSAL + ".");
  }

  /** The name and hash before the key change with each restore. */
  private void requireLogKey(Backup backup) throws CommandException {
    UnaryOperator<String> keyOf = text -> text.strip().replaceFirst("^[^+]*\\+[^+]*\\+", "");
    if (!keyOf.apply(parsed.value(TargetFlags.LOG_KEY, backup.key())).equals(keyOf.apply(backup.key())))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "nothing was restored: the backups are signed by another key, " + backup.key() + "; check the target.");
  }
}
