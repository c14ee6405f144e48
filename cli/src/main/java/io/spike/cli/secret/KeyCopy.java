package io.spike.cli.secret;

import io.spike.api.CopyPlanRequest;
import io.spike.api.CopyStep;
import io.spike.api.ListKeysResponse;
import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.Console;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** {@code spike secret copy --key}. Every destination is checked before the first write. */
record KeyCopy(ParsedArguments parsed, ReviewedVersions reviewed, Console console) {

  static final String KEY = "--key";

  private List<String> keys() {
    return parsed.values(KEY).stream().distinct().toList();
  }

  int copySecret(SpikeClient client, String source, String destination) throws CommandException {
    execute(client, List.of(reviewed.toCopy(source, destination, keys())));
    return ExitCode.OK;
  }

  /** Reads only the secrets that have one of the keys. */
  int copyFolder(SpikeClient client, String from, String to) throws CommandException {
    FolderKeys folder = FolderKeys.list(client, from, "copying", console);
    boolean isComplete = folder.isComplete();
    if (!isComplete)
      console.notice("not copied: " + from + " may have secrets that you may not list");
    List<CopyPlanRequest.Copy> copies = new ArrayList<>();
    for (ListKeysResponse.SecretKeys secret : folder.secrets().values()) {
      List<String> found = keys().stream().filter(secret.keys()::contains).toList();
      if (!found.isEmpty())
        copies.add(reviewed.toCopy(secret.path(), SecretCopy.destination("copy", secret.path(), from, to), found));
      if (secret.keysHidden()) {
        console.notice("not copied: you may not see the keys of " + secret.path());
        isComplete = false;
      }
    }
    requireNoneMissing(from,
        DroppedKeys.between(keys(), copies.stream().flatMap(copy -> copy.keys().stream()).toList()));
    execute(client, copies);
    return isComplete ? ExitCode.OK : ExitCode.INCOMPLETE;
  }

  /** @param source a secret or a folder */
  private static void requireNoneMissing(String source, List<String> missing) throws CommandException {
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND,
          "Nothing was changed: these keys were not found in " + source + ": "
          // The user may have written key=value, as for a put.
              + missing.stream().map(key -> key.replaceFirst("(?s)=.*", "=...")).collect(Collectors.joining(", "))
              + ". Names are case-sensitive; repeat " + KEY + " for each.");
  }

  private void execute(SpikeClient client, List<CopyPlanRequest.Copy> copies) throws CommandException {
    List<CopyStep> steps = CopyPlan.fetch(client, console, copies, false, true);
    for (CopyStep step : steps) {
      requireNoneMissing(reviewed.describeSource(step.source().path()), step.keys().missing());
    }
    List<String> conflicts = steps.stream().filter(CopyStep::overwrites)
        .map(step -> step.destination().path() + ": " + String.join(", ", step.keys().replaced())).toList();
    if (!conflicts.isEmpty() && !parsed.has(SecretCopy.OVERWRITE) && reviewed.destination().isEmpty())
      throw new CommandException(ExitCode.CONFLICT, "Nothing was changed: these keys exist with other values. Use "
          + SecretCopy.OVERWRITE + " to replace them; all other keys are kept.", conflicts);
    CopyPlan.review(steps, parsed, console);
    boolean isDryRun = parsed.has(FolderOperations.DRY_RUN);
    UndoAdvice undo = new UndoAdvice(client, parsed, console);
    List<CopyStep> done = new ArrayList<>();
    try (var _ = undo.printIfInterrupted(changedPaths(steps, isDryRun))) {
      new BatchedTasks(client, console, "copying").map(steps, (batching, step) -> {
        if (!isDryRun && step.write() != null)
          new CopyRun(batching, step).copy(console);
        return step;
      }, step -> {
        done.add(step);
        console.out().println(describe(step, isDryRun));
        console.out().flush();
        reviewed.reportNewerVersion(console, step.source());
      });
    } catch (CommandException e) {
      throw steps.size() > 1 ? FolderOperations.stoppedError(e, done.size(), steps.size()) : e;
    } finally {
      undo.print(changedPaths(done, isDryRun));
    }
  }

  private static List<String> changedPaths(List<CopyStep> steps, boolean isDryRun) {
    return steps.stream().filter(step -> !isDryRun && step.write() != null).map(step -> step.destination().path())
        .toList();
  }

  private String describe(CopyStep step, boolean isDryRun) {
    String paths = reviewed.describeSource(step.source().path()) + " -> " + step.destination().path();
    if (step.write() == null)
      return (isDryRun ? "would skip " : "skipped ") + paths + " (the keys are already identical)";
    return (isDryRun ? "would copy " : "copied ") + String.join(", ", step.keys().copied()) + ": " + paths
        + (step.destination().version() == 0 ? " (new secret)" : " (other keys kept)");
  }
}
