package io.spike.bench;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code spike bench config-plan}: how the time of {@code spike config plan} grows with the number of tenants. */
final class ConfigPlanCommand extends ReportingCommand {

  private static final int GROWTH_FACTOR = 10;
  private static final int MAX_RATIO = 12;
  private static final String TENANT = """
      - {kind: Tenant, name: t%1$d, limits: {secrets: 500}}
      - {kind: Mount, tenant: t%1$d, name: kv, folder: apps}
      - {kind: Issuer, tenant: t%1$d, name: apps, type: approle, roles: [{name: web, spiffeId: /tenant/t%1$d/web}]}
      - {kind: Policy, tenant: t%1$d, name: web, spiffeidPattern: '^spiffe://[^/]+/tenant/t%1$d/web$',
         pathPattern: '^apps/.*$', excludePatterns: ['^apps/admin/.*$'], permissions: [get]}
      """;

  private int tenants;
  private int repetitions;

  @Override
  public Command command() {
    return Command.named("config-plan", "", "Compare 'spike config plan' for many tenants and a tenth of them.",
        "Times the whole command, with --prune --all, on a temporary cluster that matches the files.",
        "Exits with " + Bench.THRESHOLD_MISSED + " if the ratio is above " + MAX_RATIO + ".")
        .with(Flag.value("N", "number of tenants, each with an alias, an issuer and a policy", "--tenants")
            .withDefault(1000))
        .with(Flag.value("N", "number of plans at each size", "--times").withDefault(5))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    tenants = given.number("--tenants");
    repetitions = given.number("--times");
    readJsonFlag(given);
    if (tenants <= 0 || tenants % GROWTH_FACTOR != 0)
      throw CommandException.usage("--tenants must be a positive multiple of " + GROWTH_FACTOR + ".");
    if (repetitions <= 0)
      throw CommandException.usage("--times must be positive.");
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory())) {
      Series few = measure(cluster, "few", tenants / GROWTH_FACTOR);
      Series many = measure(cluster, "many", tenants);
      double ratio = medianMillis(many) / medianMillis(few);
      out().printf(Locale.ROOT, "config plan: median %.0f ms for %s, %.0f ms for %s, ratio %.2f (at most %d)%n",
          medianMillis(many), many.title(), medianMillis(few), few.title(), ratio, MAX_RATIO);
      int exitCode = finish(new Report("config plan", cluster.description(), 0, 0, List.of(many), List.of(few)));
      return ratio > MAX_RATIO ? Bench.THRESHOLD_MISSED : exitCode;
    } catch (IOException e) {
      throw new BenchException("'spike config' cannot be run: " + e.getMessage(), e);
    }
  }

  private Series measure(Cluster cluster, String key, int count)
      throws BenchException, IOException, InterruptedException {
    Path file = Files.writeString(cluster.directory().resolve("config.yaml"), IntStream.rangeClosed(1, count)
        .mapToObj(number -> String.format(Locale.ROOT, TENANT, number)).collect(Collectors.joining()));
    printProgress("creating " + count + " tenants");
    run(cluster, "apply", file);
    // Cold nodes would slow the smaller size more, and so lower the ratio.
    for (int planned = 0; planned < tenants; planned += count) {
      run(cluster, "plan", file);
    }
    List<Round> rounds = new ArrayList<>();
    for (int i = 0; i < repetitions; i++) {
      Duration took = run(cluster, "plan", file);
      printProgress("planned " + count + " tenants in " + took.toMillis() + " ms");
      rounds.add(Round.ofSingleOperation(took));
    }
    return new Series(key, count + " tenants", rounds);
  }

  private static Duration run(Cluster cluster, String verb, Path file) throws BenchException, InterruptedException {
    return TimedCommand.run(cluster, "config", verb, "--prune", "--all", "-f", file.toString());
  }
}
