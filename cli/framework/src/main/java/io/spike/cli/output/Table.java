package io.spike.cli.output;

import io.spike.api.text.Printable;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Columns as wide as their longest cell, two spaces apart. */
public final class Table {

  private static final int GAP = 2;

  private final List<String[]> rows = new ArrayList<>();

  /** Takes one header cell per column. */
  public Table(String... header) {
    rows.add(header);
  }

  /** Takes one cell per column. */
  public void row(String... cells) {
    String[] escaped = new String[cells.length];
    for (int i = 0; i < cells.length; i++) {
      escaped[i] = Printable.line(cells[i]);
    }
    rows.add(escaped);
  }

  public void print(PrintStream out) {
    out.print(this);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    int[] widths = new int[rows.getFirst().length];
    for (String[] row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row[i].length());
      }
    }
    for (String[] row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        line.append(row[i]).repeat(' ', widths[i] - row[i].length() + GAP);
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }
}
