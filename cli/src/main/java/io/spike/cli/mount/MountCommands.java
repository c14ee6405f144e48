package io.spike.cli.mount;

import io.spike.cli.command.CommandTable;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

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
}
