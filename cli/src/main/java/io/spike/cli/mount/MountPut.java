package io.spike.cli.mount;

import io.spike.api.PutMountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** The {@code spike mount put} command: sets an alias that shows a folder to Vault clients as a KV mount. */
final class MountPut extends ClusterVerb {

  MountPut() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return MountCommands.withTenant(Command.named("put", "<path> [folder]",
        "Create a mount alias or change its folder.",
        "Vault clients then see the folder as a KV version 2 engine mounted at <path>.\nThe folder is relative to the "
            + "tenant and defaults to the mount path; use / for the whole tenant."
            + "\n\nExamples:\n  spike mount put kv\n  spike mount put team/kv apps --tenant acme"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(1, 2);
    if (arguments.getLast().isEmpty())
      throw CommandException.usage("the mount path and folder must not be empty; use / for the whole tenant.");
    PutMountRequest request = new PutMountRequest(MountCommands.tenant(parsed), arguments.getFirst(),
        arguments.getLast(), false, false);
    return client -> {
      client.call(MountEndpoints.PUT_MOUNT, request);
      console.out().println("OK");
      return ExitCode.OK;
    };
  }
}
