package io.spike.cli.backup;

import io.spike.api.text.Printable;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.nexus.restore.LaterRevocations;
import io.spike.nexus.restore.Revocation;
import io.spike.store.UndoneKeyChanges;
import io.spike.store.log.LogStore;
import io.spike.store.restore.LaterErasures;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.LocalWriter.NotWrittenException;
import io.spike.store.restore.Rollback;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Shows what a restore to an earlier point undoes, and repeats erasures and revocations. Use once. */
final class RollbackReview {

  private final Rollback rollback;
  private final LocalWriter writer;
  private final RestorePoint point;
  private final Console console;
  private final List<String> repeated = new ArrayList<>();
  private boolean needsRepair;

  RollbackReview(Rollback rollback, LocalWriter writer, RestorePoint point, RestoreJob job) {
    this.rollback = rollback;
    this.writer = writer;
    this.point = point;
    this.console = job.console;
  }

  /** Returns whether a key change or revocation stays undone, or may. */
  boolean run() throws IOException, CommandException {
    Optional<String> missingShards = Rollback.whyUnreadable(rollback.earlier(), 0);
    if (missingShards.isPresent())
      throw CommandException.usage("nothing was restored: applying later revocations again " + missingShards.get()
          + "; pass them with " + BackupRestore.SHARD + ".");
    repeatErasures();
    boolean changesKeys = listKeyChanges();
    boolean undoesAny = reviewRevocations() || changesKeys;
    // The newer shards may be lost, which must not prevent the restore.
    if (undoesAny)
      rollback.whyUnreadable(0).ifPresent(why -> console
          .notice("reading the later changes " + why + "; if you have them, pass them with " + BackupRestore.SHARD));
    return undoesAny;
  }

  /** Whether a revocation may be undone that the user has not excepted. */
  boolean needsRepair() {
    return needsRepair;
  }

  /** One clause for each erasure and revocation that stays in force. */
  List<String> repeated() {
    return repeated;
  }

  private void repeatErasures() throws IOException, CommandException {
    try {
      repeated.addAll(new LaterErasures(rollback, writer).repeat());
    } catch (NotWrittenException e) {
      throw CommandException
          .usage("nothing was restored, because a later erasure would not stay in force: " + e.getMessage() + ". "
              + (rollback.whyUnreadable(0).isPresent()
                  ? "Pass the shards with " + BackupRestore.SHARD + ", or choose"
                  : "Choose")
              + " a later point.");
    }
    list("these later destructions and erasures stay in force:", repeated);
  }

  private boolean listKeyChanges() {
    List<String> changes = UndoneKeyChanges.describe(rollback.latest(), rollback.lastKept());
    list("a restore to " + point.to() + " changes these keys:", changes);
    if (!changes.isEmpty())
      console
          .notice("only a full restore of this backup can decrypt what a lost version encrypted, so keep it. To keep "
              + "all keys, restore without " + BackupRestore.TO + " and roll secrets back with 'spike tenant restore'");
    return !changes.isEmpty();
  }

  private boolean reviewRevocations() throws IOException, CommandException {
    Instant now = writer.clock().instant();
    List<Revocation> all = LaterRevocations.find(rollback, point::isExcepted, now);
    List<Revocation> excepted = point.excepted().isEmpty()
        ? List.of()
        : LaterRevocations.find(rollback, _ -> false, now).stream()
            .filter(each -> point.isExcepted(each.entry().sequence())).toList();
    List<Revocation> repairable = all.stream().filter(each -> each.repair() != null).toList();
    list("these later changes are undone because of " + RestorePoint.EXCEPT + ":", excepted);
    list("these later changes are undone and cannot be reapplied; check them manually:",
        all.stream().filter(each -> each.repair() == null).map(each -> each + each.advice()).toList());
    noteCompaction();
    needsRepair = reapply(repairable) < all.size();
    return needsRepair || !excepted.isEmpty();
  }

  private void noteCompaction() {
    LogStore log = rollback.latest().log();
    long packed = log.storage().packedUpTo();
    if (packed > rollback.lastKept())
      console.notice("compaction may have removed changes of tokens and secret IDs up to " + log.clusterEpochOf(packed)
          + "." + packed + " ("
          + Instant.ofEpochSecond(0, log.latestTimeOf(packed))
          + "). They cannot be listed; what they revoked has expired or stays invalid");
  }

  private int reapply(List<Revocation> revocations) throws IOException {
    List<Revocation> applied = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    for (Revocation each : revocations) {
      try {
        Objects.requireNonNull(each.repair()).apply(writer);
        applied.add(each);
        repeated.add(each.toString());
      } catch (NotWrittenException e) {
        failures.add(each + "; " + e.getMessage());
      }
    }
    list("these later revocations are reapplied; leave out any that were the mistake with " + RestorePoint.EXCEPT + ":",
        applied);
    list("warning: these could not be reapplied; repeat them after the restore:", failures);
    return applied.size();
  }

  private void list(String heading, List<?> items) {
    if (!items.isEmpty())
      console.notice(heading);
    items.forEach(item -> console.err().println("  " + Printable.line(item.toString())));
  }
}
