package io.spike.cli.operator;

import io.spike.api.EmptyRequest;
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
            + "It runs 'spike operator upgrade check' first, and stops at any finding that is not advisory."
            + "\n\nExample:"
            + "\n  spike operator upgrade finalize --yes")
        .with(Flag.toggle("finalize despite the check's findings", FORCE)));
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
      int checked = OperatorUpgradeCheck.exitCode(OperatorUpgradeCheck.check(client, console, Format.HUMAN).stream()
          .filter(finding -> !finding.advisory()).toList());
      if (checked != ExitCode.OK && !parsed.has(FORCE))
        throw new CommandException(checked, "Not finalized. Resolve the findings, or accept them with " + FORCE + ".");
      if (Confirmation.confirm(parsed, console, "Raise the feature level from " + status.featureLevel() + " to "
          + status.targetLevel() + "? You cannot roll back afterwards.")) {
        UpgradeStatus after = client.call(OperatorEndpoints.UPGRADE_FINALIZE, new EmptyRequest());
        console.out().println("The cluster is at feature level " + after.featureLevel() + ".");
      }
      return ExitCode.OK;
    };
  }
}
