package io.spike.cli;

import io.spike.client.SpikeException;
import java.util.OptionalLong;

/** What a failed call is to the user: SPIKE's sentence, with what we know besides, and an exit code. */
public final class Failures {

  private Failures() {}

  /**
   * See the class.
   *
   * @param write whether the call was to change something, so that an unknown outcome matters
   */
  public static CommandException of(SpikeException e, boolean write) {
    String unknown = write && e.outcomeUnknown()
        ? "; it may have taken effect: repeat it with --request-id " + ShellWord.of(e.requestId()) + " to be sure"
        : "";
    String detail = ": " + e.getMessage() + unknown + ".";
    return switch (e.kind()) {
      case INVALID -> new CommandException(ExitCode.USAGE, "Invalid request" + detail);
      case DENIED -> new CommandException(ExitCode.DENIED,
          "Unauthorized access. Why, an administrator learns from: spike why " + ShellWord.of(e.requestId()));
      case NOT_FOUND -> new CommandException(ExitCode.NOT_FOUND, e.neighbour() == null
          ? "Resource not found."
          : "Resource not found; there is one at '" + e.neighbour() + "'.");
      case CONFLICT -> new CommandException(ExitCode.CONFLICT, conflict(e, detail));
      case GONE -> new CommandException(ExitCode.CONFLICT, "What was asked for is gone" + detail);
      case CLOSED -> new CommandException(ExitCode.NOT_READY, "The tenant does not serve" + detail);
      case QUOTA -> new CommandException(ExitCode.QUOTA, "A quota is exhausted" + detail);
      case NOT_READY -> new CommandException(ExitCode.NOT_READY, "SPIKE is not ready yet" + detail);
      case UNAVAILABLE -> new CommandException(ExitCode.UNAVAILABLE, "Failed to connect to SPIKE Nexus" + detail);
    };
  }

  /** Who lost a check-and-set goes on from the number that is current. */
  private static String conflict(SpikeException e, String detail) {
    OptionalLong current = e.currentVersion();
    if (current.isEmpty())
      return "The resource has changed or exists already" + detail;
    return current.getAsLong() == 0
        ? "Not changed: no version is current."
        : "Not changed: version " + current.getAsLong() + " is current.";
  }
}
