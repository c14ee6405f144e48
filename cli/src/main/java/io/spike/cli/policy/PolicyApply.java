package io.spike.cli.policy;

import io.spike.api.PutPolicyRequest;
import io.spike.cli.audit.AuditGapCollector;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.config.kind.PolicyKind;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code spike policy apply}: makes the active policies match flags or files. */
public final class PolicyApply extends ClusterVerb {

  private static final String FILE = "--file";
  private static final String DRY_RUN = "--dry-run";
  private static final String PRUNE = "--prune";
  private static final String SIMULATE = "--simulate";

  public PolicyApply() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    Command command = PolicyArguments.addTo(Command.named("apply", "",
        "Create or update policies.",
        "Define one policy with --name, --spiffe-id-pattern, --path-pattern and --permissions, or several in YAML or",
        "JSON files, with the fields name, spiffeidPattern, pathPattern and permissions for each policy.",
        "A policy can also have excludePatterns; removing one prompts for confirmation. Unchanged policies are not rewritten.",
        "The JSON and YAML output of 'policy get' and 'policy list' is valid input; -f - reads standard input."
            + "\n\nExamples:" + "\n  spike policy apply -f shop-db.yaml"
            + "\n  spike policy apply -f policies/ --prune --dry-run")
        .with(
            Flag.value("FILE", "policy file, or directory of .yaml, .yml and .json files; repeatable", "-f", FILE)
                .repeatable())
        .with(Flag.toggle("show the changes without applying them", DRY_RUN))
        .with(Flag.toggle("show who would gain or lose access, based on the last 30 days, and prompt before applying",
            SIMULATE))
        .with(Flag.toggle("delete all policies that are not in the files; prompts for confirmation", PRUNE)));
    return Confirmation.addTo(PolicyArguments.addTenant(command));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    boolean files = parsed.has(FILE);
    if (files && PolicyArguments.hasAny(parsed))
      throw CommandException.usage(FILE + " cannot be used with flags that define a policy.");
    if (files && parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException
          .usage(GlobalOptions.REQUEST_ID + " cannot be used with " + FILE + ", which is already safe to retry.");
    parsed.rejectDependentsWithout(FILE, PRUNE);
    SortedMap<String, PutPolicyRequest> desired = new TreeMap<>();
    if (files) {
      desired.putAll(PolicyFiles.read(console, parsed.values(FILE)));
    } else {
      PutPolicyRequest policy = PolicyArguments.policy(parsed);
      desired.put(policy.name(), policy);
    }
    return client -> apply(client, parsed, console, desired);
  }

  private static int apply(SpikeClient client, ParsedArguments parsed, Console console,
      SortedMap<String, PutPolicyRequest> desired) throws CommandException {
    PolicyArguments.requireTenant(parsed, client);
    PolicyWarnings.check(client, List.copyOf(desired.values()), console);
    List<ObjectChange> changes = PolicyKind.compareOwn(client, desired.values(), parsed.has(PRUNE));
    List<ObjectChange> deletions = changes.stream().filter(change -> !desired.containsKey(change.name())).toList();
    AuditGapCollector gaps = new AuditGapCollector();
    if (parsed.has(DRY_RUN)) {
      writeOrPrint(client, console, desired.keySet(), changes, true);
      deletions.forEach(deletion -> print(console.out(), deletion));
      if (parsed.has(SIMULATE))
        simulate(client, parsed, console, desired.values(), deletions, gaps);
      return gaps.isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
    }
    if (parsed.has(SIMULATE) && simulate(client, parsed, console, desired.values(), deletions, gaps) != ExitCode.OK
        && !Confirmation.confirm(parsed, console, "Apply anyway?"))
      return ExitCode.OK;
    if (printRemovedExclusions(console, changes) && !Confirmation.confirm(parsed, console, "Continue?"))
      return ExitCode.OK;
    deletions.forEach(deletion -> print(console.out(), deletion));
    if (!deletions.isEmpty() && !Confirmation.confirm(parsed, console, "Delete " + deletions.size()
        + (deletions.size() == 1 ? " policy that is not in the files?" : " policies that are not in the files?")))
      return ExitCode.OK;
    // Writes come before deletions, so that renaming a policy does not interrupt access.
    writeOrPrint(client, console, desired.keySet(), changes, false);
    for (ObjectChange deletion : deletions) {
      PolicyKind.writeOwn(client, deletion);
      console.out().println("Policy '" + deletion.name() + "' deleted");
    }
    return ExitCode.OK;
  }

  /** Returns whether a policy that stays loses an exclusion, which needs a confirmation. */
  private static boolean printRemovedExclusions(Console console, List<ObjectChange> changes) {
    List<String> removals = changes.stream().filter(change -> change.action() != ObjectChange.Action.REMOVE)
        .flatMap(change -> PolicyKind.removedExclusions(change).stream()
            .map(pattern -> change.name() + ": this change removes the exclusion " + pattern))
        .toList();
    removals.forEach(console::notice);
    return !removals.isEmpty();
  }

  private static int simulate(SpikeClient client, ParsedArguments parsed, Console console,
      Collection<PutPolicyRequest> written, List<ObjectChange> deletions, AuditGapCollector gaps)
      throws CommandException {
    PolicyChangeSimulator.Simulation simulation = PolicyChangeSimulator.fetch(client, console, List.copyOf(written),
        deletions.stream().map(ObjectChange::name).toList(), PolicyChangeSimulator.since(parsed), gaps);
    PolicyChangeSimulator.printMatches(console, Format.HUMAN, simulation.matches());
    return PolicyChangeSimulator.print(console, Format.HUMAN, simulation.effects(), gaps);
  }

  /** Reports each of the names, also those without a change. */
  private static void writeOrPrint(SpikeClient client, Console console, Set<String> names, List<ObjectChange> changes,
      boolean isDryRun) throws CommandException {
    Map<String, ObjectChange> byName = changes.stream().collect(Collectors.toMap(ObjectChange::name, change -> change));
    for (String name : names) {
      Optional<ObjectChange> change = Optional.ofNullable(byName.get(name));
      if (isDryRun) {
        change.ifPresentOrElse(found -> print(console.out(), found), () -> console.out().print("  " + name + "\n"));
      } else {
        if (change.isPresent())
          PolicyKind.writeOwn(client, change.get());
        console.out().println("Policy '" + name + "' applied successfully");
      }
    }
  }

  private static void print(PrintStream out, ObjectChange change) {
    out.print(change.action().sign() + " " + change.name() + "\n");
    for (String field : PolicyKind.FIELDS) {
      if (change.changes(field)) {
        print(out, "-", field, change.before());
        print(out, "+", field, change.after());
      }
    }
  }

  private static void print(PrintStream out, String sign, String field, Values values) {
    String text = values.text(field) + String.join(", ", values.texts(field));
    // Go SPIKE lists only names, so a required field can be empty too.
    if (field.equals(PolicyKind.EXCLUSIONS) ? !text.isEmpty() : values.map().containsKey(field))
      out.print("    " + sign + " " + field + ": " + text + "\n");
  }
}
