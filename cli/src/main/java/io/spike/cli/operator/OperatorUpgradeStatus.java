package io.spike.cli.operator;

import io.spike.api.EmptyRequest;
import io.spike.api.UpgradeNode;
import io.spike.api.UpgradeStatus;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import java.io.PrintStream;

/** The {@code spike operator upgrade status} command. */
final class OperatorUpgradeStatus extends ClusterVerb {

  OperatorUpgradeStatus() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command.named("status", "", "Show the feature level, and which nodes are upgraded.",
        "The feature level is the version of the log's format. You can roll back until it rises." + "\n\nExample:"
            + "\n  spike operator upgrade status -f json"));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Format format = Format.of(parsed);
    return client -> {
      UpgradeStatus status = fetch(client);
      new Renderer(console.out(), format).print(RawJson.of(Codecs.of(UpgradeStatus.class).encode(status)),
          () -> print(console.out(), status));
      return ExitCode.OK;
    };
  }

  static UpgradeStatus fetch(SpikeClient client) throws CommandException {
    return client.call(OperatorEndpoints.UPGRADE_STATUS, new EmptyRequest());
  }

  private static void print(PrintStream out, UpgradeStatus status) {
    out.println("Feature level  " + status.featureLevel());
    out.println("State          " + status.state() + ": " + status.summary());
    out.println();
    Table table = new Table("NODE", "VERSION", "MAX LEVEL", "HOLD");
    for (UpgradeNode node : status.nodes()) {
      if (node.reachable())
        table.row(node.name(), node.version(), Integer.toString(node.maxFeatureLevel()), node.hold() ? "yes" : "no");
      else
        table.row(node.name(), "unreachable", "-", "-");
    }
    table.print(out);
  }
}
