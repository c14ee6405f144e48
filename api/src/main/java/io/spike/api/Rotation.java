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
 * @param error why the last of them or the last test failed, or why the rule may not run
 * @param waiting whether the rule has been stopped since a restore, until it is resumed or a rotation is requested; its
 *     state is then {@code overdue}, or {@code paused} without a current version
 * @param verification null for a rule without a target or derived keys, and for an earlier moment
 */
@Json
public record Rotation(String path, RotationRule rule, @JsonField(absent = "OK") State state,
    @OmitEmpty @Nullable Instant rotatedAt, long version, long oldestValidVersion, @OmitEmpty @Nullable Instant dueAt,
    @OmitEmpty @Nullable Instant nextAttempt, long requested, long completed, @OmitEmpty boolean revoke,
    @OmitEmpty String id, long failures, @OmitEmpty String error, @OmitEmpty boolean waiting,
    @OmitEmpty @Nullable RotationVerification verification) {

  /** The {@link #displayState} of a rule that is overdue because it is waiting. */
  public static final String WAITING = "waiting";
  /** The {@link #displayState} of a rule that is due because it has not been tested since a change. */
  public static final String UNTESTED = "untested";

  /** The state for tables and metrics. Released clients would reject a new {@link State}. */
  public String displayState() {
    if (state == State.DUE && verification != null && verification.login() == null)
      return UNTESTED;
    return waiting && state == State.OVERDUE ? WAITING : state.wire();
  }

  /** The summary of a rule's status. */
  public enum State {
    /** Nothing is due and, with a {@code verification}, the published credential logged in recently. */
    OK,
    /** A test is due, or a scheduled rotation, which may be waiting for readers or its window. */
    DUE,
    /** No controller has started on a request yet. */
    REQUESTED,
    /** A rotation has started. */
    RUNNING,
    /** The last attempt or test failed, or the secret was deleted while its credential works. */
    FAILED,
    /** No controller has done or reported anything in time, or the rule is waiting after a restore. */
    OVERDUE,
    /** The secret has no current version, or the rule has a target and the cluster is a rehearsal. */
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

  public boolean isFailedOrOverdue() {
    return state == State.FAILED || state == State.OVERDUE;
  }
}
