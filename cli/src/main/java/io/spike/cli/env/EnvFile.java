package io.spike.cli.env;

import io.spike.api.Utf8;
import io.spike.api.Validation;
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

  private static final Pattern HEAD = Pattern
      .compile("(?:export[ \\t]+)?([^\\s=:'\"`$#]+(?::[^\\s=:'\"`$#]+)*)[ \\t]*(?:=|:(?=\\s|$))");
  private static final Pattern REFERENCE = Pattern.compile("\\$(?:\\{([^}\\n]*)}|([A-Za-z_][A-Za-z0-9_]*))");
  /** {@code KEY:-text} applies if the key is unset or empty, {@code KEY-text} only if it is unset. */
  private static final Pattern FALLBACK = Pattern.compile("([A-Za-z_][A-Za-z0-9_]*)(:?)-(.*)");
  private static final Pattern COMMAND = Pattern.compile("\\$\\(|`[^`]*`");
  private static final Pattern COMMENT = Pattern.compile("(?:^|[ \\t])#.*");
  private static final Pattern YAML_FLOW = Pattern.compile("(?:\\{.*}|\\[.*])(?:\\s++#.*+)?\\s*+");
  private static final String SINGLE_QUOTES = "; use single quotes for a literal value";

  private final String name;
  private final Consumer<String> notices;
  private final String text;
  /** Whether all lines end in CRLF, in which case CRs inside quotes are not part of the value. */
  private final boolean windows;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Map<String, Integer> lines = new LinkedHashMap<>();
  private int at;
  /** The line of the current assignment, and the position up to which lines are counted. */
  private int line = 1;
  private int counted;

  private EnvFile(String name, Consumer<String> notices, String text) {
    this.name = name;
    this.notices = notices;
    this.text = text;
    this.windows = text.contains("\r\n") && !text.replace("\r\n", "").contains("\n");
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
      throw TextFile.stillEncrypted(name);
    Map<String, byte[]> bytes = new LinkedHashMap<>();
    values.forEach((key, value) -> bytes.put(key, Utf8.encode(value)));
    return bytes;
  }

  /** Whether this parser reads {@code KEY=written} as exactly {@code value}. */
  static boolean readsBack(String written, String value) {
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
      while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
        at++;
      }
      if (at == text.length())
        break;
      if (text.charAt(at) == '#') {
        at = lineEnd();
      } else {
        assignment();
      }
    }
    if (values.isEmpty())
      throw CommandException.usage(name + ": contains no KEY=value lines.");
    return values;
  }

  private void assignment() throws CommandException {
    int begin = at;
    for (; counted < begin; counted++) {
      if (text.charAt(counted) == '\n')
        line++;
    }
    Matcher head = HEAD.matcher(text).region(at, lineEnd());
    if (!head.lookingAt())
      throw syntaxError(begin, "expected KEY=value");
    String key = head.group(1);
    String invalid = Validation.keyName(key);
    if (invalid != null)
      throw syntaxError(begin, invalid);
    at = head.end();
    while (at < text.length() && (text.charAt(at) == ' ' || text.charAt(at) == '\t')) {
      at++;
    }
    if (head.group().endsWith(":") && !isQuote(at) && !text.startsWith("`", at) && opensYamlStructure(begin))
      throw syntaxError(begin,
          "nested YAML is not supported in a .env file; convert the file to JSON and use --json, or "
              + "quote the value");
    String value = text.startsWith("`", at) ? backticked() : isQuote(at) ? quoted() : unquoted(at > head.end());
    if (value.indexOf('\0') >= 0)
      throw syntaxError(begin, "the value contains a NUL character");
    Integer before = lines.put(key, line);
    if (before != null && !value.equals(values.get(key)))
      notices.accept(name + ": line " + line + " overrides the value from line " + before + " for " + key);
    values.put(key, value);
  }

  /** Whether the value of the {@code KEY:} at {@code begin} is a YAML collection, or continues on the following lines. */
  private boolean opensYamlStructure(int begin) {
    if (YAML_FLOW.matcher(text).region(at, lineEnd()).matches())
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
    return lineEnd(at);
  }

  private int lineEnd(int from) {
    int end = text.indexOf('\n', from);
    return end < 0 ? text.length() : end;
  }

  private boolean isQuote(int position) {
    return position < text.length() && (text.charAt(position) == '\'' || text.charAt(position) == '"');
  }

  private String unquoted(boolean spaceBefore) throws CommandException {
    int begin = at;
    at = lineEnd();
    String value = text.substring(begin, at);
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
    return withReferences(value, begin);
  }

  /** One quoted string, or adjacent ones joined as in a shell: {@code 'it'\''s'}. */
  private String quoted() throws CommandException {
    int begin = at;
    StringBuilder value = new StringBuilder();
    while (isQuote(at)) {
      if (text.charAt(at++) == '\'') {
        singleQuoted(begin, value);
      } else {
        doubleQuoted(begin, value);
      }
      if (text.startsWith("\\'", at)) {
        value.append('\'');
        at += 2;
      }
    }
    return afterClosingQuote(value.toString());
  }

  /** As in Node's dotenv: literal text, which may contain both other kinds of quotes. */
  private String backticked() throws CommandException {
    int begin = at;
    int end = text.indexOf('`', begin + 1);
    if (end < 0)
      throw syntaxError(begin, "missing closing quote");
    at = end + 1;
    return afterClosingQuote(text.substring(begin + 1, end));
  }

  private String afterClosingQuote(String value) throws CommandException {
    String rest = text.substring(at, lineEnd());
    if (!rest.matches("(?s);?\\s*(\\s#.*)?"))
      throw syntaxError(at, "unexpected text after the closing quote");
    at = lineEnd();
    return windows ? value.replace("\r\n", "\n") : value;
  }

  private void singleQuoted(int begin, StringBuilder value) throws CommandException {
    while (true) {
      int quote = text.indexOf('\'', at);
      if (quote < 0)
        throw syntaxError(begin, "missing closing quote");
      value.append(text, at, quote);
      boolean escaped = quote > at && text.charAt(quote - 1) == '\\' && !endsAt(quote + 1);
      at = quote + 1;
      if (!escaped)
        return;
      value.setCharAt(value.length() - 1, '\'');
    }
  }

  /** Whether the text here can follow a closing quote in a shell, so that the quote closes even after a backslash. */
  private boolean endsAt(int position) {
    return position == text.length() || Character.isWhitespace(text.charAt(position)) || isQuote(position)
        || text.charAt(position) == ';' || text.startsWith("\\'", position);
  }

  private void doubleQuoted(int begin, StringBuilder value) throws CommandException {
    StringBuilder segment = new StringBuilder();
    for (; at < text.length() && text.charAt(at) != '"'; at++) {
      char c = text.charAt(at);
      char next = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
      int escape = c == '\\' ? "nr\"\\`$".indexOf(next) : -1;
      if (escape < 0) {
        segment.append(c);
        continue;
      }
      at++;
      if (next == '$' || next == '`') {
        value.append(withReferences(segment.toString(), begin)).append(next);
        segment.setLength(0);
      } else {
        segment.append("\n\r\"\\".charAt(escape));
      }
    }
    if (at == text.length())
      throw syntaxError(begin, "missing closing quote");
    at++;
    value.append(withReferences(segment.toString(), begin));
  }

  /** Expands {@code ${KEY}} from earlier lines. A bare {@code $KEY} is text, as in Node's and Python's dotenv: passwords contain it. */
  private String withReferences(String value, int position) throws CommandException {
    if (COMMAND.matcher(value).find())
      throw syntaxError(position, "command substitution is not supported" + SINGLE_QUOTES);
    Matcher reference = REFERENCE.matcher(value);
    StringBuilder result = new StringBuilder();
    while (reference.find()) {
      String braced = reference.group(1);
      if (braced == null) {
        if (values.containsKey(reference.group(2)))
          notices.accept(name + ": line " + line + ": $KEY is kept as text; write ${KEY} to expand an earlier key");
        continue;
      }
      Matcher fallback = FALLBACK.matcher(braced);
      String known = values.get(fallback.matches() ? fallback.group(1) : braced);
      if (fallback.matches() && (known == null || (known.isEmpty() && !fallback.group(2).isEmpty())))
        known = fallback.group(3);
      if (known == null)
        throw syntaxError(position, "${...} refers to a key that no earlier line defines" + SINGLE_QUOTES);
      reference.appendReplacement(result, Matcher.quoteReplacement(known));
    }
    return reference.appendTail(result).toString();
  }
}
