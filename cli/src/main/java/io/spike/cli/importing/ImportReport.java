package io.spike.cli.importing;

import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Collects and prints what an import of secrets and policies, or its dry run, imported, found already present and left
 * out. Not thread-safe.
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
  /** The SPIFFE IDs of the AppRole roles that were created or already present, by method and name. */
  private final Map<String, String> appRoleIds = new TreeMap<>();
  /** The paths of the mount aliases that were created or already present. */
  private final List<String> aliases = new ArrayList<>();
  private final List<Omission> omissions = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private boolean complete;
  private String abortedBy = "";

  ImportReport(boolean dryRun) {
    this.dryRun = dryRun;
  }

  /** Counts an imported or existing version. */
  void countVersion(boolean imported) {
    increment(versions, imported);
  }

  /** Records a version not imported. */
  void skipVersion(String path, long version, String reason) {
    versions.skipped++;
    omissions.add(new Omission("secret " + path + " version " + version, reason));
  }

  /** Records that a secret's versions, or a property of them, are unknown. */
  void skipSecret(String path, String reason) {
    omissions.add(new Omission("secret " + path, reason));
  }

  /** Counts an imported or existing policy. */
  void countPolicy(boolean imported) {
    increment(policies, imported);
  }

  /** Records a policy not imported. */
  void skipPolicy(String name, String reason) {
    policies.skipped++;
    omissions.add(new Omission("policy " + name, reason));
  }

  /** Records that no policies could be read. */
  void skipPolicies(String reason) {
    omissions.add(new Omission("policies", reason));
  }

  /** Counts a created or existing mount alias. */
  void countMount(String path, boolean created) {
    increment(mounts, created);
    aliases.add(path);
  }

  /** Records a mount without an alias. */
  void skipMount(String path, String reason) {
    mounts.skipped++;
    omissions.add(new Omission("mount alias " + path, reason));
  }

  /** Counts a created or existing AppRole role. */
  void countAppRole(String name, String spiffeId, boolean created) {
    increment(appRoles, created);
    appRoleIds.put(name, spiffeId);
  }

  /** Records an AppRole role not imported. */
  void skipAppRole(String name, String reason) {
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
  void countVersions(long imported, long alreadyPresent) {
    versions.imported += imported;
    versions.alreadyPresent += alreadyPresent;
  }

  /** Adds counts of imported and existing policies. */
  void countPolicies(long imported, long alreadyPresent) {
    policies.imported += imported;
    policies.alreadyPresent += alreadyPresent;
  }

  /** Records any other item not imported. */
  void skip(String what, String reason) {
    omissions.add(new Omission(what, reason));
  }

  void addChange(String what, String action) {
    changes.add(new Change(what, action));
  }

  /** Marks the run as finished. */
  void markComplete() {
    complete = true;
  }

  /** Records which side aborted the run; only the first call counts. */
  void markAborted(String failedSystem) {
    abortedBy = abortedBy.isEmpty() ? failedSystem : abortedBy;
  }

  /** Whether the whole source was imported. */
  boolean isFullyImported() {
    return complete && omissions.isEmpty();
  }

  void print(PrintStream out, Format format) {
    Fields document = new Fields().add("dryRun", dryRun).add("complete", complete).add("versions", fields(versions))
        .add("policies", fields(policies)).add("mounts", fields(mounts).add("paths", aliases))
        .add("appRoles", fields(appRoles).add("roles", appRoleIds.entrySet().stream()
            .map(role -> new Fields().add("name", role.getKey()).add("spiffeId", role.getValue())).toList()))
        .add("notCarried",
            omissions.stream().map(omission -> new Fields().add("what", omission.what).add("why", omission.reason))
                .toList())
        .add("endedBy", abortedBy);
    if (!changes.isEmpty())
      document.add("changed",
          changes.stream().map(change -> new Fields().add("what", change.what).add("action", change.action)).toList());
    new Renderer(out, format).print(document, () -> printText(out));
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
    counts.print(out);
    if (!appRoleIds.isEmpty()) {
      out.print('\n');
      Table roles = new Table("APPROLE ROLE", "SPIFFE ID");
      appRoleIds.forEach((name, spiffeId) -> roles.row(name, spiffeId));
      roles.print(out);
    }
    if (!aliases.isEmpty()) {
      out.print('\n');
      out.println("Mount aliases: " + String.join(" ", aliases));
    }
    if (!changes.isEmpty()) {
      out.print('\n');
      Table table = new Table("CHANGED", "ACTION");
      changes.forEach(change -> table.row(change.what, change.action));
      table.print(out);
    }
    if (!omissions.isEmpty()) {
      out.print('\n');
      Table table = new Table("NOT IMPORTED", "REASON");
      omissions.forEach(omission -> table.row(omission.what, omission.reason));
      table.print(out);
    }
    if (!complete)
      out.print("\nThe import did not finish" + (abortedBy.isEmpty() ? "" : ": " + abortedBy + " returned an error")
          + ".\n");
  }

  private static void row(Table table, String name, Count count) {
    table.row(name, Long.toString(count.imported), Long.toString(count.alreadyPresent), Long.toString(count.skipped));
  }
}
