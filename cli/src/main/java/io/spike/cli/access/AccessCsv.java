package io.spike.cli.access;

import io.spike.api.AccessEntry;
import io.spike.api.ListAccessResponse;
import io.spike.cli.command.TimeLimitText;
import io.spike.cli.output.Renderer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints a {@link ListAccessResponse} as CSV: a row for each entry, holder and read, so that any row stands alone. */
final class AccessCsv {

  /** @param holder null in the entry's own row */
  private record Row(AccessEntry entry, AccessEntry.@Nullable AccessHolder holder) {}

  private record Column(String name, Function<Row, @Nullable Object> value) {}

  private static final List<Column> COLUMNS = List.of(
      new Column("subject", row -> row.entry.subject()),
      new Column("holder", row -> row.holder == null ? null : row.holder.subject()),
      new Column("level", row -> row.entry.level()),
      new Column("path", row -> row.entry.path()),
      new Column("through", row -> row.entry.through()),
      new Column("state", row -> row.entry.state()),
      new Column("until", row -> TimeLimitText.of(row.entry.timeLimit()).until()),
      new Column("onDemand", row -> TimeLimitText.of(row.entry.timeLimit()).onDemand()),
      new Column("reason", row -> TimeLimitText.of(row.entry.timeLimit()).reason()),
      new Column("lastUsed", row -> row.holder == null ? row.entry.lastUsed() : row.holder.lastUsed()),
      new Column("kind", row -> row.entry.kind()),
      new Column("tenant", row -> row.entry.tenant()),
      new Column("policy", row -> row.entry.policy()),
      new Column("note", row -> row.entry.note()));

  private AccessCsv() {}

  /** Ends with the gaps, so that a saved file shows them too. */
  static void print(Renderer renderer, String subject, ListAccessResponse response) {
    renderer.printCsvLine(COLUMNS.stream().map(Column::name).toList());
    for (AccessEntry entry : response.entries()) {
      printRow(renderer, new Row(entry, null));
      entry.holders().forEach(holder -> printRow(renderer, new Row(entry, holder)));
    }
    response.reads().forEach(read -> printSparseRow(renderer,
        Map.of("subject", subject, "path", read.path(), "lastUsed", read.last(), "kind", "read")));
    response.gaps().forEach(gap -> printGap(renderer, gap));
    response.auditGaps().forEach(gap -> printGap(renderer, "past use may be missing: " + gap));
  }

  private static void printRow(Renderer renderer, Row row) {
    renderer.printCsvLine(COLUMNS.stream().map(column -> Renderer.text(column.value.apply(row))).toList());
  }

  private static void printGap(Renderer renderer, String gap) {
    printSparseRow(renderer, Map.of("subject", "INCOMPLETE: " + gap));
  }

  private static void printSparseRow(Renderer renderer, Map<String, Object> byColumn) {
    renderer.printCsvLine(COLUMNS.stream().map(column -> Renderer.text(byColumn.get(column.name))).toList());
  }
}
