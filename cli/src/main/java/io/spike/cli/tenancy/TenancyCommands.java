package io.spike.cli.tenancy;

import io.spike.cli.command.CommandTable;

/** The {@code spike tenancy} commands. */
public final class TenancyCommands {

  private TenancyCommands() {}

  /** Returns the commands in the order that help lists them. */
  public static CommandTable table() {
    return new CommandTable()
        .add("check", () -> new TenancyCheck());
  }
}
