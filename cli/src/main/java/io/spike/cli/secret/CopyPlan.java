package io.spike.cli.secret;

import io.spike.api.CopyPlanRequest;
import io.spike.api.CopyPlanResponse;
import io.spike.api.CopyStep;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.List;

/** Fetches the server's plan for copies or moves. */
final class CopyPlan {

  private CopyPlan() {}

  /** One step for each copy. Throws if any is impossible. */
  static List<CopyStep> fetch(SpikeClient client, Console console, List<CopyPlanRequest.Copy> copies, boolean isMove,
      boolean isValuesOnly) throws CommandException {
    List<CopyStep> steps = new ArrayList<>();
    try (Progress progress = Progress.start(console, "planning", "secrets", copies.size())) {
      while (steps.size() < copies.size()) {
        int end = Math.min(copies.size(), steps.size() + CopyPlanRequest.MAX_COPIES);
        CopyPlanResponse page = client.call(SecretEndpoints.PLAN_COPY,
            new CopyPlanRequest(copies.subList(steps.size(), end), isMove, isValuesOnly));
        CopyPlanResponse.Refusal refusal = page.refusal();
        if (refusal != null)
          throw new CommandException(exitCode(refusal.kind()), "Nothing was changed: " + refusal.message()
              + (refusal.kind() == CopyPlanResponse.Kind.DENIED ? "" : "."));
        steps.addAll(page.steps());
        progress.advance(page.steps().size());
      }
    }
    return steps;
  }

  private static int exitCode(CopyPlanResponse.Kind kind) {
    return switch (kind) {
      case INVALID -> ExitCode.USAGE;
      case DENIED -> ExitCode.DENIED;
      case NOT_FOUND -> ExitCode.NOT_FOUND;
      case CONFLICT -> ExitCode.CONFLICT;
    };
  }

  /** Confirms changes to managed keys. A dry run also reports what the caller would be denied. */
  static void review(List<CopyStep> steps, ParsedArguments parsed, Console console) throws CommandException {
    if (parsed.has(FolderOperations.DRY_RUN))
      steps.stream().map(CopyStep::missingPermission).filter(text -> !text.isEmpty()).forEach(console::notice);
    ManagedKeys.confirm(parsed, console, steps.stream()
        .flatMap(step -> ManagedKeys.warning(step.destination().path(), step.keys().managed()).stream()).toList());
  }
}
