package io.spike.cli.policy;

import io.spike.api.PolicyDetails;
import io.spike.api.PutPolicyRequest;
import io.spike.cli.audit.AuditGapCollector;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code spike policy apply}: makes the active policies match flags or files. */
public final class PolicyApply extends ClusterVerb {

  private static final String FILE = "--file";
  private static final String DRY_RUN = "--dry-run";
  private static final String PRUNE = "--prune";
  private static final String STRICT = "--strict";
  private static final String SIMULATE = "--simulate";

  public PolicyApply() {
    super(/* write= */ true);
  }

  /** The change to one policy; {@code before} is null for a creation and {@code after} for a deletion. */
  private record Difference(String name, @Nullable PolicyDetails before, @Nullable PutPolicyRequest after) {

    private boolean isUnchanged() {
      return before != null && after != null && before.spiffeIdPattern().equals(after.spiffeIdPattern())
          && before.pathPattern().equals(after.pathPattern()) && before.permissions().equals(after.permissions())
 && before.excludePatterns().equals(after.excludePatterns());
    }

    private OptionalLong expectedVersion() {
      // A server that reports no versions does not support check-and-set.
      return before == null
          ? OptionalLong.of(0)
          : before.version() == 0 ? OptionalLong.empty() : OptionalLong.of(before.version());
    }
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(PolicyArguments.addTo(Command.named("apply", "",
        "Create or update policies.",
        "Define one policy with --name, --spiffeid-pattern, --path-pattern and --permissions, or several in YAML or",
        "JSON files, with the fields name, spiffeidPattern, pathPattern and permissions for each policy.",
        "Unchanged policies are not rewritten.",
        "The JSON and YAML output of 'policy get' and 'policy list' is valid input; -f - reads standard input."
            + "\n\nExamples:" + "\n  spike policy apply -f shop-db.yaml"
            + "\n  spike policy apply -f policies/ --prune --dry-run")
        .with(
            Flag.value("FILE", "policy file, or directory of .yaml, .yml and .json files; repeatable", "-f", FILE)
                .repeatable())
        .with(Flag.toggle("show the changes without applying them", DRY_RUN))
        .with(Flag.toggle("show who would gain or lose access, based on the last 30 days, and prompt before applying",
            SIMULATE))
        .with(Flag.toggle("apply nothing if 'spike policy lint' reports findings", STRICT))
        .with(Flag.toggle("delete all policies that are not in the files; prompts for confirmation", PRUNE))));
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
    PolicyWarnings.check(client, List.copyOf(desired.values()), parsed.has(STRICT), console);
    List<Difference> differences = differences(client.policies("", ""), desired, parsed.has(PRUNE));
    if (parsed.has(DRY_RUN)) {
      differences.forEach(difference -> print(console.out(), difference));
      AuditGapCollector gaps = new AuditGapCollector();
      if (parsed.has(SIMULATE))
        simulate(client, parsed, console, differences, gaps);
      return gaps.isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
    }
    if (parsed.has(SIMULATE) && !simulateAndConfirm(client, parsed, console, differences))
      return ExitCode.OK;
    List<Difference> deletions = differences.stream().filter(difference -> difference.after == null).toList();
    if (!deletions.isEmpty()) {
      deletions.forEach(difference -> print(console.out(), difference));
      if (!Confirmation.confirm(parsed, console, "Delete " + deletions.size()
          + (deletions.size() == 1 ? " policy that is not in the files?" : " policies that are not in the files?")))
        return ExitCode.OK;
    }
    for (Difference difference : differences) {
      applyDifference(client, difference, console.out());
    }
    return ExitCode.OK;
  }

  /** Creates or updates policies for another command, and deletes none. */
  public static void write(SpikeClient client, Console console, SortedMap<String, PutPolicyRequest> desired,
      boolean isDryRun) throws CommandException {
    PolicyWarnings.check(client, List.copyOf(desired.values()), false, console);
    for (Difference difference : differences(client.policies("", ""), desired, false)) {
      if (isDryRun) {
        print(console.out(), difference);
      } else {
        applyDifference(client, difference, console.out());
      }
    }
  }

  /** Prints the simulation, and prompts if access would change or the simulation is incomplete. */
  private static boolean simulateAndConfirm(SpikeClient client, ParsedArguments parsed, Console console,
      List<Difference> differences)
      throws CommandException {
    return simulate(client, parsed, console, differences, new AuditGapCollector()) == ExitCode.OK
        || Confirmation.confirm(parsed, console, "Apply anyway?");
  }

  private static int simulate(SpikeClient client, ParsedArguments parsed, Console console, List<Difference> differences,
      AuditGapCollector gaps)
      throws CommandException {
    List<PutPolicyRequest> written = differences.stream().map(Difference::after).filter(Objects::nonNull)
        .map(Objects::requireNonNull).toList();
    List<String> deleted = differences.stream().filter(difference -> difference.after == null).map(Difference::name)
        .toList();
    PolicyChangeSimulator.Simulation simulation = PolicyChangeSimulator.fetch(client, written, deleted,
        PolicyChangeSimulator.since(parsed), gaps);
    PolicyChangeSimulator.printMatches(console, Format.HUMAN, simulation.matches());
    return PolicyChangeSimulator.print(console, Format.HUMAN, simulation.effects(), gaps);
  }

  /** Writes come before deletions, so that renaming a policy does not interrupt access. */
  private static List<Difference> differences(List<PolicyDetails> stored, SortedMap<String, PutPolicyRequest> desired,
      boolean prune) {
    SortedMap<String, PolicyDetails> before = new TreeMap<>();
    stored.forEach(policy -> before.put(policy.name(), policy));
    List<Difference> differences = new ArrayList<>();
    desired.forEach((name, policy) -> differences.add(new Difference(name, before.get(name), policy)));
    if (prune) {
      before.keySet().removeAll(desired.keySet());
      before.forEach((name, policy) -> differences.add(new Difference(name, policy, null)));
    }
    return differences;
  }

  private static void applyDifference(SpikeClient client, Difference difference, PrintStream out) {
    PutPolicyRequest after = difference.after;
    if (after == null) {
      client.deletePolicy(difference.name, difference.expectedVersion());
      out.println("Policy '" + difference.name + "' deleted");
      return;
    }
    if (!difference.isUnchanged()) {
      client.putPolicy(new PutPolicyRequest(after.name(), after.spiffeIdPattern(), after.pathPattern(),
          after.permissions(), difference.expectedVersion(), after.excludePatterns()));
    }
    out.println("Policy '" + difference.name + "' applied successfully");
  }

  private static void print(PrintStream out, Difference difference) {
    PolicyDetails before = difference.before;
    PutPolicyRequest after = difference.after;
    if (difference.isUnchanged()) {
      out.print("  " + difference.name + "\n");
      return;
    }
    out.print((before == null ? "+ " : after == null ? "- " : "~ ") + difference.name + "\n");
    print(out, "spiffeidPattern", before == null ? null : before.spiffeIdPattern(),
        after == null ? null : after.spiffeIdPattern());
    print(out, "pathPattern", before == null ? null : before.pathPattern(), after == null ? null : after.pathPattern());
    print(out, "permissions", before == null ? null : String.join(", ", before.permissions()),
        after == null ? null : String.join(", ", after.permissions()));
  }

  private static void print(PrintStream out, String field, @Nullable String before, @Nullable String after) {
    if (Objects.equals(before, after))
      return;
    if (before != null)
      out.print("    - " + field + ": " + before + "\n");
    if (after != null)
      out.print("    + " + field + ": " + after + "\n");
  }
}
