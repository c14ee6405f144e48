package io.spike.cli.operator;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/**
 * The {@code spike operator unseal} command: makes the nodes rebuild the root key from the Keepers, the servers that
 * hold its shards.
 */
public final class OperatorUnseal extends ClusterVerb {

  public OperatorUnseal() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("unseal", "", "Unseal the cluster using the shards that the Keepers hold.",
        "If too few Keepers have their shard, nothing changes; use 'spike operator shards submit' instead.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    return client -> {
      client.unseal();
      console.out().println("The cluster is unsealed.");
      return ExitCode.OK;
    };
  }
}
