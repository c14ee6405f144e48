package io.spike.cli.audit;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.RotationPlanStep;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationWaiter;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The {@code spike incident rotate} command. */
final class IncidentRotate extends ClusterVerb {

  /** Through these, the subject could read the new values. */
  private static final Set<String> ACCESS = Set.of("login", "svid", "secret-ids", "tokens");

  IncidentRotate() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return RotatedCopies.addTo(DebtRotation.addPlanFlagsTo(Command.named("rotate", "<id>",
        "Rotate an incident's exposed secrets that have a rule, and revoke their old credentials.",
        "It takes over the derived keys whose author has lost access, and names the copies that stop working.",
        "It prints its plan and prompts first. Without --yes, it afterwards offers to update those copies.",
        "It then shows what is left, and exits with 10 if a secret is still exposed."),
        "print the plan and change nothing; exits with 10 if a secret is exposed"));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String id = parsed.arguments(1, 1).getFirst();
    parsed.rejectDependentsWithout(RotatedCopies.REPLACE_COPIES, PlaceSelection.PLACE);
    DebtRotation rotation = new DebtRotation(parsed, console, RotationWaiter.of(parsed));
    return client -> {
      IncidentCalls calls = new IncidentCalls(client, console);
      IncidentCalls.Scan scan = calls.get(id);
      scan.items().stream().filter(item -> ACCESS.contains(item.kind()) && item.state() != State.RESOLVED)
          .forEach(item -> console.notice("warning: " + item.kind() + " " + item.name()
              + " is not resolved; a new value that the subject reads with it is exposed again"));
      RotatedCopies copies = new RotatedCopies(calls, id, parsed);
      copies.requireValidSelection(scan);
      boolean isDone = true;
      Stream<RotationPlanStep> plan = DebtRotation.plan(client, List.of(), rows(scan).toList());
      if (rotation.isDryRun()) {
        rotation.printPlan(plan, Format.HUMAN, "no secret is exposed", new AuditGapCollector());
        copies.offer(scan, true);
      } else {
        isDone = rotation.run(client, plan);
        scan = calls.get(id);
        if (copies.offer(scan, false))
          scan = calls.get(id);
        new IncidentPrinter(console, Format.HUMAN).print(scan, false);
      }
      return isDone && rows(scan).noneMatch(row -> row.state() == State.EXPOSED) ? ExitCode.OK : ExitCode.CHANGES;
    };
  }

  /** Those that lead to secrets. */
  private static Stream<IncidentItem> rows(IncidentCalls.Scan scan) {
    return Stream.concat(scan.items().stream().filter(IncidentItem::isSecret),
        scan.response().credentials().stream().filter(row -> !row.places().isEmpty()));
  }
}
