package io.spike.cli.operator;

import io.spike.api.RemoveHoldersRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderTable;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator holders remove} command. */
final class HoldersRemove extends RecoverVerb {

  private static final String FORCE = "--force";

  HoldersRemove() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("remove", "<name>...", "Remove holders, and rotate the root key. Requires the 'recover' role.",
        "A removed holder keeps the shards for earlier backups. 'spike status' shows the rotation.",
        "\nExample:\n  spike operator holders remove alice")
        .with(Flag.toggle("even if too few confirmed holders remain; the rotation then waits for new ones", FORCE));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    RemoveHoldersRequest request = new RemoveHoldersRequest(parsed.arguments(1, Integer.MAX_VALUE), parsed.has(FORCE));
    return client -> {
      HolderTable.print(client.call(OperatorEndpoints.REMOVE_HOLDERS, request), console.out());
      return ExitCode.OK;
    };
  }
}
