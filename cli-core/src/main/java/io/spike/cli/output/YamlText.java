package io.spike.cli.output;

import io.spike.api.Printable;
import io.spike.api.SecretValues;
import io.spike.api.wire.RawJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes the documents of {@link Renderer} as YAML. Strings are quoted as by Go's {@code yaml.v3}: only where needed. */
final class YamlText {

  private static final Pattern PLAIN = Pattern
      .compile("[A-Za-z0-9_./$^()+<;][A-Za-z0-9_./$^()+ @=~;<>!%&*|?\\\\:-]*+");
  /** Plain scalars that would be parsed as another type. */
  private static final Pattern NON_STRING_SCALAR = Pattern
      .compile("(?i)<<|=|null|true|false|yes|no|on|off|y|n|\\.nan|[-+]?\\.inf"
          + "|[-+]?[0-9][0-9_]*(\\.[0-9_]*)?(e[-+]?[0-9]+)?|[-+]?\\.[0-9_]+(e[-+]?[0-9]+)?|0b[01_]+|0o?[0-7_]+|0x[0-9a-f_]+"
          + "|[0-9]+(:[0-5]?[0-9])+(\\.[0-9]*)?|\\d{4}-\\d\\d?-\\d\\d?([Tt ].*)?");

  private static final int MIN_BLOCK_INDENT = 4;

  private final StringBuilder yaml = new StringBuilder();
  private final int mapIndent;
  private final int listIndent;

  /** For one document. The indents are those of a map and of a list below a key. */
  YamlText(int mapIndent, int listIndent) {
    this.mapIndent = mapIndent;
    this.listIndent = listIndent;
  }

  String document(Object document) {
    write(unwrap(document), 0, 0);
    return yaml.toString();
  }

  /** Continues the current line. A map or list is aligned at {@code column}; a scalar belongs to the key or hyphen at {@code parentColumn}. */
  private void write(@Nullable Object value, int column, int parentColumn) {
    String indent = "";
    if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        Object field = unwrap(entry.getValue());
        boolean list = field instanceof List<?> elements && !elements.isEmpty();
        boolean nested = list || (field instanceof Map<?, ?> fields && !fields.isEmpty());
        int childColumn = column + (list ? listIndent : mapIndent);
        yaml.append(indent).append(key(entry.getKey())).append(nested ? ":\n" + " ".repeat(childColumn) : ": ");
        write(field, childColumn, column);
        indent = " ".repeat(column);
      }
    } else if (value instanceof List<?> list && !list.isEmpty()) {
      for (Object element : list) {
        yaml.append(indent).append("- ");
        write(unwrap(element), column + 2, column);
        indent = " ".repeat(column);
      }
    } else {
      yaml.append(scalar(value, Math.max(MIN_BLOCK_INDENT, parentColumn + mapIndent))).append('\n');
    }
  }

  /** Converts the top level of a value to a map, a list or a scalar. */
  private static @Nullable Object unwrap(@Nullable Object value) {
    return switch (value) {
      case Fields fields -> fields.values();
      case SecretValues values -> values.toMap();
      case byte[] utf8 -> new String(utf8, StandardCharsets.UTF_8);
      case RawJson json when json.isObject() -> json.members();
      case RawJson json when json.isArray() -> json.elements();
      case RawJson json when json.isString() -> json.text();
      case null, default -> value;
    };
  }

  /** A block scalar cannot be a key. */
  private static String key(@Nullable Object key) {
    return key instanceof String text && isBlock(text) ? doubleQuoted(text) : scalar(key, 0);
  }

  private static String scalar(@Nullable Object value, int blockIndent) {
    return switch (value) {
      case null -> "null";
      case Map<?, ?> _ -> "{}";
      case List<?> _ -> "[]";
      case RawJson literal -> literal.text();
      case Number _,Boolean _,Instant _ -> Renderer.text(value);
      default -> string(value.toString(), blockIndent);
    };
  }

  private static String string(String value, int blockIndent) {
    if (NON_STRING_SCALAR.matcher(value).matches())
      return doubleQuoted(value);
    if (PLAIN.matcher(value).matches() && !value.endsWith(" ") && !value.endsWith(":") && !value.contains(": "))
      return value;
    if (isBlock(value))
      return block(value, " ".repeat(blockIndent));
    boolean printable = value.codePoints().allMatch(c -> c < 0xd800 && !Printable.needsEscape(c));
    return printable && !value.isEmpty() ? "'" + value.replace("'", "''") + "'" : doubleQuoted(value);
  }

  /** Whether this is multi-line printable text that a literal block preserves. */
  private static boolean isBlock(String value) {
    return value.indexOf('\n') > 0 && value.charAt(0) != ' '
        && value.chars().allMatch(c -> c == '\n' || c >= 0x20 && c < 0x7f) && !value.contains(" \n");
  }

  private static String block(String value, String indent) {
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
