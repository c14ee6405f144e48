package io.spike.cli.mount;

import io.spike.api.Mount;
import io.spike.api.MountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.MountWarnings;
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
      // Only secret/ is still served without its alias.
      Mount before = MountWarnings.withSlash(request.path()).equals(MountWarnings.DEFAULT_MOUNT)
          ? MountCommands.findAlias(client, request.tenant(), request.path())
          : null;
      client.call(MountEndpoints.DELETE_MOUNT, request);
      MountWarnings.ofPaths(request.path(), before, null).ifPresent(console::notice);
      console.out().println("OK");
      return ExitCode.OK;
    };
  }
}
