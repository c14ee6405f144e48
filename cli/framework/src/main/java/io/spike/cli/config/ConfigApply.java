package io.spike.cli.config;

import io.spike.api.text.Printable;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.config.file.LocalSecrets;
import io.spike.cli.config.plan.Applier;
import io.spike.cli.config.plan.Plan;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike config apply} command. */
final class ConfigApply extends ClusterVerb {

  private static final String ALLOW_DATA_LOSS = "--allow-data-loss";

  ConfigApply() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    Command command = PlanInput.addTo(Command.named("apply", "", "Make the cluster match configuration files.", """
        Prints the plan first, and asks before it removes anything. After a failure, run it again to continue.

        Example:
          spike config apply -f config/ --prune --tenant acme"""))
        .with(Flag.toggle("confirm audit settings that delete records or cannot be undone; --yes does not",
            ALLOW_DATA_LOSS));
    return Confirmation.addTo(LocalSecrets.addTo(command));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    PlanInput input = PlanInput.read(parsed, console);
    return client -> {
      Plan plan = input.planAndPrint(client, new LocalSecrets(parsed, console), console);
      if (plan.isIrreversible() && !parsed.has(ALLOW_DATA_LOSS)
          && !Confirmation.confirmByTyping(parsed, console, "Type 'delete' to make the irreversible changes", "delete"))
        throw CommandException.usage(
            "nothing was changed: the plan has irreversible changes; confirm them with " + ALLOW_DATA_LOSS + ".");
      String risks = !plan.breaksClients()
          ? "removals"
          : plan.removes() ? "removals and breaking changes" : "breaking changes";
      if ((plan.removes() || plan.breaksClients())
          && !Confirmation.confirm(parsed, console, "Apply this plan, with its " + risks + "?"))
        return ExitCode.CHANGES;
      try (Progress progress = Progress.start(console, "applying", "changes", plan.steps().size())) {
        Applier.apply(plan, change -> {
          console.out().println(Printable.line(change.object().title()) + switch (change.action()) {
            case CREATE -> " created";
            case UPDATE -> " updated";
            case REMOVE -> " removed";
          });
          progress.advance(1);
        });
      }
      return ExitCode.OK;
    };
  }
}
