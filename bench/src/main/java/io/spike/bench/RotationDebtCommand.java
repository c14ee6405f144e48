package io.spike.bench;

import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretUsesRequest;
import io.spike.api.SecretValues;
import io.spike.cli.context.DevFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.dev.ControlClient;
import io.spike.dev.DevException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** {@code spike bench rotation-debt}: the time of that report with and without following values into other secrets. */
final class RotationDebtCommand extends ReportingCommand {

  private static final int THREADS = 64;
  private static final int EXPOSED_ONE_IN = 100;
  private static final String LEAVER = "spiffe://spike.ist/workload/leaver";

  /** A retry on another node would be measured too. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private int secrets;
  private int repetitions;

  @Override
  public Command command() {
    return Command.named("rotation-debt", "", "Measure 'spike audit rotation-debt' on a temporary cluster.",
        "Every secret has its own password, and half of them share a port. An identity that has lost access has read",
        "one secret in 100, and each of those has a copy. Compares the report with its --no-copies form.")
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(100000))
        .with(Flag.value("N", "number of runs of each form", "--times").withDefault(5)).with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = given.number("--secrets");
    repetitions = given.number("--times");
    readJsonFlag(given);
    if (secrets <= 0 || repetitions <= 0)
      throw CommandException.usage((secrets <= 0 ? "--secrets" : "--times") + " must be positive.");
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    Report measured;
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
        SpikeClient client = SpikeClient.open(cluster.settings().withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT))) {
      printProgress("writing " + secrets + " secrets");
      forEachSecret(1, number -> put(client, path(number), number));
      expose(cluster, client);
      List<Round> with = new ArrayList<>();
      List<Round> without = new ArrayList<>();
      // The first run warms up the nodes.
      for (int run = 0; run <= repetitions; run++) {
        // Destroying a value discards the nodes' fingerprints, so that each run has to compute them.
        put(client, "scratch", -1);
        client.destroy("scratch", List.of(run + 1L));
        without.add(measure(client, false));
        with.add(measure(client, true));
      }
      Series followed = new Series("copies", "with copies", with.subList(1, with.size()));
      Series baseline = new Series("no-copies", "without copies", without.subList(1, without.size()));
      measured = new Report("rotation-debt, " + secrets + " secrets", cluster.description(), 0, 0, List.of(followed),
          List.of(baseline));
      out().printf(Locale.ROOT, "%s: median %.0f ms with copies, %.0f ms without, ratio %.2f%n", measured.operation(),
          medianMillis(followed), medianMillis(baseline), medianMillis(followed) / medianMillis(baseline));
      printErrors(measured);
    }
    return finish(measured);
  }

  private static double medianMillis(Series series) {
    return Measurement.of(series, round -> round.latencyMillis(100)).value();
  }

  private void expose(Cluster cluster, SpikeClient client) throws BenchException, InterruptedException {
    client
        .putPolicy(new PutPolicyRequest("leaver", "^" + LEAVER.replace(".", "\\.") + "$", "^apps/.*$", List.of("read"),
            OptionalLong.empty()));
    DevFile dev = cluster.devFile().orElseThrow();
    try (ControlClient control = ControlClient.connect(dev);
        Cluster asLeaver = RunningCluster.ofDev(dev, dev.addresses(),
            control.request("as", LEAVER).getFirst().getFirst());
        SpikeClient leaver = SpikeClient.open(asLeaver.settings())) {
      forEachSecret(EXPOSED_ONE_IN, number -> {
        try (SecretValues _ = leaver.get(path(number))) {
          put(client, "copies/" + number, number);
        }
      });
    } catch (IOException | DevException e) {
      throw new BenchException("cannot get an identity from 'spike dev': " + e.getMessage(), e);
    }
    client.deletePolicy("leaver", OptionalLong.empty());
  }

  private Round measure(SpikeClient client, boolean copies) {
    long begin = System.nanoTime();
    int rows = client.audit().onGap(_ -> {}).uses(new SecretUsesRequest("", "", null, null, "").withCopies(copies))
        .size();
    Duration took = Duration.ofNanos(System.nanoTime() - begin);
    printProgress((copies ? "with" : "without") + " copies: " + rows + " rows in " + took.toMillis() + " ms");
    return Round.ofSingleOperation(took);
  }

  private void forEachSecret(int step, IntConsumer action) throws BenchException, InterruptedException {
    AtomicInteger next = new AtomicInteger();
    Tasks.runConcurrently(Collections.nCopies(THREADS, () -> {
      for (int number; (number = next.getAndAdd(step)) < secrets;) {
        action.accept(number);
      }
      return "";
    }));
  }

  private static String path(int number) {
    return "apps/" + number;
  }

  private static void put(SpikeClient client, String path, int number) {
    try (SecretValues values = SecretValues
        .of(Map.of("password", "password-" + number, "port", number % 2 == 0 ? "5432" : "port-" + number))) {
      client.put(path, values);
    }
  }
}
