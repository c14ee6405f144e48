package io.spike.cli.secret;

import io.spike.api.ListKeysResponse;
import io.spike.cli.command.Console;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code spike secret copy --key}. Every destination is checked before the first write. */
record KeyCopy(ParsedArguments parsed, ReviewedVersions reviewed, Console console) {

  static final String KEY = "--key";

  private List<String> keys() {
    return parsed.values(KEY).stream().distinct().toList();
  }

  int copySecret(SpikeClient client, String source, String destination) throws CommandException {
    try (KeyCopyPlan plan = KeyCopyPlan.plan(client, source, destination, reviewed, keys())) {
      execute(client, List.of(plan));
    }
    return ExitCode.OK;
  }

  /** Reads only the secrets that have one of the keys. */
  int copyFolder(SpikeClient client, String from, String to) throws CommandException {
    FolderKeys folder = FolderKeys.list(client, from, "copying", console);
    boolean isComplete = folder.isComplete();
    if (!isComplete)
      console.notice("not copied: " + from + " may have secrets that you may not list");
    Map<String, List<String>> keysBySource = new LinkedHashMap<>();
    for (ListKeysResponse.SecretKeys secret : folder.secrets().values()) {
      List<String> found = keys().stream().filter(secret.keys()::contains).toList();
      if (!found.isEmpty())
        keysBySource.put(secret.path(), found);
      if (secret.keysHidden()) {
        console.notice("not copied: you may not see the keys of " + secret.path());
        isComplete = false;
      }
    }
    KeyCopyPlan.requireKeys(from, keys(), keysBySource.values().stream().flatMap(List::stream).toList());
    List<KeyCopyPlan> plans = new ArrayList<>();
    try {
      for (Map.Entry<String, List<String>> source : keysBySource.entrySet()) {
        plans.add(KeyCopyPlan.plan(client, source.getKey(), SecretCopy.destination("copy", source.getKey(), from, to),
            reviewed, source.getValue()));
      }
      execute(client, plans);
    } finally {
      plans.forEach(KeyCopyPlan::close);
    }
    return isComplete ? ExitCode.OK : ExitCode.INCOMPLETE;
  }

  private void execute(SpikeClient client, List<KeyCopyPlan> plans) throws CommandException {
    List<String> conflicts = plans.stream().filter(plan -> !plan.replaced().isEmpty())
        .map(plan -> plan.destination() + ": " + String.join(", ", plan.replaced())).toList();
    if (!conflicts.isEmpty() && !parsed.has(SecretCopy.OVERWRITE) && reviewed.destination().isEmpty())
      throw new CommandException(ExitCode.CONFLICT, "Nothing was changed: these keys exist with other values. Use "
          + SecretCopy.OVERWRITE + " to replace them; all other keys are kept.", conflicts);
    ManagedKeys.confirm(parsed, console, plans.stream().flatMap(plan -> plan.managedKeyWarning().stream()).toList());
    boolean isDryRun = parsed.has(FolderOperations.DRY_RUN);
    UndoAdvice undo = new UndoAdvice(client, parsed, console);
    List<String> written = new ArrayList<>();
    for (int done = 0; done < plans.size(); done++) {
      KeyCopyPlan plan = plans.get(done);
      String warning;
      try {
        warning = isDryRun || plan.changed().isEmpty() ? "" : plan.write(client);
      } catch (CommandException e) {
        undo.print(written);
        throw plans.size() > 1 ? FolderOperations.stoppedAtError(e, plan.source(), done, plans.size()) : e;
      }
      console.out().println(describe(plan, isDryRun));
      console.flush();
      reviewed.reportNewerVersion(console, plan.source(), plan.sourceMetadata());
      if (!warning.isEmpty())
        console.notice(plan.destination() + ": " + warning);
      if (!isDryRun && !plan.changed().isEmpty())
        written.add(plan.destination());
    }
    undo.print(written);
  }

  private String describe(KeyCopyPlan plan, boolean isDryRun) {
    String paths = reviewed.describeSource(plan.source()) + " -> " + plan.destination();
    if (plan.changed().isEmpty())
      return (isDryRun ? "would skip " : "skipped ") + paths + " (the keys are already identical)";
    return (isDryRun ? "would copy " : "copied ") + String.join(", ", plan.changed()) + ": " + paths
        + (plan.destinationMetadata().currentVersion() == 0 ? " (new secret)" : " (other keys kept)");
  }
}
