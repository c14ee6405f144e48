package io.spike.client;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import java.net.URI;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Thrown when a call fails. The message is one sentence without a final period and never contains a secret value. */
public final class SpikeException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The category of a failure, for deciding how to handle it. */
  public enum Kind {
    /** The request is malformed (400). Do not retry. */
    INVALID,
    /** Permission denied (401). */
    DENIED,
    /** No such secret or version (404). */
    NOT_FOUND,
    /** A precondition failed (409). */
    CONFLICT,
    /** The value or the tenant was erased, or the position is not in this log (410). See the error code. */
    GONE,
    /** The tenant is suspended or sealed (423). See the error code. */
    CLOSED,
    /** The tenant has reached its storage quota (507) or rate limit (429). */
    QUOTA,
    /** The cluster was sealed, uninitialized or leaderless until the deadline (503). */
    NOT_READY,
    /** No usable response arrived before the deadline, or the response was not from SPIKE. */
    UNAVAILABLE
  }

  private final Kind kind;
  private final ErrorCode code;
  private final int status;
  private final @Nullable Reason reason;
  private final String requestId;
  private final boolean outcomeUnknown;
  private final ErrorCause errorCause;
  private final boolean nodeAnswer;
  /** -1 if the response did not report it. */
  private final long currentVersion;
  private final @Nullable String neighbour;

  SpikeException(String message, Kind kind, AttemptFailure failure, String requestId, boolean outcomeUnknown) {
    super(message, failure.cause());
    this.kind = kind;
    this.code = failure.code();
    this.status = failure.status();
    this.reason = failure.reason();
    this.requestId = requestId;
    this.outcomeUnknown = outcomeUnknown;
    this.errorCause = failure.errorCause();
    this.nodeAnswer = failure.isNodeAnswer();
    this.currentVersion = failure.currentVersion();
    this.neighbour = failure.similarPath();
  }

  /** A failure on the client's side, without a response. */
  static SpikeException unavailable(String message, Exception cause) {
    AttemptFailure failure = new AttemptFailure(URI.create(""), message, 0, ErrorCode.GEN_GENERAL_FAILURE, null,
        AttemptFailure.RetryDecision.FINAL, cause);
    return new SpikeException(message, Kind.UNAVAILABLE, failure, "", false);
  }

  /** Whether the cluster made no decision on the request. */
  boolean isOutage() {
    return kind == Kind.NOT_READY || kind == Kind.UNAVAILABLE;
  }

  /** The category of a failure, for deciding how to handle it. */
  public Kind kind() {
    return kind;
  }

  /** Returns the error code of the last response, or {@link ErrorCode#GEN_GENERAL_FAILURE} if there was none. */
  public ErrorCode code() {
    return code;
  }

  /** Returns what distinguishes this failure from others with the same {@link #code()}. */
  public ErrorCause errorCause() {
    return errorCause;
  }

  /** Returns the HTTP status of the last response, or 0 if there was none. */
  public int status() {
    return status;
  }

  /** Returns why the last node to respond was not ready; null if it gave no reason or the status was not 503. */
  public @Nullable Reason reason() {
    return reason;
  }

  /** Returns the request ID shared by all attempts of the call. */
  public String requestId() {
    return requestId;
  }

  /**
   * Returns whether a write may have taken effect despite the failure, because an attempt ended without a definite
   * rejection.
   */
  public boolean outcomeUnknown() {
    return outcomeUnknown;
  }

  /**
   * Returns whether the token is missing, expired or revoked, so that the caller must log in. The kind is then
   * {@link Kind#DENIED}.
   */
  public boolean invalidToken() {
    return errorCause == ErrorCause.INVALID_TOKEN;
  }

  /**
   * Returns whether a node ended the call with a final response, or one side rejected the other's certificate. It is false
   * if no node was reached or ready, even if a proxy responded with a status such as 404.
   */
  public boolean isNodeAnswer() {
    return nodeAnswer;
  }

  /** Returns the current version (0 for none) after a failed check-and-set; empty for any other failure. */
  public OptionalLong currentVersion() {
    return currentVersion < 0 ? OptionalLong.empty() : OptionalLong.of(currentVersion);
  }

  /** For a missing secret, returns an existing path that differs only in slashes, or null if there is none. */
  public @Nullable String neighbour() {
    return neighbour;
  }
}
