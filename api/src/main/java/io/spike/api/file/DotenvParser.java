package io.spike.api.file;

import io.spike.api.Limits;
import io.spike.api.secret.Validation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses {@code .env} files. Shells, Docker and dotenv libraries differ in details: syntax on which all, or all but
 * one, agree is accepted, and anything else is rejected. Errors give the line number but never its text, which may be
 * secret.
 */
public final class DotenvParser {

  private static final Pattern ASSIGNMENT_START = Pattern
      .compile("(?:export[ \\t]+)?([^\\s=:'\"`$#]++(?::[^\\s=:'\"`$#]++)*+)[ \\t]*(?:=|:(?=\\s|$))");
  /** Also consumes a reference without its end, so that a line of those is scanned only once. */
  private static final Pattern REFERENCE = Pattern
      .compile("\\$(?:\\{([^}\\n]*+)}|([A-Za-z_][A-Za-z0-9_]*)|\\{[^}\\n]*+)");
  /** {@code KEY:-text} applies if the key is unset or empty, {@code KEY-text} only if it is unset. */
  private static final Pattern REFERENCE_WITH_DEFAULT = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)(:?)-(.*)");
  private static final Pattern COMMAND_SUBSTITUTION = Pattern.compile("\\$\\(|`[^`]*`");
  private static final Pattern COMMENT = Pattern.compile("(?:^|[ \\t])#.*");
  /** A default with a reference, a brace or a quote, or without its end. */
  private static final Pattern COMPLEX_DEFAULT = Pattern.compile("\\$\\{\\w++:?-[^}${'\"]*+(?!})");
  /** A comment that only Java has, or the time that {@code Properties.store} writes. */
  private static final Pattern PROPERTIES_COMMENT = Pattern
      .compile("!|#\\w{3} \\w{3} \\d\\d \\d\\d:\\d\\d:\\d\\d \\S+ \\d{4}");
  /** In an unquoted value: Java's escapes, a continued list, and Spring's default. */
  private static final Pattern PROPERTIES_VALUE = Pattern
      .compile("\\\\(?:[=:#! ]|u\\p{XDigit}{4})|[ \\t,]\\\\$|\\$\\{[\\w.]++:[^-?+=]");
  private static final String SINGLE_QUOTE_ADVICE = "; use single quotes for a literal value";

  private final String name;
  private final Consumer<String> notices;
  private final String text;
  /** Whether all lines end in CRLF, in which case CRs inside quotes are not part of the value. */
  private final boolean hasCrlfEndings;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, Integer> lineByKey = new LinkedHashMap<>();
  /** References can double the size with every line. */
  private long expandedChars;
  private int offset;
  /** The line of the current assignment, and the position up to which lines are counted. */
  private int line = 1;
  private int linesCountedUpTo;

  private DotenvParser(String name, Consumer<String> notices, String text) {
    this.name = name;
    this.notices = notices;
    this.text = text;
    this.hasCrlfEndings = text.contains("\r\n") && !text.replace("\r\n", "").contains("\n");
  }

  /** Throws if the name shows that the file has another format. */
  public static void requireName(String name) throws InvalidFileException {
    FileFormat named = FileFormat.ofFileName(name).orElse(FileFormat.ENV);
    if (named != FileFormat.ENV)
      throw new InvalidFileException(name + ": is not named like a .env file; " + named.advice() + ".");
  }

  /**
   * Returns at least one key and its value, in file order.
   *
   * @param name of the file, for errors and notices
   */
  public static Map<String, String> parse(String name, String text, Consumer<String> notices)
      throws InvalidFileException {
    Map<String, String> values;
    try {
      values = new DotenvParser(name, notices, text).parse();
    } catch (InvalidFileException e) {
      FileText.requireDecrypted(name, text);
      throw e;
    }
    // Checked on the keys, because a quoted value may hold an encrypted file.
    if (values.getOrDefault("sops_mac", "").startsWith("ENC["))
      throw FileText.stillEncryptedError(name);
    return values;
  }

  /** Whether this parser reads {@code KEY=written} as exactly {@code value}. */
  static boolean isParsedAs(String written, String value) {
    try {
      return new DotenvParser("", ignored -> {}, "K=" + written + "\n").parse().equals(Map.of("K", value));
    } catch (InvalidFileException ignored) {
      return false;
    }
  }

  private InvalidFileException syntaxError(int position, String reason) {
    return FileText.syntaxError(name, text, position, reason);
  }

  private InvalidFileException propertiesError(int position) {
    return syntaxError(position, "this looks like a .properties file; " + FileFormat.PROPERTIES.advice()
        + ", or in a .env file, put the value in single quotes");
  }

  private Map<String, String> parse() throws InvalidFileException {
    while (true) {
      while (offset < text.length() && Character.isWhitespace(text.charAt(offset))) {
        offset++;
      }
      if (offset == text.length())
        break;
      if (PROPERTIES_COMMENT.matcher(text).region(offset, lineEnd()).lookingAt())
        throw propertiesError(offset);
      if (text.charAt(offset) == '#') {
        offset = lineEnd();
      } else {
        parseAssignment();
      }
    }
    if (values.isEmpty())
      throw new InvalidFileException(name + ": contains no KEY=value lines.");
    return values;
  }

  private void parseAssignment() throws InvalidFileException {
    int begin = offset;
    for (; linesCountedUpTo < begin; linesCountedUpTo++) {
      if (text.charAt(linesCountedUpTo) == '\n')
        line++;
    }
    Matcher keyMatcher = ASSIGNMENT_START.matcher(text).region(offset, lineEnd());
    boolean isAssignment = keyMatcher.lookingAt();
    if (text.startsWith("{", begin))
      throw syntaxError(begin, "this looks like JSON; " + FileFormat.JSON.advice());
    if (isAssignment ? keyMatcher.group().endsWith(":") : text.startsWith("---", begin))
      throw syntaxError(begin, "this looks like YAML; " + FileFormat.YAML.advice() + ", or write KEY=value");
    if (!isAssignment)
      throw syntaxError(begin, "expected KEY=value");
    String key = keyMatcher.group(1);
    if (key.contains("\\"))
      throw propertiesError(begin);
    String invalid = Validation.keyName(key);
    if (invalid != null)
      throw syntaxError(begin, invalid);
    offset = keyMatcher.end();
    while (offset < text.length() && (text.charAt(offset) == ' ' || text.charAt(offset) == '\t')) {
      offset++;
    }
    String value = text.startsWith("`", offset)
        ? parseBackticked()
        : isQuote(offset) ? parseQuoted() : parseUnquoted(key, offset > keyMatcher.end());
    if (value.indexOf('\0') >= 0)
      throw syntaxError(begin, "the value contains a NUL character");
    Integer before = lineByKey.put(key, line);
    if (before != null && !value.equals(values.get(key)))
      notices.accept(name + ": line " + line + " overrides the value from line " + before + " for " + key);
    values.put(key, value);
  }

  private int lineEnd() {
    int end = text.indexOf('\n', offset);
    return end < 0 ? text.length() : end;
  }

  private boolean isQuote(int position) {
    return position < text.length() && (text.charAt(position) == '\'' || text.charAt(position) == '"');
  }

  private String parseUnquoted(String key, boolean spaceBefore) throws InvalidFileException {
    int begin = offset;
    offset = lineEnd();
    String value = text.substring(begin, offset);
    Matcher comment = COMMENT.matcher(value);
    // A '#' after a space starts a comment; directly after '=' it is part of the value.
    for (int from = spaceBefore ? 0 : 1; from <= value.length() && comment.find(from);) {
      value = value.substring(0, comment.start());
      break;
    }
    boolean hasComment = begin + value.length() < offset;
    value = value.strip();
    boolean isContinued = value.endsWith("\\") && (text.startsWith("\n ", offset) || text.startsWith("\n\t", offset));
    // A key with a dot is no variable name, so whatever Java would read differently is evidence enough.
    if (PROPERTIES_VALUE.matcher(value).find() || isContinued
        || (key.contains(".") && (hasComment || value.contains("\\"))))
      throw propertiesError(begin);
    if (!value.isEmpty() && "“”‘’„".indexOf(value.charAt(0)) >= 0)
      throw syntaxError(begin, "the value starts with a typographic quote; use ' or \"");
    if (value.startsWith("-----BEGIN ") && !value.contains("-----END "))
      throw syntaxError(begin, "a multi-line value must be quoted");
    return expandReferences(value, begin);
  }

  /** One quoted string, or adjacent ones joined as in a shell: {@code 'it'\''s'}. */
  private String parseQuoted() throws InvalidFileException {
    int begin = offset;
    StringBuilder value = new StringBuilder();
    while (isQuote(offset)) {
      if (text.charAt(offset++) == '\'') {
        parseSingleQuoted(begin, value);
      } else {
        parseDoubleQuoted(begin, value);
      }
      if (text.startsWith("\\'", offset)) {
        value.append('\'');
        offset += 2;
      }
    }
    return finishQuotedValue(value.toString());
  }

  /** As in Node's dotenv: literal text, which may contain both other kinds of quotes. */
  private String parseBackticked() throws InvalidFileException {
    int begin = offset;
    int end = text.indexOf('`', begin + 1);
    if (end < 0)
      throw syntaxError(begin, "missing closing quote");
    offset = end + 1;
    return finishQuotedValue(text.substring(begin + 1, end));
  }

  private String finishQuotedValue(String value) throws InvalidFileException {
    String rest = text.substring(offset, lineEnd());
    if (!rest.matches("(?s);?\\s*(\\s#.*)?"))
      throw syntaxError(offset, "unexpected text after the closing quote");
    offset = lineEnd();
    return hasCrlfEndings ? value.replace("\r\n", "\n") : value;
  }

  private void parseSingleQuoted(int begin, StringBuilder value) throws InvalidFileException {
    while (true) {
      int quote = text.indexOf('\'', offset);
      if (quote < 0)
        throw syntaxError(begin, "missing closing quote");
      value.append(text, offset, quote);
      boolean escaped = quote > offset && text.charAt(quote - 1) == '\\' && !canFollowClosingQuote(quote + 1);
      offset = quote + 1;
      if (!escaped)
        return;
      value.setCharAt(value.length() - 1, '\'');
    }
  }

  /** Whether the text here can follow a closing quote in a shell, so that the quote closes even after a backslash. */
  private boolean canFollowClosingQuote(int position) {
    return position == text.length() || Character.isWhitespace(text.charAt(position)) || isQuote(position)
        || text.charAt(position) == ';' || text.startsWith("\\'", position);
  }

  private void parseDoubleQuoted(int begin, StringBuilder value) throws InvalidFileException {
    StringBuilder segment = new StringBuilder();
    for (; offset < text.length() && text.charAt(offset) != '"'; offset++) {
      char c = text.charAt(offset);
      char next = offset + 1 < text.length() ? text.charAt(offset + 1) : ' ';
      int escape = c == '\\' ? "nr\"\\`$".indexOf(next) : -1;
      if (escape < 0) {
        segment.append(c);
        continue;
      }
      offset++;
      if (next == '$' || next == '`') {
        value.append(expandReferences(segment.toString(), begin)).append(next);
        segment.setLength(0);
      } else {
        segment.append("\n\r\"\\".charAt(escape));
      }
    }
    if (offset == text.length())
      throw syntaxError(begin, "missing closing quote");
    offset++;
    value.append(expandReferences(segment.toString(), begin));
  }

  /** Expands {@code ${KEY}} from earlier lines. A bare {@code $KEY} is text, as in Node's and Python's dotenv: passwords contain it. */
  private String expandReferences(String value, int position) throws InvalidFileException {
    if (COMMAND_SUBSTITUTION.matcher(value).find())
      throw syntaxError(position, "command substitution is not supported" + SINGLE_QUOTE_ADVICE);
    if (value.contains("$$"))
      throw syntaxError(position, "Compose reads $$ as one dollar sign, and other tools do not" + SINGLE_QUOTE_ADVICE);
    if (COMPLEX_DEFAULT.matcher(value).find())
      throw syntaxError(position, "tools disagree on a default with $, braces or quotes; write the value itself");
    Matcher reference = REFERENCE.matcher(value);
    StringBuilder result = new StringBuilder();
    while (reference.find()) {
      String braced = reference.group(1);
      if (braced == null) {
        if (values.containsKey(reference.group(2)))
          notices.accept(name + ": line " + line + ": $KEY is kept as text; write ${KEY} to expand an earlier key");
        continue;
      }
      Matcher fallback = REFERENCE_WITH_DEFAULT.matcher(braced);
      String replacement = values.get(fallback.matches() ? fallback.group(1) : braced);
      if (fallback.matches() && (replacement == null || (replacement.isEmpty() && !fallback.group(2).isEmpty())))
        replacement = fallback.group(3);
      if (replacement == null)
        throw syntaxError(position, "${...} refers to a key that no earlier line defines" + SINGLE_QUOTE_ADVICE);
      expandedChars += replacement.length();
      if (expandedChars > 2L * Limits.MAX_VALUE_BYTES)
        throw syntaxError(position, "the expanded values are too large for a secret");
      reference.appendReplacement(result, Matcher.quoteReplacement(replacement));
    }
    return reference.appendTail(result).toString();
  }
}
