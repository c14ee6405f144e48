package io.spike.cli.importing;

import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Collects and prints what an import of secrets and policies, or its dry run, imported, found already present and left
 * out. Thread-safe.
 */
final class ImportReport {

  /** Something that was not imported unchanged. */
  private record Omission(String what, String reason) {}

  /** A change to existing data. */
  private record Change(String what, String action) {}

  /** The counts for one kind of item. */
  private static final class Count {
    private long imported;
    private long alreadyPresent;
    private long skipped;
  }

  private final boolean dryRun;
  private final Count versions = new Count();
  private final Count policies = new Count();
  private final Count mounts = new Count();
  private final Count appRoles = new Count();
  private final Count jwtRoles = new Count();
  private final Map<String, String> jwtRoleIds = new TreeMap<>();
  /** The SPIFFE IDs of the AppRole roles that were created or already present, by method and name. */
  private final Map<String, String> appRoleIds = new TreeMap<>();
  /** The paths of the mount aliases that were created or already present. */
  private final List<String> aliases = new ArrayList<>();
  private final List<Omission> omissions = new ArrayList<>();
  /** Omissions that take no secret or key away from an imported login. They are listed last. */
  private final List<Omission> minorOmissions = new ArrayList<>();
  private final List<Omission> steps = new ArrayList<>();
  private final List<Omission> warnings = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private boolean complete;
  private String abortedBy = "";

  ImportReport(boolean dryRun) {
    this.dryRun = dryRun;
  }

  /** Counts an imported or existing version. */
  synchronized void countVersion(boolean imported) {
    increment(versions, imported);
  }

  /** Records a version not imported. */
  synchronized void skipVersion(String path, long version, String reason) {
    versions.skipped++;
    omissions.add(new Omission("secret " + path + " version " + version, reason));
  }

  /** Records that a secret's versions, or a property of them, are unknown. */
  synchronized void skipSecret(String path, String reason) {
    omissions.add(new Omission("secret " + path, reason));
  }

  /** Counts an imported or existing policy. */
  synchronized void countPolicy(boolean imported) {
    increment(policies, imported);
  }

  /** Records a policy not imported. */
  synchronized void skipPolicy(String name, String reason) {
    policies.skipped++;
    omissions.add(new Omission("policy " + name, reason));
  }

  /** Records a policy that no imported login has. */
  synchronized void skipUnassignedPolicy(String name, String reason) {
    policies.skipped++;
    minorOmissions.add(new Omission("policy " + name, reason));
  }

  /** Records the rules of a policy for features that this cluster lacks. */
  synchronized void skipRules(String policy, String reason) {
    minorOmissions.add(new Omission("rule of policy " + policy, reason));
  }

  private List<Omission> allOmissions() {
    return Stream.concat(omissions.stream(), minorOmissions.stream()).toList();
  }

  /** Records that no policies could be read. */
  synchronized void skipPolicies(String reason) {
    omissions.add(new Omission("policies", reason));
  }

  /** Counts a created or existing mount alias. */
  synchronized void countMount(String path, boolean created) {
    increment(mounts, created);
    aliases.add(path);
  }

  /** Records a mount without an alias. */
  synchronized void skipMount(String path, String reason) {
    mounts.skipped++;
    omissions.add(new Omission("mount alias " + path, reason));
  }

  /** Counts a created or existing role. */
  synchronized void countRole(boolean isAppRole, String name, String spiffeId, boolean created) {
    increment(isAppRole ? appRoles : jwtRoles, created);
    (isAppRole ? appRoleIds : jwtRoleIds).put(name, spiffeId);
  }

  /** Records a Kubernetes, JWT or OIDC role not imported. */
  synchronized void skipRole(String name, String reason) {
    jwtRoles.skipped++;
    omissions.add(new Omission("role " + name, reason));
  }

  /** Records an AppRole role not imported. */
  synchronized void skipAppRole(String name, String reason) {
    appRoles.skipped++;
    omissions.add(new Omission("AppRole role " + name, reason));
  }

  private static void increment(Count count, boolean imported) {
    if (imported) {
      count.imported++;
    } else {
      count.alreadyPresent++;
    }
  }

  /** Adds counts of imported and existing versions. */
  synchronized void countVersions(long imported, long alreadyPresent) {
    versions.imported += imported;
    versions.alreadyPresent += alreadyPresent;
  }

  /** Adds counts of imported and existing policies. */
  synchronized void countPolicies(long imported, long alreadyPresent) {
    policies.imported += imported;
    policies.alreadyPresent += alreadyPresent;
  }

  /** Records any other item not imported. */
  synchronized void skip(String what, String reason) {
    omissions.add(new Omission(what, reason));
  }

  /** Records what only the user can supply. */
  synchronized void addStep(String what, String instruction) {
    steps.add(new Omission(what, instruction));
  }

  /** Records a difference that does not affect the exit code. */
  synchronized void warn(String what, String text) {
    warnings.add(new Omission(what, text));
  }

  synchronized boolean mentions(String what) {
    return omissions.stream().anyMatch(omission -> omission.what.equals(what));
  }

  synchronized void addChange(String what, String action) {
    changes.add(new Change(what, action));
  }

  /** Marks the run as finished. */
  synchronized void markComplete() {
    complete = true;
  }

  /** Records which side aborted the run; only the first call counts. */
  synchronized void markAborted(String failedSystem) {
    abortedBy = abortedBy.isEmpty() ? failedSystem : abortedBy;
  }

  /** Whether the whole source was imported. */
  synchronized boolean isFullyImported() {
    return complete && allOmissions().isEmpty() && steps.isEmpty();
  }

  /** Whether it has written versions, or pruned anything. */
  synchronized boolean mayHaveChangedSecrets() {
    return !dryRun && (versions.imported > 0 || !changes.isEmpty());
  }

  synchronized boolean isComplete() {
    return complete;
  }

  synchronized void print(PrintStream out, Format format) {
    Fields document = new Fields().add("dryRun", dryRun).add("complete", complete).add("versions", fields(versions))
        .add("policies", fields(policies)).add("mounts", fields(mounts).add("paths", aliases))
        .add("appRoles", fields(appRoles, appRoleIds));
    if (!jwtRoleIds.isEmpty() || jwtRoles.skipped > 0)
      document.add("jwtRoles", fields(jwtRoles, jwtRoleIds));
    addOmissions(document).add("endedBy", abortedBy);
    if (!changes.isEmpty())
      document.add("changed",
          changes.stream().map(change -> new Fields().add("what", change.what).add("action", change.action)).toList());
    new Renderer(out, format).print(document, () -> printText(out));
  }

  /** Manual steps are also among what is not carried. */
  synchronized Fields addOmissions(Fields document) {
    document.add("notCarried", fields(Stream.concat(allOmissions().stream(), steps.stream())));
    if (!steps.isEmpty())
      document.add("manualSteps", fields(steps.stream()));
    return warnings.isEmpty() ? document : document.add("warnings", fields(warnings.stream()));
  }

  private static List<Fields> fields(Stream<Omission> rows) {
    return rows.map(omission -> new Fields().add("what", omission.what).add("why", omission.reason)).toList();
  }

  private static Fields fields(Count count, Map<String, String> ids) {
    return fields(count).add("roles", ids.entrySet().stream()
        .map(role -> new Fields().add("name", role.getKey()).add("spiffeId", role.getValue())).toList());
  }

  private static Fields fields(Count count) {
    return new Fields().add("carried", count.imported).add("alreadyThere", count.alreadyPresent).add("notCarried",
        count.skipped);
  }

  private void printText(PrintStream out) {
    Table counts = new Table("", dryRun ? "TO IMPORT" : "IMPORTED", "ALREADY PRESENT", "NOT IMPORTED");
    row(counts, "versions", versions);
    row(counts, "policies", policies);
    if (!aliases.isEmpty() || mounts.skipped > 0) {
      row(counts, "mount aliases", mounts);
    }
    if (!appRoleIds.isEmpty() || appRoles.skipped > 0) {
      row(counts, "AppRole roles", appRoles);
    }
    if (!jwtRoleIds.isEmpty() || jwtRoles.skipped > 0) {
      row(counts, "JWT roles", jwtRoles);
    }
    counts.print(out);
    printTable(out, new Table("APPROLE ROLE", "SPIFFE ID"), appRoleIds.entrySet(), Map.Entry::getKey,
        Map.Entry::getValue);
    printTable(out, new Table("JWT ROLE", "SPIFFE ID"), jwtRoleIds.entrySet(), Map.Entry::getKey, Map.Entry::getValue);
    if (!aliases.isEmpty()) {
      out.print('\n');
      out.println("Mount aliases: " + String.join(" ", aliases));
    }
    printTable(out, new Table(dryRun ? "TO CHANGE" : "CHANGED", "ACTION"), changes, Change::what, Change::action);
    printOmissions(out);
    if (!complete)
      out.print("\nThe import did not finish" + (abortedBy.isEmpty() ? "" : ": " + abortedBy + " returned an error")
          + ".\n");
  }

  synchronized void printOmissions(PrintStream out) {
    printTable(out, new Table("NOT IMPORTED", "REASON"), allOmissions(), Omission::what, Omission::reason);
    printTable(out, new Table("WARNING", "DETAIL"), warnings, Omission::what, Omission::reason);
    printTable(out, new Table("MANUAL STEP", "INSTRUCTION"), steps, Omission::what, Omission::reason);
  }

  private static <T> void printTable(PrintStream out, Table table, Collection<T> rows, Function<T, String> first,
      Function<T, String> second) {
    if (!rows.isEmpty()) {
      out.print('\n');
      rows.forEach(row -> table.row(first.apply(row), second.apply(row)));
      table.print(out);
    }
  }

  private static void row(Table table, String name, Count count) {
    table.row(name, Long.toString(count.imported), Long.toString(count.alreadyPresent), Long.toString(count.skipped));
  }
}
