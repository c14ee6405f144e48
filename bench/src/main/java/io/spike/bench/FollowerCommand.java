package io.spike.bench;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * {@code spike bench follower}: the latency of sequential reads on a follower and on the leader. With a single client the log is
 * mostly idle, so delays that concurrent load would hide are visible.
 */
final class FollowerCommand extends ReportingCommand {

  private static final int VALUE_BYTES = 256;
  private static final int WARM_UP_CLIENTS = 16;
  private static final int MAX_WARM_UP_PERIODS = 10;
  private static final ToDoubleFunction<Round> P50 = round -> round.latencyMillis(50);
  private static final ToDoubleFunction<Round> P99 = round -> round.latencyMillis(99);

  private int seconds;
  private int rounds;
  private int warmUp;
  private int secretCount;

  @Override
  public Command command() {
    return Command
        .named("follower", "", "Compare read latency on a follower and on the leader of a new cluster.",
            "One client reads random secrets over one connection. Reads are linearizable and audited.")
        .with(Flag.value("N", "duration of a round in seconds", "--seconds").withDefault(5))
        .with(Flag.value("N", "rounds on each node; the median is reported", "--rounds").withDefault(5))
        .with(Flag.value("N", "duration of a warm-up period in seconds", "--warm-up").withDefault(5))
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(10_000))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    seconds = requirePositiveFlag(given, "--seconds");
    rounds = requirePositiveFlag(given, "--rounds");
    warmUp = given.number("--warm-up");
    secretCount = requirePositiveFlag(given, "--secrets");
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    Report report;
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        SharedConnections leader = connect(cluster, Target.LEADER);
        SharedConnections follower = connect(cluster, Target.FOLLOWERS)) {
      report = measure(cluster, SecretAccess.overHttp(leader), SecretAccess.overHttp(follower));
    }
    print(report);
    return finish(report);
  }

  private static SharedConnections connect(Cluster cluster, Target target) throws BenchException {
    return new SharedConnections(cluster.settings(),
        () -> NodeClients.nodeAddresses(cluster.settings(), target).subList(0, 1), 1);
  }

  private Report measure(Cluster cluster, SecretAccess leader, SecretAccess follower)
      throws BenchException, InterruptedException {
    BenchmarkSecrets secrets = new BenchmarkSecrets(VALUE_BYTES);
    Workload.preload(secretCount, secrets::acknowledgedCount, () -> secrets.write(leader), this::printProgress);
    secrets.freezeReadSet(secretCount);
    WarmUp.run(WARM_UP_CLIENTS, Duration.ofSeconds(warmUp), MAX_WARM_UP_PERIODS, () -> {
      secrets.read(leader);
      secrets.read(follower);
    }, cluster::processes, this::printProgress);
    List<Series> leaderAndFollower = AlternatingRunner.run(
        List.of(
            new SystemUnderTest("leader", "leader", () -> secrets.read(leader), cluster::processes,
                cluster.directory()),
            new SystemUnderTest("follower", "follower", () -> secrets.read(follower), cluster::processes,
                cluster.directory())),
        1, Duration.ZERO, Duration.ofSeconds(seconds), rounds, 0, this::printProgress);
    return new Report("sequential reads on a follower", cluster.description(), VALUE_BYTES, 0,
        List.of(leaderAndFollower.getLast()),
        List.of(leaderAndFollower.getFirst()));
  }

  private void print(Report report) {
    Series leader = report.baselines().getFirst();
    Series follower = report.series().getFirst();
    out().printf(Locale.ROOT, "one client, sequential reads of %d secrets, %d rounds%n", secretCount, rounds);
    for (Series series : List.of(leader, follower)) {
      out().printf(Locale.ROOT, "%s: %.0f/s, p50 %s ms, p99 %s ms%n", series.title(), series.median().rate(),
          Measurement.of(series, P50).formatWithRange(), Measurement.of(series, P99).formatWithRange());
    }
    out().printf("ratio of follower to leader: p50 %s%n",
        Measurement.of(follower, P50).dividedBy(Measurement.of(leader, P50)).formatWithRange());
    printErrors(report);
  }
}
