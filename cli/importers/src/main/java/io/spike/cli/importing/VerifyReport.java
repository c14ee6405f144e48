package io.spike.cli.importing;

import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Collects and prints how this cluster differs from Vault. Thread-safe. */
final class VerifyReport {
  private static final int SHOWN_PATHS = 3;

  enum Result {
    WIDER, DIFFERENT, MISSING, NARROWER, UNKNOWN
  }

  private record Difference(Result result, String what, String detail) {}

  private final Map<Difference, SortedSet<String>> differences = new TreeMap<>(
      Comparator.comparing(Difference::result).thenComparing(Difference::what).thenComparing(Difference::detail));
  private final SortedSet<String> untestedRoles = new TreeSet<>();
  private final ImportReport omissions;
  private long secrets;
  private long callersAskedOfVault;
  private long callersComputed;

  /** @param omissions of the dry run on which the verification builds */
  VerifyReport(ImportReport omissions) {
    this.omissions = omissions;
  }

  synchronized void add(Result result, String what, String detail, String... paths) {
    differences.computeIfAbsent(new Difference(result, what, detail), _ -> new TreeSet<>()).addAll(List.of(paths));
  }

  synchronized void addUntestedRole(String name) {
    untestedRoles.add(name);
  }

  synchronized void countSecret() {
    secrets++;
  }

  synchronized void countCaller(boolean isAskedOfVault) {
    if (isAskedOfVault)
      callersAskedOfVault++;
    else
      callersComputed++;
  }

  synchronized boolean isEqual() {
    return differences.isEmpty() && omissions.isFullyImported();
  }

  synchronized void print(PrintStream out, Format format) {
    Fields document = new Fields().add("equal", isEqual()).add("complete", omissions.isComplete())
        .add("secrets", secrets)
        .add("callersAskedOfVault", callersAskedOfVault).add("callersComputed", callersComputed)
        .add("untestedRoles", List.copyOf(untestedRoles))
        .add("differences", differences.entrySet().stream().map(each -> new Fields().add("result", word(each.getKey()))
            .add("what", each.getKey().what).add("detail", each.getKey().detail)
            .add("paths", List.copyOf(each.getValue()))).toList());
    new Renderer(out, format).print(omissions.addOmissions(document), () -> printText(out));
  }

  private void printText(PrintStream out) {
    out.println("Secrets compared: " + secrets);
    out.println("Callers compared: " + (callersAskedOfVault + callersComputed)
        + (callersComputed == 0
            ? ""
            : " (" + callersComputed + " by the text of their policies, because Vault cannot be asked about them)"));
    if (!differences.isEmpty()) {
      Table table = new Table("HERE", "WHAT", "DETAIL");
      differences.forEach((difference, paths) -> table.row(word(difference), difference.what,
          difference.detail
              + (paths.isEmpty() ? "" : " on " + paths.stream().limit(SHOWN_PATHS).collect(Collectors.joining(", ")))
              + (paths.size() > SHOWN_PATHS ? " and " + (paths.size() - SHOWN_PATHS) + " more" : "")));
      out.print('\n');
      table.print(out);
    }
    omissions.printOmissions(out);
    if (!untestedRoles.isEmpty()) {
      out.print("\nRoles with no recorded login here since their issuer last changed:\n");
      untestedRoles.forEach(role -> out.println("  " + role));
    }
    out.print('\n');
    out.println(verdict());
  }

  private String verdict() {
    if (!omissions.isComplete())
      return "The verification did not finish.";
    if (!isEqual())
      return "This cluster differs from Vault.";
    return untestedRoles.isEmpty()
        ? "Values and access are the same as in Vault, unless it has accepted writes since the start."
        : "Values and policies are the same as in Vault, but the logins of these roles are untested. Before you switch"
            + " Vault off, let a client of each log in here, or pass " + SampleJwt.FLAG + " METHOD/ROLE=FILE.";
  }

  private static String word(Difference difference) {
    return difference.result.name().toLowerCase(Locale.ROOT);
  }
}
