package io.spike.store.policy;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;

/** The syntax tree of an RE2 pattern. Single-character atoms are kept as RE2 source text. */
sealed interface PatternTree {

  /** One character that matches {@code atom}, itself a pattern. */
  record One(String atom) implements PatternTree {}

  /** Concatenation. */
  record All(List<PatternTree> parts) implements PatternTree {}

  /** Alternation. */
  record Any(List<PatternTree> alternatives) implements PatternTree {}

  /** Repetition; {@code max} is {@link #UNBOUNDED} if unbounded. */
  record Repeated(PatternTree part, int min, int max) implements PatternTree {}

  /** The start or end anchor. */
  record Edge(boolean end) implements PatternTree {}

  /** A character or assertion that is not analyzed; {@code why} is a clause whose subject is the pattern. */
  record Unsupported(String why) implements PatternTree {}

  /** No upper bound on repeats. */
  int UNBOUNDED = -1;

  /** Parses {@code pattern}, which must compile. */
  static PatternTree of(String pattern) {
    return new Scan(pattern).alternatives();
  }

  /** Whether every alternative begins, or with {@code atEnd} ends, with an element that passes the test. */
  default boolean isBoundedBy(boolean atEnd, Predicate<PatternTree> test) {
    return test.test(this) || switch (this) {
      case All(List<PatternTree> parts) ->
        !parts.isEmpty() && (atEnd ? parts.getLast() : parts.getFirst()).isBoundedBy(atEnd, test);
      case Any(List<PatternTree> alternatives) ->
        alternatives.stream().allMatch(alternative -> alternative.isBoundedBy(atEnd, test));
      case Repeated(PatternTree part, int min, int _) -> min > 0 && part.isBoundedBy(atEnd, test);
      case One _,Edge _,Unsupported _ -> false;
    };
  }

  /** Whether every match begins at the start of the text, or with {@code atEnd} ends at its end. */
  default boolean isAnchored(boolean atEnd) {
    return isBoundedBy(atEnd, new Edge(atEnd)::equals);
  }

  /** A single-pass, left-to-right parser. */
  final class Scan {
    /** Escapes for classes and characters that do not depend on context. */
    private static final String PLAIN = "dDsSwWafnrtv";
    private static final String IGNORING_CASE = "(?i)";

    private final String pattern;
    private int at;
    private boolean ignoresCase;

    private Scan(String pattern) {
      this.pattern = pattern;
    }

    /** Parses up to the end of the group or pattern. */
    private PatternTree alternatives() {
      List<PatternTree> alternatives = new ArrayList<>();
      List<PatternTree> parts = new ArrayList<>();
      while (at < pattern.length() && pattern.charAt(at) != ')') {
        if (pattern.charAt(at) == '|') {
          at++;
          alternatives.add(new All(List.copyOf(parts)));
          parts.clear();
        } else {
          part(parts);
        }
      }
      alternatives.add(new All(List.copyOf(parts)));
      return alternatives.size() == 1 ? alternatives.getFirst() : new Any(alternatives);
    }

    private void part(List<PatternTree> parts) {
      char c = pattern.charAt(at);
      switch (c) {
        case '^', '$' -> {
          at++;
          parts.add(new Edge(c == '$'));
        }
        case '.' -> parts.add(one(1));
        case '(' -> group(parts);
        case '[' -> parts.add(characterClass());
        case '\\' -> escape(parts);
        case '*' -> repeat(parts, 0, UNBOUNDED);
        case '+' -> repeat(parts, 1, UNBOUNDED);
        case '?' -> repeat(parts, 0, 1);
        case '{' -> counted(parts);
        default -> parts.add(one(Character.charCount(pattern.codePointAt(at))));
      }
    }

    /** Parses the next {@code length} characters as one atom. */
    private PatternTree one(int length) {
      at += length;
      return one(pattern.substring(at - length, at));
    }

    private PatternTree one(String atom) {
      if (ignoresCase && atom.chars().anyMatch(c -> c > 0x7e)) {
        return new Unsupported("uses case-insensitive matching of non-ASCII letters");
      }
      return new One(ignoresCase ? IGNORING_CASE + atom : atom);
    }

    private void group(List<PatternTree> parts) {
      boolean outside = ignoresCase;
      at++;
      if (pattern.startsWith("?", at) && flags()) {
        return;
      }
      parts.add(alternatives());
      at++;
      ignoresCase = outside;
    }

    /** Reads a group's name or flags; returns whether the flags apply to what follows the group. */
    private boolean flags() {
      at++;
      if (pattern.startsWith("P<", at) || pattern.startsWith("<", at)) {
        at = pattern.indexOf('>', at) + 1;
        return false;
      }
      boolean on = true;
      while (true) {
        char flag = pattern.charAt(at++);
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
      int start = at;
      at = CharacterClass.end(pattern, at);
      for (int i = start; i < at; i++) {
        if (pattern.charAt(i) == '\\' && !isPlain(pattern.charAt(++i))) {
          return unsupported(pattern.charAt(i));
        }
      }
      return one(pattern.substring(start, at));
    }

    private void escape(List<PatternTree> parts) {
      char c = pattern.charAt(at + 1);
      switch (c) {
        case 'A', 'z' -> {
          at += 2;
          parts.add(new Edge(c == 'z'));
        }
        case 'Q' -> quoted(parts);
        default -> {
          // The rest of a longer escape, such as \x41, is parsed as literal text after the unsupported element.
          PatternTree escape = one(2);
          parts.add(isPlain(c) ? escape : unsupported(c));
        }
      }
    }

    private static boolean isPlain(char escaped) {
      return !Character.isLetterOrDigit(escaped) || PLAIN.indexOf(escaped) >= 0;
    }

    private static PatternTree unsupported(char escaped) {
      return new Unsupported("contains the escape \\" + escaped);
    }

    private void quoted(List<PatternTree> parts) {
      int end = pattern.indexOf("\\E", at);
      for (int c : pattern.substring(at + 2, end < 0 ? pattern.length() : end).codePoints().toArray()) {
        parts.add(one(c <= 0x7e ? "\\x" + HexFormat.of().toHexDigits((byte) c) : Character.toString(c)));
      }
      at = end < 0 ? pattern.length() : end + 2;
    }

    private void counted(List<PatternTree> parts) {
      int end = pattern.indexOf('}', at);
      String[] counts = end < 0 ? new String[0] : pattern.substring(at + 1, end).split(",", -1);
      boolean counted = counts.length >= 1 && counts.length <= 2 && isCount(counts[0])
          && (counts.length == 1 || counts[1].isEmpty() || isCount(counts[1]));
      if (!counted) {
        // A brace that starts no repeat is a literal.
        at++;
        parts.add(new One("\\{"));
        return;
      }
      at = end;
      int min = Integer.parseInt(counts[0]);
      repeat(parts, min, counts.length == 1 ? min : counts[1].isEmpty() ? UNBOUNDED : Integer.parseInt(counts[1]));
    }

    private static boolean isCount(String text) {
      // To RE2, braces around a number with a leading zero are literal text.
      return text.matches("0|[1-9][0-9]{0,3}");
    }

    private void repeat(List<PatternTree> parts, int min, int max) {
      at++;
      if (pattern.startsWith("?", at)) {
        at++;
      }
      parts.add(new Repeated(parts.removeLast(), min, max));
    }
  }
}
