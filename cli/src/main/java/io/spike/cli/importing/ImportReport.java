package io.spike.cli.importing;

import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The result of an import or dry run. Not thread-safe. */
final class ImportReport {

  /** Something that was not imported unchanged. */
  private record Loss(String what, String why) {}

  /** The counts for one kind of item. */
  private static final class Count {
    private long carried;
    private long there;
    private long lost;
  }

  private final boolean dryRun;
  private final Count versions = new Count();
  private final Count policies = new Count();
  private final Count mounts = new Count();
  /** The paths of the mount aliases that were created or already present. */
  private final List<String> aliases = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();
  private boolean complete;
  private String endedBy = "";

  ImportReport(boolean dryRun) {
    this.dryRun = dryRun;
  }

  /** Counts an imported or existing version. */
  void version(boolean carried) {
    note(versions, carried);
  }

  /** Records a version not imported. */
  void lostVersion(String path, long version, String why) {
    versions.lost++;
    losses.add(new Loss("secret " + path + " version " + version, why));
  }

  /** Records that a secret's versions, or a property of them, are unknown. */
  void lost(String path, String why) {
    losses.add(new Loss("secret " + path, why));
  }

  /** Counts an imported or existing policy. */
  void policy(boolean carried) {
    note(policies, carried);
  }

  /** Records a policy not imported. */
  void lostPolicy(String name, String why) {
    policies.lost++;
    losses.add(new Loss("policy " + name, why));
  }

  /** Records that no policies could be read. */
  void lostPolicies(String why) {
    losses.add(new Loss("policies", why));
  }

  /** Counts a created or existing mount alias. */
  void mount(String path, boolean created) {
    note(mounts, created);
    aliases.add(path);
  }

  /** Records a mount without an alias. */
  void lostMount(String path, String why) {
    mounts.lost++;
    losses.add(new Loss("mount alias " + path, why));
  }

  private static void note(Count count, boolean carried) {
    if (carried) {
      count.carried++;
    } else {
      count.there++;
    }
  }

  /** Adds counts of imported and existing versions. */
  void versions(long carried, long there) {
    versions.carried += carried;
    versions.there += there;
  }

  /** Adds counts of imported and existing policies. */
  void policies(long carried, long there) {
    policies.carried += carried;
    policies.there += there;
  }

  /** Records any other item not imported. */
  void notCarried(String what, String why) {
    losses.add(new Loss(what, why));
  }

  /** Marks the run as finished. */
  void end() {
    complete = true;
  }

  /** Records which side aborted the run; only the first call counts. */
  void endedBy(String side) {
    endedBy = endedBy.isEmpty() ? side : endedBy;
  }

  /** Whether the whole source was imported. */
  boolean isWhole() {
    return complete && losses.isEmpty();
  }

  void print(PrintStream out, Format format) {
    Fields document = new Fields().add("dryRun", dryRun).add("complete", complete).add("versions", fields(versions))
        .add("policies", fields(policies)).add("mounts", fields(mounts).add("paths", aliases))
        .add("notCarried",
            losses.stream().map(loss -> new Fields().add("what", loss.what).add("why", loss.why)).toList())
        .add("endedBy", endedBy);
    new Renderer(out, format).print(document, () -> printText(out));
  }

  private static Fields fields(Count count) {
    return new Fields().add("carried", count.carried).add("alreadyThere", count.there).add("notCarried", count.lost);
  }

  private void printText(PrintStream out) {
    Table counts = new Table("", dryRun ? "TO IMPORT" : "IMPORTED", "ALREADY PRESENT", "NOT IMPORTED");
    row(counts, "versions", versions);
    row(counts, "policies", policies);
    if (!aliases.isEmpty() || mounts.lost > 0) {
      row(counts, "mount aliases", mounts);
    }
    counts.print(out);
    if (!aliases.isEmpty()) {
      out.print('\n');
      out.println("Mount aliases: " + String.join(" ", aliases));
    }
    if (!losses.isEmpty()) {
      out.print('\n');
      Table table = new Table("NOT IMPORTED", "REASON");
      losses.forEach(loss -> table.row(loss.what, loss.why));
      table.print(out);
    }
    if (!complete)
      out.print("\nThe import did not finish" + (endedBy.isEmpty() ? "" : ": " + endedBy + " returned an error")
          + ".\n");
  }

  private static void row(Table table, String name, Count count) {
    table.row(name, Long.toString(count.carried), Long.toString(count.there), Long.toString(count.lost));
  }
}
