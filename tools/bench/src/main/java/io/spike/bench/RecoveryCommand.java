package io.spike.bench;

import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** {@code bench.sh recovery}: how long writes fail after all nodes were killed, compared with an empty cluster. */
final class RecoveryCommand extends ReportingCommand {
  private static final int VALUE_BYTES = 256;
  /** Short, so that the client's backoff is not measured. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

  private int writes;
  private int step;
  private int repetitions;

  @Override
  public Command command() {
    return Command.named("recovery", "", "Measure the recovery from SIGKILL to all nodes, on a temporary cluster.",
        "Compares the time until a write succeeds with that of the same cluster while it was empty.")
        .with(Flag.value("N", "number of secrets written before the first kill", "--writes").withDefault(155000))
        .with(Flag.value("N", "write N more before the second kill, 2N before the third, and so on", "--step")
            .withDefault(3000))
        .with(Flag.value("N", "number of kills, with and without secrets", "--times").withDefault(5))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    writes = requirePositiveFlag(given, "--writes");
    step = requirePositiveFlag(given, "--step");
    repetitions = requirePositiveFlag(given, "--times");
    readJsonFlag(given);
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        StoreFiller filler = new StoreFiller(cluster, VALUE_BYTES)) {
      List<Round> emptyRounds = new ArrayList<>();
      for (int i = 0; i < repetitions; i++) {
        emptyRounds.add(killAndRecover(cluster));
      }
      List<Round> rounds = new ArrayList<>();
      int total = writes;
      for (int i = 0; i < repetitions; i++) {
        // Each kill comes at another distance from the last flush.
        total += i * step;
        printProgress("writing up to " + total + " secrets");
        filler.fillTo(total);
        rounds.add(killAndRecover(cluster));
      }
      Series filled = new Series("recovery", "after " + writes + " to " + total + " writes", rounds);
      Series empty = new Series("recovery-empty", "empty cluster", emptyRounds);
      Measurement millis = Measurement.of(filled, round -> round.latencyMillis(100));
      out().printf(Locale.ROOT,
          "recovery %s: median %.0f ms, max %.0f ms; empty: median %.0f ms; ratio %.2f, max %.2f%n",
          filled.title(), millis.value(), millis.highest(), medianMillis(empty), millis.value() / medianMillis(empty),
          millis.highest() / medianMillis(empty));
      return finish(new Report("recovery", cluster.description(), VALUE_BYTES, List.of(filled), List.of(empty)));
    }
  }

  private Round killAndRecover(Cluster cluster) throws BenchException, InterruptedException {
    DevProcesses processes = new DevProcesses(cluster.devFile().orElseThrow());
    processes.runOnAllNodes("kill");
    try (SpikeClient probe = SpikeClient.open(cluster.settings().withDeadline(PROBE_TIMEOUT));
        SpikeClient client = SpikeClient.open(cluster.settings())) {
      long begin = System.nanoTime();
      AtomicLong end = new AtomicLong();
      Tasks.runConcurrently(List.of(() -> {
        processes.runOnAllNodes("start");
        return "";
      }, () -> {
        ClusterHealth.await("a write succeeds", () -> canWrite(probe));
        end.set(System.nanoTime());
        return "";
      }));
      Duration took = Duration.ofNanos(end.get() - begin);
      printProgress("recovered in " + took.toMillis() + " ms");
      ClusterHealth.await(client);
      return Round.ofSingleOperation(took);
    }
  }

  private static boolean canWrite(SpikeClient client) {
    try {
      StoreFiller.put(client, "probe", "up");
      return true;
    } catch (SpikeException _) {
      // A lasting failure is reported by the timeout.
      return false;
    }
  }
}
