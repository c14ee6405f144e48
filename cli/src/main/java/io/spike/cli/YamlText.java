package io.spike.cli;

import io.spike.api.Printable;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** YAML as Go's {@code yaml.v3} writes strings: plain where that reads back as the same string, else quoted. */
public final class YamlText {

  private static final Pattern PLAIN = Pattern
      .compile("[A-Za-z0-9_./$^()+<;][A-Za-z0-9_./$^()+ @=~;<>!%&*|?\\\\:-]*+");
  /** What would read back as another type. */
  private static final Pattern TYPED = Pattern.compile("(?i)<<|=|null|true|false|yes|no|on|off|y|n|\\.nan|[-+]?\\.inf"
      + "|[-+]?[0-9][0-9_]*(\\.[0-9_]*)?(e[-+]?[0-9]+)?|[-+]?\\.[0-9_]+(e[-+]?[0-9]+)?|0b[01_]+|0o?[0-7_]+|0x[0-9a-f_]+"
      + "|[0-9]+(:[0-5]?[0-9])+(\\.[0-9]*)?|\\d{4}-\\d\\d?-\\d\\d?([Tt ].*)?");

  private YamlText() {}

  /** One string, with the newline at its end. */
  public static String document(String value) {
    return scalar(value, 0) + "\n";
  }

  /** A map in the order given. */
  public static String document(Map<String, String> values) {
    if (values.isEmpty())
      return "{}\n";
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> pair : values.entrySet()) {
      text.append(scalar(pair.getKey(), 0)).append(": ").append(scalar(pair.getValue(), 1)).append('\n');
    }
    return text.toString();
  }

  /** A map of maps in the order given. */
  public static String nested(Map<String, Map<String, String>> maps) {
    StringBuilder text = new StringBuilder();
    maps.forEach((name, map) -> {
      text.append(scalar(name, 0)).append(map.isEmpty() ? ": {}\n" : ":\n");
      map.forEach((key, value) -> text.append("    ").append(scalar(key, 1)).append(": ").append(scalar(value, 2))
          .append('\n'));
    });
    return text.toString();
  }

  /** A list. */
  public static String document(List<String> values) {
    if (values.isEmpty())
      return "[]\n";
    StringBuilder text = new StringBuilder();
    for (String value : values) {
      text.append("- ").append(scalar(value, 1)).append('\n');
    }
    return text.toString();
  }

  /**
   * One string inside other text, without a newline behind it.
   *
   * @param depth of the value below the document, for texts of several lines
   */
  static String scalar(String value, int depth) {
    if (TYPED.matcher(value).matches())
      return doubleQuoted(value);
    if (PLAIN.matcher(value).matches() && !value.endsWith(" ") && !value.endsWith(":") && !value.contains(": "))
      return value;
    if (isBlock(value))
      return block(value, depth);
    boolean printable = value.codePoints().allMatch(c -> c < 0xd800 && !Printable.needsEscape(c));
    return printable && !value.isEmpty() ? "'" + value.replace("'", "''") + "'" : doubleQuoted(value);
  }

  /** Several lines of printable text that a literal block keeps as they are. */
  private static boolean isBlock(String value) {
    return value.indexOf('\n') > 0 && value.charAt(0) != ' '
        && value.chars().allMatch(c -> c == '\n' || c >= 0x20 && c < 0x7f) && !value.contains(" \n");
  }

  private static String block(String value, int depth) {
    String indent = "    ".repeat(Math.max(1, depth));
    String body = value;
    String chomping = "-";
    if (value.endsWith("\n\n")) {
      chomping = "+";
      body = value.substring(0, value.length() - 1);
    } else if (value.endsWith("\n")) {
      chomping = "";
      body = value.substring(0, value.length() - 1);
    }
    StringBuilder text = new StringBuilder("|").append(chomping);
    for (String line : body.split("\n", -1)) {
      text.append('\n');
      if (!line.isEmpty())
        text.append(indent).append(line);
    }
    return text.toString();
  }

  private static String doubleQuoted(String value) {
    StringBuilder text = new StringBuilder("\"");
    for (int c : value.codePoints().toArray()) {
      switch (c) {
        case '"', '\\' -> text.append('\\').append((char) c);
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\t' -> text.append("\\t");
        default -> {
          if (Printable.needsEscape(c) || c == 0xfffe || c == 0xffff) {
            text.append(String.format(c > 0xffff ? "\\U%08x" : c > 0x9f || c == 0x85 ? "\\u%04x" : "\\x%02x", c));
          } else {
            text.appendCodePoint(c);
          }
        }
      }
    }
    return text.append('"').toString();
  }
}
