package io.spike.cli.tree;

import io.spike.api.secret.DeletionId;
import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.secret.FolderOperations;
import io.spike.cli.secret.ManagedKeys;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The {@code spike apply} command: makes the stored secrets match a file, like {@code kubectl apply}. It validates
 * the whole file and plans every change before the first write.
 */
public final class TreeApply extends ClusterVerb {

  private static final String FILE = "--file";
  private static final String DRY_RUN = "--dry-run";
  private static final String PRUNE = "--prune";

  public TreeApply() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("apply", "", "Create or update secrets from a JSON or YAML file.",
        "The file has the secrets of a folder, or a tree of tenants, clusters and namespaces, as 'spike export' writes it.",
        "An invalid file changes nothing. Unchanged secrets are not rewritten, so the command is safe to run again.",
        "\nExamples:\n  spike apply -f secrets.yaml\n  spike apply -f secrets.json --prune --dry-run"
            + "\n  sops decrypt secrets.enc.yaml | spike apply -f -")
        .with(Flag.value("FILE", "file to apply; - is standard input; required", "-f", FILE))
        .with(Flag.toggle("show what differs and change nothing; exit with 10 if anything differs", DRY_RUN))
        .with(Flag
            .toggle("in the folder or the clusters that the file names, soft-delete the secrets that it does not list; "
                + "an export of one namespace prunes only that namespace", PRUNE)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    if (!parsed.has(FILE))
      throw CommandException.usage("specify one file with -f FILE, or -f - for standard input.");
    FolderOperations.rejectRequestId(parsed);
    String file = parsed.value(FILE, "");
    SecretTree tree = SecretFile.read(file.equals("-") ? "standard input" : file,
        TextFile.read(file, console, SecretTree.MAX_BYTES));
    if (parsed.has(PRUNE) && tree.pruneScope().partial())
      throw CommandException
          .usage(PRUNE + " would delete the secrets that this file may have left out: it is marked as "
              + "partial. Export it as a superuser or the pilot, or remove the mark if the file is complete.");
    return client -> {
      List<PlannedSecretChange> plan = plan(client, tree, parsed.has(PRUNE), console);
      if (plan.isEmpty())
        console.notice("the file lists no secrets");
      ManagedKeys.confirm(parsed, console,
          plan.stream().flatMap(change -> ManagedKeys.warning(change.path(), change.managedKeys()).stream()).toList());
      if (!parsed.has(DRY_RUN))
        return isConfirmed(parsed, console, tree, plan) ? apply(client, plan, parsed, console) : ExitCode.OK;
      plan.forEach(change -> console.out().println(change.describe(true)));
      return plan.stream().anyMatch(PlannedSecretChange::isDrift) ? ExitCode.CHANGES : ExitCode.OK;
    };
  }

  private static List<PlannedSecretChange> plan(SpikeClient client, SecretTree tree, boolean prune, Console console)
      throws CommandException {
    List<PlannedSecretChange> plan = new ArrayList<>();
    BatchedTasks tasks = new BatchedTasks(client, console, "comparing");
    try {
      tasks.map(tree.secrets(), (batching, secret) -> PlannedSecretChange.plan(batching, secret, console), plan::add);
      if (prune)
        tasks.map(findUnlistedSecrets(client, tree, console), PlannedSecretChange::prune, plan::add);
    } catch (CommandException e) {
      throw e.withDetail("Nothing was changed.");
    }
    return plan;
  }

  private static List<String> findUnlistedSecrets(SpikeClient client, SecretTree tree, Console console)
      throws CommandException {
    List<String> paths = new ArrayList<>();
    PruneScope scope = tree.pruneScope();
    Set<String> comparedFolders = tree.paths().stream().flatMap(path -> SecretTree.enclosingFolders(path).stream())
        .collect(Collectors.toSet());
    BatchedTasks.ofFolders(client, console).map(scope.folders(),
        (batching, folder) -> Map.entry(folder, Folders.listReadableSecrets(batching, folder)),
        listing -> {
          // To a caller who has only policies, a sealed tenant looks empty. Comparing a secret there would have failed.
          if (listing.getValue().isEmpty() && !comparedFolders.contains(listing.getKey()))
            console.notice("nothing to prune in " + Folders.toName(listing.getKey())
                + ": no secrets that you may list were found; if you expected some, check your permissions and whether the tenant is sealed");
          paths
              .addAll(FolderOperations.withoutRotatorSecrets(listing.getKey(), listing.getValue(), "pruning", console));
        });
    int found = paths.size();
    if (paths.removeIf(path -> !scope.canDescribe(path)))
      console
          .notice("not pruning " + FolderOperations.formatSecretCount(found - paths.size()) + " outside the hierarchy");
    paths.removeAll(new HashSet<>(tree.paths()));
    return paths;
  }

  private static boolean isConfirmed(ParsedArguments parsed, Console console, SecretTree tree,
      List<PlannedSecretChange> plan)
      throws CommandException {
    List<PlannedSecretChange> pruned = plan.stream().filter(change -> change.desired() == null).toList();
    List<String> warnings = new ArrayList<>();
    tree.pruneScope().emptiedFoldersWarning(pruned.stream().map(PlannedSecretChange::path).toList(), tree.paths())
        .ifPresent(warnings::add);
    List<String> notExported = pruned.stream().filter(change -> change.current().version() == 0)
        .map(PlannedSecretChange::path).toList();
    if (!notExported.isEmpty())
      warnings.add(PRUNE + " deletes the older versions of secrets that an export omits, but that Go SPIKE's clients"
          + " may still read: " + String.join(", ", notExported)
          + "; to keep one, roll it back and add it to the file");
    warnings.forEach(console::notice);
    return warnings.isEmpty() || Confirmation.confirm(parsed, console, "Continue?");
  }

  private static int apply(SpikeClient client, List<PlannedSecretChange> plan, ParsedArguments parsed, Console console)
      throws CommandException {
    UndoAdvice undo = new UndoAdvice(client, parsed, console);
    DeletionId deletion = DeletionId.random();
    List<PlannedSecretChange> done = new ArrayList<>();
    Consumer<PlannedSecretChange> report = change -> {
      done.add(change);
      console.out().println(change.describe(false));
    };
    BatchedTasks tasks = new BatchedTasks(client, console, "applying");
    try (var _ = undo.printIfInterrupted(
        plan.stream().filter(PlannedSecretChange::isDrift).map(PlannedSecretChange::path).toList())) {
      // Prune only after all writes have succeeded, so that a renamed secret is never missing under both names.
      tasks.map(plan.stream().filter(change -> change.desired() != null).toList(),
          (batching, change) -> change.apply(batching, console),
          report);
      tasks.map(plan.stream().filter(change -> change.desired() == null).toList(),
          (batching, change) -> change.apply(FolderOperations.forDelete(batching, deletion), console),
          report);
    } catch (CommandException e) {
      throw e.withDetail("Stopped after " + done.stream().filter(PlannedSecretChange::isDrift).count() + " of "
          + plan.stream().filter(PlannedSecretChange::isDrift).count()
          + " changes. Run the command again to continue.");
    } finally {
      undo.print(done.stream().filter(PlannedSecretChange::isDrift).map(PlannedSecretChange::path).toList());
    }
    return ExitCode.OK;
  }
}
