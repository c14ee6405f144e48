package io.spike.cli.audit;

import io.spike.api.AuditGap;
import io.spike.api.access.EscapedIds;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Prints the rows of an audit report as a table with selected columns, or streams them with all columns as JSON, YAML
 * or CSV.
 */
public final class RowPrinter {

  private static final String CSV = "--csv";

  private final PrintStream out;
  private final Format format;
  private final Renderer renderer;
  private final List<String> columns;
  /** Indexes of the columns that a table shows. */
  private final List<Integer> tableColumns;
  private @Nullable Table table;
  private boolean hasRows;

  /**
   * @param tableColumnCount number of leading columns that a table shows
   * @param columns the JSON field names
   */
  public RowPrinter(PrintStream out, Format format, int tableColumnCount, String... columns) {
    this.out = out;
    this.format = format;
    this.renderer = new Renderer(out, format);
    this.columns = List.of(columns);
    this.tableColumns = new ArrayList<>(IntStream.range(0, tableColumnCount).boxed().toList());
    if (format == Format.CSV)
      renderer.printCsvLine(this.columns);
  }

  public static Command addTo(Command command) {
    return Format.addTo(command).with(Flag.toggle("print the results as CSV", CSV));
  }

  public static Format format(ParsedArguments parsed) throws CommandException {
    Format format = Format.of(parsed);
    if (parsed.has(CSV) && format != Format.HUMAN)
      throw CommandException.usage(CSV + " cannot be used with another output format.");
    return parsed.has(CSV) ? Format.CSV : format;
  }

  /** Also shows the last column in a table; call before the first row. */
  void showLastColumn() {
    tableColumns.add(columns.size() - 1);
  }

  private Table table() {
    if (table == null)
      table = new Table(tableColumns.stream().map(i -> columns.get(i).toUpperCase(Locale.ROOT)).toArray(String[]::new));
    return table;
  }

  /** One value per column: string, number, boolean, time or null. */
  public void printRow(@Nullable Object... values) {
    hasRows = true;
    if (format == Format.CSV) {
      renderer.printCsvLine(Arrays.stream(values).map(Renderer::text).toList());
      return;
    }
    Fields fields = new Fields();
    for (int i = 0; i < values.length; i++) {
      // The released YAML form quotes times.
      fields.add(columns.get(i), values[i] instanceof Instant time ? Renderer.text(time) : values[i]);
    }
    renderer.printRecord(fields,
        () -> table().row(tableColumns.stream().map(i -> tableCell(columns.get(i), values[i])).toArray(String[]::new)));
  }

  private static String tableCell(String column, @Nullable Object value) {
    String text = Renderer.text(value instanceof Instant time ? time.truncatedTo(ChronoUnit.MILLIS) : value);
    return column.equals("actor") || column.equals("identity") ? EscapedIds.toReadable(text) : text;
  }

  /**
   * Finishes the output; a table is printed only now.
   *
   * @param emptyMessage the hint for a complete result without rows
   * @return the exit code
   */
  public int finish(Console console, String emptyMessage, AuditGapCollector gaps) {
    if (format == Format.HUMAN)
      table().print(out);
    int exitCode = gaps.finishOutput(console, format, columns.size());
    out.flush();
    if (!hasRows && gaps.isEmpty())
      console.hint(emptyMessage);
    return exitCode;
  }

  /** Prints a gap (a note that audit records were unavailable) after the rows, keeping the output parseable. */
  static void printGap(PrintStream out, Format format, int columns, AuditGap gap) {
    switch (format) {
      case HUMAN -> out.println("INCOMPLETE: " + gap.reason() + (gap.tenant().isEmpty() ? "" : " " + gap.tenant()));
      case CSV -> new Renderer(out, format)
          .printCsvLine(
              IntStream.range(0, columns).mapToObj(i -> i == 0 ? "INCOMPLETE: " + gap.message() : "").toList());
      case JSON, YAML ->
        new RowPrinter(out, format, 0, "incomplete", "tenant", "message").printRow(gap.reason(), gap.tenant(),
            gap.message());
    }
  }
}
