package io.spike.api;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A secret's rotation rule and its status.
 *
 * @param path the secret's path
 * @param rule how and when it is rotated
 * @param state the summary
 * @param rotatedAt when the last rotation finished; null before the first
 * @param version the version that it published; 0 before the first
 * @param oldestValidVersion if not 0, the credentials of versions from this one on may still work, and exposure reports
 *     count them as current
 * @param dueAt when the schedule calls for the next rotation; null without a schedule
 * @param nextAttempt when a controller has work to do; null if it has none
 * @param requested the number of the latest request
 * @param completed the number of the latest request that a rotation has fulfilled
 * @param revoke whether an open request is for a leak, so that no earlier credential may stay valid
 * @param id identifies the rotation that is in progress; empty if there is none
 * @param failures the number of consecutive failed attempts
 * @param error why the last of them failed
 */
@Json
public record Rotation(String path, RotationRule rule, @JsonField(absent = "OK") State state,
    @OmitEmpty @Nullable Instant rotatedAt, long version, long oldestValidVersion, @OmitEmpty @Nullable Instant dueAt,
    @OmitEmpty @Nullable Instant nextAttempt, long requested, long completed, @OmitEmpty boolean revoke,
    @OmitEmpty String id, long failures, @OmitEmpty String error) {

  /** The summary of a rule's status. */
  public enum State {
    /** Nothing is due. */
    OK,
    /** The schedule calls for a rotation, which may be waiting for holders of the previous version. */
    DUE,
    /** No controller has started on a request yet. */
    REQUESTED,
    /** A rotation has started. */
    RUNNING,
    /** The last attempt failed, and will be retried. */
    FAILED,
    /** No controller has done or reported anything in time. */
    OVERDUE,
    /** The secret has no current version. */
    PAUSED;

    /** The string used in responses. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a wire string; throws {@link IllegalArgumentException} if it is not recognized. */
    public static State fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }
}
