package io.spike.cli.importing;

import io.spike.cli.Fields;
import io.spike.cli.Format;
import io.spike.cli.Renderer;
import io.spike.cli.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** The result of an import or dry run. Not thread-safe. */
final class ImportReport {

  /** Something that is not here afterwards as it is there. */
  private record Loss(String what, String why) {}

  /** How many of one kind. */
  private static final class Count {
    private long carried;
    private long there;
    private long lost;
  }

  private final boolean dryRun;
  private final Count versions = new Count();
  private final Count policies = new Count();
  private final List<Loss> losses = new ArrayList<>();
  private boolean complete;
  private String endedBy = "";

  ImportReport(boolean dryRun) {
    this.dryRun = dryRun;
  }

  /** One version is here now, or was before. */
  void version(boolean carried) {
    note(versions, carried);
  }

  /** One version is not here. */
  void lostVersion(String path, long version, String why) {
    versions.lost++;
    losses.add(new Loss("secret " + path + " version " + version, why));
  }

  /** Nothing is known about the versions of a secret, or about some quality of them. */
  void lost(String path, String why) {
    losses.add(new Loss("secret " + path, why));
  }

  /** One policy is here now, or was before. */
  void policy(boolean carried) {
    note(policies, carried);
  }

  /** One policy is not here. */
  void lostPolicy(String name, String why) {
    policies.lost++;
    losses.add(new Loss("policy " + name, why));
  }

  /** No policy is known. */
  void lostPolicies(String why) {
    losses.add(new Loss("policies", why));
  }

  private static void note(Count count, boolean carried) {
    if (carried) {
      count.carried++;
    } else {
      count.there++;
    }
  }

  /** So many versions are here now, and so many were before. */
  void versions(long carried, long there) {
    versions.carried += carried;
    versions.there += there;
  }

  /** The same of policies. */
  void policies(long carried, long there) {
    policies.carried += carried;
    policies.there += there;
  }

  /** Anything that is not here. */
  void notCarried(String what, String why) {
    losses.add(new Loss(what, why));
  }

  /** All was looked at. */
  void end() {
    complete = true;
  }

  /** Not all could be looked at, because of one side; the first one counts. */
  void endedBy(String side) {
    endedBy = endedBy.isEmpty() ? side : endedBy;
  }

  /** Whether everything that is there is here. */
  boolean isWhole() {
    return complete && losses.isEmpty();
  }

  void print(PrintStream out, Format format) {
    Fields document = new Fields().add("dryRun", dryRun).add("complete", complete).add("versions", fields(versions))
        .add("policies", fields(policies))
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
    counts.print(out);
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
