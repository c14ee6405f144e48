package io.spike.api.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Text in which {@code {{NAME|ENCODING}}} stands for a value. Every reference states its encoding, because no default
 * is safe in all formats. Four opening braces stand for two.
 */
public final class Template {

  /** How a value is written into the text. */
  public enum Encoding {
    /** Unchanged. */
    RAW,
    /** Percent-encoded, which is safe in every part of a URL. */
    URL,
    /** A whole JSON string, with its quotes. */
    JSON,
    /** A whole YAML scalar, with its quotes. */
    YAML;

    public String encode(String value) {
      return switch (this) {
        case RAW -> value;
        case URL -> URLEncoder.encode(value, UTF_8).replace("+", "%20").replace("*", "%2A").replace("%7E", "~");
        case JSON, YAML -> quote(value);
      };
    }
  }

  /** The source of the values. */
  @FunctionalInterface
  public interface Values<E extends Exception> {
    String get(String name) throws E;
  }

  private static final String OPEN = "{{";
  private static final String ESCAPED_OPEN = "{{{{";
  private static final Pattern TOKEN = Pattern
      .compile("\\{\\{\\{\\{|\\{\\{(?<name>[^{}|]++)\\| *+(?<encoding>url|raw|json|yaml) *+}}|\\{\\{(?!\\{)");
  /** Also matches a reference without a valid encoding. */
  private static final Pattern INTENDED_REFERENCE = Pattern.compile("\\{\\{ *+[\\w./:-]++ *+(\\| *+\\w++ *+)?}}");

  private record Reference(String textBefore, String name, Encoding encoding) {}

  private final List<Reference> references;
  private final String textAfter;

  private Template(List<Reference> references, String textAfter) {
    this.references = references;
    this.textAfter = textAfter;
  }

  /** @throws IllegalArgumentException with the line of the mistake. It never quotes the text, which may have a secret */
  public static Template parse(String text) {
    List<Reference> references = new ArrayList<>();
    StringBuilder literal = new StringBuilder();
    int end = 0;
    for (Matcher token = TOKEN.matcher(text); token.find(); end = token.end()) {
      literal.append(text, end, token.start());
      if (token.group().equals(ESCAPED_OPEN)) {
        literal.append(OPEN);
        continue;
      }
      if (token.group("name") == null)
        throw mistake(text, token, "write {{KEY|raw}}, or url, json or yaml instead of raw; write {{{{ for two braces");
      Encoding encoding = Encoding.valueOf(token.group("encoding").toUpperCase(Locale.ROOT));
      if (!isPlacedCorrectly(encoding, text, token))
        throw mistake(text, token, "|" + token.group("encoding")
            + " writes a whole string with its quotes, so it cannot stand in quotes or be joined to other text");
      references.add(new Reference(literal.toString(), token.group("name").strip(), encoding));
      literal.setLength(0);
    }
    return new Template(references, literal.append(text, end, text.length()).toString());
  }

  /** A template that is one value, unchanged. */
  public static Template of(String name) {
    return new Template(List.of(new Reference("", name, Encoding.RAW)), "");
  }

  /** Whether text that may be a plain value is meant as a template. Braces that a password has by chance are not. */
  public static boolean hasReference(String text) {
    return INTENDED_REFERENCE.matcher(text).find()
        || TOKEN.matcher(text).results().anyMatch(token -> token.group("name") != null);
  }

  /** In YAML, quotes within other text would silently become part of the value. */
  private static boolean isPlacedCorrectly(Encoding encoding, String text, Matcher token) {
    char before = token.start() == 0 ? ' ' : text.charAt(token.start() - 1);
    char after = token.end() == text.length() ? ' ' : text.charAt(token.end());
    return switch (encoding) {
      case RAW, URL -> true;
      case JSON -> " \t\r\n[{(,:=".indexOf(before) >= 0 && " \t\r\n]}),:;".indexOf(after) >= 0;
      case YAML -> " \t\r\n]},:".indexOf(after) >= 0 && startsYamlNode(text, token.start());
    };
  }

  private static boolean startsYamlNode(String text, int start) {
    int index = start;
    while (index > 0 && (text.charAt(index - 1) == ' ' || text.charAt(index - 1) == '\t')) {
      index--;
    }
    return index == 0 || (index < start ? "\r\n[{,:-?" : "\r\n[{,").indexOf(text.charAt(index - 1)) >= 0;
  }

  private static IllegalArgumentException mistake(String text, Matcher token, String advice) {
    long line = text.chars().limit(token.start()).filter(c -> c == '\n').count() + 1;
    return new IllegalArgumentException((text.contains("\n") ? "line " + line + ": " : "") + advice);
  }

  /** Valid in JSON and in YAML 1.1 and 1.2. JSON writers leave characters unescaped that YAML rejects or folds. */
  private static String quote(String value) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == '"' || c == '\\')
        quoted.append('\\').append(c);
      else if (c == '\n')
        quoted.append("\\n");
      else if (Character.isISOControl(c) || c == 0x2028 || c == 0x2029 || c == 0xFEFF || c >= 0xFFFE)
        quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
      else
        quoted.append(c);
    }
    return quoted.append('"').toString();
  }

  /** The names that the text refers to, in order. */
  public List<String> names() {
    return references.stream().map(Reference::name).toList();
  }

  public boolean uses(Encoding encoding) {
    return references.stream().anyMatch(reference -> reference.encoding == encoding);
  }

  /** Fills in the values. References within a value stay text. */
  public <E extends Exception> String render(Values<E> values) throws E {
    StringBuilder text = new StringBuilder();
    for (Reference reference : references) {
      text.append(reference.textBefore).append(reference.encoding.encode(values.get(reference.name)));
    }
    return text.append(textAfter).toString();
  }
}
