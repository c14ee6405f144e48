package io.spike.dev;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** {@code spike dev ps}: the processes of the cluster. */
final class DevPs implements DevSubcommand {

  @Override
  public Command command() {
    return Command.named("ps", "", "List the cluster's processes with their role, PID, address and data directory.")
        .with(DATA)
        .with(Flag.value("FORMAT", "output format: human (h, plain, p), json (j) or yaml (y)", "-f", "--format")
            .withDefault("human"));
  }

  @Override
  public int run(ParsedArguments parsed, PrintWriter out, PrintWriter err)
      throws CommandException, DevException, IOException {
    Format format = Format.named(parsed.value("--format", ""));
    Table table = new Table("NAME", "ROLE", "PID", "ADDRESS", "DATA");
    List<Fields> processes = new ArrayList<>();
    for (List<String> row : ControlClient.requestOnce(DevSubcommand.findRunningCluster(parsed), "ps")) {
      table.row(row.stream().map(cell -> cell.equals("0") ? "-" : cell).toArray(String[]::new));
      processes.add(new Fields().add("name", row.get(0)).add("role", row.get(1)).add("pid", Long.parseLong(row.get(2)))
          .add("address", row.get(3)).add("data", row.get(4)));
    }
    // JSON is YAML too.
    out.print(format == Format.HUMAN
        ? table.toString()
        : new String(Renderer.json(processes), StandardCharsets.UTF_8) + "\n");
    out.flush();
    return ExitCode.OK;
  }
}
