package io.spike.cli.access;

import io.spike.api.AccessPathRequest;
import io.spike.api.AccessStartsResponse;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.audit.AuditGapCollector;
import io.spike.cli.audit.RowPrinter;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Format;
import io.spike.client.SpikeClient;
import java.time.temporal.ChronoUnit;

/** Runs {@code spike access list --starts}: each time that someone started on-demand access. */
record StartsCall(String path, Format format, Console console) implements ClusterVerb.Call {

  private static final int TABLE_COLUMNS = 7;

  @Override
  public int run(SpikeClient client) {
    AccessStartsResponse response = client.call(PolicyEndpoints.LIST_STARTS, new AccessPathRequest(path));
    RowPrinter rows = new RowPrinter(console.out(), format, TABLE_COLUMNS, "time", "subject", "level", "path", "until",
        "state", "reason", "grant");
    response.starts().forEach(start -> rows.printRow(start.time().truncatedTo(ChronoUnit.SECONDS), start.subject(),
        start.level(), start.path(), start.until(), start.running() ? "running" : "ended", start.reason(),
        start.grant()));
    int exitCode = rows.finish(console, "no on-demand access was started there", new AuditGapCollector());
    response.gaps().forEach(gap -> console.notice("incomplete: " + gap));
    return response.gaps().isEmpty() ? exitCode : ExitCode.INCOMPLETE;
  }
}
