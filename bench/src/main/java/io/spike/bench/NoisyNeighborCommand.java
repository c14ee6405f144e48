package io.spike.bench;

import io.spike.api.TenantRequest;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToDoubleFunction;

/**
 * {@code spike bench noisy}: measures a lightly loaded tenant alternately with and without a tenant that saturates the
 * cluster.
 */
final class NoisyNeighborCommand extends ReportingCommand {

  /** Keys in reports. */
  static final String QUIET_ALONE_KEY = "alone";
  static final String QUIET_WITH_NOISE_KEY = "beside";
  static final String NOISY_TENANT_KEY = "noise";
  /** The quiet tenant's clients; enough that one is always free. */
  static final int QUIET_CLIENTS = 32;

  private static final int VALUE_BYTES = 256;
  private static final int SECRETS = 1000;
  private static final int WARM_UP_CALLERS = 32;
  private static final int MAX_WARM_UP_PERIODS = 20;
  /** Time for a node to start fair queuing between tenants. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(1);
  private static final ToDoubleFunction<Round> P50 = round -> round.latencyMillis(50);
  private static final ToDoubleFunction<Round> P99 = round -> round.latencyMillis(99);

  private int seconds;
  private int rounds;
  private int warmUp;
  private int rate;
  private int inFlight;

  @Override
  public Command command() {
    return Command
        .named("noisy", "",
            "Measure a quiet tenant's latency with and without a noisy neighbor.",
            "Runs on a temporary cluster. Both tenants send half reads and half writes.")
        .with(Flag.value("N", "duration of a round in seconds", "--seconds").withDefault(10))
        .with(Flag.value("N", "rounds of each case; the median is reported", "--rounds").withDefault(5))
        .with(Flag.value("N",
            "duration of a warm-up period in seconds; repeated up to " + MAX_WARM_UP_PERIODS
                + " times until JIT compilation and throughput settle",
            "--warm-up").withDefault(5))
        .with(Flag
            .value("N", "the quiet tenant's requests per second; latency is measured from the scheduled start",
                "--rate")
            .withDefault(100))
        .with(Flag.value("N", "the noisy tenant's requests in flight", "--in-flight").withDefault(512))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    seconds = requirePositiveFlag(given, "--seconds");
    rounds = requirePositiveFlag(given, "--rounds");
    warmUp = given.number("--warm-up");
    rate = requirePositiveFlag(given, "--rate");
    inFlight = requirePositiveFlag(given, "--in-flight");
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    Report measured;
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        SharedConnections quiet = connections(cluster, QUIET_CLIENTS);
        SharedConnections noisy = connections(cluster, inFlight)) {
      measured = measure(cluster, prepareTenant(cluster, "quiet", quiet), prepareTenant(cluster, "noisy", noisy));
    }
    print(measured);
    return finish(measured);
  }

  private static SharedConnections connections(Cluster cluster, int callers) throws BenchException {
    return new SharedConnections(cluster.settings(), () -> NodeClients.nodeAddresses(cluster.settings(), Target.LEADER),
        ScenarioCommand.connectionsPerNode(callers));
  }

  /** Creates a tenant with secrets and returns its clients' operation. */
  private LoadGenerator.Operation prepareTenant(Cluster cluster, String name, JsonPoster poster)
      throws BenchException, InterruptedException {
    try (SpikeClient client = SpikeClient.open(cluster.settings())) {
      client.tenants().create(new TenantRequest(name, null, null, Map.of(), null, "", List.of()));
    }
    BenchmarkSecrets secrets = new BenchmarkSecrets("tenants/" + name + "/", VALUE_BYTES);
    SecretAccess access = SecretAccess.overHttp(poster);
    Workload.preload(SECRETS, secrets::acknowledgedCount, () -> secrets.write(access), this::printProgress);
    secrets.freezeReadSet(SECRETS);
    return () -> {
      if (ThreadLocalRandom.current().nextBoolean()) {
        secrets.read(access);
      } else {
        secrets.write(access);
      }
    };
  }

  private Report measure(Cluster cluster, LoadGenerator.Operation quiet, LoadGenerator.Operation noisy)
      throws BenchException, InterruptedException {
    WarmUp.run(WARM_UP_CALLERS, Duration.ofSeconds(warmUp), MAX_WARM_UP_PERIODS, noisy, cluster::processes,
        this::printProgress);
    List<Round> noise = new ArrayList<>();
    SystemUnderTest alone = new SystemUnderTest(QUIET_ALONE_KEY, "a quiet tenant alone", quiet, cluster::processes,
        cluster.directory());
    SystemUnderTest withNoise = new SystemUnderTest(QUIET_WITH_NOISE_KEY, "a quiet tenant beside a noisy one", quiet,
        cluster::processes,
        cluster.directory(), () -> startNoisyLoad(noisy, noise), "");
    List<Series> both = AlternatingRunner.run(List.of(alone, withNoise), QUIET_CLIENTS, SETTLING_TIME,
        Duration.ofSeconds(seconds), rounds,
        rate,
        this::printProgress);
    return new Report("reads and writes of a quiet tenant", cluster.description(), VALUE_BYTES, rate,
        List.of(both.getLast()),
        List.of(both.getFirst(), new Series(NOISY_TENANT_KEY, "the noisy tenant", noise)));
  }

  /** Runs the noisy tenant's load until closed, then adds its result to {@code rounds}. */
  private SystemUnderTest.Handle startNoisyLoad(LoadGenerator.Operation noisy, List<Round> rounds) {
    AtomicBoolean ended = new AtomicBoolean();
    CompletableFuture<Round> noise = CompletableFuture.supplyAsync(() -> {
      try {
        return LoadGenerator.runUntil(ended::get, inFlight, noisy);
      } catch (InterruptedException e) {
        throw new CompletionException(e);
      }
    }, Thread::startVirtualThread);
    return () -> {
      ended.set(true);
      rounds.add(noise.join());
    };
  }

  private void print(Report measured) {
    Series withNoise = measured.series().getFirst();
    Series alone = measured.baselines().getFirst();
    Series noise = measured.baselines().getLast();
    out().printf(Locale.ROOT, "a quiet tenant, %d requests per second, half of them writes, %d rounds%n", rate, rounds);
    out().printf(Locale.ROOT, "alone: p50 %s ms, p99 %s ms%n", Measurement.of(alone, P50).formatWithRange(),
        Measurement.of(alone, P99).formatWithRange());
    out().printf(Locale.ROOT, "with a noisy tenant, %d in flight, %.0f/s: p50 %s ms, p99 %s ms%n", inFlight,
        noise.median().rate(), Measurement.of(withNoise, P50).formatWithRange(),
        Measurement.of(withNoise, P99).formatWithRange());
    out().printf(Locale.ROOT, "ratio of noisy to alone: p50 %s, p99 %s%n",
        Measurement.of(withNoise, P50).dividedBy(Measurement.of(alone, P50)).formatWithRange(),
        Measurement.of(withNoise, P99).dividedBy(Measurement.of(alone, P99)).formatWithRange());
    printErrors(measured);
  }
}
