package io.spike.cli.mount;

import io.spike.api.Mount;
import io.spike.api.MountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.cli.command.CommandTable;
import io.spike.cli.config.kind.MountWarnings;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import org.jspecify.annotations.Nullable;

/** The {@code spike mount} commands. */
public final class MountCommands {

  private static final String TENANT = "--tenant";

  private MountCommands() {}

  /** Returns the commands in the order that help lists them. */
  public static CommandTable table() {
    return new CommandTable()
        .add("put", () -> new MountPut())
        .add("list", () -> new MountList())
        .add("delete", () -> new MountDelete());
  }

  static Command withTenant(Command command) {
    return command.with(Flag.value("NAME",
        "the tenant (Vault namespace) of the alias; omit it for the root namespace. For a tenant's administrator, "
            + "it defaults to that tenant",
        TENANT));
  }

  static String tenant(ParsedArguments parsed) {
    return parsed.value(TENANT, "");
  }

  /** Null if the alias or its tenant does not exist. */
  static @Nullable Mount findAlias(SpikeClient client, String tenant, String path) {
    try {
      return client.call(MountEndpoints.LIST_MOUNTS, new MountRequest(tenant, "")).mounts().stream()
          .filter(mount -> mount.path().equals(MountWarnings.withSlash(path))).findFirst().orElse(null);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return null;
      throw e;
    }
  }
}
