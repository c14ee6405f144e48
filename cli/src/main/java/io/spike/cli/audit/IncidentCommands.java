package io.spike.cli.audit;

import io.spike.cli.command.CommandTable;

/** The {@code spike incident} commands. */
public final class IncidentCommands {

  private IncidentCommands() {}

  /** Returns the commands in the order that help lists them. */
  public static CommandTable table() {
    return new CommandTable()
        .add("open", () -> new IncidentOpen())
        .add("list", () -> new IncidentList())
        .add("get", () -> new IncidentGet())
        .add("rotate", () -> new IncidentRotate())
        .add("replace", () -> new IncidentReplace())
        .add("mark", () -> new IncidentMark())
        .add("resolve", () -> new IncidentResolve())
        .add("close", () -> new IncidentClose())
        .add("report", () -> new IncidentReportCommand());
  }
}
