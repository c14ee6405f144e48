package io.spike.store.policy;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** The syntax tree of an RE2 pattern. Single-character atoms are kept as RE2 source text. */
sealed interface PatternTree {

  /** One character that matches {@code atom}, itself a pattern. */
  record One(String atom) implements PatternTree {}

  /** Concatenation. */
  record All(List<PatternTree> parts) implements PatternTree {}

  /** Alternation. */
  record Any(List<PatternTree> ways) implements PatternTree {}

  /** Repetition; {@code max} is {@link #ENDLESS} if unbounded. */
  record Repeated(PatternTree part, int least, int max) implements PatternTree {}

  /** The start or end anchor. */
  record Edge(boolean end) implements PatternTree {}

  /** No upper bound on repeats. */
  int ENDLESS = -1;

  /** The pattern uses an unsupported construct. The message is a clause that names it. */
  final class UnfollowedException extends Exception {
    private static final long serialVersionUID = 1L;

    private UnfollowedException(String message) {
      super(message, null, false, false);
    }
  }

  /** Parses {@code pattern}, which must compile. */
  static PatternTree of(String pattern) throws UnfollowedException {
    return new Scan(pattern).ways();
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
    private PatternTree ways() throws UnfollowedException {
      List<PatternTree> ways = new ArrayList<>();
      List<PatternTree> parts = new ArrayList<>();
      while (at < pattern.length() && pattern.charAt(at) != ')') {
        if (pattern.charAt(at) == '|') {
          at++;
          ways.add(new All(List.copyOf(parts)));
          parts.clear();
        } else {
          part(parts);
        }
      }
      ways.add(new All(List.copyOf(parts)));
      return ways.size() == 1 ? ways.getFirst() : new Any(ways);
    }

    private void part(List<PatternTree> parts) throws UnfollowedException {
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
        case '*' -> repeat(parts, 0, ENDLESS);
        case '+' -> repeat(parts, 1, ENDLESS);
        case '?' -> repeat(parts, 0, 1);
        case '{' -> counted(parts);
        default -> parts.add(one(Character.charCount(pattern.codePointAt(at))));
      }
    }

    /** Parses the next {@code length} characters as one atom. */
    private PatternTree one(int length) throws UnfollowedException {
      at += length;
      return one(pattern.substring(at - length, at));
    }

    private PatternTree one(String atom) throws UnfollowedException {
      if (ignoresCase && atom.chars().anyMatch(c -> c > 0x7e)) {
        throw new UnfollowedException("uses case-insensitive matching of non-ASCII letters");
      }
      return new One(ignoresCase ? IGNORING_CASE + atom : atom);
    }

    private void group(List<PatternTree> parts) throws UnfollowedException {
      boolean outside = ignoresCase;
      at++;
      if (pattern.startsWith("?", at) && flags()) {
        return;
      }
      parts.add(ways());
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

    private PatternTree characterClass() throws UnfollowedException {
      int end = at + 1;
      if (pattern.startsWith("^", end)) {
        end++;
      }
      boolean first = true;
      while (first || pattern.charAt(end) != ']') {
        first = false;
        int posix = pattern.startsWith("[:", end) ? pattern.indexOf(":]", end) : -1;
        if (posix < 0 && pattern.charAt(end) == '\\') {
          requirePlain(pattern.charAt(end + 1));
          end++;
        }
        end = posix < 0 ? end + 1 : posix + 2;
      }
      return one(end + 1 - at);
    }

    private void escape(List<PatternTree> parts) throws UnfollowedException {
      char c = pattern.charAt(at + 1);
      switch (c) {
        case 'A', 'z' -> {
          at += 2;
          parts.add(new Edge(c == 'z'));
        }
        case 'Q' -> quoted(parts);
        default -> {
          requirePlain(c);
          parts.add(one(2));
        }
      }
    }

    private static void requirePlain(char escaped) throws UnfollowedException {
      if (Character.isLetterOrDigit(escaped) && PLAIN.indexOf(escaped) < 0) {
        throw new UnfollowedException("contains the escape \\" + escaped);
      }
    }

    private void quoted(List<PatternTree> parts) throws UnfollowedException {
      int end = pattern.indexOf("\\E", at);
      for (int c : pattern.substring(at + 2, end < 0 ? pattern.length() : end).codePoints().toArray()) {
        parts.add(one(c <= 0x7e ? "\\x" + HexFormat.of().toHexDigits((byte) c) : Character.toString(c)));
      }
      at = end < 0 ? pattern.length() : end + 2;
    }

    private void counted(List<PatternTree> parts) throws UnfollowedException {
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
      int least = Integer.parseInt(counts[0]);
      repeat(parts, least, counts.length == 1 ? least : counts[1].isEmpty() ? ENDLESS : Integer.parseInt(counts[1]));
    }

    private static boolean isCount(String text) {
      return !text.isEmpty() && text.length() <= 4 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private void repeat(List<PatternTree> parts, int least, int max) {
      at++;
      if (pattern.startsWith("?", at)) {
        at++;
      }
      parts.add(new Repeated(parts.removeLast(), least, max));
    }
  }
}
