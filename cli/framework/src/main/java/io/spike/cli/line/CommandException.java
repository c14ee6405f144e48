package io.spike.cli.line;

import io.spike.api.text.Printable;
import java.util.List;

/** Fails a command with a one-sentence message for standard error. The message never contains secret values. */
public final class CommandException extends Exception {

  private static final long serialVersionUID = 1L;

  private final int exitCode;

  public CommandException(int exitCode, String message) {
    this(exitCode, message, List.of());
  }

  /** The details are printed below the message, one per line. */
  public CommandException(int exitCode, String message, List<String> details) {
    this(render(message, details), exitCode);
  }

  private CommandException(String rendered, int exitCode) {
    // An error can quote a shard that was given in the wrong argument or file.
    super(rendered.replaceAll("(spike:[0-9]{1,4}:)\\p{XDigit}{16,}", "$1<hidden>"), null, false, false);
    this.exitCode = exitCode;
  }

  private static String render(String message, List<String> details) {
    StringBuilder text = new StringBuilder(Printable.line(message));
    for (String detail : details) {
      text.append("\n  ").append(Printable.line(detail));
    }
    return text.toString();
  }

  /** A mistake in the command line or the environment. */
  public static CommandException usage(String message) {
    return new CommandException(ExitCode.USAGE, message);
  }

  /** The same error with one more line of detail. */
  public CommandException withDetail(String detail) {
    return new CommandException(getMessage() + "\n  " + Printable.line(detail), exitCode);
  }

  public int exitCode() {
    return exitCode;
  }
}
