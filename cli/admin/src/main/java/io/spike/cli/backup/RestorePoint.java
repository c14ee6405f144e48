package io.spike.cli.backup;

import io.spike.api.AsOf;
import io.spike.api.Position;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The flags of a restore to an earlier point. */
record RestorePoint(AsOf to, List<Range> excepted) {

  static final String EXCEPT = "--except";

  record Range(Position first, Position last) {}

  /** Null for a full restore. */
  static @Nullable RestorePoint parse(ParsedArguments parsed) throws CommandException {
    parsed.rejectDependentsWithout(BackupRestore.TO, EXCEPT);
    if (parsed.has(BackupRestore.TO) && !parsed.has(BackupRestore.SHARD))
      throw CommandException.usage(BackupRestore.TO + " needs the recovery shards to apply later revocations again; "
          + "pass each file with " + BackupRestore.SHARD + ".");
    List<Range> excepted = new ArrayList<>();
    for (String text : parsed.values(EXCEPT)) {
      excepted.add(range(text));
    }
    String to = parsed.value(BackupRestore.TO, "");
    try {
      // A time is exact here. For reads it covers its whole second, which could include the mistake that is to be undone.
      return to.isEmpty() ? null : new RestorePoint(AsOf.parse(to), excepted);
    } catch (IllegalArgumentException _) {
      return new RestorePoint(ReadArguments.parseRangeStart(parsed, BackupRestore.TO), excepted);
    }
  }

  private static Range range(String text) throws CommandException {
    String[] ends = text.split("-", 2);
    try {
      Range range = new Range(Position.parse(ends[0]), Position.parse(ends[ends.length - 1]));
      if (range.first.sequence() > range.last.sequence())
        throw CommandException.usage(EXCEPT + ": " + text + " ends before it starts; swap its positions.");
      return range;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(EXCEPT + ": " + e.getMessage() + ".");
    }
  }

  boolean isExcepted(long sequence) {
    return excepted.stream().anyMatch(range -> range.first.sequence() <= sequence && sequence <= range.last.sequence());
  }
}
