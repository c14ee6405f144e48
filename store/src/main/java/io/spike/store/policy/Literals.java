package io.spike.store.policy;

import com.google.re2j.Pattern;
import java.util.Optional;

/** Converts between text and the RE2 patterns that match only that text. */
public final class Literals {

  private Literals() {}

  /** Without anchors. */
  public static String quote(String text) {
    return Pattern.quote(text);
  }

  public static String exactly(String text) {
    return "^" + quote(text) + "$";
  }

  public static String startingWith(String prefix) {
    return "^" + quote(prefix) + ".*$";
  }

  /** The inverse of {@link #exactly}. */
  public static Optional<String> findExact(String pattern) {
    return Optional.of(PatternShape.of(pattern)).filter(PatternShape::exact).map(PatternShape::prefix);
  }

  /** The inverse of {@link #startingWith}. */
  public static Optional<String> findPrefix(String pattern) {
    return pattern.endsWith(".*$") ? findExact(pattern.substring(0, pattern.length() - 3) + "$") : Optional.empty();
  }
}
