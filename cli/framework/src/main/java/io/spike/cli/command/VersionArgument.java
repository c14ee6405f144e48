package io.spike.cli.command;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** The version flag of commands that show one version. */
public final class VersionArgument {

  private static final String VERSION = "--version";

  private VersionArgument() {}

  public static Command addTo(Command command) {
    return command.with(Flag.value("N", "version to read (default: the current version)", "-v", VERSION));
  }

  /** The version, or 0 without the flag. The server rejects negative versions. */
  public static long of(ParsedArguments parsed) throws CommandException {
    String text = parsed.value(VERSION, "0");
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException _) {
      throw CommandException.usage("Invalid version number: " + text);
    }
  }
}
