package io.spike.api;

import java.time.Instant;
import java.util.List;

/**
 * Something that happened to a secret or a policy, or, where {@link #kind} is empty, nothing but how far a watch has come.
 *
 * @param position a watch that begins there goes on behind this
 * @param time of the log entry, or of the expiry. Without a kind: the time up to which expiries have been reported, if any
 * @param kind as docs/verify.md names it, such as {@code SecretWritten}
 * @param path of the secret; empty for a policy
 * @param tenant whose policy it is, by name; empty for the system tenant's, and for a secret
 * @param policy its name; empty for a secret
 * @param versions that were written, hidden, brought back or removed
 */
@Json
public record Change(Position position, @OmitEmpty Instant time, @OmitEmpty String kind, @OmitEmpty String path,
    @OmitEmpty String tenant, @OmitEmpty String policy, @OmitEmpty List<Long> versions) implements WatchLine {

  /** The kind of change to a secret's custom metadata or settings. */
  public static final String METADATA_CHANGED = "SecretMetadataChanged";
  /** The kind of change when versions expire. Expiry has no log entry, so its position is that of the entry before it. */
  public static final String EXPIRED = "SecretExpired";

  /** Copies the list. */
  public Change {
    versions = List.copyOf(versions);
  }

  /** Nothing that is to be told happened up to {@code position}. */
  public static Change none(Position position) {
    return new Change(position, SecretMetadata.ZERO_TIME, "", "", "", "", List.of());
  }

  /** Whether nothing happened. */
  public boolean isNone() {
    return kind.isEmpty();
  }
}
