package io.spike.cli;

import java.util.Map;

/**
 * Whether Java could read what it was started with. It decodes arguments and the environment by the locale, and puts
 * U+FFFD where it cannot: what would go on as something else than was typed is refused here, without repeating it.
 */
final class LocaleCheck {

  private static final char LOST = '\ufffd';

  private LocaleCheck() {}

  /**
   * Throws with one sentence that names the first argument, or the variable of ours, that may not be what was meant.
   *
   * @param encoding by which Java decoded them, the system property {@code sun.jnu.encoding}
   */
  static void check(String[] arguments, Map<String, String> environment, String encoding) throws CommandException {
    boolean utf8 = encoding.equalsIgnoreCase("UTF-8");
    for (int i = 0; i < arguments.length; i++) {
      if (isLost(arguments[i], utf8))
        throw refusal("argument " + (i + 1), utf8);
    }
    for (Map.Entry<String, String> variable : environment.entrySet()) {
      String name = variable.getKey();
      if ((name.startsWith("SPIKE_") || name.startsWith("SPIFFE_")) && isLost(variable.getValue(), utf8))
        throw refusal("the variable " + name, utf8);
    }
  }

  private static boolean isLost(String text, boolean utf8) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (utf8 ? c == LOST : c >= 0x80)
        return true;
    }
    return false;
  }

  private static CommandException refusal(String what, boolean utf8) {
    return CommandException.usage(utf8
        ? what + " is not UTF-8."
        : what + " has characters that Java can read in a UTF-8 locale alone: set LC_ALL=C.UTF-8, or another one that"
            + " 'locale -a' lists.");
  }
}
