package io.spike.bench;

import io.spike.bench.Step.Outcome;
import io.spike.bench.Step.SharedClusterSession;
import io.spike.bench.command.BenchSubcommand;
import io.spike.bench.replay.ReplayCommand;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lists the benchmarks (steps) that {@code spike bench all} runs, with their arguments and expected durations.
 *
 * @param seconds duration of a round
 * @param rounds for the main steps; other steps run one round with a shorter warm-up
 * @param warmUp seconds, see {@link ScenarioCommand}
 * @param largeStoreSecrets number of secrets in a large store
 * @param leaderKills number of leader kills
 * @param out receives the results
 */
record Steps(int seconds, int rounds, int warmUp, int largeStoreSecrets, int leaderKills, PrintWriter out) {

  /** Long enough for a node to release its start-up memory. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(30);
  private static final int COLD_STARTS = 25;
  private static final int LEADERSHIP_TRANSFERS = 20;
  private static final double BYTES_PER_MIB = 1 << 20;

  /** In execution order. Secrets accumulate, so steps that need few come first. */
  List<Step> all() {
    String secretCount = Integer.toString(largeStoreSecrets);
    return List.of(
        ownClusterStep("vault", 400 + 2 * rounds * (20 + 6 * seconds), "vault", "--nodes", "3", "--seconds",
            Integer.toString(seconds),
            "--rounds",
            Integer.toString(rounds)),
        new Step("rest", "idle for " + IDLE_TIME.toSeconds() + " s", IDLE_TIME.plusSeconds(20), true,
            shared -> measureIdleMemory(cluster(shared))),
        new Step("cold-start", "scripts/cold-start.sh " + COLD_STARTS, Duration.ofSeconds(25), true,
            shared -> measureColdStart(cluster(shared))),
        singleRoundStep("list", 35, 1, "list", "--value-bytes", "256", "--concurrency", "8"),
        multiRoundStep("read", 125, 3, "read", "--etcd", "--bare", "--concurrency", "64"),
        multiRoundStep("read-connections", 70, 3, "read", "--connection-each", "--etcd", "--bare", "--concurrency",
            "64"),
        multiRoundStep("read-followers", 30, 2, "read", "--also", "followers", "--concurrency", "64"),
        singleRoundStep("read-all", 5, 8, "read", "--also", "all"),
        multiRoundStep("policies-10", 35, 2, "read", "--policies", "10", "--concurrency", "64"),
        multiRoundStep("policies-10000", 95, 2, "read", "--policies", "10000", "--concurrency", "64"),
        multiRoundStep("connect", 60, 2, "connect", "--bare", "--concurrency", "8"),
        singleRoundStep("cipher", 20, 1, "cipher", "--concurrency", "8"),
        multiRoundStep("write", 90, 8, "write", "--etcd", "--concurrency", "1,64,256"),
        singleRoundStep("write-all", 30, 8, "write", "--also", "all", "--no-baseline"),
        singleRoundStep("mix", 15, 2, "mix", "--etcd", "--concurrency", "64"),
        singleRoundStep("write-4k", 10, 2, "write", "--etcd", "--value-bytes", "4096", "--concurrency", "64",
            "--no-baseline"),
        singleRoundStep("read-4k", 10, 1, "read", "--value-bytes", "4096", "--concurrency", "64"),
        // Measure again right before read-many, because machine speed drifts. Secrets of earlier steps remain.
        multiRoundStep("read-few", 5, 1, "read", "--concurrency", "64"),
        multiRoundStep("read-many", 35 + largeStoreSecrets / 4000, 1, "read", "--concurrency", "64", "--secrets",
            secretCount),
        ownClusterStep("failover", 20 + 8 * leaderKills, "failover", "--times", Integer.toString(leaderKills)),
        ownClusterStep("transfer", 20 + 8 * LEADERSHIP_TRANSFERS, "failover", "--planned", "--times",
            Integer.toString(LEADERSHIP_TRANSFERS)),
        ownClusterStep("tenants", 360, "tenants"),
        ownClusterStep("noisy", 180 + 2 * rounds * (seconds + 1), "noisy", "--seconds", Integer.toString(seconds),
            "--rounds",
            Integer.toString(rounds), "--warm-up", Integer.toString(warmUp)),
        ownClusterStep("replay", 10 + largeStoreSecrets / 7000, "replay", "--secrets", secretCount));
  }

  private static TemporaryCluster cluster(@Nullable SharedClusterSession shared) {
    return Objects.requireNonNull(shared).cluster();
  }

  private Step multiRoundStep(String name, int setupSeconds, int systemsPerRound, String... command) {
    return sharedClusterStep(name, setupSeconds, systemsPerRound, rounds, warmUp, command);
  }

  private Step singleRoundStep(String name, int setupSeconds, int systemsPerRound, String... command) {
    return sharedClusterStep(name, setupSeconds, systemsPerRound, 1, Math.min(warmUp, 1), command);
  }

  /**
   * A step on the shared cluster.
   *
   * @param setupSeconds expected seconds of setup
   * @param systemsPerRound number of subjects per round
   */
  private Step sharedClusterStep(String name, int setupSeconds, int systemsPerRound, int roundCount, int warmUpSeconds,
      String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(
        List.of("--seconds", Integer.toString(seconds), "--warm-up", Integer.toString(warmUpSeconds), "--rounds",
            Integer.toString(roundCount)));
    Duration round = Duration.ofMillis(seconds * 1000L + warmUpSeconds * 200L);
    return new Step(name, title(arguments),
        Duration.ofSeconds(setupSeconds).plus(round.multipliedBy((long) systemsPerRound * roundCount)), true,
        shared -> run(arguments, shared));
  }

  private Step ownClusterStep(String name, int expectedSeconds, String... command) {
    List<String> arguments = List.of(command);
    return new Step(name, title(arguments), Duration.ofSeconds(expectedSeconds), false, _ -> run(arguments, null));
  }

  private static String title(List<String> arguments) {
    return "spike bench " + String.join(" ", arguments);
  }

  private Outcome run(List<String> arguments, @Nullable SharedClusterSession shared) {
    BenchSubcommand command = Bench.allCommands().stream()
        .filter(subcommand -> subcommand.command().name().equals(arguments.getFirst()))
        .findFirst().orElseThrow();
    if (shared != null && command instanceof ScenarioCommand benchmark)
      benchmark.useCluster(shared.cluster(), shared.session());
    int status = Bench.run(List.of(command), arguments, out, new PrintWriter(System.err, true));
    return new Outcome(switch (command) {
      case ReportingCommand reporting -> reporting.report();
      case ReplayCommand replay -> report(replay);
      default -> null;
    }, status == Bench.OK);
  }

  /** Reports the unseal time as one operation, with the process's memory. */
  private static @Nullable Report report(ReplayCommand replay) {
    ResourceUsage memory = new ResourceUsage(Duration.ZERO, Duration.ZERO, -1, replay.residentBytes());
    return replay.unsealTime()
        .map(time -> singleRoundReport("unseal", "none", Round.ofSingleOperation(time).withUsage(memory))).orElse(null);
  }

  /** Measures the memory of the largest process while idle. */
  private Outcome measureIdleMemory(Cluster cluster) throws InterruptedException {
    ResourceUsage.Meter meter = new ResourceUsage.Meter(cluster.processes(), cluster.directory());
    Thread.sleep(IDLE_TIME);
    Optional<Round> round = meter.read().map(Round.idle(IDLE_TIME)::withUsage);
    round.flatMap(Round::usage).ifPresent(
        used -> out.printf(Locale.ROOT, "memory of the largest process: %.0f MiB%n",
            used.residentBytes() / BYTES_PER_MIB));
    return new Outcome(round.map(idle -> singleRoundReport("rest", cluster.description(), idle)).orElse(null),
        round.isPresent());
  }

  private Outcome measureColdStart(Cluster cluster) throws BenchException, InterruptedException {
    Report report = ColdStart.run(Bench.launcher(), cluster, COLD_STARTS);
    out.println(ColdStart.summary(report));
    return new Outcome(report, true);
  }

  private static Report singleRoundReport(String key, String cluster, Round round) {
    return new Report(key, cluster, 0, 0, List.of(Series.of(key, key, round)), List.of());
  }
}
