package io.spike.api.access;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A word that responses add to the permissions of a policy with exclusions. Go SPIKE's SDK drops the exclusions but keeps
 * the word, so the server can refuse a copy that would grant more.
 */
public final class ExclusionMarker {

  private static final String WORD = "has-exclusions";

  private ExclusionMarker() {}

  public static List<String> addTo(List<String> permissions, List<String> excludePatterns) {
    return excludePatterns.isEmpty() ? permissions : Stream.concat(permissions.stream(), Stream.of(WORD)).toList();
  }

  /** Keeps the marker of a policy that has lost its exclusions, for {@link #validationError} to find. */
  public static List<String> removeFrom(List<String> permissions, List<String> excludePatterns) {
    return excludePatterns.isEmpty() ? permissions : permissions.stream().filter(word -> !word.equals(WORD)).toList();
  }

  /** Checks the result of {@link #removeFrom}; null if it is valid. */
  public static @Nullable String validationError(List<String> permissions) {
    return permissions.contains(WORD)
        ? "permissions has '" + WORD + "', but excludePatterns is empty, so the client may have dropped them;"
            + " copy the policy with 'spike policy get' and 'spike policy apply', or remove that word if no path is to be excluded"
        : null;
  }
}
