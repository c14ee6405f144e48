package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * A change to a secret or policy, or a watch heartbeat if {@link #kind} is empty.
 *
 * @param position a watch that starts from this position resumes after this change
 * @param time the time of the log entry or of the expiry. In a heartbeat, the time up to which expiries have been
 *     reported, if any
 * @param kind an entry kind from docs/reference/verify.md, such as {@code SecretWritten}
 * @param path the secret's path; empty for a policy
 * @param tenant the name of the policy's tenant; empty for the system tenant and for a secret
 * @param policy the policy's name; empty for a secret
 * @param versions the versions that were written, deleted, undeleted or removed
 */
@Json
public record Change(Position position, @OmitEmpty Instant time, @OmitEmpty String kind, @OmitEmpty String path,
    @OmitEmpty String tenant, @OmitEmpty String policy, @OmitEmpty List<Long> versions) implements WatchLine {

  /** The kind of change to a secret's custom metadata or settings. */
  public static final String METADATA_CHANGED = "SecretMetadataChanged";
  /** The kind of change when versions expire. Expiry has no log entry, so its position is that of the entry before it. */
  public static final String EXPIRED = "SecretExpired";

  public Change {
    versions = List.copyOf(versions);
  }

  /** A heartbeat: there are no further changes to report up to {@code position}. */
  public static Change none(Position position) {
    return new Change(position, SecretMetadata.ZERO_TIME, "", "", "", "", List.of());
  }

  public boolean isNone() {
    return kind.isEmpty();
  }
}
