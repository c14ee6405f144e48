package io.spike.cli.backup;

import io.spike.api.Position;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import org.jspecify.annotations.Nullable;

/** The flags of the commands that read a backup target. Separate, so that help loads none of a node's classes. */
final class TargetFlags {

  static final String FROM = "--from";
  static final String HISTORY = "--history";
  static final String LOG_KEY = "--log-key";
  static final String ALLOW_INCOMPLETE = "--allow-incomplete";
  static final String ALLOW_SUPERSEDED = "--allow-superseded";
  static final String ORIGINAL_VERSIONS = "--original-versions";
  static final String FINAL = "--final";
  static final String TARGET_VARIABLE = "SPIKE_NEXUS_BACKUP_TARGET";
  static final String BUCKET_HELP = "A bucket is reached as from a node, with SPIKE_NEXUS_BACKUP_CREDENTIALS, _REGION, _CA and _ADDRESSING.";

  private TargetFlags() {}

  static Command addToRestore(Command command) {
    return command.with(Flag.value("URL", "restore from this backup target: a directory or a bucket", FROM))
        .with(Flag.value("ID", "with --from, the history to restore, if the target has several", HISTORY))
        .with(Flag.value("KEY",
            "with --from, require this output of 'spike audit key', or @FILE; selects the history that extends all others",
            LOG_KEY))
        .with(Flag.value("POSITION",
            "with --from, complete a move: require the position that 'spike operator move start' printed", FINAL))
        .with(Flag.toggle("with --from, stop before an object that is missing or unusable, and lose the rest",
            ALLOW_INCOMPLETE))
        .with(Flag.toggle("with --from, restore a history that another one has replaced, and lose that one's changes",
            ALLOW_SUPERSEDED))
        .with(originalVersions());
  }

  static Flag originalVersions() {
    return Flag.toggle("in a versioned bucket, read deleted and overwritten objects as they were first written",
        ORIGINAL_VERSIONS);
  }

  /** Null without the flag. */
  static @Nullable Position finalPosition(ParsedArguments parsed) throws CommandException {
    if (!parsed.has(FINAL))
      return null;
    if (mayLoseWrites(parsed))
      throw CommandException.usage(FINAL + " restores every write from the target; omit " + BackupRestore.TO + ", "
          + ALLOW_INCOMPLETE + " and the file.");
    try {
      return Position.parse(parsed.value(FINAL, ""));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(FINAL + ": " + e.getMessage() + ".");
    }
  }

  static boolean mayLoseWrites(ParsedArguments parsed) throws CommandException {
    return parsed.has(BackupRestore.TO) || parsed.has(ALLOW_INCOMPLETE) || !parsed.arguments(0, 1).isEmpty();
  }

  static void requireFrom(ParsedArguments parsed) throws CommandException {
    parsed.rejectDependentsWithout(FROM, HISTORY, LOG_KEY, ALLOW_INCOMPLETE, FINAL, ALLOW_SUPERSEDED,
        ORIGINAL_VERSIONS);
  }
}
