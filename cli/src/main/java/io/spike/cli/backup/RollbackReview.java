package io.spike.cli.backup;

import io.spike.api.Printable;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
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

/** Shows what a restore to an earlier point undoes, and repeats erasures and, with consent, revocations. Use once. */
final class RollbackReview {

  private final Rollback rollback;
  private final LocalWriter writer;
  private final RestorePoint point;
  private final ParsedArguments parsed;
  private final Console console;
  private final List<String> repeated = new ArrayList<>();

  RollbackReview(Rollback rollback, LocalWriter writer, RestorePoint point, RestoreJob job) {
    this.rollback = rollback;
    this.writer = writer;
    this.point = point;
    this.parsed = job.parsed;
    this.console = job.console;
  }

  /** Returns whether a key change or revocation stays undone, or may. */
  boolean run() throws IOException, CommandException {
    Optional<String> missingShards = rollback.whyUnreadable(0);
    if (missingShards.isPresent() && parsed.has(RestorePoint.REAPPLY))
      throw CommandException.usage("nothing was restored: " + RestorePoint.REAPPLY + " " + missingShards.get()
          + "; pass them with " + BackupRestore.SHARD + ".");
    repeatErasures();
    boolean changesKeys = listKeyChanges();
    boolean undoesAny = reviewRevocations() || changesKeys;
    if (undoesAny && missingShards.isPresent())
      console.notice(
          "for names and versions, and to reapply revocations, pass the recovery shards with " + BackupRestore.SHARD);
    return undoesAny;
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
        all.stream().filter(each -> each.repair() == null).toList());
    noteCompaction();
    list("these later revocations are undone unless they are reapplied:", repairable);
    int reapplied = !repairable.isEmpty() && hasConsent() ? reapply(repairable) : 0;
    return reapplied < all.size() + excepted.size();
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

  private boolean hasConsent() throws CommandException {
    if (parsed.has(RestorePoint.REAPPLY)
        || (!parsed.has(BackupRestore.DRY_RUN) && Confirmation.canPrompt(parsed, console)
            && Confirmation.offer(console, "Reapply these revocations?")))
      return true;
    console.notice("warning: they are not reapplied; add " + RestorePoint.REAPPLY + ", and " + RestorePoint.EXCEPT
        + " for those that were the mistake");
    return false;
  }

  private int reapply(List<Revocation> revocations) throws IOException {
    List<String> failures = new ArrayList<>();
    for (Revocation each : revocations) {
      try {
        Objects.requireNonNull(each.repair()).apply(writer);
        repeated.add(each.toString());
      } catch (NotWrittenException e) {
        failures.add(each + "; " + e.getMessage());
      }
    }
    int count = revocations.size() - failures.size();
    console.notice("the restore reapplies " + count + " of these " + revocations.size());
    list("warning: these could not be reapplied; repeat them after the restore:", failures);
    return count;
  }

  private void list(String heading, List<?> items) {
    if (!items.isEmpty())
      console.notice(heading);
    items.forEach(item -> console.err().println("  " + Printable.line(item.toString())));
  }
}
