package io.spike.cli.config;

import io.spike.cli.command.CommandTable;

/** The {@code spike config} commands. */
public final class ConfigCommands {

  private ConfigCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .add("export", () -> new ConfigExport())
        .add("plan", () -> new ConfigPlan())
        .add("apply", () -> new ConfigApply());
  }
}
