package io.spike.cli.tenancy;

import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.util.List;

/**
 * The result of one tenant isolation check of {@code spike tenancy check}. Its {@code level} says which clusters need
 * it: 1 any shared one, 2 if tenants distrust each other, 3 if they distrust the operator.
 *
 * @param id is stable, so that scripts can use it
 * @param violations the names of the violations; empty if the check passes
 * @param advisory whether violations are only warnings, which do not change the exit code
 */
record CheckResult(String id, String category, int level, List<String> violations, String advice, boolean advisory) {

  CheckResult(String id, String category, int level, List<String> violations, String advice) {
    this(id, category, level, violations, advice, false);
  }

  /** Prints the results and returns the exit code. */
  static int report(PrintStream out, Format format, List<CheckResult> results) {
    new Renderer(out, format).print(results.stream().map(CheckResult::fields).toList(), () -> {
      Table table = new Table("ID", "CATEGORY", "LEVEL", "RESULT", "FINDINGS");
      results
          .forEach(result -> table.row(result.id, result.category, Integer.toString(result.level), result.statusLabel(),
              String.join(", ", result.violations)));
      table.print(out);
      results.stream().filter(result -> !result.violations.isEmpty())
          .forEach(result -> out.print("\n" + result.id + ": " + result.advice + "\n"));
    });
    return results.stream().allMatch(result -> result.advisory || result.violations.isEmpty())
        ? ExitCode.OK
        : ExitCode.CHANGES;
  }

  private String statusLabel() {
    return violations.isEmpty() ? "pass" : advisory ? "warn" : "fail";
  }

  private Fields fields() {
    return new Fields().add("id", id).add("category", category).add("level", Integer.toString(level))
        .add("result", statusLabel()).add("what", String.join(", ", violations))
        .add("advice", violations.isEmpty() ? "" : advice);
  }
}
