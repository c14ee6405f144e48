package io.spike.bench;

import io.spike.cli.command.Confirmation;
import io.spike.cli.line.CommandException;

/** Prompts before a benchmark loads a cluster that only the environment names, which may be a production one. */
final class LoadConfirmation {

  private LoadConfirmation() {}

  /** Throws if a person declines. Without a terminal there is no prompt, so scripts never block. */
  static void require(Cluster cluster) throws CommandException {
    if (cluster.devFile().isEmpty()
        && !Confirmation.confirmOnTerminal("Your environment names the cluster at " + cluster.description()
            + ".\nA benchmark slows it down, and its writes stay in the log. Continue?"))
      throw CommandException.usage("nothing was measured; use --yes to skip the prompt.");
  }
}
