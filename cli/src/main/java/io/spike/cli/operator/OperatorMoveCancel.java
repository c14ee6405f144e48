package io.spike.cli.operator;

import io.spike.api.CancelMoveRequest;
import io.spike.api.CancelMoveResponse;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;

/** The {@code spike operator move cancel} command. */
final class OperatorMoveCancel extends ClusterVerb {

  private static final String FORCE = "--force";

  OperatorMoveCancel() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("cancel", "",
        "Cancel a move, and accept writes again. Prompts for confirmation.",
        "This is refused if the backup target shows that the cluster was restored elsewhere, or is unreachable.",
        "Before you use --force, delete the new cluster: both would have the same keys and accept diverging writes.",
        "\nExample:\n  spike operator move cancel --yes")
        .with(Flag.toggle("cancel even if a new cluster may be running", FORCE)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    boolean force = parsed.has(FORCE);
    return client -> {
      if (!Confirmation.confirm(parsed, console, force
          ? "Accept writes again, even if a new cluster accepts them too?"
          : "Cancel the move, and accept writes again?"))
        return ExitCode.OK;
      CancelMoveResponse canceled = client.call(OperatorEndpoints.CANCEL_MOVE, new CancelMoveRequest(force));
      canceled.warnings().forEach(console::notice);
      console.out()
          .println(canceled.wasFrozen()
              ? "The move is canceled, and the cluster accepts writes."
              : "The cluster is not frozen.");
      return ExitCode.OK;
    };
  }
}
