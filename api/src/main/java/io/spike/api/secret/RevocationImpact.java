package io.spike.api.secret;

import io.spike.api.RevocationImpactResponse;
import io.spike.api.RevocationImpactResponse.StalledKey;
import io.spike.api.Rotation;
import io.spike.api.RotationVerification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes what a revocation of one secret breaks.
 *
 * @param derivedError why the controller last failed to update a derived key; empty if it did not
 */
public record RevocationImpact(RevocationImpactResponse found, String derivedError) {

  public RevocationImpact(RevocationImpactResponse found, Rotation rotation) {
    this(found, Optional.ofNullable(rotation.verification()).map(RotationVerification::derivedError).orElse(""));
  }

  /** The derived keys that follow the rotation once the caller derives them again. */
  public List<StalledKey> takeovers() {
    // The controller writes all keys of a secret, or none.
    return found.stalledKeys().stream().filter(key -> !hasObstacle(key.path())).toList();
  }

  /** Whether the derived keys of this secret stay out of date even after the takeovers. */
  public boolean hasObstacle(String path) {
    return found.stalledKeys().isEmpty()
        ? derivedError.contains(path)
        : found.stalledKeys().stream().anyMatch(key -> key.path().equals(path) && !key.obstacle().isEmpty());
  }

  /** Phrases whose subject is the revocation. */
  public List<String> describe(boolean takesOver) {
    List<String> phrases = new ArrayList<>();
    for (StalledKey key : found.stalledKeys()) {
      if (!takesOver || hasObstacle(key.path()))
        phrases.add("breaks the derived key " + nameOf(key) + " ("
            + (key.obstacle().isEmpty() ? "its author has lost access" : key.obstacle())
            + "), until someone reviews it and runs 'spike secret rotation set --derive'");
    }
    if (found.stalledKeys().isEmpty() && !derivedError.isEmpty())
      phrases.add("may break derived keys: " + derivedError);
    if (!found.copies().isEmpty())
      phrases.add("breaks these copies, which you must update: "
          + found.copies().stream().map(copy -> copy.path() + "#" + copy.key()).collect(Collectors.joining(", ")));
    if (!found.syncedPaths().isEmpty())
      phrases.add("breaks the pods that do not reload " + String.join(", ", found.syncedPaths()));
    if (!found.incomplete().isEmpty())
      phrases.add("may break more: " + found.incomplete());
    return phrases;
  }

  public static String nameOf(StalledKey key) {
    return key.path() + "#" + key.derivedKey().key();
  }
}
