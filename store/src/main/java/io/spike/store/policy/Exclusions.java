package io.spike.store.policy;

import com.google.re2j.Pattern;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The paths that a policy leaves out of its own grant, in the form of its path pattern. Immutable. */
public final class Exclusions {

  private final List<PolicyPattern> patterns;

  Exclusions(List<String> patterns) {
    this.patterns = patterns.stream().map(PolicyPattern::of).toList();
  }

  /** Null if all patterns are valid. */
  public static @Nullable String validationError(List<String> patterns, int maxBytes) {
    for (int i = 0; i < patterns.size(); i++) {
      String field = "excludePatterns[" + i + "]";
      String error = patterns.get(i).contains("{{")
          ? field + " cannot use {{name}}; write [^/]+ for any segment, or \\{\\{ for literal braces"
          : PolicyPattern.validationError(field, patterns.get(i), maxBytes);
      if (error != null) {
        return error;
      }
    }
    return null;
  }

  boolean contains(String path) {
    for (PolicyPattern pattern : patterns) {
      if (pattern.matches(path)) {
        return true;
      }
    }
    // A path is authorized before it is validated, and .* stops at a newline.
    return !patterns.isEmpty() && path.indexOf('\n') >= 0;
  }

  /**
   * Whether they provably contain every path of {@code granted} that consists of {@code prefix} and a match of
   * {@code suffixPattern}.
   */
  boolean containsAll(PolicyPattern granted, String prefix, String suffixPattern) {
    if (patterns.stream().anyMatch(pattern -> pattern.matchesAllWithPrefix(prefix))) {
      return true;
    }
    List<String> relevant = patterns.stream()
        .filter(pattern -> pattern.prefix().startsWith(prefix) || prefix.startsWith(pattern.prefix()))
        .map(PolicyPattern::text).toList();
    return !relevant.isEmpty()
        && !PathSearch.exists(List.of(granted.text(), "^" + Pattern.quote(prefix) + suffixPattern + "$"), relevant);
  }

  /** Whether they provably contain every path that the others do. */
  boolean containsAll(Exclusions others) {
    return others.patterns.stream().allMatch(other -> patterns.stream().anyMatch(pattern -> pattern.covers(other)));
  }
}
