package io.spike.nexus.call;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What a caller is told instead of a result, in no face's form: a code, the reason of a 503, one sentence. Services throw it as an
 * expected no. No stack trace.
 */
public final class Failure extends Exception {

  /** The token is revoked, expired or unknown. */
  @SuppressWarnings("StaticAssignmentOfThrowable") // immutable, without a stack trace
  public static final Failure INVALID_TOKEN = of(ErrorCode.ACCESS_UNAUTHORIZED, "invalid token");

  private static final long serialVersionUID = 1L;

  private final ErrorCode code;
  private final @Nullable Reason reason;
  private final OptionalLong currentVersion;
  private final Optional<String> neighbour;
  private final List<String> violations;

  private Failure(ErrorCode code, @Nullable Reason reason, @Nullable String sentence, OptionalLong currentVersion,
      Optional<String> neighbour, List<String> violations) {
    super(sentence, null, false, false);
    this.code = code;
    this.reason = reason;
    this.currentVersion = currentVersion;
    this.neighbour = neighbour;
    this.violations = violations;
  }

  private Failure(ErrorCode code, @Nullable Reason reason, @Nullable String sentence) {
    this(code, reason, sentence, OptionalLong.empty(), Optional.empty(), List.of());
  }

  /** The version that is there, 0 for none, is not the one that a write expected. */
  public static Failure conflict(long currentVersion) {
    return new Failure(ErrorCode.ENTITY_EXISTS, null, "the current version is " + currentVersion,
        OptionalLong.of(currentVersion), Optional.empty(), List.of());
  }

  /** There is no such secret, but one at {@code neighbour}, which the caller may see. */
  public static Failure noSecretBut(Optional<String> neighbour) {
    return new Failure(ErrorCode.API_NOT_FOUND, null, "there is no such secret", OptionalLong.empty(), neighbour,
        List.of());
  }

  /** With a code other than {@code state_not_ready}; the sentence is sent along and must be printable ASCII, without values. */
  public static Failure of(ErrorCode code, String sentence) {
    return new Failure(code, null, sentence);
  }

  /** What was sent cannot be right, whoever sends it. */
  public static Failure badRequest(String sentence) {
    return of(ErrorCode.API_BAD_REQUEST, sentence);
  }

  /** A bad request that breaks these validation rules. */
  public static Failure invalid(List<String> violations) {
    return new Failure(ErrorCode.API_BAD_REQUEST, null, String.join("; ", violations), OptionalLong.empty(),
        Optional.empty(), List.copyOf(violations));
  }

  /** It is not there: a statement about data, never about this node. */
  public static Failure notFound(String sentence) {
    return of(ErrorCode.API_NOT_FOUND, sentence);
  }

  /** 503: this node, or the cluster, cannot say now. Never a statement about data. */
  public static Failure notReady(Reason reason, @Nullable String sentence) {
    return new Failure(ErrorCode.STATE_NOT_READY, reason, sentence);
  }

  /** Something broke that the caller is told nothing about. */
  public static Failure internal() {
    return new Failure(ErrorCode.API_INTERNAL_ERROR, null, null);
  }

  /** What went wrong. */
  public ErrorCode code() {
    return code;
  }

  /** Why the node is not ready; null for other codes. */
  public @Nullable Reason reason() {
    return reason;
  }

  /** For people, printable ASCII, no values, no paths; null where there is nothing to tell. */
  public @Nullable String sentence() {
    return getMessage();
  }

  /** The version that is there instead of the one that a write expected, 0 for none; empty for every other failure. */
  public OptionalLong currentVersion() {
    return currentVersion;
  }

  /** The path of a secret that differs from the one asked for by slashes alone, where that is not there. */
  public Optional<String> neighbour() {
    return neighbour;
  }

  /** The messages given to {@link #invalid}; empty for any other failure. */
  public List<String> violations() {
    return violations;
  }
}
