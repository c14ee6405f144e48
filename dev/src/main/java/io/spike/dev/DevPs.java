package io.spike.dev;

import io.spike.cli.CommandException;
import io.spike.cli.ExitCode;
import io.spike.cli.Format;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** {@code spike dev ps}: the processes of the cluster. */
final class DevPs implements DevVerb {

  private static final List<String> COLUMNS = List.of("name", "role", "pid", "address", "data");

  @Override
  public Command command() {
    return Command.named("ps", "", "Lists the processes: name, role, process id, address, data directory.").with(DATA)
        .with(Flag.value("FORMAT", "human, h, plain or p; json or j; yaml or y", "-f", "--format")
            .withDefault("human"));
  }

  @Override
  public int run(Parsed given, PrintWriter out, PrintWriter err) throws CommandException, DevException, IOException {
    Format format = Format.named(given.value("--format", ""));
    List<List<String>> processes = ControlClient.ask(DevVerb.running(given), "ps");
    switch (format) {
      case HUMAN -> printTable(processes, out);
      // JSON is YAML too.
      case JSON, YAML -> printJson(processes, out);
    }
    return ExitCode.OK;
  }

  private static void printTable(List<List<String>> processes, PrintWriter out) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(COLUMNS.stream().map(column -> column.toUpperCase(Locale.ROOT)).toList());
    rows.addAll(processes);
    int[] widths = IntStream.range(0, COLUMNS.size())
        .map(i -> rows.stream().mapToInt(row -> row.get(i).length()).max().orElse(0)).toArray();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        String cell = row.get(i).equals("0") ? "-" : row.get(i);
        line.append(cell).repeat(' ', widths[i] - cell.length() + 2);
      }
      out.println(line.toString().stripTrailing());
    }
  }

  private static void printJson(List<List<String>> processes, PrintWriter out) {
    try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), out)) {
      json.writeStartArray();
      for (List<String> process : processes) {
        json.writeStartObject();
        json.writeStringProperty("name", process.get(0));
        json.writeStringProperty("role", process.get(1));
        json.writeNumberProperty("pid", Long.parseLong(process.get(2)));
        json.writeStringProperty("address", process.get(3));
        json.writeStringProperty("data", process.get(4));
        json.writeEndObject();
      }
      json.writeEndArray();
      json.writeRaw('\n');
    }
    out.flush();
  }
}
