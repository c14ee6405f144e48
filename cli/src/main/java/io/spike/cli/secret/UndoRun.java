package io.spike.cli.secret;

import io.spike.api.RemoveVersionsRequest;
import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoStep;
import io.spike.api.UndoStep.Status;
import io.spike.api.access.EscapedIds;
import io.spike.api.secret.DeletionId;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Previews an {@link UndoPlan}, prompts, and carries it out.
 *
 * @param overwriteAdvice how to undo a change to a secret that was changed again
 */
record UndoRun(SpikeClient client, ParsedArguments parsed, Console console, String overwriteAdvice) {

  static Command addDryRun(Command command) {
    return command
        .with(Flag.toggle("with -r, show the preview and change nothing; exit with 10 if anything can be undone",
            FolderOperations.DRY_RUN));
  }

  /** @param prefixes with {@code selection}, what the plan was fetched for */
  int run(UndoPlan plan, List<String> prefixes, UndoPlanRequest selection) throws CommandException {
    UndoPlan open = plan.filter(step -> step.status() != Status.DONE);
    preview(open);
    List<UndoStep> ready = open.steps(Status.READY);
    int undone = 0;
    if (!ready.isEmpty()) {
      if (parsed.has(FolderOperations.DRY_RUN))
        return ExitCode.CHANGES;
      if (!Confirmation.confirm(parsed, console,
          "Undo the changes to " + FolderOperations.formatSecretCount(ready.size()) + "?"))
        return ExitCode.OK;
      undone = applyAll(keepUnchanged(ready, prefixes, selection));
      console.out().println("Undid the changes to " + undone + " of "
          + FolderOperations.formatSecretCount(open.steps().size()) + ".");
      // Undoing a creation restores nothing.
      Set<String> restored = ready.stream()
          .filter(step -> step.write() != 0 || !step.undelete().isEmpty() || !step.delete().contains(1L))
          .map(UndoStep::path)
          .collect(Collectors.toSet());
      if (!restored.isEmpty())
        ExposureWarnings.ofRestoredSecrets(client, console, restored).forEach(console::notice);
    }
    return undone == open.steps().size() && plan.unchecked().isEmpty() ? ExitCode.OK : ExitCode.CONFLICT;
  }

  private void preview(UndoPlan plan) {
    Table table = new Table("SECRET", "CHANGED", "BY", "UNDO");
    plan.steps().forEach(
        step -> table.row(step.path(), step.time().toString(), EscapedIds.toReadable(step.actor()), describe(step)));
    if (!plan.steps().isEmpty())
      table.print(console.out());
    else if (plan.unchecked().isEmpty())
      console.out().println("Nothing to undo.");
    List<UndoStep> forPilot = plan.steps(Status.NEEDS_PILOT);
    if (!forPilot.isEmpty())
      console.out().println("The tenant's pilot or a superuser can run:");
    forPilot.forEach(step -> console.out().println("  spike tenant restore " + ShellWord.of(step.path())
        + (step.path().contains("/") ? "" : " --secret") + " --as-of " + step.before()));
    if (!plan.steps(Status.CHANGED_AGAIN).isEmpty())
      console.notice("secrets that were changed again are kept; " + overwriteAdvice);
    plan.steps(Status.READY).stream().filter(step -> !step.message().isEmpty())
        .forEach(step -> console.notice(step.path() + ": " + step.message()));
    plan.warnings().forEach(console::notice);
    plan.unchecked().forEach(path -> console.notice(path + ": not checked, because you cannot read its metadata"));
  }

  private static String describe(UndoStep step) {
    if (step.status() != Status.READY)
      return (step.status() == Status.NEEDS_PILOT ? "needs a pilot: " : "skip: ") + step.message();
    return Stream
        .of(describe("undelete", step.undelete()),
            step.write() == 0 ? "" : "write the values of version " + step.write(),
            describe("delete", step.delete()))
        .filter(text -> !text.isEmpty()).collect(Collectors.joining(", then "));
  }

  private static String describe(String action, List<Long> versions) {
    return versions.isEmpty()
        ? ""
        : action + (versions.size() == 1 ? " version " : " versions ")
            + versions.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  /** Check-and-set cannot tell that a secret was undeleted and deleted again while the prompt was open. */
  private List<UndoStep> keepUnchanged(List<UndoStep> steps, List<String> prefixes, UndoPlanRequest selection)
      throws CommandException {
    if (parsed.has(Confirmation.YES) || steps.stream().allMatch(step -> step.undelete().isEmpty()))
      return steps;
    Set<UndoStep> current = Set.copyOf(UndoPlan.fetch(client, console, prefixes, selection).steps());
    steps.stream().filter(step -> !current.contains(step))
        .forEach(step -> console.notice("skipping " + step.path() + ": it has changed since the preview"));
    return steps.stream().filter(current::contains).toList();
  }

  /** Returns how many steps were applied. */
  private int applyAll(List<UndoStep> steps) throws CommandException {
    DeletionId deletion = DeletionId.random();
    List<UndoStep> done = new ArrayList<>();
    try {
      // Delete last, so that a moved secret is never missing under both names.
      for (boolean deletes : List.of(false, true)) {
        new BatchedTasks(client, console, "undoing").map(
            steps.stream().filter(step -> step.delete().isEmpty() != deletes).toList(),
            (batching, step) -> applyOrSkip(batching, step, deletion), applied -> applied.ifPresent(done::add));
      }
    } catch (CommandException e) {
      throw FolderOperations.stoppedError(e, done.size(), steps.size());
    }
    return done.size();
  }

  /** Empty if the step is skipped. */
  private Optional<UndoStep> applyOrSkip(SpikeClient batching, UndoStep step, DeletionId deletion)
      throws CommandException {
    try {
      apply(batching, step, deletion);
      return Optional.of(step);
    } catch (SpikeException e) {
      // A rejection of one secret must not keep every run from reaching the others.
      if (e.outcomeUnknown() || !Set
          .of(SpikeException.Kind.CONFLICT, SpikeException.Kind.NOT_FOUND, SpikeException.Kind.INVALID)
          .contains(e.kind()))
        throw FolderOperations.writeError(e, step.path(),
            "The change to " + step.path()
                + (e.outcomeUnknown() ? " may have been undone." : " was not fully undone."));
      console.notice("skipping " + step.path() + ": "
          + (e.kind() == SpikeException.Kind.INVALID ? e.getMessage() : "it has changed since the preview"));
      return Optional.empty();
    }
  }

  private static void apply(SpikeClient client, UndoStep step, DeletionId deletion) {
    long current = step.current();
    if (!step.undelete().isEmpty()) {
      client.undelete(new RemoveVersionsRequest(step.path(), step.undelete(), false, OptionalLong.of(current)));
      // The response's version could already be another client's write.
      current = Math.max(current, step.undelete().getLast());
    }
    if (step.write() != 0) {
      try (TypedSecret earlier = new TypedSecret(step.path(), client.readJson(step.path(), step.write()))) {
        earlier.writeTo(client, step.path(), current);
      }
    }
    if (!step.delete().isEmpty())
      FolderOperations.forDelete(client, deletion)
          .delete(new RemoveVersionsRequest(step.path(), step.delete(), false, OptionalLong.of(current)));
  }
}
