package io.spike.cli.backup;

import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.backup.TargetHistories.Deleted;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.ResultCode;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.EventStore;
import io.spike.store.backup.Backup;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.LogKey;
import io.spike.store.cluster.Cluster;
import io.spike.store.files.FileTrees;
import io.spike.store.log.LogChunk;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Restores from a backup target: joins a full backup and its increments into one file, and uploads that. */
final class TargetRestore {

  private static final int SEQUENCE_OFFSET = LogChunk.ID_BYTES - Long.BYTES;

  private final RestoreJob job;
  private final ParsedArguments parsed;
  private final Console console;
  /** Empty without the flag. */
  private final String logKey;

  TargetRestore(RestoreJob job) throws CommandException {
    this.job = job;
    this.parsed = job.parsed;
    this.console = job.console;
    this.logKey = parsed.textOrFile(TargetFlags.LOG_KEY, console.directory());
  }

  /**
   * @param client empty in a dry run
   * @param survivor a backup of the same history, which is used instead if it is ahead
   */
  int run(Optional<SpikeClient> client, Optional<Path> survivor, @Nullable RestorePoint to) throws CommandException {
    TargetHistories histories = TargetHistories.list(parsed.value(TargetFlags.FROM, ""), parsed, console);
    Path file = job.tempPath("latest");
    Backup backup;
    Optional<TargetHistory> history;
    Optional<MoveRestore> move;
    try (SurvivorLog other = survivor.isEmpty() ? null : SurvivorLog.load(survivor.get(), job)) {
      Optional<HistoryChoice> choice = other == null
          ? Optional.of(HistoryChoice.of(histories, logKey, job))
          : other.findHistory(histories).map(own -> new HistoryChoice(histories, own, List.of()));
      history = choice.map(HistoryChoice::chosen);
      backup = join(histories, choice, other, to == null, file);
      move = history.isEmpty() ? Optional.empty() : MoveRestore.of(job, history.get().increments(), backup);
      if (history.isPresent() && move.isEmpty() && !parsed.has(BackupRestore.REHEARSAL)
          && !parsed.has(BackupRestore.DRY_RUN))
        requireStopped(history.get());
    } catch (IOException | InterruptedException e) {
      throw TargetHistories.failure(e);
    }
    console.notice("the log is intact up to " + backup.position() + " (" + BackupInspector.time(backup)
        + "), with the key " + backup.key());
    // A target can only vouch for itself.
    if (survivor.isEmpty() && !parsed.has(TargetFlags.LOG_KEY) && !parsed.has(BackupRestore.DRY_RUN)
        && !Confirmation.warnAndConfirm(parsed, console,
            "check that this key is your copy of 'spike audit key', or pass that with " + TargetFlags.LOG_KEY))
      return ExitCode.OK;
    if (to != null)
      return new EarlierRestore(client, backup, to, job).run(file, history);
    if (client.isPresent())
      return uploadOrResume(client.get(), move, history, backup, file);
    ResultCode.RESTORABLE.record(console);
    console.out()
        .println("A restore would reach position " + backup.position() + ". Recovery shards needed to unseal it: "
            + BackupInspector.describeRequiredShards(backup.cluster()) + ".");
    return ExitCode.OK;
  }

  /** @param isRestoredWhole whether the shards must unseal the end of the log, and not an earlier point */
  private Backup join(TargetHistories histories, Optional<HistoryChoice> choice, @Nullable SurvivorLog survivor,
      boolean isRestoredWhole, Path file) throws IOException, InterruptedException, CommandException {
    Optional<TargetHistory> history = choice.map(HistoryChoice::chosen);
    Path directory = job.tempPath("chain");
    long end = history.map(TargetHistory::end).orElse(0L);
    Deleted deleted = history.isEmpty() ? Deleted.NONE : histories.findDeletedAfter(history.get(), console);
    Optional<TargetHistory> newest = deleted.continuation().or(() -> history);
    try (EventStore chain = history.isEmpty()
        ? null
        : new ChainLoader(history.get(), job.shards, console).load(end, directory).orElse(null)) {
      LogStore log = chain == null ? null : chain.log();
      if (survivor != null)
        log = survivor.orIfAhead(log);
      if (log == null)
        throw new CommandException(ExitCode.VERIFICATION_FAILED,
            "nothing was restored: this history has no usable full backup; the warnings above name any that are damaged."
                + histories.adviseOnVersions());
      requireLogKey(log.state().requireCluster());
      // A longer survivor is no substitute, because its last entries may never have been committed.
      LogState verified = chain == null ? log.state() : chain.state();
      if (newest.isPresent() && verified.sequence() < newest.get().end())
        requireConsent(verified, newest.get(), histories);
      compareHistories(log, histories, choice, deleted);
      if (isRestoredWhole) {
        new ShardCheck(job, log.state().requireCluster()).requireUsable(log);
        new CompromisedKeyCheck(job).requireConsent(log, log, history);
        if (history.isPresent())
          new HolderFileCheck(job, history.get()).run(log);
      }
      return BackupUpload.prepare(log, uploadId(log.state()), file, console);
    } finally {
      FileTrees.delete(directory);
    }
  }

  private void compareHistories(LogStore log, TargetHistories histories, Optional<HistoryChoice> choice,
      Deleted deleted)
      throws IOException, InterruptedException, CommandException {
    List<TargetHistory> unproven = new ArrayList<>(histories.all());
    if (choice.isPresent()) {
      choice.get().requireExtendsAlternatives(log, job);
      unproven.removeAll(choice.get().alternatives());
    }
    SuccessorCheck check = new SuccessorCheck(log, job);
    for (TargetHistory other : unproven.reversed()) {
      check.compareWith(other, /* isDeleted= */ false);
    }
    for (TargetHistory other : deleted.others().reversed()) {
      check.compareWith(other, /* isDeleted= */ true);
    }
  }

  /** Depends only on the log, and ends with its last sequence, so that a second run can resume the upload. */
  private static byte[] uploadId(LogState state) {
    return ByteBuffer.wrap(state.root().clone()).putLong(SEQUENCE_OFFSET, state.sequence()).array();
  }

  /**
   * The original keeps shipping during a rehearsal or a move, so an interrupted upload may be of a shorter log. Any other
   * restore would lose changes by resuming that one.
   */
  private int uploadOrResume(SpikeClient client, Optional<MoveRestore> move, Optional<TargetHistory> history,
      Backup latest, Path file) throws CommandException {
    try {
      return upload(client, move, file);
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.CONFLICT || history.isEmpty()
          || (move.isEmpty() && !parsed.has(BackupRestore.REHEARSAL)))
        throw e;
      byte[] id = client.call(OperatorEndpoints.RESTORE_PROGRESS).backupId();
      long end = id.length == LogChunk.ID_BYTES ? ByteBuffer.wrap(id).getLong(SEQUENCE_OFFSET) : 0;
      if (end < (move.isPresent() ? latest.cluster().frozenSequence() : 1) || end >= latest.position().sequence())
        throw e;
      console.notice("resuming the interrupted upload, without the " + (move.isPresent() ? "audit records" : "changes")
          + " after entry " + end);
      // The target is read again, so it must prove the same again.
      if (prepareUpTo(history.get(), end, file).filter(earlier -> earlier.key().equals(latest.key())
          && (move.isEmpty() || earlier.cluster().frozenSequence() == latest.cluster().frozenSequence())).isEmpty())
        throw e;
      return upload(client, move, file);
    }
  }

  private int upload(SpikeClient client, Optional<MoveRestore> move, Path file) throws CommandException {
    return move.isPresent() ? move.get().upload(client, file) : BackupUpload.run(client, file.toString(), job);
  }

  private Optional<Backup> prepareUpTo(TargetHistory history, long end, Path file) throws CommandException {
    try (EventStore chain = new ChainLoader(history, job.shards, console).load(end, job.tempPath("chain"))
        .orElse(null)) {
      return chain == null
          ? Optional.empty()
          : Optional.of(BackupUpload.prepare(chain.log(), uploadId(chain.state()), file, console));
    } catch (IOException | InterruptedException e) {
      throw TargetHistories.failure(e);
    }
  }

  private void requireConsent(LogState reached, TargetHistory history, TargetHistories histories)
      throws CommandException {
    String loss = "the target has entries up to " + history.end() + " (" + history.newestTime()
        + "), but can be restored only to "
        + reached.position() + " (" + Instant.ofEpochSecond(0, reached.logTime()) + ")";
    if (!parsed.has(TargetFlags.ALLOW_INCOMPLETE))
      throw new CommandException(ExitCode.VERIFICATION_FAILED, "nothing was restored: " + loss
          + "; resolve the warnings above, or accept the loss with " + TargetFlags.ALLOW_INCOMPLETE + "."
          + histories.adviseOnVersions());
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
  private void requireLogKey(Cluster cluster) throws CommandException {
    String actual = LogKey.verifierKey(Checkpoint.origin(cluster), cluster.logPublicKey());
    UnaryOperator<String> keyOf = text -> text.strip().replaceFirst("^[^+]*\\+[^+]*\\+", "");
    if (parsed.has(TargetFlags.LOG_KEY) && !keyOf.apply(logKey).equals(keyOf.apply(actual)))
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "nothing was restored: the backups are signed by another key, " + actual + "; check the target.");
  }
}
