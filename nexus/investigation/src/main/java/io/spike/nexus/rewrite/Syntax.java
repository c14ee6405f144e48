package io.spike.nexus.rewrite;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The formats whose values can be replaced, in the order in which they are tried. */
enum Syntax {
  JSON, PEM, URL, DOTENV, PROPERTIES, CONNECTION_STRING, LIBPQ, INI, YAML, AUTHORIZATION, LOGIN, BASE64, ESCAPED_LINES;

  static final Pattern PEM_BLOCK = Pattern
      .compile("-----BEGIN ([A-Z0-9 ]++)-----\\r?\\n(?:[^-]++|-(?!----))*+-----END \\1-----");
  private static final Pattern HEADER = Pattern.compile("(?i:bearer|basic|token) (\\S++)\\s*+");
  /** As in HTTP Basic authentication, or with the address of Go's MySQL driver. */
  private static final Pattern USER_AND_PASSWORD = Pattern
      .compile("([\\w.@+$-]++):(?!//)(\\S.*?)(?:@(?:tcp|unix)\\(\\S++)?\\n?");

  /**
   * The values in a text; none if it does not have this syntax.
   *
   * @param name that of the text, which may be a file name
   */
  List<Scalar> parse(String name, String text) {
    return switch (this) {
      case JSON -> JsonScalars.parse(text);
      case PEM -> text.stripLeading().startsWith("-----BEGIN ")
          ? PEM_BLOCK.matcher(text).results().map(each -> Scalar.ofGroup("", text, each, 0, Quoting.VERBATIM)).toList()
          : List.of();
      case URL -> UrlScalars.parse(text);
      case DOTENV -> Assignments.parseDotenv(name, text);
      case PROPERTIES -> name.endsWith("properties") ? Assignments.parseProperties(text) : List.of();
      case CONNECTION_STRING -> Assignments.parseConnectionString(text, 0);
      case LIBPQ -> Assignments.parseLibpq(text);
      case INI -> Assignments.parseIni(name, text);
      case YAML -> YamlScalars.parse(text);
      case AUTHORIZATION -> groups(HEADER, text, Quoting.BARE, "token");
      case LOGIN -> groups(USER_AND_PASSWORD, text, Quoting.VERBATIM, "user", "password");
      case BASE64 -> isBase64OfText(text.stripTrailing()) ? whole(text, Quoting.BASE64) : List.of();
      case ESCAPED_LINES -> text.startsWith("-----BEGIN ") && text.contains("\\n")
          ? whole(text, Quoting.ESCAPED_LINES)
          : List.of();
    };
  }

  /** Whether its only value is the whole text, decoded. */
  boolean isEncoding() {
    return this == BASE64 || this == ESCAPED_LINES;
  }

  private static List<Scalar> whole(String text, Quoting quoting) {
    return List.of(new Scalar(List.of(""), text, 0, text.stripTrailing().length(), false, quoting));
  }

  private static List<Scalar> groups(Pattern pattern, String text, Quoting quoting, String... names) {
    Matcher match = pattern.matcher(text);
    return IntStream.range(0, match.matches() ? names.length : 0)
        .mapToObj(i -> Scalar.ofGroup(names[i], text, match, i + 1, quoting)).toList();
  }

  private static boolean isBase64OfText(String text) {
    try {
      return Quoting.BASE64.requote(Quoting.BASE64.unescape(text)).orElseThrow().equals(text);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
