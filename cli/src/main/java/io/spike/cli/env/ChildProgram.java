package io.spike.cli.env;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.process.SignalForwarder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Runs a program as a child process, on systems where {@link ProcessExec} cannot replace this one. */
public final class ChildProgram {

  /** The JDK reports the errno only in its message. */
  private static final Pattern ENOENT = Pattern.compile("error(=|: )2\\b");

  private ChildProgram() {}

  /** Returns the program's exit status. The parameters are those of {@link ProcessExec#exec}. */
  public static int run(List<String> command, Map<String, byte[]> set, Set<String> unset) throws CommandException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().keySet().removeAll(unset);
    boolean utf8 = System.getProperty("sun.jnu.encoding", "").equalsIgnoreCase("UTF-8");
    for (Map.Entry<String, byte[]> variable : set.entrySet()) {
      String value = new String(variable.getValue(), StandardCharsets.UTF_8);
      if (!utf8 && !StandardCharsets.US_ASCII.newEncoder().canEncode(value))
        throw CommandException.usage("the variable " + variable.getKey()
            + " contains non-ASCII characters, which require a UTF-8 locale; set LC_ALL to one from 'locale -a'.");
      builder.environment().put(variable.getKey(), value);
    }
    try {
      return SignalForwarder.run(builder);
    } catch (IOException e) {
      String reason = String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage()).strip();
      boolean missing = ENOENT.matcher(reason).find();
      throw new CommandException(missing ? ProcessExec.NOT_FOUND : ProcessExec.NOT_EXECUTABLE,
          "'" + command.getFirst() + "' cannot be run: " + (missing ? "program not found" : reason) + ".");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "interrupted while waiting for '" + command.getFirst() + "'.");
    }
  }
}
