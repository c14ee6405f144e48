package io.spike.store.policy;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The syntax tree of a policy's RE2 pattern, for analyzing what it can match. Single-character atoms are kept as RE2
 * source text.
 */
sealed interface PatternTree {

  /** One character that matches {@code atom}, itself a pattern. */
  record Atom(String atom) implements PatternTree {}

  /** Concatenation. */
  record Concatenation(List<PatternTree> parts) implements PatternTree {}

  /** Alternation. */
  record Alternation(List<PatternTree> alternatives) implements PatternTree {}

  /** Repetition; {@code max} is {@link #UNBOUNDED} if unbounded. */
  record Repeated(PatternTree element, int min, int max) implements PatternTree {}

  /** The start or end anchor. */
  record Anchor(boolean end) implements PatternTree {}

  /** A character or assertion that is not analyzed; {@code reason} is a clause whose subject is the pattern. */
  record Unsupported(String source, String reason) implements PatternTree {}

  /** No upper bound on repeats. */
  int UNBOUNDED = -1;

  /** Parses {@code pattern}, which must compile. */
  static PatternTree of(String pattern) {
    return of(pattern, Map.of());
  }

  /** The same, but each named group in {@code captures} matches only its value there. */
  static PatternTree of(String pattern, Map<String, String> captures) {
    return new Scan(pattern, captures).alternatives();
  }

  /** Whether every alternative begins, or with {@code atEnd} ends, with an element that passes the test. */
  default boolean isBoundedBy(boolean atEnd, Predicate<PatternTree> test) {
    return test.test(this) || switch (this) {
      case Concatenation(List<PatternTree> parts) ->
        !parts.isEmpty() && (atEnd ? parts.getLast() : parts.getFirst()).isBoundedBy(atEnd, test);
      case Alternation(List<PatternTree> alternatives) ->
        alternatives.stream().allMatch(alternative -> alternative.isBoundedBy(atEnd, test));
      case Repeated(PatternTree part, int min, int _) -> min > 0 && part.isBoundedBy(atEnd, test);
      case Atom _,Anchor _,Unsupported _ -> false;
    };
  }

  /** Whether every match begins at the start of the text, or with {@code atEnd} ends at its end. */
  default boolean isAnchored(boolean atEnd) {
    return isBoundedBy(atEnd, new Anchor(atEnd)::equals);
  }

  /** An RE2 pattern that matches the same single lines, as one group. */
  default String toPattern() {
    return "(?:" + switch (this) {
      case Atom(String atom) -> atom;
      case Unsupported(String source, String _) -> source;
      case Anchor(boolean end) -> end ? "$" : "^";
      case Concatenation(List<PatternTree> parts) ->
        parts.stream().map(PatternTree::toPattern).collect(Collectors.joining());
      case Alternation(List<PatternTree> alternatives) ->
        alternatives.stream().map(PatternTree::toPattern).collect(Collectors.joining("|"));
      case Repeated(PatternTree part, int min, int max) ->
        part.toPattern() + "{" + min + "," + (max == UNBOUNDED ? "" : max) + "}";
    } + ")";
  }

  /** Whether it is this character, written out and not as a class or wildcard. It may be repeated. */
  default boolean isLiteral(char c) {
    return this instanceof Repeated repeated
        ? repeated.element.isLiteral(c)
        : this instanceof Atom(String atom)
            && List.of(String.valueOf(c), c == '/' || c == '@' ? "\\" + c : "", Scan.quote(c))
                .contains(atom.replace(Scan.IGNORING_CASE, ""));
  }

  /** A single-pass, left-to-right parser. */
  final class Scan {
    /** Escapes for classes and characters that do not depend on context. */
    private static final String PLAIN = "dDsSwWafnrtv";
    private static final String IGNORING_CASE = "(?i)";
    static final Atom NO_CHARACTER = new Atom("[^\\s\\S]");

    private final String pattern;
    private final Map<String, String> captures;
    private int offset;
    private boolean ignoresCase;

    private Scan(String pattern, Map<String, String> captures) {
      this.pattern = pattern;
      this.captures = captures;
    }

    /** Parses up to the end of the group or pattern. */
    private PatternTree alternatives() {
      List<PatternTree> alternatives = new ArrayList<>();
      List<PatternTree> parts = new ArrayList<>();
      while (offset < pattern.length() && pattern.charAt(offset) != ')') {
        if (pattern.charAt(offset) == '|') {
          offset++;
          alternatives.add(new Concatenation(List.copyOf(parts)));
          parts.clear();
        } else {
          parseElement(parts);
        }
      }
      alternatives.add(new Concatenation(List.copyOf(parts)));
      return alternatives.size() == 1 ? alternatives.getFirst() : new Alternation(alternatives);
    }

    private void parseElement(List<PatternTree> parts) {
      char c = pattern.charAt(offset);
      switch (c) {
        case '^', '$' -> {
          offset++;
          parts.add(new Anchor(c == '$'));
        }
        case '.' -> parts.add(parseAtom(1));
        case '(' -> group(parts);
        case '[' -> parts.add(characterClass());
        case '\\' -> escape(parts);
        case '*' -> repeat(parts, 0, UNBOUNDED);
        case '+' -> repeat(parts, 1, UNBOUNDED);
        case '?' -> repeat(parts, 0, 1);
        case '{' -> parseCountedRepeat(parts);
        default -> parts.add(parseAtom(Character.charCount(pattern.codePointAt(offset))));
      }
    }

    /** Parses the next {@code length} characters as one atom. */
    private PatternTree parseAtom(int length) {
      offset += length;
      return parseAtom(pattern.substring(offset - length, offset));
    }

    private PatternTree parseAtom(String atom) {
      if (ignoresCase && atom.chars().anyMatch(c -> c > 0x7e)) {
        return new Unsupported(IGNORING_CASE + atom, "uses case-insensitive matching of non-ASCII letters");
      }
      return new Atom(ignoresCase ? IGNORING_CASE + atom : atom);
    }

    private void group(List<PatternTree> parts) {
      boolean outside = ignoresCase;
      offset++;
      String captured = pattern.startsWith("?P<", offset) || pattern.startsWith("?<", offset)
          ? captures.get(pattern.substring(pattern.indexOf('<', offset) + 1, pattern.indexOf('>', offset)))
          : null;
      if (pattern.startsWith("?", offset) && parseFlags()) {
        return;
      }
      int start = offset;
      PatternTree content = alternatives();
      parts.add(captured == null
          ? content
          : Pattern.matches((outside ? IGNORING_CASE : "") + pattern.substring(start, offset), captured)
              ? new Concatenation(captured.chars().<PatternTree>mapToObj(c -> new Atom(quote(c))).toList())
              : NO_CHARACTER);
      offset++;
      ignoresCase = outside;
    }

    private static String quote(int c) {
      return c <= 0x7e ? "\\x" + HexFormat.of().toHexDigits((byte) c) : Character.toString(c);
    }

    /** Reads a group's name or flags; returns whether the flags apply to what follows the group. */
    private boolean parseFlags() {
      offset++;
      if (pattern.startsWith("P<", offset) || pattern.startsWith("<", offset)) {
        offset = pattern.indexOf('>', offset) + 1;
        return false;
      }
      boolean on = true;
      while (true) {
        char flag = pattern.charAt(offset++);
        switch (flag) {
          case ')' -> {
            return true;
          }
          case ':' -> {
            return false;
          }
          case '-' -> on = false;
          case 'i' -> ignoresCase = on;
          // The other flags affect only line ends, which paths do not contain, and which match is preferred.
          default -> {
          }
        }
      }
    }

    private PatternTree characterClass() {
      int start = offset;
      offset = CharacterClass.end(pattern, offset);
      for (int i = start; i < offset; i++) {
        if (pattern.charAt(i) == '\\' && !isPlain(pattern.charAt(++i))) {
          return unsupported(start, pattern.charAt(i));
        }
      }
      return parseAtom(pattern.substring(start, offset));
    }

    private void escape(List<PatternTree> parts) {
      char c = pattern.charAt(offset + 1);
      switch (c) {
        case 'A', 'z' -> {
          offset += 2;
          parts.add(new Anchor(c == 'z'));
        }
        case 'Q' -> parseQuoted(parts);
        default -> {
          int start = offset;
          PatternTree escape = parseAtom(
              Math.min(pattern.length(), CharacterClass.afterMember(pattern, start)) - start);
          parts.add(isPlain(c) ? escape : unsupported(start, c));
        }
      }
    }

    private static boolean isPlain(char escaped) {
      return !Character.isLetterOrDigit(escaped) || PLAIN.indexOf(escaped) >= 0;
    }

    private PatternTree unsupported(int start, char escaped) {
      return new Unsupported((ignoresCase ? IGNORING_CASE : "") + pattern.substring(start, offset),
          "contains the escape \\" + escaped);
    }

    private void parseQuoted(List<PatternTree> parts) {
      int end = pattern.indexOf("\\E", offset);
      for (int c : pattern.substring(offset + 2, end < 0 ? pattern.length() : end).codePoints().toArray()) {
        parts.add(parseAtom(quote(c)));
      }
      offset = end < 0 ? pattern.length() : end + 2;
    }

    private void parseCountedRepeat(List<PatternTree> parts) {
      int end = pattern.indexOf('}', offset);
      String[] counts = end < 0 ? new String[0] : pattern.substring(offset + 1, end).split(",", -1);
      boolean counted = counts.length >= 1 && counts.length <= 2 && isCount(counts[0])
          && (counts.length == 1 || counts[1].isEmpty() || isCount(counts[1]));
      if (!counted) {
        // A brace that starts no repeat is a literal.
        offset++;
        parts.add(new Atom("\\{"));
        return;
      }
      offset = end;
      int min = Integer.parseInt(counts[0]);
      repeat(parts, min, counts.length == 1 ? min : counts[1].isEmpty() ? UNBOUNDED : Integer.parseInt(counts[1]));
    }

    private static boolean isCount(String text) {
      // To RE2, braces around a number with a leading zero are literal text.
      return text.matches("0|[1-9][0-9]{0,3}");
    }

    private void repeat(List<PatternTree> parts, int min, int max) {
      offset++;
      if (pattern.startsWith("?", offset)) {
        offset++;
      }
      parts.add(new Repeated(parts.removeLast(), min, max));
    }
  }
}
