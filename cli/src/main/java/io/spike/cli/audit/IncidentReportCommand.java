package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.IncidentReportResponse;
import io.spike.api.IncidentRequest;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike incident report} command. */
final class IncidentReportCommand extends ClusterVerb {

  private static final String OUTPUT = "--output";

  IncidentReportCommand() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("report", "<id>", "Write an incident as a signed HTML page for an auditor.", """
        The page says what was exposed, who resolved it, when and on what evidence.

        Example:
          spike incident report 3 -o incident-3.html
          spike audit verify incident-3.html --log-key @log.key""")
        .with(Flag.value("FILE", "write to this file (default: standard output)", "-o", OUTPUT));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String id = parsed.arguments(1, 1).getFirst();
    return client -> {
      IncidentReportResponse report = new IncidentCalls(client, console).await(
          after -> client.call(IncidentEndpoints.REPORT_INCIDENT, new IncidentRequest(id, "", after)),
          IncidentReportResponse::next);
      ProofFiles.write(parsed.value(OUTPUT, ""), report.html().stripTrailing().getBytes(UTF_8), console);
      if (!report.closed())
        console.notice("warning: the incident is still open, and the report says so");
      return ExitCode.OK;
    };
  }
}
