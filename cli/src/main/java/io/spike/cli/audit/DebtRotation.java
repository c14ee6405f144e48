package io.spike.cli.audit;

import io.spike.api.IncidentItem;
import io.spike.api.Rotation;
import io.spike.api.RotationPlanRequest;
import io.spike.api.RotationPlanResponse;
import io.spike.api.RotationPlanStep;
import io.spike.api.SecretUse;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.RotationText;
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
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows, confirms and carries out the server's rotation plan. */
record DebtRotation(ParsedArguments parsed, Console console, RotationWaiter waiter) {

  static final String ROTATE = "--rotate";
  private static final String DRY_RUN = "--dry-run";
  /** Keeps a request within the size limit. */
  private static final int MAX_ROWS = 1000;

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

  /** Requests each page when it is needed, so that without a prompt no revocation waits for the searches of later ones. */
  static Stream<RotationPlanStep> plan(SpikeClient client, List<SecretUse> debt, List<IncidentItem> items) {
    return Stream.concat(
        debt.stream().sorted(Comparator.comparing(SecretUse::path)).gather(Gatherers.windowFixed(MAX_ROWS))
            .map(rows -> new RotationPlanRequest(rows, List.of(), "")),
        items.stream().filter(item -> item.state() == IncidentItem.State.EXPOSED)
            .gather(Gatherers.windowFixed(MAX_ROWS)).map(rows -> new RotationPlanRequest(List.of(), rows, "")))
        .mapMulti((request, steps) -> {
          String after = "";
          do {
            RotationPlanResponse page = client.call(RotationEndpoints.PLAN_ROTATIONS,
                new RotationPlanRequest(request.uses(), request.items(), after));
            page.steps().forEach(steps);
            after = page.next();
          } while (!after.isEmpty());
        });
  }

  /** Returns the exit code of the report. */
  int printPlan(Stream<RotationPlanStep> steps, Format format, String emptyMessage, AuditGapCollector gaps) {
    List<RotationPlanStep> plan = steps.toList();
    int exitCode = rows(console, format, plan).finish(console, emptyMessage, gaps);
    printAdvice(plan);
    return exitCode;
  }

  /** Reports each secret as a notice. One that cannot be rotated does not stop the others. Returns false if a rotation left work undone. */
  boolean run(SpikeClient client, Stream<RotationPlanStep> steps) throws CommandException {
    List<RotationPlanStep> reviewed = Confirmation.isConfirmed(parsed) ? null : steps.toList();
    if (reviewed != null && !confirm(reviewed))
      return true;
    List<RotationPlanStep> done = new ArrayList<>();
    // Two requests of a long plan can name the same secret.
    Map<String, Rotation> requested = new LinkedHashMap<>();
    (reviewed == null ? steps : reviewed.stream()).filter(step -> !requested.containsKey(step.path())).forEach(step -> {
      done.add(step);
      request(client, step).ifPresent(rotation -> requested.put(step.path(), rotation));
    });
    printAdvice(done);
    return waiter.await(client, List.copyOf(requested.values()), console) == ExitCode.OK;
  }

  private Optional<Rotation> request(SpikeClient client, RotationPlanStep step) {
    String failure = step.detail();
    if (step.rule() != null) {
      takeOver(client, step);
      RotationText.warnOfRevocation(console, step.path(), step.effects());
      try {
        Rotation requested = client.rotations().rotate(step.path(), true);
        if (requested.rule().target().isEmpty())
          console.notice("the rule of " + step.path() + " has no target, so nothing is revoked");
        return Optional.of(requested);
      } catch (SpikeException e) {
        failure = e.getMessage();
      }
    }
    console.notice("did not rotate " + step.path() + ": " + failure);
    return Optional.empty();
  }

  /** A failure must not prevent the revocation. */
  private void takeOver(SpikeClient client, RotationPlanStep step) {
    if (step.takeover() == null)
      return;
    String failure = "its rule has changed since the plan";
    try {
      if (client.rotations().get(step.path()).filter(now -> now.rule().equals(step.rule())).isPresent()) {
        client.rotations().set(new SetRotationRequest(step.path(), step.takeover(), false));
        step.takenOver().forEach(key -> console.notice("took over the derived key " + key));
        return;
      }
    } catch (SpikeException e) {
      failure = e.getMessage();
    }
    console.notice("did not take over the derived keys of " + step.path() + ": " + failure);
    RotationText.warnOfRevocation(console, step.path(),
        step.takenOver().stream().map(key -> "breaks the derived key " + key).toList());
  }

  private boolean confirm(List<RotationPlanStep> plan) throws CommandException {
    long count = plan.stream().filter(step -> step.rule() != null).count();
    if (count == 0)
      return true;
    // Standard output is for the report, and may be redirected.
    Console screen = console.withOutputOnStderr();
    rows(screen, Format.HUMAN, plan).finish(screen, "", new AuditGapCollector());
    return Confirmation.confirm(parsed, screen, "Rotate " + count + (count == 1 ? " secret?" : " secrets?"));
  }

  private static RowPrinter rows(Console output, Format format, List<RotationPlanStep> plan) {
    RowPrinter rows = new RowPrinter(output.out(), format, 3, "path", "action", "detail");
    plan.forEach(step -> rows.printRow(step.path(), step.rule() == null ? "skip" : "rotate", step.detail()));
    return rows;
  }

  private void printAdvice(List<RotationPlanStep> plan) {
    if (plan.stream().anyMatch(RotationPlanStep::unmanaged))
      console.notice("a key from a provider or database must be replaced there, or needs a rule with a target; "
          + "a rule without one only stores random text");
  }
}
