package io.spike.cli.audit;

import io.spike.api.Rotation;
import io.spike.api.SecretUse;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationWaiter;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Plans, confirms and requests the rotations of {@code rotation-debt --rotate}. */
record DebtRotation(ParsedArguments parsed, Console console, RotationWaiter waiter) {

  static final String ROTATE = "--rotate";
  private static final String DRY_RUN = "--dry-run";

  static Command addTo(Command command) {
    return addPlanFlagsTo(command
        .with(Flag.toggle(
            "rotate the secrets whose rule changes an exposed key, revoke their old credentials, and list what is left; "
                + "exits with 10 if anything is",
            ROTATE)),
        "with --rotate, print the plan and change nothing; exits with 10 if there is debt");
  }

  static Command addPlanFlagsTo(Command command, String dryRunHelp) {
    return Confirmation.addTo(RotationWaiter.addTo(command.with(Flag.toggle(dryRunHelp, DRY_RUN))));
  }

  /** Null without {@code --rotate}. */
  static @Nullable DebtRotation of(ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectDependentsWithout(ROTATE, "--wait", DRY_RUN);
    if (!parsed.has(GapAcknowledgment.ACKNOWLEDGE))
      parsed.rejectDependentsWithout(ROTATE, Confirmation.YES);
    return parsed.has(ROTATE) ? new DebtRotation(parsed, console, RotationWaiter.of(parsed)) : null;
  }

  boolean isDryRun() {
    return parsed.has(DRY_RUN);
  }

  /** Returns the exit code of the report. */
  int printPlan(SpikeClient client, List<SecretUse> debt, Format format, String emptyMessage, AuditGapCollector gaps) {
    RotationPlan plan = new RotationPlan(client, debt);
    int exitCode = rows(console, format, plan).finish(console, emptyMessage, gaps);
    printAdvice(plan);
    return exitCode;
  }

  /** Reports each secret as a notice. One that cannot be rotated does not stop the others. Returns false if a rotation left work undone. */
  boolean run(SpikeClient client, List<SecretUse> debt) throws CommandException {
    RotationPlan plan = new RotationPlan(client, debt);
    if (!confirm(plan))
      return true;
    List<Rotation> requested = new ArrayList<>();
    for (PlannedRotation each : plan.steps()) {
      try {
        Rotation rotation = each.rotation();
        if (rotation == null) {
          console.notice("did not rotate " + each.path() + ": " + plan.describe(each));
          continue;
        }
        requested.add(plan.request(rotation, console));
        if (requested.getLast().rule().target().isEmpty())
          console.notice("the rule of " + each.path() + " has no target, so nothing is revoked");
      } catch (SpikeException e) {
        console.notice("did not rotate " + each.path() + ": " + e.getMessage());
      }
    }
    printAdvice(plan);
    return waiter.await(client, requested, console) == ExitCode.OK;
  }

  private boolean confirm(RotationPlan plan) throws CommandException {
    long count = plan.steps().stream().filter(PlannedRotation::isRotation).count();
    if (count == 0 || Confirmation.isConfirmed(parsed))
      return true;
    // Standard output is for the report, and may be redirected.
    Console screen = console.withOutputOnStderr();
    rows(screen, Format.HUMAN, plan).finish(screen, "", new AuditGapCollector());
    return Confirmation.confirm(parsed, screen, "Rotate " + count + (count == 1 ? " secret?" : " secrets?"));
  }

  private static RowPrinter rows(Console output, Format format, RotationPlan plan) {
    RowPrinter rows = new RowPrinter(output.out(), format, 3, "path", "action", "detail");
    plan.steps()
        .forEach(each -> rows.printRow(each.path(), each.isRotation() ? "rotate" : "skip", plan.describe(each)));
    return rows;
  }

  private void printAdvice(RotationPlan plan) {
    if (plan.steps().stream().anyMatch(each -> each.action() == PlannedRotation.Action.NO_RULE))
      console.notice("a key from a provider or database must be replaced there, or needs a rule with a target; "
          + "a rule without one only stores random text");
  }
}
