package io.spike.cli.mount;

import io.spike.api.MountRequest;
import io.spike.api.MountType;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike mount delete} command: deletes a mount alias. */
final class MountDelete extends ClusterVerb {

  MountDelete() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return MountCommands.withTenant(
        Command.named("delete", "<path>", "Delete a mount alias.", "Its secrets or transit keys are kept."));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    MountRequest request = new MountRequest(MountCommands.tenant(parsed), parsed.arguments(1, 1).getFirst());
    return client -> {
      client.call(MountEndpoints.DELETE_MOUNT, request);
      // Only secret/ is served without an alias, and its alias is always version 1.
      KvVersionSwitch.warning(request.path(), MountType.KV1, null).ifPresent(console::notice);
      console.out().println("OK");
      return ExitCode.OK;
    };
  }
}
