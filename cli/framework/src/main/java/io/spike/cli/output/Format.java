package io.spike.cli.output;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The output formats, named as in Go SPIKE. */
public enum Format {
  HUMAN, JSON, YAML,
  /** For spreadsheets; only commands that print rows offer it, as {@code --csv}. */
  CSV;

  private static final String OPTION = "--format";

  public static Command addTo(Command command) {
    return addTo(command, "-f", OPTION);
  }

  /** Declares only the long flag, for commands in which {@code -f} is a file. */
  public static Command addLongTo(Command command) {
    return addTo(command, OPTION);
  }

  private static Command addTo(Command command, String... names) {
    return command
        .with(Flag.value("FORMAT", "output format: human (h, plain, p), json (j) or yaml (y) (default: human)", names)
            .withChoices("human", "json", "yaml"));
  }

  /** The requested format; throws with Go SPIKE's message if it is invalid. */
  public static Format of(ParsedArguments parsed) throws CommandException {
    return named(parsed.value(OPTION, ""));
  }

  /**
   * The format with this name, or {@link #HUMAN} if empty; throws with Go SPIKE's message.
   *
   * @param others additional formats that the caller handles, for the error message
   */
  public static Format named(String name, String... others) throws CommandException {
    return switch (name) {
      case "", "human", "h", "plain", "p" -> HUMAN;
      case "json", "j" -> JSON;
      case "yaml", "y" -> YAML;
      default -> throw CommandException.usage("invalid format '" + name
          + "'. Valid formats are: human/h/plain/p, json/j, yaml/y"
          + Arrays.stream(others).map(other -> ", " + other).collect(Collectors.joining()));
    };
  }
}
