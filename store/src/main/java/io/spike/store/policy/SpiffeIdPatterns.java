package io.spike.store.policy;

import com.google.re2j.Pattern;
import io.spike.store.cluster.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules that apply to a policy's SPIFFE ID pattern but not to its path pattern. */
public final class SpiffeIdPatterns {

  private static final String SCHEME = "spiffe://";
  private static final int MISMATCH = -1;
  /** The subset of RE2 that Go SPIKE and feature levels 1 to 4 accept. */
  private static final Pattern RESTRICTED = Pattern
      .compile("\\^?spiffe://[\\\\a-zA-Z0-9.*()+?\\[\\]-]+(/[\\\\/\\w.*()+?\\[\\]-]+)?\\$?");

  private SpiffeIdPatterns() {}

  /**
   * Requires every alternative to begin with the scheme, so that a stray bar, as in {@code ^spiffe://a/web|pay$},
   * cannot admit identities of any trust domain. Returns null if it does.
   *
   * @param pattern without a {@linkplain PolicyPattern#validationError validation error}
   */
  public static @Nullable String validationError(String pattern) {
    if (pattern.contains("@")) {
      return "spiffeidPattern contains '@', which no SPIFFE ID has; write _40, as the escape filter does";
    }
    return RESTRICTED.matches(pattern) || schemeLength(PatternTree.of(pattern), 0) == SCHEME.length()
        ? null
        : "spiffeidPattern must begin with 'spiffe://' or '^spiffe://' in every alternative; put alternatives in "
            + "parentheses, as in ^spiffe://example\\.org/(web|pay)$";
  }

  /**
   * The feature level from which all nodes agree on what a policy with this pattern may do on {@link ReservedPaths}.
   */
  static int minFeatureLevel(String pattern) {
    // Older versions accept \z, but do not count it as an anchor.
    return RESTRICTED.matches(pattern) && !pattern.contains("\\z") ? FeatureLevel.FIRST : FeatureLevel.RE2_ID_PATTERNS;
  }

  /**
   * How much of the scheme every match has spelled out after {@code tree}, given {@code matchedLength} characters ahead
   * of it.
   */
  private static int schemeLength(PatternTree tree, int matchedLength) {
    if (matchedLength == MISMATCH || matchedLength == SCHEME.length()) {
      return matchedLength;
    }
    return switch (tree) {
      case PatternTree.Anchor _ -> matchedLength;
      case PatternTree.Atom(String atom) -> Pattern.matches(atom, SCHEME.substring(matchedLength, matchedLength + 1))
          && !Pattern.matches(atom, "x") ? matchedLength + 1 : MISMATCH;
      case PatternTree.Concatenation(List<PatternTree> parts) -> {
        int length = matchedLength;
        for (PatternTree part : parts) {
          length = schemeLength(part, length);
        }
        yield length;
      }
      case PatternTree.Alternation(List<PatternTree> alternatives) -> {
        int length = schemeLength(alternatives.getFirst(), matchedLength);
        yield alternatives.stream().skip(1).allMatch(alternative -> schemeLength(alternative, matchedLength) == length)
            ? length
            : MISMATCH;
      }
      case PatternTree.Repeated(PatternTree part, int min, int _) -> {
        int length = matchedLength;
        for (int i = 0; i < min; i++) {
          length = schemeLength(part, length);
        }
        yield length;
      }
      case PatternTree.Unsupported _ -> MISMATCH;
    };
  }
}
