package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.IncrementName;
import io.spike.nexus.backup.TargetHistory;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The histories at a backup target, the most recently written last; never empty. */
record TargetHistories(List<TargetHistory> all) {

  static TargetHistories list(String location, ParsedArguments parsed, Console console) throws CommandException {
    try (Progress _ = Progress.start(console, "listing the target")) {
      BackupTarget target = open(location, parsed, console);
      List<TargetHistory> all = TargetHistory.list(target,
          file -> console.notice("ignoring " + file + ": no node writes such a name"));
      if (all.isEmpty())
        throw new CommandException(ExitCode.NOT_FOUND,
            "the target has no backups; use the value of " + TargetFlags.TARGET_VARIABLE + ", with its folder."
                + adviseOnVersions(target));
      return new TargetHistories(all);
    } catch (IOException | InterruptedException e) {
      throw failure(e);
    }
  }

  static BackupTarget open(String location, ParsedArguments parsed, Console console) throws CommandException {
    if (location.isEmpty())
      throw CommandException.usage("name the backup directory or bucket with " + TargetFlags.FROM + ".");
    try {
      BackupTarget target = BackupTarget.at(
          location.contains("://") ? location : console.directory().resolve(location).toAbsolutePath().toString(),
          console::variable);
      if (parsed.has(TargetFlags.ORIGINAL_VERSIONS))
        target = target.originalVersions().orElseThrow(
            () -> CommandException.usage("omit " + TargetFlags.ORIGINAL_VERSIONS + "; only a bucket has versions."));
      return target;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(TargetFlags.FROM + ": " + e.getMessage()
          + "; use a directory, s3://bucket/folder or https://host/bucket/folder.");
    }
  }

  static CommandException failure(Exception cause) {
    if (cause instanceof InterruptedException)
      Thread.currentThread().interrupt();
    if (cause instanceof AccessDeniedException denied)
      return new CommandException(ExitCode.UNAVAILABLE, "permission denied for '" + denied.getFile()
          + "'; a backup directory belongs to the nodes' user, so run the command with sudo.");
    return new CommandException(ExitCode.UNAVAILABLE,
        BackupTarget.describe(cause)
            + "; correct that and run the command again.");
  }

  /** A sentence to append to an error about missing or damaged objects; empty if no earlier version can help. */
  String adviseOnVersions() throws CommandException {
    return adviseOnVersions(all.getFirst().increments().target());
  }

  static String adviseOnVersions(BackupTarget target) throws CommandException {
    try {
      return target.hasHiddenVersions()
          ? " The bucket keeps versions of deleted or overwritten objects; to read those, add "
              + TargetFlags.ORIGINAL_VERSIONS + "."
          : "";
    } catch (IOException _) {
      return " If the bucket is versioned, grant s3:ListBucketVersions and s3:GetObjectVersion, and add "
          + TargetFlags.ORIGINAL_VERSIONS + ".";
    } catch (InterruptedException e) {
      throw failure(e);
    }
  }

  /**
   * What delete markers hide.
   *
   * @param continuation the objects of one history that are later than its visible end
   * @param others the full backups of its cluster's other histories
   */
  record Deleted(Optional<TargetHistory> continuation, List<TargetHistory> others) {
    static final Deleted NONE = new Deleted(Optional.empty(), List.of());
  }

  /** Also warns of the deleted objects that are later than the history's end. */
  Deleted findDeletedAfter(TargetHistory history, Console console) throws CommandException {
    List<TargetHistory> deleted;
    try {
      deleted = history.listDeleted();
    } catch (IOException e) {
      // Not every store has versions, and a recovery must work with the credentials at hand.
      console.notice("warning: cannot tell whether newer objects were deleted; in a versioned bucket, grant "
          + "s3:ListBucketVersions (" + BackupTarget.describe(e) + ")");
      return Deleted.NONE;
    } catch (InterruptedException e) {
      throw failure(e);
    }
    deleted.stream()
        .filter(
            other -> other.epoch() > history.epoch() && all.stream().noneMatch(each -> each.id().equals(other.id())))
        .forEach(other -> console.notice("warning: delete markers hide the backups of the later history " + other.id()
            + ", written until " + other.newestTime() + "; read them with " + TargetFlags.ORIGINAL_VERSIONS));
    Optional<TargetHistory> own = deleted.stream()
        .filter(each -> each.id().equals(history.id()) && each.end() > history.end()).findFirst();
    own.ifPresent(hidden -> Stream
        .concat(hidden.backups().stream().filter(name -> name.position().sequence() > history.end())
            .map(BackupName::file), hidden.chain().stream().map(IncrementName::file))
        .forEach(file -> console
            .notice("warning: " + file + " is behind a delete marker; read it with " + TargetFlags.ORIGINAL_VERSIONS)));
    return new Deleted(own, deleted.stream().filter(other -> !other.id().equals(history.id())).toList());
  }

  void print(Console console, Format format) throws CommandException {
    Table table = new Table("CLUSTER", "HISTORY", "BACKUP", "POSITION", "VERIFIED", "REACHES", "UNTIL");
    List<Map<String, Object>> rows = new ArrayList<>();
    for (TargetHistory history : all) {
      for (BackupName backup : history.backups().reversed()) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("cluster", history.increments().cluster());
        row.put("history", history.id());
        row.put("time", backup.time().toString());
        row.put("position", backup.position().toString());
        row.put("verified", history.verified().contains(backup));
        row.put("reaches", backup.position().clusterEpoch() + "." + history.reachOf(backup));
        row.put("until", history.timeReachedBy(backup).toString());
        table.row(row.values().stream().map(String::valueOf).toArray(String[]::new));
        row.put("file", backup.file());
        rows.add(row);
      }
      if (history.backups().stream().noneMatch(backup -> history.reachOf(backup) == history.end()))
        console.notice(
            "warning: history " + history.id() + " has entries up to " + history.end() + " (" + history.newestTime()
                + ") that no full backup reaches");
      var _ = findDeletedAfter(history, console);
    }
    new Renderer(console.out(), format).print(rows, () -> table.print(console.out()));
  }
}
