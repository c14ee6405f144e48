package io.spike.cli.command;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;

/** A yes/no confirmation. A person gives it on a terminal, and a script with {@code --yes}. */
public final class Confirmation {

  public static final String YES = "--yes";
  private static final int MAX_REPLY_LENGTH = 100;

  private Confirmation() {}

  public static Command addTo(Command command) {
    return command.with(Flag.toggle("confirm without a prompt; a script fails where it needs this", YES));
  }

  /**
   * Whether to proceed; prints a message if not. As in Go SPIKE, only {@code y} and {@code Y} confirm.
   *
   * @throws CommandException if nobody can reply
   */
  public static boolean confirm(ParsedArguments parsed, Console console, String prompt) throws CommandException {
    return parsed.has(YES) || prompt(console, prompt);
  }

  /** Whether {@code --yes} was passed. */
  public static boolean isConfirmed(ParsedArguments parsed) {
    return parsed.has(YES);
  }

  /** Whether a person can reply, and has not passed {@code --yes}. */
  public static boolean canPrompt(ParsedArguments parsed, Console console) {
    return !parsed.has(YES) && console.isInteractive();
  }

  /** Whether a person types {@code expected}, for what {@code --yes} does not cover. Always false in a script. */
  public static boolean confirmByTyping(ParsedArguments parsed, Console console, String prompt, String expected)
      throws CommandException {
    if (!canPrompt(parsed, console))
      return false;
    console.out().print(prompt + ": ");
    console.out().flush();
    return readLine(console).strip().equals(expected);
  }

  /** Like {@link #confirm}, for a program that has no {@link Console}. Prompts on standard error. */
  public static boolean confirmOnStderr(String prompt) throws CommandException {
    return prompt(Console.ofProcess((_, _) -> {
      throw new IllegalStateException("a prompt does not connect");
    }).withOutputOnStderr(), prompt);
  }

  /** For an optional step, after which the command continues either way. Always false without a terminal. */
  public static boolean offer(Console console, String prompt) throws CommandException {
    if (!console.isInteractive())
      return false;
    console.out().print(prompt + " (y/N): ");
    console.out().flush();
    return readLine(console).strip().equalsIgnoreCase("y");
  }

  private static boolean prompt(Console console, String prompt) throws CommandException {
    // A script's standard input is data, which must not be taken for a reply.
    if (!console.isInteractive()) {
      console.notice(prompt);
      throw CommandException.usage("nothing was changed: there is no terminal to prompt on; confirm with " + YES + ".");
    }
    if (offer(console, prompt))
      return true;
    console.out().println("Operation canceled.");
    ResultCode.CANCELED.record(console);
    return false;
  }

  /** Prints {@code warning}, and then does what {@link #confirm} does. */
  public static boolean warnAndConfirm(ParsedArguments parsed, Console console, String warning)
      throws CommandException {
    console.notice(warning);
    return confirm(parsed, console, "Continue?");
  }

  private static String readLine(Console console) throws CommandException {
    StringBuilder line = new StringBuilder();
    try {
      int c = console.in().read();
      if (c < 0)
        throw noReplyError(console);
      for (; c >= 0 && c != '\n' && line.length() < MAX_REPLY_LENGTH; c = console.in().read()) {
        line.append((char) c);
      }
    } catch (IOException _) {
      throw noReplyError(console);
    }
    return line.toString();
  }

  private static CommandException noReplyError(Console console) {
    console.out().println();
    return CommandException
        .usage("nothing was changed: no confirmation on standard input; use " + YES + " to skip the prompt.");
  }
}
