package io.spike.api.access;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A word among the permissions of a policy that a further field narrows. A client that does not know the field, such as
 * Go SPIKE's SDK, drops it but keeps the word, so the server can refuse a copy that would grant more.
 */
public enum PolicyMarker {
  EXCLUSIONS("has-exclusions", "excludePatterns is empty, so the client may have dropped them",
      "no path is to be excluded"),
  /** Requests have it too, so that a server that does not know time limits rejects them. */
  TIME_LIMIT("has-time-limit", "timeLimit is missing, so the client may have dropped it",
      "the access is to be permanent");

  private final String word;
  private final String symptom;
  private final String intent;

  PolicyMarker(String word, String symptom, String intent) {
    this.word = word;
    this.symptom = symptom;
    this.intent = intent;
  }

  public List<String> addTo(List<String> permissions, boolean hasField) {
    return hasField ? Stream.concat(permissions.stream(), Stream.of(word)).toList() : permissions;
  }

  /** Keeps the marker of a policy that has lost its field, for {@link #validationError} to find. */
  public List<String> removeFrom(List<String> permissions, boolean hasField) {
    return hasField ? permissions.stream().filter(each -> !each.equals(word)).toList() : permissions;
  }

  /** Checks the result of {@link #removeFrom}; null if it is valid. */
  public static @Nullable String validationError(List<String> permissions) {
    for (PolicyMarker marker : values()) {
      if (permissions.contains(marker.word)) {
        return "permissions has '" + marker.word + "', but " + marker.symptom
            + "; copy the policy with 'spike policy get' and 'spike policy apply', or remove that word if "
            + marker.intent;
      }
    }
    return null;
  }
}
