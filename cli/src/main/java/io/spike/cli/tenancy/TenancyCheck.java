package io.spike.cli.tenancy;

import io.spike.api.LintAnswer.Finding;
import io.spike.api.TenantDetails;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Fields;
import io.spike.cli.Format;
import io.spike.cli.HomeDomain;
import io.spike.cli.Renderer;
import io.spike.cli.Table;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** {@code spike tenancy check}. */
public final class TenancyCheck extends ClusterVerb {

  private static final String LEVEL = "--level";
  private static final int HIGHEST = 3;
  private static final String ERASED = "erased";

  public TenancyCheck() {
    super(false);
  }

  /** @param faults the names of the violations */
  private record Result(Check check, List<String> faults) {
    private String word() {
      return faults.isEmpty() ? "pass" : "fail";
    }
  }

  @Override
  protected Command declare() {
    return Format.addTo(Command
        .named("check", "", "Run read-only checks of tenant isolation. Requires the superuser role.",
            "Level 1 applies to every shared cluster, level 2 to tenants that do not trust each other, and level 3",
            "to tenants that do not trust the operator. Exits with 10 if any check fails.")
        .with(Flag.value("N", "highest level to check, 1 to 3", LEVEL).withDefault(2)));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    int level = parsed.has(LEVEL) ? parsed.number(LEVEL) : 2;
    if (level < 1 || level > HIGHEST)
      throw CommandException.usage(LEVEL + " must be between 1 and " + HIGHEST + ", not " + level + ".");
    Format format = Format.of(parsed);
    String trustDomain = HomeDomain.of(parsed, console);
    return client -> {
      // An erased tenant serves no requests and cannot be changed.
      List<TenantDetails> tenants = client.tenants().list().stream().filter(tenant -> !tenant.state().equals(ERASED))
          .toList();
      Check.Seen seen = new Check.Seen(client, trustDomain, tenants, findings(client, tenants));
      List<Result> results = new ArrayList<>();
      Arrays.stream(Check.values()).filter(check -> check.level() <= level)
          .forEach(check -> results.add(new Result(check, check.faults(seen))));
      print(console.out(), format, results);
      return results.stream().allMatch(result -> result.faults.isEmpty()) ? ExitCode.OK : ExitCode.CHANGES;
    };
  }

  /** Lint findings for the system's policies and, labelled by tenant, for each tenant's. */
  private static List<Finding> findings(SpikeClient client, List<TenantDetails> tenants) {
    List<Finding> findings = new ArrayList<>(client.lint("", List.of()).findings());
    for (TenantDetails tenant : tenants) {
      client.lint(tenant.name(), List.of()).findings().forEach(finding -> findings
          .add(new Finding(finding.policy() + " of " + tenant.name(), finding.rule(), finding.text())));
    }
    return findings;
  }

  private static void print(PrintStream out, Format format, List<Result> results) {
    new Renderer(out, format).print(results.stream().map(TenancyCheck::fields).toList(), () -> {
      Table table = new Table("ID", "CATEGORY", "LEVEL", "RESULT", "FINDINGS");
      results.forEach(result -> table.row(result.check.id(), result.check.category(),
          Integer.toString(result.check.level()), result.word(), String.join(", ", result.faults)));
      table.print(out);
      results.stream().filter(result -> !result.faults.isEmpty())
          .forEach(result -> out.print("\n" + result.check.id() + ": " + result.check.advice() + "\n"));
    });
  }

  private static Fields fields(Result result) {
    return new Fields().add("id", result.check.id()).add("category", result.check.category())
        .add("level", Integer.toString(result.check.level())).add("result", result.word())
        .add("what", String.join(", ", result.faults))
        .add("advice", result.faults.isEmpty() ? "" : result.check.advice());
  }
}
