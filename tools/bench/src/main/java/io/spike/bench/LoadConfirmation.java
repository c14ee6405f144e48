package io.spike.bench;

import io.spike.cli.command.Confirmation;
import io.spike.cli.line.CommandException;

/** Prompts before a benchmark loads a cluster that only the environment names, which may be a production one. */
final class LoadConfirmation {

  private LoadConfirmation() {}

  /** Throws unless a person confirms. */
  static void require(Cluster cluster) throws CommandException {
    if (cluster.devFile().isEmpty()
        && !Confirmation.confirmOnStderr("Your environment names the cluster at " + cluster.description()
            + ". A benchmark slows it down, and its writes stay in the log. Continue?"))
      throw CommandException.usage("nothing was measured; use --yes to skip the prompt.");
  }
}
