package io.spike.cli.access;

import io.spike.api.AccessEntry;
import io.spike.api.ListAccessResponse;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.command.TimeLimitText;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Prints the parts of a {@link ListAccessResponse}. */
final class AccessPrinter {

  private static final int MAX_READS = 20;

  private AccessPrinter() {}

  static RawJson json(ListAccessResponse response) {
    return RawJson.of(Codecs.of(ListAccessResponse.class).encode(response));
  }

  static void printEntries(PrintStream out, ListAccessResponse response) {
    if (response.entries().isEmpty())
      return;
    Table table = new Table("SUBJECT", "LEVEL", "PATH", "LAST USED", "WHY");
    for (AccessEntry entry : response.entries()) {
      String indent = entry.through().isEmpty() ? "" : "  ";
      table.row(indent + entry.subject(), entry.level(), entry.path(), time(entry.lastUsed()), why(entry));
      entry.holders()
          .forEach(holder -> table.row(indent + "  " + holder.subject(), "", "", time(holder.lastUsed()), ""));
    }
    table.print(out);
  }

  private static String why(AccessEntry entry) {
    String source = entry.kind().equals(AccessEntry.POLICY) && !entry.policy().isEmpty()
        ? "policy " + entry.policy() + (entry.tenant().isEmpty() ? "" : " of tenant " + entry.tenant())
        : entry.kind();
    TimeLimitText limit = TimeLimitText.of(entry.timeLimit());
    return source + (entry.timeLimit() == null ? "" : " " + limit.describe())
        + (limit.reason().isEmpty() ? "" : " (" + limit.reason() + ")")
        + (entry.state().equals(AccessEntry.ACTIVE) ? "" : ", " + entry.state())
        + (entry.note().isEmpty() ? "" : ": " + entry.note());
  }

  static void printReads(PrintStream out, ListAccessResponse response) {
    int count = response.reads().size();
    if (count == 0) {
      if (response.auditGaps().isEmpty())
        out.println("No read by the subject is recorded there.");
      return;
    }
    out.println("The subject has read " + (response.auditGaps().isEmpty() ? "" : "at least ") + count
        + (count == 1 ? " secret" : " secrets") + " there:");
    response.reads().stream().limit(MAX_READS)
        .forEach(read -> out.println("  " + read.path() + ", last at " + time(read.last())));
    if (count > MAX_READS)
      out.println("  and " + (count - MAX_READS) + " more, which -f json lists");
  }

  static void printGaps(Console console, ListAccessResponse response) {
    response.gaps().forEach(gap -> console.notice("incomplete: " + gap));
    response.auditGaps().forEach(gap -> console.notice("past use may be missing: " + gap));
  }

  private static String time(@Nullable Instant time) {
    return time == null ? "-" : time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
