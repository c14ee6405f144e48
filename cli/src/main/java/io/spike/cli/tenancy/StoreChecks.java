package io.spike.cli.tenancy;

import io.spike.api.LintAnswer.Finding;
import io.spike.api.TenantDetails;
import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the checks of {@code spike tenancy check} on the secret store's tenants, policies and JWT issuers. */
final class StoreChecks {

  private static final String ERASED = "erased";
  private static final String SEALED = "sealed";

  private StoreChecks() {}

  static List<CheckResult> run(SpikeClient client, Console console, String trustDomain, int level)
      throws CommandException {
    // An erased tenant serves no requests and cannot be changed.
    List<TenantDetails> tenants = client.tenants().list().stream().filter(tenant -> !tenant.state().equals(ERASED))
        .toList();
    List<Finding> findings = findings(client, console, tenants);
    List<String> foreignAccess = new ArrayList<>();
    // Outside the batches, which would wait for a tenant that is at its request limit.
    List<Map.Entry<TenantDetails, List<String>>> samples = new ArrayList<>();
    try (Progress progress = Progress.start(console, "listing", "tenants", tenants.size())) {
      ForeignAccessProbe probe = new ForeignAccessProbe(client, trustDomain, tenants);
      for (TenantDetails tenant : tenants) {
        samples.add(Map.entry(tenant, probe.pathsToProbe(tenant)));
        progress.advance(1);
      }
    }
    BatchedTasks.ofTenants(client, console, "probing").map(samples,
        (batching, sample) -> new ForeignAccessProbe(batching, trustDomain, tenants).findViolations(sample.getKey(),
            sample.getValue()),
        foreignAccess::addAll);
    StoreIsolationCheck.StoreState storeState = new StoreIsolationCheck.StoreState(client, tenants, findings,
        foreignAccess);
    Stream<CheckResult> results = Arrays.stream(StoreIsolationCheck.values()).filter(check -> check.level() <= level)
        .map(check -> new CheckResult(check.id(), check.category(), check.level(), check.findViolations(storeState),
            check.advice()));
    CheckResult unchecked = new CheckResult("policies-not-checked", "isolation", 1,
        tenants.stream().filter(StoreChecks::isSealed).map(TenantDetails::name).toList(),
        "a sealed tenant's policies cannot be read; check again when it is unsealed", /* advisory= */ true);
    return Stream.concat(Stream.concat(results, IssuerChecks.run(client, tenants).stream()), Stream.of(unchecked))
        .toList();
  }

  private static boolean isSealed(TenantDetails tenant) {
    return tenant.state().equals(SEALED);
  }

  /** Lint findings for the system's policies and, labelled by tenant, for each unsealed tenant's. */
  private static List<Finding> findings(SpikeClient client, Console console, List<TenantDetails> tenants)
      throws CommandException {
    List<Finding> findings = new ArrayList<>(client.lint("", List.of()).findings());
    BatchedTasks.ofTenants(client, console, "linting").map(
        tenants.stream().filter(tenant -> !isSealed(tenant)).toList(),
        (batching, tenant) -> batching.lint(tenant.name(), List.of()).findings().stream()
            .map(finding -> new Finding(finding.policy() + " of " + tenant.name(), finding.rule(), finding.text()))
            .toList(),
        findings::addAll);
    return findings;
  }
}
