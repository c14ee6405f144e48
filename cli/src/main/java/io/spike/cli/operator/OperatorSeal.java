package io.spike.cli.operator;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator seal} command: makes all nodes wipe their keys from memory. */
public final class OperatorSeal extends ClusterVerb {

  public OperatorSeal() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("seal", "",
        "Seal the cluster: all nodes wipe their keys from memory. Prompts for confirmation.",
        "The cluster stays sealed, even across restarts, until 'spike operator unseal' or 'spike "
            + "operator shards submit'."));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    return client -> {
      if (!Confirmation.confirm(parsed, console, "Seal the cluster? All nodes will stop serving requests."))
        return ExitCode.OK;
      client.seal();
      console.out().println("The cluster is sealed.");
      return ExitCode.OK;
    };
  }
}
