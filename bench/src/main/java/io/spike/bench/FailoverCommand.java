package io.spike.bench;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code spike bench failover}: measures how long writes stall when the leader is lost. */
final class FailoverCommand extends ReportingCommand {

  private int failoverCount;
  private boolean gracefulStop;
  private boolean useRunningCluster;

  @Override
  public Command command() {
    return Command
        .named("failover", "",
            "Repeatedly kill the leader under load, and measure how long writes stall.")
        .with(Flag.value("N", "number of failovers", "--times").withDefault(20))
        .with(Flag.toggle(
            "stop the leader gracefully (SIGTERM), with a leadership transfer, instead of killing it (SIGKILL)",
            "--planned"))
        .with(
            Flag.toggle("use the development cluster in this directory instead of a temporary cluster",
                "--running"))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    failoverCount = given.number("--times");
    gracefulStop = given.has("--planned");
    useRunningCluster = given.has("--running");
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, CommandException, InterruptedException {
    if (failoverCount <= 0)
      throw CommandException.usage("--times must be positive.");
    Report measured;
    try (Cluster cluster = findOrStartCluster()) {
      measured = new Report(title(), cluster.description(), BackgroundWriters.VALUE_BYTES, 0,
          List.of(Series.of(reportKey(), title(),
              new LeaderLoss(failoverCount, gracefulStop, this::printProgress).measure(cluster))),
          List.of());
    }
    Round round = measured.series().getFirst().median();
    PrintWriter out = out();
    out.printf(Locale.ROOT,
        "%s, %d of %d times measured under load from %d clients; write stall in ms: median %.0f, p90 "
            + "%.0f, max %.0f; errors: %d%n",
        title(), round.completedCount(), failoverCount, LeaderLoss.WRITERS, round.latencyMillis(50),
        round.latencyMillis(90), round.latencyMillis(100),
        round.failedCount());
    printErrors(measured);
    return finish(measured);
  }

  private Cluster findOrStartCluster() throws BenchException, InterruptedException {
    if (useRunningCluster)
      // Ignore the environment: only a development cluster can be told to stop a node.
      return RunningCluster.find(Map.of(), Path.of(""), List.of())
          .orElseThrow(() -> new BenchException(
              "no development cluster is running in this directory or a parent; start one with 'spike dev'"));
    printProgress("starting a cluster");
    return TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
  }

  private String reportKey() {
    return gracefulStop ? "transfer" : "failover";
  }

  private String title() {
    return gracefulStop ? "the leader is asked to stop" : "the leader is killed";
  }
}
