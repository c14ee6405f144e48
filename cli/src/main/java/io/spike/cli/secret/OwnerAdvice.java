package io.spike.cli.secret;

import io.spike.cli.command.CallErrors;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;

/** Names the access level for a request that an editor may not make, because a denial does not say what is missing. */
public final class OwnerAdvice {

  static final String REQUIREMENT = "requires the write permission, which the level 'owner' has and 'editor' lacks.";

  private OwnerAdvice() {}

  /**
   * Adds the advice to {@code error} if its cause is a denial without a reason.
   *
   * @param action starts a sentence, such as "Destroying values"
   */
  public static CommandException addTo(CommandException error, SpikeException cause, String action) {
    return cause.kind() == SpikeException.Kind.DENIED && !cause.invalidToken() && !CallErrors.hasDenialReason(cause)
        ? error.withDetail(action + " " + REQUIREMENT)
        : error;
  }
}
