package io.spike.cli.tree;

import io.spike.api.SecretLocation;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.cli.secret.Folders;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code spike apply} command: makes the stored secrets match a JSON file, like {@code kubectl apply}. It validates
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
  protected Command declare() {
    return Confirmation.addTo(Command.named("apply", "", "Create or update secrets from a JSON file.",
        "The file is a tree of tenants, clusters, namespaces and secrets, as 'spike export' writes it.",
        "An invalid file changes nothing. Unchanged secrets are not rewritten, so the command is safe to run again.",
        "\nExamples:\n  spike apply -f secrets.json\n  spike apply -f secrets.json --prune --dry-run")
        .with(Flag.value("FILE", "file to apply; - is standard input; required", "-f", FILE))
        .with(Flag.toggle("show what differs and change nothing; exit with 10 if anything differs", DRY_RUN))
        .with(Flag.toggle("in the clusters that the file names, soft-delete the secrets that it does not list; "
            + "an export of one namespace prunes only that namespace", PRUNE)));
  }

  @Override
  protected boolean isLongRunning(Parsed parsed) {
    return true;
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    if (!parsed.has(FILE))
      throw CommandException.usage("specify one file with -f FILE, or -f - for standard input.");
    Folders.rejectRequestId(parsed);
    String file = parsed.value(FILE, "");
    SecretTree tree = TreeReader.read(file.equals("-") ? "standard input" : file,
        TextFile.read(file, console, SecretTree.MAX_BYTES));
    return client -> {
      List<Change> plan = plan(client, tree, parsed.has(PRUNE), console);
      if (plan.isEmpty())
        console.notice("the file lists no secrets");
      if (!parsed.has(DRY_RUN))
        return isConfirmed(parsed, console, tree, plan) ? apply(client, plan, console) : ExitCode.OK;
      plan.forEach(change -> console.out().println(change.describe(true)));
      return plan.stream().anyMatch(Change::isDrift) ? ExitCode.CHANGES : ExitCode.OK;
    };
  }

  private static List<Change> plan(SpikeClient client, SecretTree tree, boolean prune, Console console)
      throws CommandException {
    List<Change> plan = new ArrayList<>();
    try (Progress progress = Progress.start(console, "comparing", "secrets", tree.secrets().size())) {
      Parallel.map(tree.secrets(), secret -> Change.plan(client, secret), change -> {
        plan.add(change);
        progress.advance(1);
      });
      if (prune)
        Parallel.map(unlisted(client, tree, console), path -> Change.prune(client, path), plan::add);
    } catch (CommandException e) {
      throw e.withDetail("Nothing was changed.");
    }
    return plan;
  }

  private static List<String> unlisted(SpikeClient client, SecretTree tree, Console console) throws CommandException {
    List<String> paths = new ArrayList<>();
    Set<String> compared = tree.secrets().stream().map(SecretTree.Secret::location)
        .flatMap(location -> Stream.of(SecretLocation.clusterFolder(location.tenant(), location.cluster()),
            namespaceFolder(location)))
        .collect(Collectors.toSet());
    Parallel.map(tree.scopes(), folder -> Map.entry(folder, Folders.live(client, folder)), listing -> {
      // To a caller who has only policies, a sealed tenant looks empty. Comparing a secret there would have failed.
      if (listing.getValue().isEmpty() && !compared.contains(listing.getKey()))
        console.notice("nothing to prune in " + listing.getKey()
            + ": no secrets that you may list were found; if you expected some, check your permissions and whether the tenant is sealed");
      paths.addAll(listing.getValue());
    });
    int found = paths.size();
    if (paths.removeIf(path -> SecretTree.locate(path).isEmpty()))
      console.notice("not pruning " + Folders.count(found - paths.size()) + " outside the hierarchy");
    paths.removeAll(tree.secrets().stream().map(secret -> secret.location().path()).collect(Collectors.toSet()));
    return paths;
  }

  /** A file that was written for some namespaces, but is not marked as partial, would empty all others. */
  private static boolean isConfirmed(Parsed parsed, Console console, SecretTree tree, List<Change> plan)
      throws CommandException {
    List<String> emptied = plan.stream().filter(change -> change.desired() == null)
        .flatMap(change -> SecretTree.locate(change.path()).stream()).filter(location -> !location.isGlobal())
        .map(TreeApply::namespaceFolder).filter(folder -> !tree.namespaces().contains(folder)).distinct().toList();
    return emptied.isEmpty() || Confirmation.warn(parsed, console,
        PRUNE + " deletes all secrets in namespaces that the file does not name: " + String.join(", ", emptied)
            + "; to keep them, add \"" + SecretTree.PARTIAL + "\": true to the cluster in the file");
  }

  private static String namespaceFolder(SecretLocation location) {
    return SecretTree.namespaceFolder(location.tenant(), location.cluster(), location.namespace());
  }

  private static int apply(SpikeClient client, List<Change> plan, Console console) throws CommandException {
    List<Change> done = new ArrayList<>();
    Consumer<Change> report = change -> {
      done.add(change);
      console.out().println(change.describe(false));
      console.out().flush();
    };
    try {
      // Prune only after all writes have succeeded, so that a renamed secret is never missing under both names.
      Parallel.map(plan.stream().filter(change -> change.desired() != null).toList(), change -> change.apply(client),
          report);
      Parallel.map(plan.stream().filter(change -> change.desired() == null).toList(), change -> change.apply(client),
          report);
    } catch (CommandException e) {
      throw e.withDetail("Stopped after " + done.stream().filter(Change::isDrift).count() + " of "
          + plan.stream().filter(Change::isDrift).count() + " changes. Run the command again to continue.");
    }
    return ExitCode.OK;
  }
}
