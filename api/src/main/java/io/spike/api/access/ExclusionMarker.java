package io.spike.api.access;

import java.util.List;

/** A word that version 0.4.0 adds to the permissions of a policy with exclusions, in requests, responses and files. */
public final class ExclusionMarker {

  private static final String WORD = "has-exclusions";

  private ExclusionMarker() {}

  /** Keeps the marker of a policy that has lost its exclusions, so that it is rejected as an unknown permission. */
  public static List<String> removeFrom(List<String> permissions, List<String> excludePatterns) {
    return excludePatterns.isEmpty() ? permissions : permissions.stream().filter(word -> !word.equals(WORD)).toList();
  }
}
