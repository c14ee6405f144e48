package io.spike.cli.run;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.text.Utf8;
import io.spike.cli.command.Console;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.process.CallersEnvironment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The environment of a program: the caller's, without this command's token, and with the delivered variables. */
final class ProgramEnvironment {

  static final String KEEP_TOKEN = "--keep-token";
  /** Systems allow 1 or 2 MiB, including the arguments and the inherited variables. */
  private static final int MAX_BYTES = 768 * 1024;

  private final Map<String, String> own;
  private final Map<String, String> inherited;

  ProgramEnvironment(ParsedArguments parsed, Console console, @Nullable PrivateDirectory directory) {
    own = console.environment();
    inherited = new HashMap<>(own);
    CallersEnvironment.restore(inherited);
    if (!parsed.has(KEEP_TOKEN))
      inherited.remove(ActiveContext.TOKEN);
    if (directory != null)
      inherited.put(PrivateDirectory.VARIABLE, directory.path());
  }

  Map<String, String> inherited() {
    return inherited;
  }

  void setToken(String token) {
    inherited.put(ActiveContext.TOKEN, token);
  }

  /** The variables that differ from this process's. Setting the others again would damage bytes that are not UTF-8. */
  Map<String, String> toSet(Map<String, String> delivered) {
    Map<String, String> set = new HashMap<>(inherited);
    set.entrySet().removeIf(variable -> variable.getValue().equals(own.get(variable.getKey())));
    set.putAll(delivered);
    return set;
  }

  Set<String> toUnset() {
    Set<String> unset = new HashSet<>(own.keySet());
    unset.removeAll(inherited.keySet());
    return unset;
  }

  ProcessBuilder childProcess(List<String> command, Map<String, String> delivered) {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().keySet().removeAll(toUnset());
    builder.environment().putAll(toSet(delivered));
    return builder;
  }

  /** Finds beforehand what would otherwise fail when the old program has been stopped. */
  static void requireFitForChildProcess(Map<String, String> variables) throws CommandException {
    long bytes = variables.entrySet().stream()
        .mapToLong(each -> Utf8.encode(each.getKey() + "=" + each.getValue()).length + 1 + Long.BYTES).sum();
    if (bytes > MAX_BYTES)
      throw CommandException
          .usage("the variables exceed the limit of " + MAX_BYTES + " bytes in total; deliver large values with "
              + SelectionFlags.FILE + ".");
    // The JDK passes them in the locale's encoding.
    if (System.getProperty("sun.jnu.encoding", "").equalsIgnoreCase("UTF-8"))
      return;
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      if (!US_ASCII.newEncoder().canEncode(variable.getValue()))
        throw CommandException.usage("the variable " + variable.getKey()
            + " contains non-ASCII characters, which require a UTF-8 locale; set LC_ALL to one from 'locale -a'.");
    }
  }
}
