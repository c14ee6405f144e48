package io.spike.bench;

import io.spike.bench.http.KeyExchange;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code bench.sh vault}: compares SPIKE with Vault once they are warm. */
final class VaultCommand extends ReportingCommand {

  private static final int CONCURRENCY = 64;
  private static final List<Integer> NODE_COUNTS = List.of(3, 1);

  private int concurrency;
  private List<Integer> nodeCounts = List.of();
  private List<KvWorkload> workloads = List.of();
  private boolean nativeTls;
  private int delayMillis;
  private int cpuPercent;
  private int connecting;
  private int seconds;
  private int warmUp;
  private int rounds;
  private int secrets;
  private int valueBytes;
  private @Nullable Path vault;

  @Override
  public Command command() {
    return Command.named("vault", "",
        "Compare a warm SPIKE cluster with Vault, with TLS and auditing on: three nodes each, then one node each.",
        "Takes about 50 minutes.")
        .with(VaultProgram.flag())
        .with(Flag.value("N", "measure only this number of nodes, 3 or 1", "--nodes"))
        .with(Flag.value("NAME,...", "warm up and measure only these workloads, such as put,single-get", "--only"))
        .with(Flag.value("MS", "add this round-trip time between the nodes, in milliseconds; implies --nodes 3",
            "--delay").withDefault(0))
        .with(Flag.value("PERCENT", "measure a second time with this share of a processor for each node; requires root",
            "--cpu-limit").withDefault(0))
        .with(Flag.toggle("let SPIKE's token listener use BoringSSL", "--native-tls"))
        .with(Flag.value("N", "number of clients that keep connecting while one client writes; 0 skips that workload",
            "--connecting").withDefault(1500))
        .with(Flag.value("N", "number of clients in the concurrent put and get workloads", "--concurrency")
            .withDefault(CONCURRENCY))
        .with(Flag.value("N", "seconds of load on SPIKE before the first round", "--warm-up").withDefault(540))
        .with(Flag.value("N", "seconds for which each workload is measured in a round", "--seconds").withDefault(10))
        .with(
            Flag.value("N", "number of rounds; the median is reported", "--rounds").withDefault(3))
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(10_000))
        .with(Flag.value("N", "size of a value in bytes", "--value-bytes").withDefault(256))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    concurrency = requireAtLeast(1, given, "--concurrency");
    nodeCounts = given.has("--nodes") ? List.of(given.number("--nodes")) : NODE_COUNTS;
    if (!NODE_COUNTS.containsAll(nodeCounts)) {
      throw CommandException.usage("--nodes must be 3 or 1, not " + nodeCounts.getFirst() + ".");
    }
    delayMillis = requireAtLeast(0, given, "--delay");
    if (delayMillis > 0) {
      if (!nodeCounts.contains(3)) {
        throw CommandException.usage("--delay applies to three nodes; omit --nodes.");
      }
      nodeCounts = List.of(3);
    }
    workloads = selectWorkloads(given);
    cpuPercent = requireAtLeast(0, given, "--cpu-limit");
    nativeTls = given.has("--native-tls");
    connecting = requireAtLeast(0, given, "--connecting");
    seconds = requireAtLeast(1, given, "--seconds");
    warmUp = requireAtLeast(0, given, "--warm-up");
    rounds = requireAtLeast(1, given, "--rounds");
    secrets = requireAtLeast(1, given, "--secrets");
    valueBytes = requireAtLeast(0, given, "--value-bytes");
    readJsonFlag(given);
    vault = VaultProgram.find(given);
  }

  private static List<KvWorkload> selectWorkloads(ParsedArguments given) throws CommandException {
    List<String> known = KvWorkload.ALONE.stream().map(KvWorkload::flagValue).toList();
    List<String> names = given.has("--only") ? List.of(given.value("--only", "").split(",", -1)) : known;
    if (!known.containsAll(names)) {
      throw CommandException.usage("--only takes some of: " + String.join(", ", known) + ".");
    }
    return KvWorkload.ALONE.stream().filter(each -> names.contains(each.flagValue())).toList();
  }

  private static int requireAtLeast(int minimum, ParsedArguments given, String flag) throws CommandException {
    int number = given.number(flag);
    if (number < minimum) {
      throw CommandException.usage(flag + " must be at least " + minimum + ", not " + number + ".");
    }
    return number;
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    KeyExchange.accelerate();
    try {
      printProgress(VaultProgram.describe(vault));
      List<Series> all = new ArrayList<>();
      for (int nodes : nodeCounts) {
        all.addAll(compare(nodes));
      }
      Report report = report(all);
      printErrors(report);
      return finish(report);
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e, e);
    }
  }

  private List<Series> compare(int nodes) throws BenchException, IOException, InterruptedException {
    printProgress("creating the clusters");
    try (DelayedNetwork network = new DelayedNetwork(Duration.ofMillis(delayMillis));
        SpikeKvCluster spike = SpikeKvCluster.create(nodes, nativeTls, valueBytes, network);
        KvCluster vaultCluster = vault == null
            ? null
            : new VaultKvCluster(vault, spike.createScratchDirectory("vault"), nodes, valueBytes, network)) {
      List<KvCluster> clusters = Stream.of(spike, vaultCluster).filter(Objects::nonNull).toList();
      KvComparison comparison = new KvComparison(clusters, workloads, secrets, concurrency, connecting,
          Bench.workDirectory(),
          this::printProgress);
      if (network.hasDelay()) {
        out().println("Round-trip time between the nodes: " + delayMillis + " ms. Client CPU includes the proxies.");
      }
      Duration measured = Duration.ofSeconds(seconds);
      return comparison.whenWarm(Duration.ofSeconds(warmUp), () -> {
        List<Series> all = new ArrayList<>(print(comparison.measure(rounds, measured), clusters));
        if (cpuPercent > 0) {
          out().println("With " + cpuPercent + "% of a processor for each node:");
          print(comparison.measureWithCpuLimit(cpuPercent, rounds, measured), clusters)
              .forEach(each -> all.add(new Series(each.key() + "-limited", each.title() + "-limited", each.rounds())));
        }
        return all;
      });
    }
  }

  private List<Series> print(List<Series> measured, List<KvCluster> clusters) {
    out().println(new ComparisonTable(report(measured), clusters.stream().map(KvCluster::name).toList(),
        clusters.getFirst().nodes(), concurrency).text());
    out().flush();
    return measured;
  }

  private Report report(List<Series> all) {
    Predicate<Series> isSpike = series -> series.key().startsWith(SpikeKvCluster.NAME.toLowerCase(Locale.ROOT));
    return new Report("Vault KV v2 requests" + (delayMillis > 0 ? ", " + delayMillis + " ms between the nodes" : ""),
        "(temporary)", valueBytes, all.stream().filter(isSpike).toList(),
        all.stream().filter(isSpike.negate()).toList());
  }
}
