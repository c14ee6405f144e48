package io.spike.cli.operator;

import io.spike.api.ApproveHoldersRequest;
import io.spike.api.EmptyRequest;
import io.spike.api.HoldersResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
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
      HoldersResponse shown = client.call(OperatorEndpoints.LIST_HOLDERS, new EmptyRequest());
      HolderTable.print(shown, console.out());
      console.out().println("Each holder must find this encryption key in 'gpg -K --with-subkey-fingerprints':");
      shown.holders()
          .forEach(holder -> console.out().println("  " + holder.name() + " " + holder.encryptionFingerprint()));
      if (Confirmation.confirm(parsed, console, "Are these fingerprints and this threshold still correct?")) {
        client.call(OperatorEndpoints.APPROVE_HOLDERS, new ApproveHoldersRequest(shown.revision()));
        console.out().println("The holders are approved.");
      }
      return ExitCode.OK;
    };
  }
}
