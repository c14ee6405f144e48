package io.spike.store.policy;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Static analysis of an RE2 pattern without compiling it: its compiled size, and the literal text that a match must
 * contain. Conservative: a pattern that it cannot analyze has no literal text.
 *
 * @param nesting depth of its groups
 * @param repeats the largest product of nested repeat counts, 1 for none
 * @param atoms number of characters, classes and assertions after expanding repeats
 * @param prefix every match is anchored at the start of the text and begins with this; empty if unknown
 * @param required every match contains this; empty if unknown
 * @param exact whether only {@code prefix} itself matches
 */
record PatternShape(int nesting, long repeats, long atoms, String prefix, String required, boolean exact) {

  /** Analyzes {@code pattern}, which need not compile. */
  static PatternShape of(String pattern) {
    return new Scan(pattern).run();
  }

  /** A group, or the whole pattern. */
  private static final class Group {
    private long atoms;
    private long repeats = 1;
    /** Atoms in the element that a following repeat would apply to. */
    private long lastAtoms;
    private long lastRepeats = 1;

    private void add(long count, long product) {
      lastAtoms = count;
      lastRepeats = product;
      atoms = sum(atoms, count);
      repeats = Math.max(repeats, product);
    }

    private void repeat(long times) {
      atoms = sum(atoms - lastAtoms, product(lastAtoms, times));
      lastAtoms = product(lastAtoms, times);
      lastRepeats = product(lastRepeats, times);
      repeats = Math.max(repeats, lastRepeats);
    }

    private static long sum(long a, long b) {
      return Math.min(Integer.MAX_VALUE, a + b);
    }

    private static long product(long a, long b) {
      return Math.min(Integer.MAX_VALUE, a * b);
    }
  }

  private static final class Scan {
    /** Letters that, after a backslash, denote a class, an assertion or one character. */
    private static final String CLASSES = "dDsSwWbBAzCafnrtvpPx";
    private final String pattern;
    private final Deque<Group> groups = new ArrayDeque<>();
    private Group group = new Group();
    private int offset;
    private int nesting;
    /** Set by top-level alternatives, flags or quotes, which make all literal text uncertain. */
    private boolean literalsUncertain;
    private final StringBuilder literal = new StringBuilder();
    private String longestLiteral = "";
    private String prefix = "";
    /** Only literal text has followed the pattern's leading start anchor. */
    private boolean inPrefix;
    private boolean exact;

    private Scan(String pattern) {
      this.pattern = pattern;
    }

    private PatternShape run() {
      if (pattern.startsWith("^")) {
        offset = 1;
        inPrefix = true;
        group.add(1, 1);
      }
      while (offset < pattern.length()) {
        step();
      }
      endLiteral();
      while (!groups.isEmpty()) {
        close();
      }
      return literalsUncertain
          ? new PatternShape(nesting, group.repeats, group.atoms, "", "", false)
          : new PatternShape(nesting, group.repeats, group.atoms, prefix, longestLiteral, exact);
    }

    private void step() {
      char c = pattern.charAt(offset);
      switch (c) {
        case '\\' -> escape();
        case '[' -> characterClass();
        case '(' -> open();
        case ')' -> {
          offset++;
          close();
        }
        case '|' -> {
          offset++;
          literalsUncertain |= groups.isEmpty();
          scanNonLiteral();
        }
        case '*', '+', '?' -> {
          offset++;
          applyRepeat(c == '+' ? 1 : 0, 1);
        }
        case '{' -> scanCountedRepeat();
        case '.', '^' -> {
          offset++;
          scanNonLiteral();
        }
        case '$' -> {
          offset++;
          exact = groups.isEmpty() && inPrefix && offset == pattern.length();
          scanNonLiteral();
        }
        default -> literal(pattern.codePointAt(offset));
      }
    }

    private void literal(int codePoint) {
      offset += Character.charCount(codePoint);
      group.add(1, 1);
      if (groups.isEmpty()) {
        literal.appendCodePoint(codePoint);
      }
    }

    private void scanNonLiteral() {
      group.add(1, 1);
      endLiteral();
    }

    private void endLiteral() {
      if (!groups.isEmpty()) {
        return;
      }
      if (inPrefix) {
        prefix = literal.toString();
        inPrefix = false;
      }
      if (literal.length() > longestLiteral.length()) {
        longestLiteral = literal.toString();
      }
      literal.setLength(0);
    }

    private void applyRepeat(long min, long max) {
      if (groups.isEmpty() && !literal.isEmpty() && min == 0) {
        literal.setLength(literal.offsetByCodePoints(literal.length(), -1));
      }
      endLiteral();
      group.repeat(max);
    }

    /** A repeat such as {@code {2,5}}, or else a literal brace. */
    private void scanCountedRepeat() {
      int end = pattern.indexOf('}', offset);
      String inside = end < 0 ? "" : pattern.substring(offset + 1, end);
      int comma = inside.indexOf(',');
      String first = comma < 0 ? inside : inside.substring(0, comma);
      String second = comma < 0 ? inside : inside.substring(comma + 1);
      if (!isCount(first) || !second.isEmpty() && !isCount(second)) {
        literal('{');
        return;
      }
      offset = end + 1;
      long min = Long.parseLong(first);
      long max = second.isEmpty() ? min + 1 : Long.parseLong(second);
      applyRepeat(min, Math.max(1, max));
    }

    private static boolean isCount(String text) {
      return !text.isEmpty() && text.length() <= 6 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    private void escape() {
      if (offset + 1 == pattern.length()) {
        offset++;
        scanNonLiteral();
        return;
      }
      char c = pattern.charAt(offset + 1);
      boolean punctuation = c < 0x80 && !Character.isLetterOrDigit(c);
      if (punctuation) {
        offset++;
        literal(c);
        return;
      }
      offset += 2;
      literalsUncertain |= CLASSES.indexOf(c) < 0;
      switch (c) {
        case 'Q' -> scanQuoted();
        case 'p', 'P' -> scanNamedEscape(1);
        case 'x' -> scanNamedEscape(2);
        default -> scanNonLiteral();
      }
    }

    /** Up to {@code \\E}, or else to the end. */
    private void scanQuoted() {
      int end = pattern.indexOf("\\E", offset);
      pattern.substring(offset, end < 0 ? pattern.length() : end).codePoints().forEach(_ -> group.add(1, 1));
      offset = end < 0 ? pattern.length() : end + 2;
    }

    /** A class or character named in braces or by {@code letters} letters. */
    private void scanNamedEscape(int letters) {
      boolean braces = offset < pattern.length() && pattern.charAt(offset) == '{';
      int end = braces ? pattern.indexOf('}', offset) + 1 : offset + letters;
      offset = end <= 0 ? pattern.length() : Math.min(pattern.length(), end);
      scanNonLiteral();
    }

    private void characterClass() {
      offset = CharacterClass.end(pattern, offset);
      scanNonLiteral();
    }

    private void open() {
      endLiteral();
      boolean special = pattern.startsWith("(?", offset);
      offset++;
      if (special) {
        literalsUncertain = true;
        int end = offset;
        while (end < pattern.length() && ":)>".indexOf(pattern.charAt(end)) < 0) {
          end++;
        }
        offset = Math.min(pattern.length(), end + 1);
        if (end < pattern.length() && pattern.charAt(end) == ')') {
          return;
        }
      }
      groups.push(group);
      nesting = Math.max(nesting, groups.size());
      group = new Group();
      group.add(2, 1);
    }

    private void close() {
      if (groups.isEmpty()) {
        return;
      }
      Group closed = group;
      group = groups.pop();
      group.add(closed.atoms, closed.repeats);
    }
  }
}
