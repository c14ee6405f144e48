package io.spike.cli.audit;

import io.spike.cli.command.CommandTable;

/** The {@code spike incident} commands. */
public final class IncidentCommands {

  private IncidentCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .withEveryday("open", "list", "get", "replace", "rotate", "resolve", "close")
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
