package io.spike.api.text;

/** Quotes text as one word of a POSIX shell command. */
public final class ShellWord {

  private static final String SAFE = "_@%+:,./-";

  private ShellWord() {}

  /** The text unchanged if it has no shell metacharacters, otherwise {@link #quoted}. */
  public static String of(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x80 || (!Character.isLetterOrDigit(c) && SAFE.indexOf(c) < 0))
        return quoted(text);
    }
    return text.isEmpty() ? "''" : text;
  }

  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
