package io.spike.cli.config;

import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.config.file.ConfigReader;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.config.model.SecretSource;
import io.spike.cli.config.plan.Plan;
import io.spike.cli.config.plan.PlanPrinter;
import io.spike.cli.config.plan.Planner;
import io.spike.cli.config.plan.Selection;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;

/** The input that {@code config plan} and {@code config apply} share. */
record PlanInput(Configuration desired, Selection selection, boolean prune) {

  private static final String FILE = "--file";
  private static final String PRUNE = "--prune";
  private static final String ALL = "--all";

  static Command addTo(Command command) {
    return SelectionFlags
        .addTo(command.with(Flag
            .value("FILE", "YAML or JSON file, or a directory of them; - for standard input; repeatable", "-f", FILE)
            .repeatable()))
        .with(Flag.toggle("select everything that you administer (the default without --prune)", ALL))
        .with(Flag.toggle("remove the selected objects that the files omit; needs --tenant, --system or --all", PRUNE));
  }

  static PlanInput read(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    if (!parsed.has(FILE))
      throw CommandException.usage(FILE + " is required.");
    parsed.rejectTogether(FILE, GlobalOptions.REQUEST_ID);
    parsed.rejectTogether(ALL, SelectionFlags.TENANT, SelectionFlags.SYSTEM);
    Selection selection = SelectionFlags.read(parsed);
    if (parsed.has(PRUNE) && selection.tenants().isEmpty() && !parsed.has(ALL))
      throw CommandException.usage(PRUNE + " needs a scope; add --tenant NAME, --system or --all.");
    return new PlanInput(ConfigReader.read(parsed.values(FILE), console), selection, parsed.has(PRUNE));
  }

  Plan planAndPrint(SpikeClient client, SecretSource secrets, Console console) throws CommandException {
    Plan plan = Planner.plan(Cluster.open(client, secrets), desired, selection, prune, console);
    PlanPrinter.print(plan, console);
    return plan;
  }
}
