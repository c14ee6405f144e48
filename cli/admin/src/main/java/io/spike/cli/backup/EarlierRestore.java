package io.spike.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AsOf;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.nexus.backup.TargetHistory;
import io.spike.store.EventStore;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.crypto.Crypto;
import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.log.LogStore;
import io.spike.store.log.RestoreMode;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.Rollback;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;

/** Restores a backup only up to an earlier point. The cluster gets the finished state, so it never serves another. */
final class EarlierRestore {

  /** A prepared file's backup ID is random up to here, and then has the rest of the plan's hash. */
  private static final int PLAN_OFFSET = 16;

  /** Empty in a dry run. */
  private final Optional<SpikeClient> client;
  private final Backup source;
  private final RestorePoint point;
  private final RestoreJob job;
  private final Console console;
  private final RestoreMode mode;

  EarlierRestore(Optional<SpikeClient> client, Backup source, RestorePoint point, RestoreJob job) {
    this.client = client;
    this.source = source;
    this.point = point;
    this.job = job;
    this.console = job.console;
    this.mode = job.parsed.has(BackupRestore.REHEARSAL) ? RestoreMode.REHEARSAL : RestoreMode.REPLACEMENT;
  }

  int run(Path file, Optional<TargetHistory> history) throws CommandException {
    Path truncatedFile = job.tempPath("truncated");
    try (EventStore latest = EventStore.open(job.tempPath("latest-store"));
        EventStore earlier = EventStore.open(job.tempPath("earlier-store"))) {
      BackupInspector.read(file.toString(), console, "loading the backup", (_, chunk) -> latest.log().load(chunk));
      Backup truncated = new TruncatedBackup(latest.log(), source, history, job).write(point, truncatedFile);
      new ShardCheck(job, truncated.cluster()).requireUsable(latest.log());
      if (mode != RestoreMode.REHEARSAL)
        BackupRestore.requireNoRehearsal(truncated);
      return reviewAndUpload(new Rollback(latest, earlier, truncated.position().sequence()), truncated, truncatedFile,
          history);
    } catch (IOException e) {
      throw CommandException.usage("cannot replay the backup to an earlier position: " + e.getMessage() + ".");
    } catch (InterruptedException e) {
      throw TargetHistories.failure(e);
    }
  }

  private int reviewAndUpload(Rollback rollback, Backup truncated, Path truncatedFile, Optional<TargetHistory> history)
      throws IOException, InterruptedException, CommandException {
    LocalWriter writer = new LocalWriter(rollback.earlier(), InstantSource.system());
    try (InputStream in = new BufferedInputStream(
        Progress.openFile(truncatedFile, console, "loading the earlier state"))) {
      writer.restore(in, mode);
    }
    boolean revivesKeys = new CompromisedKeyCheck(job).requireConsent(rollback.earlier().log(), rollback.latest().log(),
        history);
    BackupUnsealer.unseal(writer, job.shards);
    BackupUnsealer.unseal(new LocalWriter(rollback.latest(), writer.clock()), job.shards);
    long unchanged = rollback.earlier().state().sequence();
    console.notice("the restore goes back to " + truncated.position() + " (" + BackupInspector.time(truncated)
        + "). Recovery shards needed to unseal it: " + BackupInspector.describeRequiredShards(truncated.cluster()));
    if (point.to() instanceof AsOf.When)
      console.notice("to repeat or resume exactly this restore, use " + BackupRestore.TO + " " + truncated.position());
    console
        .notice("token renewals, and secret IDs with limited uses or a TTL of at most a day, may not survive a restore "
            + "to an earlier position; log in or create them again");
    RollbackReview review = new RollbackReview(rollback, writer, point, job);
    boolean undoesAny = review.run() || job.isIncomplete || revivesKeys;
    if (job.parsed.has(BackupRestore.DRY_RUN)) {
      if (!undoesAny)
        console.notice(
            "a restore to " + point.to() + " keeps all of the backup's transit and cipher keys, and its revocations");
      return undoesAny ? ExitCode.CHANGES : ExitCode.OK;
    }
    if (undoesAny && !Confirmation.confirm(job.parsed, console, "Continue?"))
      return ExitCode.OK;
    boolean isChanged = rollback.earlier().state().sequence() > unchanged;
    if (isChanged && truncated.cluster().sealed())
      writer.seal();
    rollback.latest().sealManager().seal();
    rollback.earlier().sealManager().seal();
    int exitCode;
    if (isChanged) {
      Files.delete(truncatedFile);
      job.undoneNotice = Optional
          .of("everything after " + BackupInspector.time(truncated) + " is undone, except what is listed above as "
              + "reapplied or in force. Secret rotations are undone too, and revocations after "
              + BackupInspector.time(source) + " are unknown");
      exitCode = uploadPrepared(rollback.earlier().log(),
          Crypto.sha256(truncated.hash(), (mode + " " + review.repeated()).getBytes(UTF_8)), review.needsRepair());
    } else {
      exitCode = BackupUpload.run(client.orElseThrow(), truncatedFile.toString(), job);
    }
    if (exitCode != ExitCode.OK || !review.needsRepair())
      return exitCode;
    console.notice("the data is restored, but access that was revoked later may be back; keep clients away until you "
        + "have unsealed the cluster and repeated the changes above that were not reapplied");
    return ExitCode.CHANGES;
  }

  /** New entries differ in each run, so only the same file can resume an upload. */
  private int uploadPrepared(LogStore log, byte[] planHash, boolean needsRepair) throws IOException, CommandException {
    Path draft = job.tempPath("prepared");
    Path tempDirectory = Objects.requireNonNull(draft.getParent());
    Path file = tempDirectory.resolveSibling("spike-restore-" + HexFormat.of().formatHex(planHash, 0, 8) + ".backup");
    // It is unsigned, and other users may be able to write to the directory.
    if (Files.exists(file) && Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(tempDirectory))
        && isPreparedFor(file, planHash)) {
      console.notice("resuming the upload of " + file);
    } else {
      byte[] id = planHash.clone();
      System.arraycopy(Crypto.random(PLAN_OFFSET), 0, id, 0, PLAN_OFFSET);
      Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      BackupUpload.prepare(log, id, draft, console);
      FileTrees.force(draft);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.force(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }
    // A plain restore of the file would report success, because it does not know what was not reapplied.
    console.notice(needsRepair
        ? "if the upload of " + file + " is interrupted, run this command again"
        : "if the upload is interrupted, run this command again, or: spike operator backup restore --unsigned "
            + (mode == RestoreMode.REHEARSAL ? BackupRestore.REHEARSAL + " " : "") + ShellWord.of(file.toString()));
    int exitCode = BackupUpload.run(client.orElseThrow(), file.toString(), job);
    Files.delete(file);
    return exitCode;
  }

  private boolean isPreparedFor(Path file, byte[] planHash) throws IOException {
    try (InputStream in = new BufferedInputStream(Progress.openFile(file, console, "verifying the kept file"))) {
      BackupFile.read(in, (chunk, _) -> {
        byte[] id = chunk.backupId();
        if (!Arrays.equals(id, PLAN_OFFSET, id.length, planHash, PLAN_OFFSET, planHash.length))
          throw new DamagedException("it was not prepared for this restore", null);
      });
      return true;
    } catch (DamagedException e) {
      console.notice("replacing " + file + ": " + e.getMessage()
          + ". If the cluster has received a part of it, start again with empty data directories");
      return false;
    }
  }
}
