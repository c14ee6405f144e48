package io.spike.bench;

import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretValues;
import io.spike.api.TenantRequest;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * {@code spike bench tenants}: failover time, restart time and memory with many tenants, each with one secret and one
 * policy. Restart time and memory are compared with the same cluster before it had tenants.
 */
final class TenantsCommand extends ReportingCommand {

  /** Keys in reports. */
  static final String RESTART_KEY = "restart";
  static final String EMPTY_RESTART_KEY = "restart-empty";
  static final String FIRST_REQUEST_KEY = "first-request";
  static final String SECOND_REQUEST_KEY = "second-request";
  static final String FAILOVER_KEY = "leader";
  static final String MEMORY_PER_TENANT_KEY = "memory-each";

  private static final int CREATOR_THREADS = 64;
  private static final String SECRET = "/db/creds";
  /** Read after each restart, so that the empty cluster serves a request too. */
  private static final String SYSTEM_SECRET = "bench/restart";
  /** How many tenants' first requests are timed after each restart. */
  private static final int SAMPLED_TENANTS = 50;
  /** Long enough for nodes to finish their background work after a start. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(15);
  private static final double BYTES_PER_KB = 1000;
  private static final double MILLIS_PER_SECOND = 1000;

  private int tenants;
  private int repetitions;

  @Override
  public Command command() {
    return Command
        .named("tenants", "",
            "Measure failover time, restart time and memory with many tenants, on a temporary cluster.")
        .with(Flag.value("N", "number of tenants, each with one secret and one policy", "--tenants").withDefault(10000))
        .with(Flag.value("N", "number of leader kills and of full restarts", "--times").withDefault(5))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    tenants = given.number("--tenants");
    repetitions = given.number("--times");
    readJsonFlag(given);
    if (tenants <= 0 || repetitions <= 0)
      throw CommandException.usage((tenants <= 0 ? "--tenants" : "--times") + " must be positive.");
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    Report measured;
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        SpikeClient client = SpikeClient.open(cluster.settings())) {
      DevProcesses processes = new DevProcesses(cluster.devFile().orElseThrow());
      try (SecretValues values = SecretValues.of(Map.of("user", "app"))) {
        client.put(SYSTEM_SECRET, values);
      }
      List<Round> emptyRestarts = new ArrayList<>();
      for (int i = 0; i < repetitions; i++) {
        emptyRestarts.add(Round.ofSingleOperation(restart(processes, client, SYSTEM_SECRET)));
      }
      long before = meanResidentBytes(processes);
      create(client);
      List<Round> restarts = new ArrayList<>();
      List<Round> firstRequests = new ArrayList<>();
      List<Round> secondRequests = new ArrayList<>();
      for (int i = 0; i < repetitions; i++) {
        restarts.add(Round.ofSingleOperation(restart(processes, client, tenantPath(tenants) + SECRET)));
        timeRequests(client, firstRequests, secondRequests);
      }
      long bytesPerTenant = (meanResidentBytes(processes) - before) / tenants;
      printProgress("killing the leader");
      Round failovers = new LeaderLoss(repetitions, false, this::printProgress).measure(cluster);
      measured = new Report(tenants + " tenants", cluster.description(), 0, 0, List.of(
          new Series(RESTART_KEY, "all nodes restarted, until they serve", restarts)),
          List.of(
              Series.of(FAILOVER_KEY, "the leader is killed", failovers),
              new Series(EMPTY_RESTART_KEY, "all nodes restarted without tenants", emptyRestarts),
              new Series(FIRST_REQUEST_KEY, "a tenant's first read after a restart", firstRequests),
              new Series(SECOND_REQUEST_KEY, "its second read", secondRequests),
              Series.of(MEMORY_PER_TENANT_KEY, "memory of a node for each tenant", Round.idle(IDLE_TIME)
                  .withUsage(new ResourceUsage(Duration.ZERO, Duration.ZERO, -1, Math.max(1, bytesPerTenant))))));
      print(measured);
    }
    return finish(measured);
  }

  private void print(Report measured) {
    Measurement restart = seconds(measured.series().getFirst());
    Measurement emptyRestart = seconds(baseline(measured, EMPTY_RESTART_KEY));
    Measurement firstRequest = millis(baseline(measured, FIRST_REQUEST_KEY));
    Round failovers = baseline(measured, FAILOVER_KEY).median();
    out().printf(Locale.ROOT, "%s, each with a secret and a policy%n", measured.operation());
    out().printf(Locale.ROOT, "full restart until all nodes serve: median %.1f s, max %.1f s%n", restart.value(),
        restart.highest());
    out().printf(Locale.ROOT, "the same without tenants: median %.1f s, max %.1f s; ratio of the medians: %.2f%n",
        emptyRestart.value(), emptyRestart.highest(), restart.value() / emptyRestart.value());
    out().printf(Locale.ROOT,
        "a tenant's first read after a restart: median %.1f ms, max %.1f ms; its second read: median %.1f ms%n",
        firstRequest.value(), firstRequest.highest(), millis(baseline(measured, SECOND_REQUEST_KEY)).value());
    out().printf(Locale.ROOT,
        "write stall after killing the leader: median %.0f ms, max %.0f ms%n",
        failovers.latencyMillis(50), failovers.latencyMillis(100));
    out().printf(Locale.ROOT, "node memory per tenant: %.1f KB%n",
        baseline(measured, MEMORY_PER_TENANT_KEY).median().usage()
            .orElseThrow().residentBytes() / BYTES_PER_KB);
    printErrors(measured);
  }

  private static Series baseline(Report measured, String key) {
    return measured.baselines().stream().filter(series -> series.key().equals(key)).findFirst().orElseThrow();
  }

  private static Measurement seconds(Series singleOperations) {
    return Measurement.of(singleOperations, round -> round.latencyMillis(100) / MILLIS_PER_SECOND);
  }

  private static Measurement millis(Series singleOperations) {
    return Measurement.of(singleOperations, round -> round.latencyMillis(100));
  }

  /** Reads twice from tenants spread over the whole range, which nothing has used since the restart. */
  private void timeRequests(SpikeClient client, List<Round> first, List<Round> second) throws BenchException {
    for (int number = 1; number <= tenants; number += Math.max(1, tenants / SAMPLED_TENANTS)) {
      first.add(Round.ofSingleOperation(read(client, tenantPath(number) + SECRET)));
      second.add(Round.ofSingleOperation(read(client, tenantPath(number) + SECRET)));
    }
  }

  /** Returns how long it took. */
  private static Duration read(SpikeClient client, String secret) throws BenchException {
    long begin = System.nanoTime();
    try (SecretValues values = client.get(secret)) {
      if (values == null)
        throw new BenchException("a secret is missing after a restart");
    }
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  private static String tenantPath(int number) {
    return "tenants/t" + number;
  }

  private void create(SpikeClient client) throws BenchException, InterruptedException {
    printProgress("creating " + tenants + " tenants");
    long begin = System.nanoTime();
    AtomicInteger next = new AtomicInteger();
    Tasks.runConcurrently(Collections.nCopies(CREATOR_THREADS, () -> {
      for (int number; (number = next.incrementAndGet()) <= tenants;) {
        create(client, number);
      }
      return "";
    }));
    double seconds = Duration.ofNanos(System.nanoTime() - begin).toMillis() / MILLIS_PER_SECOND;
    printProgress(String.format(Locale.ROOT, "created in %.1f s, %.0f per second", seconds, tenants / seconds));
  }

  private static void create(SpikeClient client, int number) {
    String root = tenantPath(number);
    client.tenants().create(new TenantRequest(root.substring(root.indexOf('/') + 1), null, null, Map.of(), null, "",
        List.of(new PutPolicyRequest("workload-read",
            "^spiffe://spike\\.ist/tenant/t" + number + "/workload/.*$", "^" + root + "/.*$", List.of("read", "list"),
            OptionalLong.empty()))));
    try (SecretValues values = SecretValues.of(Map.of("user", "app", "password", "t" + number))) {
      client.put(root + SECRET, values);
    }
  }

  /**
   * Restarts all nodes.
   *
   * @param secret a path that must be readable afterwards
   * @return the time from the first start until all nodes are unsealed and the secret was read
   */
  private Duration restart(DevProcesses processes, SpikeClient client, String secret)
      throws BenchException, InterruptedException {
    processes.runOnAllNodes("stop");
    long begin = System.nanoTime();
    processes.runOnAllNodes("start");
    ClusterHealth.await(client);
    read(client, secret);
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    printProgress("restarted in " + took.toMillis() + " ms");
    return took;
  }

  /** The mean resident memory of the idle nodes. */
  private static long meanResidentBytes(DevProcesses processes) throws BenchException, InterruptedException {
    Thread.sleep(IDLE_TIME);
    List<DevProcesses.Node> nodes = processes.nodes();
    return (long) nodes.stream().flatMap(node -> ProcessHandle.of(node.pid()).stream())
        .mapToLong(ResourceUsage::residentBytes)
        .average().orElseThrow(() -> new BenchException("no node is running"));
  }
}
