package io.spike.cli.command;

import io.spike.api.ErrorCause;
import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.api.text.ShellWord;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Maps a failed client call to the command's exit code and error message. Messages begin as in the Go implementation of
 * SPIKE, and add details.
 */
public final class CallErrors {

  /** What precedes the reason of an explained denial, and is not worth printing. */
  private static final String BEFORE_DENIAL_REASON = "^: (.*?permission denied: )?";

  private CallErrors() {}

  /** {@code write} says whether the call was to change something, so that an unknown outcome matters. */
  public static CommandException of(SpikeException e, boolean write) {
    String retryAdvice = write && e.outcomeUnknown()
        ? "; the write may have been applied: retry it safely with --request-id " + ShellWord.of(e.requestId())
        : "";
    String detail = ": " + e.getMessage() + retryAdvice + ".";
    if (e.invalidToken())
      return new CommandException(ExitCode.DENIED, "Not logged in: " + e.getMessage() + retryAdvice
          + "; run 'spike login', or replace SPIKE_TOKEN if it is set.");
    if (isOutsideValidity(e))
      return new CommandException(ExitCode.DENIED, "The secret cannot be read" + detail);
    return switch (e.kind()) {
      case INVALID -> new CommandException(ExitCode.USAGE, "Invalid request" + detail);
      case DENIED -> new CommandException(ExitCode.DENIED, hasDenialReason(e)
          ? "Unauthorized access: "
              + detail.replaceFirst(BEFORE_DENIAL_REASON, "")
          : "Unauthorized access. For the reason, an administrator can run: spike why " + ShellWord.of(e.requestId()));
      case NOT_FOUND -> notFound(e);
      case CONFLICT -> new CommandException(ExitCode.CONFLICT, conflictMessage(e, detail));
      case GONE -> new CommandException(ExitCode.CONFLICT, "The requested data is no longer available" + detail);
      case CLOSED -> new CommandException(ExitCode.NOT_READY, "The tenant is unavailable" + detail);
      case QUOTA -> new CommandException(ExitCode.QUOTA, "Quota exceeded" + detail);
      case NOT_READY -> new CommandException(ExitCode.NOT_READY,
          (e.reason() == Reason.FROZEN ? "SPIKE is read-only" : "SPIKE is not ready yet") + detail);
      case UNAVAILABLE -> new CommandException(ExitCode.UNAVAILABLE, "Failed to connect to SPIKE Nexus" + detail);
    };
  }

  /** The first line is Go SPIKE's. The server's message follows, with the cause and often a next step. */
  private static CommandException notFound(SpikeException e) {
    if (e.neighbour() != null)
      return new CommandException(ExitCode.NOT_FOUND, "Resource not found; did you mean '" + e.neighbour() + "'?");
    return new CommandException(ExitCode.NOT_FOUND, "Resource not found.", List.of(String.valueOf(e.getMessage())));
  }

  /** Whether the caller has permission, but the secret has expired or is not yet valid. */
  public static boolean isOutsideValidity(SpikeException e) {
    return e.code() == ErrorCode.SECRET_EXPIRED || e.code() == ErrorCode.SECRET_NOT_YET_VALID;
  }

  /** Whether the server has disclosed the reason for a denial. */
  public static boolean hasDenialReason(SpikeException e) {
    return isOutsideValidity(e) || e.errorCause() == ErrorCause.EXPLAINED_DENIAL;
  }

  /** Includes the current version, for retrying a check-and-set. */
  private static String conflictMessage(SpikeException e, String detail) {
    OptionalLong current = e.currentVersion();
    if (current.isEmpty())
      return "The resource has changed or already exists" + detail;
    return casFailureMessage(current.getAsLong());
  }

  public static String casFailureMessage(long current) {
    return current == 0
        ? "Check-and-set failed: there is no current version."
        : "Check-and-set failed: the current version is " + current + ".";
  }
}
