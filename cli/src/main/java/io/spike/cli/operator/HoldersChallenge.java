package io.spike.cli.operator;

import io.spike.api.HolderChallengeRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator holders challenge} command. */
final class HoldersChallenge extends RecoverVerb {

  HoldersChallenge() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("challenge", "<name>", "Print a test message for a holder. Requires the 'recover' role.",
        "The holder decrypts it with 'gpg --decrypt', and returns the result for 'confirm' within 30 days.",
        "It contains no shard.\n\nExample:\n  spike operator holders challenge alice > challenge.asc");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    HolderChallengeRequest request = new HolderChallengeRequest(parsed.arguments(1, 1).getFirst());
    return client -> {
      console.out().print(client.call(OperatorEndpoints.CHALLENGE_HOLDER, request).message());
      return ExitCode.OK;
    };
  }
}
