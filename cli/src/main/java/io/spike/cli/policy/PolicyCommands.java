package io.spike.cli.policy;

import io.spike.cli.command.CommandTable;

/** The {@code spike policy} commands. */
public final class PolicyCommands {

  private PolicyCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .withEveryday("create", "apply", "get", "list", "delete")
        .add("create", () -> new PolicyCreate())
        .add("apply", () -> new PolicyApply())
        .add("get", () -> new PolicyGet())
        .add("history", () -> new PolicyHistory())
        .add("list", () -> new PolicyList())
        .add("delete", () -> new PolicyDelete())
        .add("lint", () -> new PolicyLint())
        .add("simulate", () -> new PolicySimulate());
  }
}
