package io.spike.cli;

import io.spike.cli.line.CommandException;
import java.util.Map;

/**
 * Rejects arguments and variables that Java could not decode in the current locale and would silently replace with
 * U+FFFD. Errors never quote the text.
 */
final class LocaleCheck {

  private static final char REPLACEMENT_CHARACTER = '\ufffd';

  private LocaleCheck() {}

  /**
   * Throws for the first argument or {@code SPIKE_*} or {@code SPIFFE_*} variable that may have been decoded wrongly.
   *
   * @param encoding the system property {@code sun.jnu.encoding}
   */
  static void check(String[] arguments, Map<String, String> environment, String encoding) throws CommandException {
    boolean utf8 = encoding.equalsIgnoreCase("UTF-8");
    for (int i = 0; i < arguments.length; i++) {
      if (isUndecodable(arguments[i], utf8))
        throw localeError("argument " + (i + 1), utf8);
    }
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      String name = variable.getKey();
      if ((name.startsWith("SPIKE_") || name.startsWith("SPIFFE_")) && isUndecodable(variable.getValue(), utf8))
        throw localeError("the variable " + name, utf8);
    }
  }

  private static boolean isUndecodable(String text, boolean utf8) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (utf8 ? c == REPLACEMENT_CHARACTER : c >= 0x80)
        return true;
    }
    return false;
  }

  private static CommandException localeError(String what, boolean utf8) {
    return CommandException.usage(utf8
        ? what + " is not valid UTF-8."
        : what + " contains non-ASCII characters, which require a UTF-8 locale; set LC_ALL=C.UTF-8 or another "
            + "UTF-8 locale from 'locale -a'.");
  }
}
