package io.spike.bench;

import io.spike.bench.Step.Outcome;
import io.spike.bench.Step.Shared;
import io.spike.bench.command.BenchVerb;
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
 * The steps of {@code spike bench all}.
 *
 * @param seconds duration of a round
 * @param rounds for the main steps; other steps run one round with a shorter warm-up
 * @param warmUp seconds, see {@link BenchCommand}
 * @param many number of secrets in a large store
 * @param kills number of leader kills
 * @param out receives the results
 */
record Steps(int seconds, int rounds, int warmUp, int many, int kills, PrintWriter out) {

  /** Long enough for a node to release its start-up memory. */
  private static final Duration REST = Duration.ofSeconds(30);
  private static final int COLD_STARTS = 25;
  private static final int TRANSFERS = 20;
  private static final double BYTES_PER_MIB = 1 << 20;

  /** In execution order. Secrets accumulate, so steps that need few come first. */
  List<Step> all() {
    String secretCount = Integer.toString(many);
    return List.of(
        standalone("vault", 90 + 2 * rounds * (55 + 4 * seconds), "vault", "--seconds", Integer.toString(seconds),
            "--rounds",
            Integer.toString(rounds)),
        new Step("rest", "idle for " + REST.toSeconds() + " s", REST.plusSeconds(20), true,
            shared -> rest(cluster(shared))),
        new Step("cold-start", "scripts/cold-start.sh " + COLD_STARTS, Duration.ofSeconds(25), true,
            shared -> coldStart(cluster(shared))),
        once("list", 35, 1, "list", "--value-bytes", "256", "--concurrency", "8"),
        repeated("read", 125, 3, "read", "--etcd", "--bare", "--concurrency", "64"),
        repeated("read-connections", 70, 3, "read", "--connection-each", "--etcd", "--bare", "--concurrency", "64"),
        repeated("read-followers", 30, 2, "read", "--also", "followers", "--concurrency", "64"),
        once("read-all", 5, 8, "read", "--also", "all"),
        repeated("policies-10", 35, 2, "read", "--policies", "10", "--concurrency", "64"),
        repeated("policies-10000", 95, 2, "read", "--policies", "10000", "--concurrency", "64"),
        repeated("connect", 60, 2, "connect", "--bare", "--concurrency", "8"),
        once("cipher", 20, 1, "cipher", "--concurrency", "8"),
        repeated("write", 90, 8, "write", "--etcd", "--concurrency", "1,64,256"),
        once("write-all", 30, 8, "write", "--also", "all", "--no-baseline"),
        once("mix", 15, 2, "mix", "--etcd", "--concurrency", "64"),
        once("write-4k", 10, 2, "write", "--etcd", "--value-bytes", "4096", "--concurrency", "64", "--no-baseline"),
        once("read-4k", 10, 1, "read", "--value-bytes", "4096", "--concurrency", "64"),
        // Measure again right before read-many, because machine speed drifts. Secrets of earlier steps remain.
        repeated("read-few", 5, 1, "read", "--concurrency", "64"),
        repeated("read-many", 35 + many / 4000, 1, "read", "--concurrency", "64", "--secrets", secretCount),
        standalone("failover", 20 + 8 * kills, "failover", "--times", Integer.toString(kills)),
        standalone("transfer", 20 + 8 * TRANSFERS, "failover", "--planned", "--times", Integer.toString(TRANSFERS)),
        standalone("tenants", 360, "tenants"),
        standalone("noisy", 180 + 2 * rounds * (seconds + 1), "noisy", "--seconds", Integer.toString(seconds),
            "--rounds",
            Integer.toString(rounds), "--warm-up", Integer.toString(warmUp)),
        standalone("replay", 10 + many / 7000, "replay", "--secrets", secretCount));
  }

  private static TemporaryCluster cluster(@Nullable Shared shared) {
    return Objects.requireNonNull(shared).cluster();
  }

  private Step repeated(String name, int preparation, int subjects, String... command) {
    return scenario(name, preparation, subjects, rounds, warmUp, command);
  }

  private Step once(String name, int preparation, int subjects, String... command) {
    return scenario(name, preparation, subjects, 1, Math.min(warmUp, 1), command);
  }

  /**
   * A step on the shared cluster.
   *
   * @param preparation expected seconds of setup
   * @param subjects number of subjects per round
   */
  private Step scenario(String name, int preparation, int subjects, int times, int warm, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--seconds", Integer.toString(seconds), "--warm-up", Integer.toString(warm), "--rounds",
        Integer.toString(times)));
    Duration round = Duration.ofMillis(seconds * 1000L + warm * 200L);
    return new Step(name, title(arguments),
        Duration.ofSeconds(preparation).plus(round.multipliedBy((long) subjects * times)), true,
        shared -> run(arguments, shared));
  }

  private Step standalone(String name, int expected, String... command) {
    List<String> arguments = List.of(command);
    return new Step(name, title(arguments), Duration.ofSeconds(expected), false, _ -> run(arguments, null));
  }

  private static String title(List<String> arguments) {
    return "spike bench " + String.join(" ", arguments);
  }

  private Outcome run(List<String> arguments, @Nullable Shared shared) {
    BenchVerb command = Bench.all().stream().filter(verb -> verb.command().name().equals(arguments.getFirst()))
        .findFirst().orElseThrow();
    if (shared != null && command instanceof BenchCommand benchmark)
      benchmark.useCluster(shared.cluster(), shared.session());
    int status = Bench.run(List.of(command), arguments, out, new PrintWriter(System.err, true));
    return new Outcome(switch (command) {
      case ReportingVerb reporting -> reporting.report();
      case ReplayCommand replay -> report(replay);
      default -> null;
    }, status == Bench.OK);
  }

  /** Reports the unseal time as one operation, with the process's memory. */
  private static @Nullable Report report(ReplayCommand replay) {
    Usage memory = new Usage(Duration.ZERO, Duration.ZERO, -1, replay.resident());
    return replay.unseal().map(time -> single("unseal", "none", Round.once(time).withUsage(memory))).orElse(null);
  }

  /** Measures the memory of the largest process while idle. */
  private Outcome rest(Cluster cluster) throws InterruptedException {
    Usage.Meter meter = new Usage.Meter(cluster.processes(), cluster.directory());
    Thread.sleep(REST);
    Optional<Round> round = meter.read().map(Round.idle(REST)::withUsage);
    round.flatMap(Round::usage).ifPresent(
        used -> out.printf(Locale.ROOT, "memory of the largest process: %.0f MiB%n", used.resident() / BYTES_PER_MIB));
    return new Outcome(round.map(idle -> single("rest", cluster.description(), idle)).orElse(null), round.isPresent());
  }

  private Outcome coldStart(Cluster cluster) throws BenchException, InterruptedException {
    Report report = ColdStart.run(Bench.launcher(), cluster, COLD_STARTS);
    out.println(ColdStart.summary(report));
    return new Outcome(report, true);
  }

  private static Report single(String key, String cluster, Round round) {
    return new Report(key, cluster, 0, 0, List.of(Series.of(key, key, round)), List.of());
  }
}
