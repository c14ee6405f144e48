package io.spike.sync;

import io.spike.api.SecretInfo;
import java.math.BigInteger;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies one state of a SPIKE secret that is synced to Kubernetes.
 *
 * @param id the secret's revision and time of last update; after a restore, the revision alone can repeat
 */
record Revision(String path, String id) {

  /** A secret's revision starts with the number of its current version and the time of that version, in nanoseconds. */
  private static final Pattern VERSION = Pattern.compile("\\d+-(\\d{1,19})-.*");

  /** Whether both have the same version of the same secret, whatever its metadata. */
  boolean hasSameVersion(Revision other) {
    return path.equals(other.path) && versionTime().isPresent() && versionTime().equals(other.versionTime());
  }

  /** Whether this has a version of the same secret that was written later. */
  boolean hasNewerVersion(Revision other) {
    return path.equals(other.path)
        && versionTime().flatMap(time -> other.versionTime().map(otherTime -> time.compareTo(otherTime) > 0))
            .orElse(false);
  }

  /** Whether this is a state of the same secret after its last change. False if someone has garbled the annotation. */
  boolean isLaterThan(SecretInfo secret) {
    try {
      return path.equals(secret.path())
          && Instant.parse(id.substring(id.lastIndexOf('@') + 1)).isAfter(secret.lastUpdated());
    } catch (DateTimeParseException _) {
      return false;
    }
  }

  /** Empty if someone has edited the annotation that this came from. */
  private Optional<BigInteger> versionTime() {
    Matcher version = VERSION.matcher(id);
    return version.matches() ? Optional.of(new BigInteger(version.group(1))) : Optional.empty();
  }

  static Revision of(SecretInfo secret) {
    return new Revision(secret.path(), secret.revision() + "@" + secret.lastUpdated());
  }
}
