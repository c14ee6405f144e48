package io.spike.cli.audit;

import io.spike.api.UnusedAnswer;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.command.TimeRangeFlags;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;

/** The {@code spike audit unused} command: lists secrets that were not read and policies that allowed no request. */
public final class AuditUnused extends ClusterVerb {

  private static final int TABLE_COLUMNS = 4;

  public AuditUnused() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return RowPrinter.addTo(TimeRangeFlags.addSinceTo(Command.named("unused", "",
        "List secrets that were never read and policies that never allowed a request.",
        "With --since, lists those not used since that time, except those written after it.")));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = RowPrinter.format(parsed);
    TimeRangeFlags timeRange = TimeRangeFlags.of(parsed);
    return client -> {
      AuditGapCollector gaps = new AuditGapCollector();
      UnusedAnswer unused;
      try (Progress _ = Progress.start(console, "searching")) {
        unused = client.audit().onGap(gaps).unused(timeRange.since());
      }
      RowPrinter rows = new RowPrinter(console.out(), format, TABLE_COLUMNS, "what", "name", "written", "used");
      unused.secrets().forEach(each -> rows.printRow("secret", each.name(), each.written(), each.used()));
      unused.policies().forEach(each -> rows.printRow("policy", each.name(), each.written(), each.used()));
      return rows.finish(console, "no unused secrets or policies", gaps);
    };
  }
}
