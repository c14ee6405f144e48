package io.spike.cli.operator;

import io.spike.api.UpgradeFinalizeRequest;
import io.spike.api.UpgradeFinding;
import io.spike.api.UpgradeStatus;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;

/** The {@code spike operator upgrade finalize} command. */
final class OperatorUpgradeFinalize extends ClusterVerb {

  private static final String FORCE = "--force";

  OperatorUpgradeFinalize() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("finalize", "",
        "Raise the feature level of a held upgrade. Prompts for confirmation.",
        "This enables the new version's features, and cannot be undone: earlier releases then refuse to start.\n"
            + "It runs 'spike operator upgrade check' first, and stops at an unsafe system setting."
            + "\n\nExample:"
            + "\n  spike operator upgrade finalize --yes")
        .with(Flag.toggle("accept what the check describes for each unsafe system setting", FORCE)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    return client -> {
      UpgradeStatus status = OperatorUpgradeStatus.fetch(client);
      if (status.state().equals(UpgradeStatus.FINALIZED)) {
        console.out().println("The cluster is already at feature level " + status.featureLevel() + ".");
        return ExitCode.OK;
      }
      if (status.state().equals(UpgradeStatus.IN_PROGRESS))
        throw new CommandException(ExitCode.CONFLICT,
            "Not finalized: " + status.summary() + ". Every member must run the new version first.");
      if (OperatorUpgradeCheck.check(client, status, console, Format.HUMAN).stream().anyMatch(UpgradeFinding::holds)
          && !parsed.has(FORCE))
        throw new CommandException(ExitCode.CHANGES,
            "Not finalized. Repair the settings that hold the upgrade, or accept what each finding describes with "
                + FORCE + ".");
      if (Confirmation.confirm(parsed, console, "Raise the feature level from " + status.featureLevel() + " to "
          + status.targetLevel() + "? You cannot roll back afterwards.")) {
        UpgradeStatus after = client.call(OperatorEndpoints.UPGRADE_FINALIZE,
            new UpgradeFinalizeRequest(parsed.has(FORCE), status.targetLevel()));
        console.out().println("The cluster is at feature level " + after.featureLevel() + ".");
      }
      return ExitCode.OK;
    };
  }
}
