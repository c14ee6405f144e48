package io.spike.bench;

import io.spike.bench.command.BenchVerb;
import io.spike.cli.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code spike bench failover}: how long nobody's put is acknowledged when the leader goes. */
final class FailoverCommand extends BenchVerb {

  private int times;
  private boolean planned;
  private boolean running;
  private @Nullable Path json;
  private @Nullable Report report;

  @Override
  public Command command() {
    return Command
        .named("failover", "",
            "Ends the leader under load, again and again, and measures how long no put is acknowledged.")
        .with(Flag.value("N", "How often", "--times").withDefault(20))
        .with(Flag.toggle("Ask the leader to stop (SIGTERM), which hands over before; otherwise it is killed (kill -9)",
            "--planned"))
        .with(
            Flag.toggle("End that of the development cluster of this directory; otherwise that of a cluster of its own",
                "--running"))
        .with(Flag.value("FILE", "Write all figures to a file, too", "--json"));
  }

  @Override
  public void read(Parsed given) throws CommandException {
    times = given.number("--times");
    planned = given.has("--planned");
    running = given.has("--running");
    json = given.file("--json");
  }

  @Override
  public int call() throws BenchException, CommandException, InterruptedException {
    if (times <= 0)
      throw CommandException.usage("--times is not a positive number.");
    Report measured;
    try (Cluster cluster = cluster()) {
      measured = new Report(title(), cluster.description(), Puts.VALUE_BYTES, 0,
          List.of(Series.of(key(), title(), new LeaderLoss(times, planned, this::say).measure(cluster))), List.of());
    }
    report = measured;
    Round round = measured.series().getFirst().median();
    PrintWriter out = out();
    out.printf(Locale.ROOT,
        "%s, %d of %d times measured under load of %d callers; longest time without an acknowledged put, ms: median %.0f, 90 of 100 %.0f, longest %.0f; errors: %d%n",
        title(), round.completed(), times, LeaderLoss.CALLERS, round.millis(50), round.millis(90), round.millis(100),
        round.failed());
    measured.errors().forEach((text, count) -> out.printf("error, %d times: %s%n", count, text));
    out.flush();
    if (json != null)
      ReportJson.write(measured, Instant.now(), json);
    return measured.errors().isEmpty() ? Bench.OK : Bench.FAILED;
  }

  private Cluster cluster() throws BenchException, InterruptedException {
    if (running)
      // Whatever the environment says: others cannot be told to end a node.
      return RunningCluster.find(Map.of(), Path.of(""), List.of())
          .orElseThrow(() -> new BenchException("no development cluster runs in this directory or above"));
    say("starting a cluster");
    return OwnCluster.start(Bench.launcher(), Bench.workDirectory());
  }

  /** What the last call measured, the pauses as latencies; null before. */
  @Nullable
  Report report() {
    return report;
  }

  private String key() {
    return planned ? "transfer" : "failover";
  }

  private String title() {
    return planned ? "the leader is asked to stop" : "the leader is killed";
  }
}
