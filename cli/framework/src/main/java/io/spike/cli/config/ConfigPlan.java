package io.spike.cli.config;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike config plan} command. */
final class ConfigPlan extends ClusterVerb {

  ConfigPlan() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return PlanInput.addTo(Command.named("plan", "", "Show how the cluster differs from configuration files.", """
        Exits with 10 if it differs. Objects that the files omit count only with --prune.

        Example:
          spike config plan -f config/ --prune --all"""));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    PlanInput input = PlanInput.read(parsed, console);
    return client -> input.planAndPrint(client, new PlaceholderSecrets(), console).hasDrift()
        ? ExitCode.CHANGES
        : ExitCode.OK;
  }
}
