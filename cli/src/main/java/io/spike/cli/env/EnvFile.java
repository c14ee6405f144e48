package io.spike.cli.env;

import io.spike.api.secret.Validation;
import io.spike.api.text.Utf8;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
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
public final class EnvFile {

  private static final Pattern ASSIGNMENT_START = Pattern
      .compile("(?:export[ \\t]+)?([^\\s=:'\"`$#]+(?::[^\\s=:'\"`$#]+)*)[ \\t]*(?:=|:(?=\\s|$))");
  private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\{([^}\\n]*)}|([A-Za-z_][A-Za-z0-9_]*))");
  /** {@code KEY:-text} applies if the key is unset or empty, {@code KEY-text} only if it is unset. */
  private static final Pattern REFERENCE_WITH_DEFAULT = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)(:?)-(.*)");
  private static final Pattern COMMAND_SUBSTITUTION = Pattern.compile("\\$\\(|`[^`]*`");
  private static final Pattern COMMENT = Pattern.compile("(?:^|[ \\t])#.*");
  private static final Pattern YAML_FLOW = Pattern.compile("(?:\\{.*}|\\[.*])(?:\\s++#.*+)?\\s*+");
  private static final String SINGLE_QUOTE_ADVICE = "; use single quotes for a literal value";

  private final String name;
  private final Consumer<String> notices;
  private final String text;
  /** Whether all lines end in CRLF, in which case CRs inside quotes are not part of the value. */
  private final boolean hasCrlfEndings;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, Integer> lineByKey = new LinkedHashMap<>();
  private int offset;
  /** The line of the current assignment, and the position up to which lines are counted. */
  private int line = 1;
  private int linesCountedUpTo;

  private EnvFile(String name, Consumer<String> notices, String text) {
    this.name = name;
    this.notices = notices;
    this.text = text;
    this.hasCrlfEndings = text.contains("\r\n") && !text.replace("\r\n", "").contains("\n");
  }

  /**
   * Returns at least one key and its UTF-8 value, in file order.
   *
   * @param name of the file, {@code -} for standard input
   * @throws CommandException with the line number and the cause
   */
  public static Map<String, byte[]> read(String name, Console console) throws CommandException {
    String text = TextFile.read(name, console);
    Map<String, String> values;
    try {
      values = new EnvFile(name, console::notice, text).parse();
    } catch (CommandException e) {
      TextFile.requireDecrypted(name, text);
      throw e;
    }
    // Checked on the keys, because a quoted value may hold an encrypted file.
    if (values.getOrDefault("sops_mac", "").startsWith("ENC["))
      throw TextFile.stillEncryptedError(name);
    Map<String, byte[]> bytes = new LinkedHashMap<>();
    values.forEach((key, value) -> bytes.put(key, Utf8.encode(value)));
    return bytes;
  }

  /** Whether this parser reads {@code KEY=written} as exactly {@code value}. */
  static boolean isParsedAs(String written, String value) {
    try {
      return new EnvFile("", _ -> {}, "K=" + written + "\n").parse().equals(Map.of("K", value));
    } catch (CommandException _) {
      return false;
    }
  }

  private CommandException syntaxError(int position, String reason) {
    return TextFile.syntaxError(name, text, position, reason);
  }

  private Map<String, String> parse() throws CommandException {
    while (true) {
      while (offset < text.length() && Character.isWhitespace(text.charAt(offset))) {
        offset++;
      }
      if (offset == text.length())
        break;
      if (text.charAt(offset) == '#') {
        offset = lineEnd();
      } else {
        parseAssignment();
      }
    }
    if (values.isEmpty())
      throw CommandException.usage(name + ": contains no KEY=value lines.");
    return values;
  }

  private void parseAssignment() throws CommandException {
    int begin = offset;
    for (; linesCountedUpTo < begin; linesCountedUpTo++) {
      if (text.charAt(linesCountedUpTo) == '\n')
        line++;
    }
    Matcher keyMatcher = ASSIGNMENT_START.matcher(text).region(offset, lineEnd());
    if (!keyMatcher.lookingAt())
      throw syntaxError(begin, "expected KEY=value");
    String key = keyMatcher.group(1);
    String invalid = Validation.keyName(key);
    if (invalid != null)
      throw syntaxError(begin, invalid);
    offset = keyMatcher.end();
    while (offset < text.length() && (text.charAt(offset) == ' ' || text.charAt(offset) == '\t')) {
      offset++;
    }
    if (keyMatcher.group().endsWith(":") && !isQuote(offset) && !text.startsWith("`", offset)
        && opensYamlStructure(begin))
      throw syntaxError(begin,
          "nested YAML is not supported in a .env file; convert the file to JSON and use --json, or "
              + "quote the value");
    String value = text.startsWith("`", offset)
        ? parseBackticked()
        : isQuote(offset) ? parseQuoted() : parseUnquoted(offset > keyMatcher.end());
    if (value.indexOf('\0') >= 0)
      throw syntaxError(begin, "the value contains a NUL character");
    Integer before = lineByKey.put(key, line);
    if (before != null && !value.equals(values.get(key)))
      notices.accept(name + ": line " + line + " overrides the value from line " + before + " for " + key);
    values.put(key, value);
  }

  /** Whether the value of the {@code KEY:} at {@code begin} is a YAML collection, or continues on the following lines. */
  private boolean opensYamlStructure(int begin) {
    if (YAML_FLOW.matcher(text).region(offset, lineEnd()).matches())
      return true;
    int indent = begin - (text.lastIndexOf('\n', begin) + 1);
    for (int start = lineEnd() + 1, end; start < text.length(); start = end + 1) {
      end = lineEnd(start);
      String content = text.substring(start, end).stripLeading();
      if (!content.isEmpty() && !content.startsWith("#"))
        return end - start - content.length() > indent || content.startsWith("- ");
    }
    return false;
  }

  private int lineEnd() {
    return lineEnd(offset);
  }

  private int lineEnd(int from) {
    int end = text.indexOf('\n', from);
    return end < 0 ? text.length() : end;
  }

  private boolean isQuote(int position) {
    return position < text.length() && (text.charAt(position) == '\'' || text.charAt(position) == '"');
  }

  private String parseUnquoted(boolean spaceBefore) throws CommandException {
    int begin = offset;
    offset = lineEnd();
    String value = text.substring(begin, offset);
    Matcher comment = COMMENT.matcher(value);
    // A '#' after a space starts a comment; directly after '=' it is part of the value.
    for (int from = spaceBefore ? 0 : 1; from <= value.length() && comment.find(from);) {
      value = value.substring(0, comment.start());
      break;
    }
    value = value.strip();
    if (!value.isEmpty() && "“”‘’„".indexOf(value.charAt(0)) >= 0)
      throw syntaxError(begin, "the value starts with a typographic quote; use ' or \"");
    if (value.startsWith("-----BEGIN ") && !value.contains("-----END "))
      throw syntaxError(begin, "a multi-line value must be quoted");
    return expandReferences(value, begin);
  }

  /** One quoted string, or adjacent ones joined as in a shell: {@code 'it'\''s'}. */
  private String parseQuoted() throws CommandException {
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
  private String parseBackticked() throws CommandException {
    int begin = offset;
    int end = text.indexOf('`', begin + 1);
    if (end < 0)
      throw syntaxError(begin, "missing closing quote");
    offset = end + 1;
    return finishQuotedValue(text.substring(begin + 1, end));
  }

  private String finishQuotedValue(String value) throws CommandException {
    String rest = text.substring(offset, lineEnd());
    if (!rest.matches("(?s);?\\s*(\\s#.*)?"))
      throw syntaxError(offset, "unexpected text after the closing quote");
    offset = lineEnd();
    return hasCrlfEndings ? value.replace("\r\n", "\n") : value;
  }

  private void parseSingleQuoted(int begin, StringBuilder value) throws CommandException {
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

  private void parseDoubleQuoted(int begin, StringBuilder value) throws CommandException {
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
  private String expandReferences(String value, int position) throws CommandException {
    if (COMMAND_SUBSTITUTION.matcher(value).find())
      throw syntaxError(position, "command substitution is not supported" + SINGLE_QUOTE_ADVICE);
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
      reference.appendReplacement(result, Matcher.quoteReplacement(replacement));
    }
    return reference.appendTail(result).toString();
  }
}
