package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AuditGap;
import io.spike.api.Printable;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.JsonText;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.Format;
import io.spike.cli.Table;
import io.spike.cli.YamlText;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.PrintStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Prints rows as they come, in the form that was asked for: a table, which shows some of the columns, or a JSON object, a YAML mapping or a
 * line of CSV for each row, with all of them.
 */
final class Rows {

  private static final String CSV = "--csv";

  private final PrintStream out;
  private final Form form;
  private final List<String> columns;
  /** Indexes of the columns that a table shows. */
  private final List<Integer> shown;
  private @Nullable Table table;
  private boolean any;

  /** How rows are printed. */
  enum Form {
    TABLE, JSON, YAML, CSV
  }

  /**
   * Begins.
   *
   * @param shown how many columns a table shows, the first ones
   * @param columns named as JSON has them
   */
  Rows(PrintStream out, Form form, int shown, String... columns) {
    this.out = out;
    this.form = form;
    this.columns = List.of(columns);
    this.shown = new ArrayList<>(IntStream.range(0, shown).boxed().toList());
    if (form == Form.CSV)
      writeCsv(this.columns);
  }

  /** Declares {@code -f} and {@code --csv}. */
  static Command addTo(Command command) {
    return Format.addTo(command).with(Flag.toggle("print comma-separated values", CSV));
  }

  static Form form(Parsed parsed) throws CommandException {
    Format format = Format.of(parsed);
    if (parsed.has(CSV) && format != Format.HUMAN)
      throw CommandException.usage(CSV + " does not go with another format.");
    return parsed.has(CSV) ? Form.CSV : switch (format) {
      case HUMAN -> Form.TABLE;
      case JSON -> Form.JSON;
      case YAML -> Form.YAML;
    };
  }

  /** Has a table show the last column too; before the first row. */
  void showLastColumn() {
    shown.add(columns.size() - 1);
  }

  private Table table() {
    if (table == null)
      table = new Table(shown.stream().map(i -> columns.get(i).toUpperCase(Locale.ROOT)).toArray(String[]::new));
    return table;
  }

  /** One value for each column: text, number, truth, time, or null for none. */
  void row(@Nullable Object... values) {
    any = true;
    switch (form) {
      case TABLE -> table().row(shown.stream().map(i -> values[i] instanceof Instant time
          ? text(time.truncatedTo(ChronoUnit.MILLIS))
          : text(values[i])).toArray(String[]::new));
      case JSON -> {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < values.length; i++) {
          fields.add("\"" + columns.get(i) + "\":" + json(values[i]));
        }
        out.print("{" + String.join(",", fields) + "}\n");
      }
      case YAML -> {
        for (int i = 0; i < values.length; i++) {
          out.print((i == 0 ? "- " : "  ") + columns.get(i) + ": " + (values[i] instanceof String value
              ? YamlText.document(value)
              : json(values[i]) + "\n"));
        }
      }
      case CSV -> {
        List<String> cells = new ArrayList<>();
        for (Object value : values) {
          cells.add(csv(Printable.line(text(value))));
        }
        writeCsv(cells);
      }
    }
  }

  /**
   * Ends: a table is as wide as its widest row.
   *
   * @param none what a person is told where a complete result has no row
   * @return the exit code
   */
  int end(Console console, String none, Gaps gaps) {
    if (form == Form.TABLE)
      table().print(out);
    int exitCode = gaps.end(console, form, columns.size());
    out.flush();
    if (!any && gaps.isEmpty())
      console.hint(none);
    return exitCode;
  }

  /** Prints a gap behind the rows, so that parsers of the form still read the whole output. */
  static void printGap(PrintStream out, Form form, int columns, AuditGap gap) {
    switch (form) {
      case TABLE -> out.println("INCOMPLETE: " + gap.reason() + (gap.tenant().isEmpty() ? "" : " " + gap.tenant()));
      case CSV ->
        out.writeBytes(
            (csv(Printable.line("INCOMPLETE: " + gap.message())) + ",".repeat(columns - 1) + "\r\n").getBytes(UTF_8));
      case JSON, YAML -> new Rows(out, form, 0, "incomplete", "tenant", "message").row(gap.reason(), gap.tenant(),
          gap.message());
    }
  }

  /** As bytes, because the console would escape the line ending. */
  private void writeCsv(List<String> cells) {
    out.writeBytes((String.join(",", cells) + "\r\n").getBytes(UTF_8));
  }

  private static String text(@Nullable Object value) {
    return value == null ? "" : value instanceof Instant time ? GoTime.format(time) : value.toString();
  }

  private static String json(@Nullable Object value) {
    return value == null || value instanceof Number || value instanceof Boolean
        ? String.valueOf(value)
        : new String(JsonText.string(text(value)), UTF_8);
  }

  /** RFC 4180; what a spreadsheet would run is text. */
  private static String csv(String text) {
    String safe = text.matches("(?s)[=+@\\t\\r-].*") ? "'" + text : text;
    return safe.matches("(?s).*[\",\\r\\n].*") ? "\"" + safe.replace("\"", "\"\"") + "\"" : safe;
  }
}
