package io.spike.nexus.rewrite;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.file.DotenvValue;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How a syntax writes a value. Where its parsers differ, only the characters on which they agree can be written. */
enum Quoting {
  VERBATIM(""),
  /** In a syntax without escapes, or of an unknown dialect. */
  BARE(""),
  /** The same between quotes. */
  QUOTED(""),
  /** Also without percent signs, which Python's configparser needs doubled and other parsers do not. */
  INI_QUOTED(""), JSON("\\\\(?:u\\p{XDigit}{4}|.)"), NUMBER(""), PERCENT("(?:%\\p{XDigit}{2})++"), ENV_BARE(
      ""), ENV_SINGLE(
          ""), ENV_DOUBLE("\\\\[nr\"\\\\`$]"), YAML_PLAIN(""), YAML_SINGLE(
              "''"), PROPERTIES("\\\\(?:u\\p{XDigit}{4}|.)"), LIBPQ_BARE(
                  "\\\\."), LIBPQ_QUOTED("\\\\."), ESCAPED_LINES("\\\\n"), BASE64(".++");

  /** Means the same to a shell, Docker and the dotenv libraries. */
  private static final String WORD = "[\\w./+=:@%,-]*+";
  /** dotenv-expand, which Next.js and Vite use, replaces a variable or an escaped dollar sign inside any quotes. */
  private static final Pattern EXPANDED = Pattern.compile("\\$[\\w{]|\\\\\\$");
  /** Excludes what YAML 1.1 or 1.2 reads as another type. */
  private static final String YAML_STRING = "(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z].*";

  /** Matches one escape sequence. */
  final Pattern escapes;

  Quoting(String escapes) {
    this.escapes = Pattern.compile(escapes.isEmpty() ? "(?!)" : escapes);
  }

  String unescape(String sequence) {
    return switch (this) {
      case PERCENT -> new String(HexFormat.of().parseHex(sequence.replace("%", "")), UTF_8);
      case BASE64 -> new String(Base64.getDecoder().decode(sequence), UTF_8);
      case YAML_SINGLE, LIBPQ_BARE, LIBPQ_QUOTED -> sequence.substring(1);
      default -> {
        int control = "nrtfb".indexOf(sequence.charAt(1));
        if (control >= 0)
          yield "\n\r\t\f\b".substring(control, control + 1);
        yield sequence.length() == 6
            ? String.valueOf((char) HexFormat.fromHexDigits(sequence.substring(2)))
            : sequence.substring(1);
      }
    };
  }

  /** How to write {@code piece} inside the value {@code whole}; empty if the present quotes cannot hold it. */
  Optional<String> escape(String piece, String whole) {
    Optional<String> same = Optional.of(piece);
    return switch (this) {
      case VERBATIM -> same;
      case BARE -> same.filter(_ -> piece.matches("[!-~&&[^\"'`\\\\#;$%{}]]*+"));
      case QUOTED -> same.filter(_ -> piece.matches("[ -~&&[^\"'`\\\\${}]]*+"));
      case INI_QUOTED -> QUOTED.escape(piece, whole).filter(_ -> !piece.contains("%"));
      case JSON -> Optional.of(withBackslashes(piece, "\"\\"));
      case NUMBER -> same.filter(_ -> whole.matches("[1-9]\\d*+"));
      case PERCENT -> Optional.of(URLEncoder.encode(piece, UTF_8).replace("+", "%20").replace("*", "%2A"));
      case ENV_BARE -> same.filter(_ -> piece.matches(WORD));
      // What follows a dollar sign at the end of the piece could complete a variable.
      case ENV_SINGLE -> same.filter(_ -> !EXPANDED.matcher(piece.endsWith("$") ? whole : piece).find()
          && DotenvValue.of(piece).equals(Optional.of("'" + piece + "'")));
      case ENV_DOUBLE -> same.filter(_ -> piece.matches("[^\"\\\\`$\\r]*+")).map(_ -> piece.replace("\n", "\\n"));
      case YAML_PLAIN -> same.filter(_ -> piece.matches(WORD) && whole.matches(YAML_STRING));
      case YAML_SINGLE -> same.filter(_ -> piece.matches("[ -~]*+")).map(_ -> piece.replace("'", "''"));
      // Java reads such a file as Latin-1 or as UTF-8, depending on the method.
      case PROPERTIES -> Optional.of(withBackslashes(piece, "\\").chars()
          .mapToObj(c -> c > '~' ? unicodeEscape(c) : Character.toString(c)).collect(Collectors.joining()));
      case LIBPQ_BARE -> same.filter(_ -> piece.matches("[!-~&&[^'\\\\]]*+"));
      case LIBPQ_QUOTED -> Optional.of(piece.replace("\\", "\\\\").replace("'", "\\'"));
      case ESCAPED_LINES -> Optional.of(piece.replace("\n", "\\n"));
      case BASE64 -> Optional.empty();
    };
  }

  /** A whole value in other quotes, with those quotes. */
  Optional<String> requote(String whole) {
    return switch (this) {
      case ENV_BARE, ENV_SINGLE, ENV_DOUBLE -> DotenvValue.of(whole)
          .filter(form -> form.matches("(?s)'.*|\"[^$`]*+") && !EXPANDED.matcher(whole).find());
      case YAML_PLAIN, YAML_SINGLE -> JSON.escape(whole, whole).map(text -> '"' + text + '"');
      case LIBPQ_BARE -> LIBPQ_QUOTED.escape(whole, whole).map(text -> "'" + text + "'");
      case BASE64 -> Optional.of(Base64.getEncoder().encodeToString(whole.getBytes(UTF_8)));
      default -> Optional.empty();
    };
  }

  private static String withBackslashes(String text, String special) {
    StringBuilder escaped = new StringBuilder();
    text.chars().forEach(c -> {
      if (c == '\n')
        escaped.append("\\n");
      else if (Character.isISOControl(c) || c == 0x2028 || c == 0x2029)
        escaped.append(unicodeEscape(c));
      else
        escaped.append(special.indexOf(c) < 0 ? "" : "\\").append((char) c);
    });
    return escaped.toString();
  }

  private static String unicodeEscape(int c) {
    return "\\u" + HexFormat.of().toHexDigits((char) c);
  }
}
