package io.spike.cli.config;

import io.spike.api.AsOf;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.config.file.ConfigWriter;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.config.plan.Exporter;
import io.spike.cli.config.plan.Selection;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/** The {@code spike config export} command. */
final class ConfigExport extends ClusterVerb {

  private static final String OUTPUT = "--output";
  private static final String FORMAT = "--format";
  private static final String AS_OF = "--as-of";

  ConfigExport() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return SelectionFlags
        .addTo(Command.named("export", "", "Write the cluster's configuration, without any secret.", """
            Exports everything that you administer, unless you select a part. Fails if any of it cannot be read.

            Example:
              spike config export --tenant acme -o config/acme.yaml"""))
        .with(Flag.value("MOMENT",
            "with --kind Policy, export the policies as of a log position, a time or a time ago (2h)", AS_OF))
        .with(Flag.value("FILE", "write to this file instead of standard output", "-o", OUTPUT))
        .with(Flag.value("FORMAT", "yaml or json; the default is yaml, or json for a file named *.json", FORMAT));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    Selection selection = SelectionFlags.read(parsed);
    String file = parsed.value(OUTPUT, "");
    String format = parsed.value(FORMAT, file.endsWith(".json") ? "json" : "yaml");
    if (!format.matches("yaml|json"))
      throw CommandException.usage(FORMAT + " must be yaml or json.");
    AsOf asOf = parsed.has(AS_OF) ? ReadArguments.parseAsOf(parsed, AS_OF) : null;
    if (asOf != null && (!selection.kinds().equals(Set.of(Kinds.POLICY, Kinds.GRANT)) || selection.tenants().isEmpty()))
      throw CommandException.usage(AS_OF + " requires --kind Policy, and --tenant or --system. For an issuer, use "
          + "'spike auth issuer get --as-of'; 'spike audit diff' lists other changes.");
    return client -> {
      Cluster cluster = Cluster.open(client, new PlaceholderSecrets());
      Configuration configuration = Exporter.export(asOf == null ? cluster : cluster.withAsOf(asOf), selection,
          console);
      if (configuration.objects().isEmpty())
        throw new CommandException(ExitCode.NOT_FOUND,
            "Nothing was exported: nothing is configured in the selected tenants and kinds.");
      String text = format.equals("json") ? ConfigWriter.json(configuration) : ConfigWriter.yaml(configuration);
      OutputTarget.writeExport(file, console, text.getBytes(StandardCharsets.UTF_8));
      return ExitCode.OK;
    };
  }
}
