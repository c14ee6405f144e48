package io.spike.cli.backup;

import io.spike.api.Position;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.IncrementName;
import io.spike.nexus.backup.TargetHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The histories at a backup target, the most recently written last; never empty. */
record TargetHistories(List<TargetHistory> all) {

  static TargetHistories list(String location, Console console) throws CommandException {
    if (location.isEmpty())
      throw CommandException.usage("name the backup directory or bucket with " + TargetFlags.FROM + ".");
    try (Progress _ = Progress.start(console, "listing the target")) {
      BackupTarget target = BackupTarget.at(
          location.contains("://") ? location : console.directory().resolve(location).toAbsolutePath().toString(),
          console::variable);
      List<TargetHistory> all = TargetHistory.list(target,
          file -> console.notice("ignoring " + file + ": no node writes such a name"));
      if (all.isEmpty())
        throw new CommandException(ExitCode.NOT_FOUND,
            "the target has no backups; use the value of " + TargetFlags.TARGET_VARIABLE + ", with its folder.");
      return new TargetHistories(all);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(TargetFlags.FROM + ": " + e.getMessage()
          + "; use a directory, s3://bucket/folder or https://host/bucket/folder.");
    } catch (IOException | InterruptedException e) {
      throw failure(e);
    }
  }

  static CommandException failure(Exception cause) {
    if (cause instanceof InterruptedException)
      Thread.currentThread().interrupt();
    return new CommandException(ExitCode.UNAVAILABLE,
        BackupTarget.describe(cause)
            + "; correct that and run the command again.");
  }

  /** Leaves out the histories of other epochs, such as that of an earlier move, if any has the epoch of this position. */
  TargetHistories preferring(@Nullable Position position) {
    List<TargetHistory> matching = all.stream().filter(each -> position != null && each.epoch() == position.epoch())
        .toList();
    return matching.isEmpty() ? this : new TargetHistories(matching);
  }

  /**
   * Never guesses, because a copy that was written later can hold older data.
   *
   * @param id empty if the user has named none
   */
  TargetHistory select(String id) throws CommandException {
    List<TargetHistory> candidates = all.stream()
        .filter(each -> id.isEmpty() ? !precedesNewest(each) : id.equals(each.id()) || id.equals(fullName(each)))
        .toList();
    if (candidates.size() == 1)
      return candidates.getFirst();
    throw CommandException.usage("the target has " + (candidates.isEmpty() ? "no such history" : "several histories")
        + "; pass the one that 'spike status' showed with "
        + TargetFlags.HISTORY + ": "
        + all.stream().map(each -> fullName(each) + " (last written " + each.newestTime() + ")")
            .collect(Collectors.joining(", "))
        + ".");
  }

  /** Only the bootstrapped cluster has the first epoch, so these are its backups from before an upgrade. */
  private boolean precedesNewest(TargetHistory history) {
    TargetHistory newest = all.getLast();
    return history.isUnnamed() && !newest.isUnnamed() && history.epoch() == 1 && newest.epoch() == 1
        && history.increments().cluster().equals(newest.increments().cluster());
  }

  void warnOfSuccessors(TargetHistory chosen, Console console) {
    all.stream().filter(
        other -> other.epoch() > chosen.epoch() && other.increments().cluster().equals(chosen.increments().cluster()))
        .forEach(other -> console
            .notice("warning: history " + other.id() + " was restored later, and written until " + other.newestTime()
                + "; this restore has none of its changes, revocations or destructions"));
  }

  /** Warns of deleted objects that are later than the history's end, and returns those of that history. */
  Optional<TargetHistory> findDeletedAfter(TargetHistory history, Console console) throws CommandException {
    List<TargetHistory> deleted;
    try {
      deleted = history.listDeleted();
    } catch (IOException e) {
      // Not every store has versions, and a recovery must work with the credentials at hand.
      console.notice("warning: cannot tell whether newer objects were deleted; in a versioned bucket, grant "
          + "s3:ListBucketVersions (" + BackupTarget.describe(e) + ")");
      return Optional.empty();
    } catch (InterruptedException e) {
      throw failure(e);
    }
    deleted.stream()
        .filter(
            other -> other.epoch() > history.epoch() && all.stream().noneMatch(each -> each.id().equals(other.id())))
        .forEach(other -> console.notice("warning: delete markers hide the backups of the later history " + other.id()
            + ", written until " + other.newestTime()));
    Optional<TargetHistory> own = deleted.stream()
        .filter(each -> each.id().equals(history.id()) && each.end() > history.end()).findFirst();
    own.ifPresent(hidden -> Stream
        .concat(hidden.backups().stream().filter(name -> name.position().sequence() > history.end())
            .map(BackupName::file), hidden.chain().stream().map(IncrementName::file))
        .forEach(file -> console.notice("warning: " + file + " was deleted; remove its delete marker to get it back")));
    return own;
  }

  private static String fullName(TargetHistory history) {
    return history.increments().cluster() + "." + history.id();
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
