package io.spike.nexus.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the formats that are sequences of {@code name=value}. Each pattern matches one statement, with its name and its
 * value as the first groups. A text with anything else has no values. A statement that is commented out counts too.
 */
final class Assignments {

  private static final String BLANK = "[\\s\\ufeff]++|";
  private static final String DOUBLE_QUOTED = "\"(?:[^\"\\\\]++|\\\\[\\s\\S])*+\"";
  private static final String LINE_END = "(?=[\\r\\n]|\\z)";
  private static final Pattern DOTENV = Pattern.compile(BLANK + "#[^\\r\\n]*+|(?:export[ \\t]++)?([\\w.-]++)[ \\t]*+="
      + "(?:[ \\t]++(?!#))?+(" + DOUBLE_QUOTED
      + "|'[^']*+'|(?![\"'`])(?:\\S++|[ \\t]++(?=[^\\s#]))*+)[ \\t]*+(?:#[^\\r\\n]*+)?"
      + LINE_END);
  private static final Pattern PROPERTIES = Pattern.compile(BLANK + "[#!][^\\r\\n]*+|((?:[^\\s=:\\\\]++|\\\\.)++)"
      + "[ \\t]*+[=:]?+[ \\t]*+((?:[^\\r\\n\\\\]++|\\\\\\r?+[\\s\\S])*+)");
  /** Also .npmrc and flat TOML. The third group is a section. */
  private static final Pattern INI = Pattern.compile(BLANK + "[#;][^\\r\\n]*+|([^\\s=\\[]++)(?<!:)[ \\t]*+=[ \\t]*+("
      + DOUBLE_QUOTED + "|'[^'\\r\\n]*+'|(?![\"'])(?:\\S++|[ \\t]++(?=[^\\s#;]))*+)[ \\t]*+(?:[#;][^\\r\\n]*+)?"
      + LINE_END
      + "|(\\[[^\\r\\n]++)|[\\w-]++" + LINE_END);
  private static final Pattern CONNECTION_STRING = Pattern
      .compile(
          "\\s++\\z| *+([A-Za-z][\\w ]*+)= *+(\"[^\"]*+\"|'[^']*+'|\\{[^}]*+}|(?![\"'{])[^;\\r\\n]*+)(?:;|\\s*+\\z)");
  private static final Pattern LIBPQ = Pattern
      .compile("([A-Za-z_]++) *+= *+('(?:[^'\\\\]++|\\\\.)*+'|(?!')(?:[^\\s\\\\]++|\\\\.)++)(?:\\s*+\\z| ++)");
  private static final Pattern COMMENT_START = Pattern.compile("[#;!][#;! \\t]*+");
  /** Starts the section of a commented-out statement, so that it is never paired with an active user name. */
  private static final String COMMENTED = "#";
  private static final Pattern ENV_NAME = Pattern.compile("(?i)(?:.*[._-]|dot)?env(?:rc|[._-].*)?");
  private static final Pattern OTHER_FILE_NAME = Pattern.compile(".*(?:properties|\\.ini|\\.toml|\\.cnf|npmrc)");

  private Assignments() {}

  /** Other formats look the same but take quotes literally, so a name must show that this is one. */
  static List<Scalar> parseDotenv(String name, String text) {
    List<Scalar> scalars = parse(DOTENV, text, 0, Quoting.ENV_BARE,
        Map.of('\'', Quoting.ENV_SINGLE, '"', Quoting.ENV_DOUBLE));
    List<Scalar> active = scalars.stream().filter(each -> !each.path.getFirst().equals(COMMENTED)).toList();
    long upperCase = active.stream().filter(each -> each.path.getLast().matches("[A-Z0-9_]++")).count();
    return !OTHER_FILE_NAME.matcher(name).matches()
        && (ENV_NAME.matcher(name).matches() || 2 * upperCase > active.size())
            ? scalars
            : List.of();
  }

  static List<Scalar> parseProperties(String text) {
    return parse(PROPERTIES, text, 0, Quoting.PROPERTIES, Map.of());
  }

  static List<Scalar> parseIni(String name, String text) {
    Quoting quoted = name.endsWith("toml") ? Quoting.QUOTED : Quoting.INI_QUOTED;
    return parse(INI, text, 0, Quoting.BARE, Map.of('\'', quoted, '"', quoted));
  }

  /** ADO.NET, ODBC and Azure separate their settings alike, but quote them differently. */
  static List<Scalar> parseConnectionString(String text, int start) {
    return text.contains(";")
        ? parse(CONNECTION_STRING, text, start, Quoting.QUOTED,
            Map.of('\'', Quoting.QUOTED, '"', Quoting.QUOTED, '{', Quoting.QUOTED))
        : List.of();
  }

  static List<Scalar> parseLibpq(String text) {
    List<Scalar> scalars = parse(LIBPQ, text, 0, Quoting.LIBPQ_BARE, Map.of('\'', Quoting.LIBPQ_QUOTED));
    return scalars.stream().anyMatch(each -> each.path.getLast().matches("host|dbname|user")) ? scalars : List.of();
  }

  private static List<Scalar> parse(Pattern statement, String text, int start, Quoting bare,
      Map<Character, Quoting> byQuote) {
    List<Scalar> scalars = new ArrayList<>();
    String section = "";
    Matcher match = statement.matcher(text);
    for (int at = start; at < text.length(); at = match.end()) {
      if (!match.region(at, text.length()).lookingAt())
        return List.of();
      if (match.start(2) >= 0) {
        scalars.add(valueOf(match, section, text, bare, byQuote));
      } else if (match.groupCount() > 2 && match.start(3) >= 0) {
        section = match.group(3);
      } else {
        Matcher comment = COMMENT_START.matcher(text).region(at, match.end());
        Matcher inside = statement.matcher(text);
        if (comment.lookingAt() && inside.region(comment.end(), match.end()).matches() && inside.start(2) >= 0)
          scalars.add(valueOf(inside, COMMENTED + section, text, bare, byQuote));
      }
    }
    return scalars;
  }

  private static Scalar valueOf(Matcher match, String section, String text, Quoting bare,
      Map<Character, Quoting> byQuote) {
    Quoting quoted = match.group(2).isEmpty() ? null : byQuote.get(text.charAt(match.start(2)));
    return new Scalar(List.of(section, match.group(1)), text, match.start(2), match.end(2), quoted != null,
        quoted == null ? bare : quoted);
  }
}
