package io.spike.cli.operator;

import io.spike.api.HolderThresholdRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderTable;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator holders threshold} command. */
final class HoldersThreshold extends RecoverVerb {

  HoldersThreshold() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("threshold", "<number>",
        "Set how many holders a restore needs. Requires the 'recover' role.",
        "The default is 2, whatever the number of Keepers. Raising it rotates the root key if holders have shards.",
        "\nExample:\n  spike operator holders threshold 3"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String number = parsed.arguments(1, 1).getFirst();
    if (!number.matches("\\d{1,9}"))
      throw CommandException.usage("the threshold must be a whole number, such as 2.");
    HolderThresholdRequest request = new HolderThresholdRequest(Integer.parseInt(number));
    return client -> {
      if (request.threshold() != 1
          || Confirmation.warnAndConfirm(parsed, console, "with a threshold of 1, each holder has the whole root key"))
        HolderTable.print(client.call(OperatorEndpoints.SET_HOLDER_THRESHOLD, request), console.out());
      return ExitCode.OK;
    };
  }
}
