package io.spike.cli.operator;

import io.spike.api.ConfirmHolderRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderTable;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator holders confirm} command. */
final class HoldersConfirm extends RecoverVerb {

  HoldersConfirm() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("confirm", "<file>", "Record that a holder can decrypt. Requires the 'recover' role.",
        "Reads a decrypted challenge from the file, or from standard input for -. The challenge names its holder.",
        "\nExample:\n  spike operator holders confirm proof.txt");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String proof = TextFile.read(parsed.arguments(1, 1).getFirst(), console).strip();
    if (!proof.startsWith(ConfirmHolderRequest.PREFIX))
      throw CommandException
          .usage("this is not a decrypted challenge, which starts with '" + ConfirmHolderRequest.PREFIX
              + "'; have the holder run 'gpg --decrypt' on the output of 'spike operator holders challenge'.");
    return client -> {
      HolderTable.print(client.call(OperatorEndpoints.CONFIRM_HOLDER, new ConfirmHolderRequest(proof)), console.out());
      return ExitCode.OK;
    };
  }
}
