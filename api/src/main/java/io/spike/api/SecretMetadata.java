package io.spike.api;

import java.time.Instant;

/**
 * The metadata of a secret as a whole.
 *
 * @param currentVersion the version that a get reads by default; 0 if none is live
 * @param oldestVersion the lowest live version; 0 if none is live
 * @param createdTime when the secret was created
 * @param updatedTime when it last changed
 * @param maxVersions how many versions are kept
 */
@Json
public record SecretMetadata(long currentVersion, long oldestVersion, Instant createdTime, Instant updatedTime,
    long maxVersions) {

  /** Go's zero time, 0001-01-01T00:00:00Z. */
  public static final Instant ZERO_TIME = Instant.ofEpochSecond(-62_135_596_800L);

  /** The placeholder in an error response. */
  public static final SecretMetadata ZERO = new SecretMetadata(0, 0, ZERO_TIME, ZERO_TIME, 0);
}
