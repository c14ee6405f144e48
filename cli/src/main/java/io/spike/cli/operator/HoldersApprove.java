package io.spike.cli.operator;

import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderApproval;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator holders approve} command. */
final class HoldersApprove extends RecoverVerb {

  HoldersApprove() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("approve", "",
        "Let restored holders receive new root keys. Requires the 'recover' role.",
        "A backup can list holders who were removed later, so remove those first. Prompts for confirmation, and\n"
            + "rotates the restored root key.",
        "\nExample:\n  spike operator holders approve"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    return client -> {
      HolderApproval.confirm(HolderApproval.show(client, console), client, parsed, console);
      return ExitCode.OK;
    };
  }
}
