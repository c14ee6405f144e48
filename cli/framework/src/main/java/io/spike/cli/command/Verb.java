package io.spike.cli.command;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** One runnable CLI command, such as {@code spike secret get}. Created only to run it or to show help. */
public interface Verb {

  /** Its options and help. Positional arguments are checked by {@link #run}. */
  Command command();

  /** Returns an {@link ExitCode}; {@code parsed} is the command line after the command's name. */
  int run(ParsedArguments parsed, Console console) throws CommandException;
}
