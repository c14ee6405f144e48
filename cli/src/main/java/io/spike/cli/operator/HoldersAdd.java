package io.spike.cli.operator;

import io.spike.api.AddHolderRequest;
import io.spike.api.HoldersResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.backup.PublicKeyFile;
import io.spike.cli.command.Console;
import io.spike.cli.holder.HolderTable;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** The {@code spike operator holders add} command. */
final class HoldersAdd extends RecoverVerb {

  private static final String REPLACE = "--replace";
  private static final String FORCE = "--force";

  HoldersAdd() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("add", "<name> <file>", "Register a holder's OpenPGP public key. Requires the 'recover' role.",
        "The file is armored or binary, or - for standard input. The holder counts after 'challenge' and 'confirm'.",
        "Run it again after the key was extended or revoked.\n\nExample:\n  spike operator holders add alice alice.asc")
        .with(Flag.toggle("replace this holder's key, which rotates the root key", REPLACE))
        .with(Flag.toggle("with --replace, even if too few confirmed holders remain", FORCE));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(2, 2);
    parsed.rejectDependentsWithout(REPLACE, FORCE);
    String name = arguments.getFirst();
    AddHolderRequest request = new AddHolderRequest(name, PublicKeyFile.read(arguments.getLast(), console),
        parsed.has(REPLACE), parsed.has(FORCE));
    return client -> {
      HoldersResponse holders = client.call(OperatorEndpoints.ADD_HOLDER, request);
      HolderTable.print(holders, console.out());
      if (holders.holders().stream()
          .anyMatch(holder -> holder.name().equals(name) && holder.state().equals("unconfirmed")))
        console.notice(
            "compare the fingerprint with its holder, then run 'spike operator holders challenge " + name + "'");
      return ExitCode.OK;
    };
  }
}
