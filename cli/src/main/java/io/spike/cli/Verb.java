package io.spike.cli;

import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;

/** One command, such as {@code spike secret get}. Created only to run it or to show help. */
public interface Verb {

  /** Its options and help. Positional arguments are checked by {@link #run}. */
  Command command();

  /**
   * Runs the command.
   *
   * @param parsed the command line after the command's name
   * @return an {@link ExitCode}
   * @throws CommandException to fail with a message
   */
  int run(Parsed parsed, Console console) throws CommandException;
}
