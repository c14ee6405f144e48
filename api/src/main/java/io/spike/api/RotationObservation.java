package io.spike.api;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a controller found in a test, or at the end of a rotation.
 *
 * @param login the result for the published credential
 * @param intervalSeconds the time until its next test; at most a day
 * @param examinedVersion the newest version that {@code credentials} accounts for; 0 to keep the stored list
 * @param credentials those that are not known to be dead, and those that the last rotation revoked
 * @param derivedVersions the current version of each other secret with derived keys, in order of path; empty if unknown
 * @param derivedError which derived keys are out of date, and why
 * @param warnings after a rotation, what it could not do
 */
@Json
public record RotationObservation(LoginResult login, long intervalSeconds, long examinedVersion,
    List<PublishedCredential> credentials, List<Long> derivedVersions, @OmitEmpty String derivedError,
    @OmitEmpty List<String> warnings) {
  public static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(15);
  public static final Duration MAX_INTERVAL = Duration.ofDays(1);
  public static final int MAX_ITEMS = 64;
  private static final int MAX_USER_LENGTH = 400;

  /** Says nothing about earlier credentials or derived keys. */
  public static RotationObservation of(LoginResult login, Duration interval) {
    return new RotationObservation(login, interval.toSeconds(), 0, List.of(), List.of(), "", List.of());
  }

  /** Null if it is valid. */
  public @Nullable String validationError() {
    if (intervalSeconds < 1 || intervalSeconds > MAX_INTERVAL.toSeconds())
      return "intervalSeconds must be 1 to " + MAX_INTERVAL.toSeconds();
    if (Stream.of(credentials, derivedVersions, warnings).anyMatch(list -> list.size() > MAX_ITEMS))
      return "each list of an observation has at most " + MAX_ITEMS + " items";
    return credentials.stream()
        .anyMatch(each -> Math.max(each.user().length(), each.acceptedBy().length()) > MAX_USER_LENGTH)
            ? "a user or server has at most " + MAX_USER_LENGTH + " characters"
            : null;
  }
}
