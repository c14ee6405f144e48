package io.spike.nexus.call;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An expected, API-independent error thrown by services: a code, the reason for a 503, and a message. Has no stack
 * trace.
 */
public final class Failure extends Exception {

  /** For responses that cannot query the other nodes and the Keepers. */
  public static final String NOT_INITIALIZED = "the cluster is not initialized; an administrator must finish its setup or restore, and 'spike status' shows them the next step";

  @SuppressWarnings("StaticAssignmentOfThrowable") // immutable, without a stack trace
  public static final Failure INVALID_TOKEN = of(ErrorCode.ACCESS_UNAUTHORIZED, "invalid token")
      .because(ErrorCause.INVALID_TOKEN);
  @SuppressWarnings("StaticAssignmentOfThrowable") // likewise
  public static final Failure NO_CREDENTIALS = of(ErrorCode.ACCESS_UNAUTHORIZED,
      "invalid token: the request has neither a token nor a client certificate").because(ErrorCause.INVALID_TOKEN);
  @SuppressWarnings("StaticAssignmentOfThrowable") // likewise
  public static final Failure REQUEST_REUSED = of(ErrorCode.ENTITY_EXISTS,
      "the request ID was already used for a different request; use a new ID");

  /** Starts the message of a denial whose reason the caller may know. Clients up to 0.3.0 look for it. */
  public static final String DENIAL_REASON_PREFIX = "permission denied: ";

  private static final long serialVersionUID = 1L;

  private final ErrorCode code;
  private final ErrorCause errorCause;
  private final @Nullable Reason reason;
  private final OptionalLong currentVersion;
  private final Optional<String> similarPath;
  private final List<String> violations;

  private Failure(ErrorCode code, @Nullable Reason reason, @Nullable String message, OptionalLong currentVersion,
      Optional<String> similarPath, List<String> violations, ErrorCause errorCause) {
    super(message, null, false, false);
    this.errorCause = errorCause;
    this.code = code;
    this.reason = reason;
    this.currentVersion = currentVersion;
    this.similarPath = similarPath;
    this.violations = violations;
  }

  private Failure(ErrorCode code, @Nullable Reason reason, @Nullable String message) {
    this(code, reason, message, OptionalLong.empty(), Optional.empty(), List.of(), ErrorCause.OTHER);
  }

  /** A failed check-and-set; {@code currentVersion} is 0 if there is no version. */
  public static Failure conflict(long currentVersion) {
    return new Failure(ErrorCode.ENTITY_EXISTS, null, "the current version is " + currentVersion,
        OptionalLong.of(currentVersion), Optional.empty(), List.of(), ErrorCause.OTHER);
  }

  /** There is no such secret, but one at {@code similarPath}, which the caller may see. */
  public static Failure secretNotFound(Optional<String> similarPath) {
    return new Failure(ErrorCode.API_NOT_FOUND, null, "there is no such secret", OptionalLong.empty(), similarPath,
        List.of(), ErrorCause.OTHER);
  }

  /**
   * A failure with any code except {@code state_not_ready}. The message is sent to the client; it must be printable
   * ASCII and contain no values.
   */
  public static Failure of(ErrorCode code, String message) {
    return new Failure(code, null, message);
  }

  /** The request is invalid, regardless of the caller. */
  public static Failure badRequest(String message) {
    return of(ErrorCode.API_BAD_REQUEST, message);
  }

  /** A bad request that breaks these validation rules. */
  public static Failure invalid(List<String> violations) {
    return new Failure(ErrorCode.API_BAD_REQUEST, null, String.join("; ", violations), OptionalLong.empty(),
        Optional.empty(), List.copyOf(violations), ErrorCause.OTHER);
  }

  /** The data does not exist. Never use this for a problem with the node. */
  public static Failure notFound(String message) {
    return of(ErrorCode.API_NOT_FOUND, message);
  }

  /** 503: this node or the cluster cannot serve the request now. Never use this for missing data. */
  public static Failure notReady(Reason reason, @Nullable String message) {
    return new Failure(ErrorCode.STATE_NOT_READY, reason, message);
  }

  /** An internal error whose details are hidden from the caller. */
  public static Failure internal() {
    return new Failure(ErrorCode.API_INTERNAL_ERROR, null, null);
  }

  /** The same failure, with a cause on which programs can decide. */
  public Failure because(ErrorCause cause) {
    return new Failure(code, reason, getMessage(), currentVersion, similarPath, violations, cause);
  }

  public ErrorCause errorCause() {
    return errorCause;
  }

  public ErrorCode code() {
    return code;
  }

  /** Why the node is not ready; null for other codes. */
  public @Nullable Reason reason() {
    return reason;
  }

  /** The human-readable message: printable ASCII without values or paths. Null if there is none. */
  public @Nullable String message() {
    return getMessage();
  }

  /** The actual version (0 for none) after a failed check-and-set; empty for any other failure. */
  public OptionalLong currentVersion() {
    return currentVersion;
  }

  /** For a missing secret, an existing path that differs only in slashes. */
  public Optional<String> similarPath() {
    return similarPath;
  }

  /** The messages given to {@link #invalid}; empty for any other failure. */
  public List<String> violations() {
    return violations;
  }
}
