package io.spike.api.text;

import java.util.HexFormat;

/**
 * Escapes the characters that let text control a terminal, forge a line, or hide and reorder its neighbours. The escapes are JSON's,
 * so they keep their meaning inside a JSON string.
 */
public final class Printable {

  private static final int ZERO_WIDTH_NON_JOINER = 0x200c;
  private static final int ZERO_WIDTH_JOINER = 0x200d;

  private Printable() {}

  /** The text as a single line: line breaks are escaped too. */
  public static String line(String text) {
    return escape(text, false);
  }

  /** Like {@link #line}, but newlines are kept. Pass untrusted fields through {@link #line} first. */
  public static String lines(String text) {
    return escape(text, true);
  }

  /** Whether the code point is escaped. The two joiners are not: Persian, Indic scripts and emoji need them. */
  public static boolean needsEscape(int codePoint) {
    if (codePoint >= ' ' && codePoint < 0x7f)
      return false;
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE -> true;
      case Character.FORMAT -> codePoint != ZERO_WIDTH_NON_JOINER && codePoint != ZERO_WIDTH_JOINER;
      default -> false;
    };
  }

  private static String escape(String text, boolean keepNewlines) {
    StringBuilder escaped = null;
    int copied = 0;
    for (int i = 0, next; i < text.length(); i = next) {
      int c = text.codePointAt(i);
      next = i + Character.charCount(c);
      if (!needsEscape(c) || (keepNewlines && c == '\n'))
        continue;
      if (escaped == null)
        escaped = new StringBuilder();
      escaped.append(text, copied, i);
      for (char unit : Character.toChars(c)) {
        escaped.append(switch (unit) {
          case '\n' -> "\\n";
          case '\r' -> "\\r";
          case '\t' -> "\\t";
          default -> "\\u" + HexFormat.of().toHexDigits(unit);
        });
      }
      copied = next;
    }
    return escaped == null ? text : escaped.append(text, copied, text.length()).toString();
  }
}
