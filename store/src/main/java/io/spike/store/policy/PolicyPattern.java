package io.spike.store.policy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A policy's path or SPIFFE ID pattern: an RE2 expression that matches anywhere in a text, as in Go SPIKE. Immutable.
 *
 * <p>RE2/J compiles patterns that Go rejects, with unbounded memory use, so the size is checked first.
 */
public final class PolicyPattern {

  /** Maximum nesting of groups. */
  static final int MAX_NESTING = 50;
  /** Maximum product of nested repeat counts. */
  static final int MAX_REPEATS = 1000;
  /** Maximum compiled steps, which bounds the matching cost per character. */
  static final int MAX_SIZE = 1000;

  private final String text;
  private final PatternShape shape;
  /** Null if a string comparison is enough. */
  private final @Nullable Pattern compiled;

  private PolicyPattern(String text, PatternShape shape, @Nullable Pattern compiled) {
    this.text = text;
    this.shape = shape;
    this.compiled = compiled;
  }

  /**
   * Validates a pattern. Returns one sentence that names {@code field} and the limit, or null if it is valid.
   *
   * @param maxBytes maximum length in UTF-8
   */
  public static @Nullable String validationError(String field, String pattern, int maxBytes) {
    int bytes = pattern.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > maxBytes) {
      return field + " must be 1 to " + maxBytes + " bytes long, not " + bytes;
    }
    PatternShape shape = PatternShape.of(pattern);
    if (shape.nesting() > MAX_NESTING) {
      return field + " must nest groups at most " + MAX_NESTING + " deep, not " + shape.nesting();
    }
    if (shape.repeats() > MAX_REPEATS) {
      return field + " must have at most " + MAX_REPEATS + " repetitions (nested repetition counts are multiplied)";
    }
    if (shape.atoms() > MAX_SIZE) {
      return field + " is too complex: it must have at most " + MAX_SIZE + " elements after expanding repetitions";
    }
    try {
      int size = Pattern.compile(pattern).programSize();
      return size > MAX_SIZE
          ? field + " is too complex: it must compile to at most " + MAX_SIZE + " instructions, not " + size
          : null;
    } catch (PatternSyntaxException e) {
      return field + " is not a valid RE2 pattern: " + e.getDescription();
    }
  }

  /** Compiles a validated pattern; throws {@link IllegalArgumentException} if it does not compile. */
  static PolicyPattern of(String pattern) {
    PatternShape shape = PatternShape.of(pattern);
    if (shape.nesting() > MAX_NESTING || shape.repeats() > MAX_REPEATS || shape.atoms() > MAX_SIZE) {
      throw new IllegalArgumentException("a pattern exceeds the limits of this version");
    }
    return new PolicyPattern(pattern, shape, shape.exact() ? null : compile(pattern));
  }

  /** Matches only {@code text} itself. */
  static PolicyPattern literal(String text) {
    return new PolicyPattern("^" + Pattern.quote(text) + "$", new PatternShape(0, 1, text.length(), text, text, true),
        null);
  }

  private static Pattern compile(String pattern) {
    try {
      return Pattern.compile(pattern);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException("a pattern does not compile: " + e.getDescription(), e);
    }
  }

  /** Whether it matches anywhere in {@code text}. Takes linear time. */
  boolean matches(String text) {
    if (compiled == null) {
      return text.equals(shape.prefix());
    }
    return text.startsWith(shape.prefix()) && text.contains(shape.required()) && compiled.matcher(text).find();
  }

  /** Whether it matches any text that begins with {@code start}; true if undecidable. */
  boolean matchesAnyWithPrefix(String start) {
    if (shape.prefix().startsWith(start)) {
      return true;
    }
    if (shape.exact() || !start.startsWith(shape.prefix())) {
      return false;
    }
    try {
      return new PatternAutomaton(text, start).matchesAnyWithPrefix(start);
    } catch (PatternAutomaton.UnsupportedPatternException _) {
      return true;
    }
  }

  /** Whether it matches any of these IDs with these values for its named groups; true if undecidable. */
  boolean matchesAny(IdShape ids, Map<String, String> captures) {
    if (shape.exact()) {
      return ids.contains(shape.prefix());
    }
    if (!shape.prefix().startsWith(ids.prefix()) && !ids.prefix().startsWith(shape.prefix())) {
      return false;
    }
    try {
      return new PatternAutomaton(text, PatternTree.of(text, captures), "").matchesAny(ids);
    } catch (PatternAutomaton.UnsupportedPatternException _) {
      return true;
    }
  }

  /**
   * Whether it provably matches everything that the other does: it is identical, or matches every text with some
   * prefix.
   */
  boolean covers(PolicyPattern other) {
    return text.equals(other.text) || matchesAllWithPrefix(other.prefix());
  }

  /** Whether it evidently matches every line that begins with {@code prefix}. */
  boolean matchesAllWithPrefix(String prefix) {
    String start = text.endsWith(".*$")
        ? text.substring(0, text.length() - 3)
        : text.endsWith(".*") ? text.substring(0, text.length() - 2) : text;
    if (start.isEmpty() || start.equals("^")) {
      return true;
    }
    PatternShape before = PatternShape.of(start + "$");
    return before.exact() && prefix.startsWith(before.prefix());
  }

  /** A prefix of every text that it matches; may be empty. */
  String prefix() {
    return shape.prefix();
  }

  String text() {
    return text;
  }
}
