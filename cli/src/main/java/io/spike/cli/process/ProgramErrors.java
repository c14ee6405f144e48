package io.spike.cli.process;

import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The errors for a program that cannot be started, with a shell's exit codes. */
public final class ProgramErrors {

  public static final int NOT_FOUND = 127;
  private static final int NOT_EXECUTABLE = 126;
  static final int ENOENT = 2;
  private static final int E2BIG = 7;
  /** The JDK reports the errno only in its message. */
  private static final Pattern ERRNO = Pattern.compile("error(?:=|: )(\\d{1,4})\\b");

  private ProgramErrors() {}

  public static CommandException of(String program, IOException failure) {
    Matcher errno = ERRNO.matcher(String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure).getMessage()));
    return errno.find()
        ? of(program, Integer.parseInt(errno.group(1)))
        : new CommandException(NOT_EXECUTABLE, "'" + program + "' cannot be run: " + failure.getMessage() + ".");
  }

  static CommandException of(String program, int errno) {
    String reason = switch (errno) {
      case ENOENT -> "program not found";
      case E2BIG -> "its environment and arguments exceed the system's size limit";
      default -> "it is not executable (errno " + errno + ")";
    };
    return new CommandException(errno == ENOENT ? NOT_FOUND : NOT_EXECUTABLE,
        "'" + program + "' cannot be run: " + reason + ".");
  }
}
