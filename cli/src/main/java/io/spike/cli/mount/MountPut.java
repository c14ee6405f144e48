package io.spike.cli.mount;

import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.PutMountAnswer;
import io.spike.api.PutMountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.MountWarnings;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** The {@code spike mount put} command: creates or changes a mount alias. */
final class MountPut extends ClusterVerb {

  private static final String TYPE = "--type";

  MountPut() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return MountCommands.withTenant(Command.named("put", "<path> [folder]",
        "Create a mount alias or change its folder or type.",
        "Vault clients then see the folder as a KV engine mounted at <path>.\nThe folder is relative to the "
            + "tenant and defaults to the mount path; use / for the whole tenant.\nA transit mount has key names of its own, and no folder."
            + "\nNames the existing policies that grant access to the mount."
            + "\n\nExamples:\n  spike mount put kv\n  spike mount put team/kv apps --tenant acme"
            + "\n  spike mount put secret / --type kv1\n  spike mount put sops --type transit")
        .with(
            Flag.value("TYPE", "kv2, kv1 or transit; by default, an alias keeps its type and a new one is kv2", TYPE)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(1, 2);
    if (arguments.getLast().isEmpty())
      throw CommandException.usage("the mount path and folder must not be empty; use / for the whole tenant.");
    boolean isDefaultMount = MountWarnings.withSlash(arguments.getFirst()).equals(MountWarnings.DEFAULT_MOUNT);
    if (isDefaultMount && arguments.size() == 1)
      throw CommandException
          .usage("secret/ is reserved, so its alias needs a folder: / for the whole tenant, or secret.");
    MountType type;
    try {
      type = parsed.has(TYPE) ? MountType.fromWire(parsed.value(TYPE, "")) : null;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("--" + e.getMessage() + ".");
    }
    PutMountRequest request = new PutMountRequest(MountCommands.tenant(parsed), arguments.getFirst(),
        type == MountType.TRANSIT && arguments.size() == 1 ? "" : arguments.getLast(), false, false, type);
    return client -> {
      Mount before = type == null && !isDefaultMount
          ? null
          : MountCommands.findAlias(client, request.tenant(), request.path());
      PutMountAnswer response = client.call(MountEndpoints.PUT_MOUNT, request);
      Mount after = new Mount(request.path(), request.folder(),
          type != null ? type : before != null ? before.type() : MountType.KV2);
      MountWarnings.ofPaths(request.path(), before, after).ifPresent(console::notice);
      MountWarnings.ofAccess(request.path(), response, _ -> false).ifPresent(console::notice);
      console.out().println("OK");
      return ExitCode.OK;
    };
  }

}
