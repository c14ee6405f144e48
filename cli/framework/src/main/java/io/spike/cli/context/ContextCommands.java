package io.spike.cli.context;

import io.spike.cli.command.CommandTable;

/** The {@code spike context} commands. */
public final class ContextCommands {

  private ContextCommands() {}

  /** Returns the commands in the order that help lists them. */
  public static CommandTable table() {
    return new CommandTable()
        .add("set", () -> new ContextSet())
        .add("import", () -> new ContextImport())
        .add("use", () -> new ContextUse())
        .add("list", () -> new ContextList())
        .add("get", () -> new ContextGet())
        .add("delete", () -> new ContextDelete());
  }
}
