package io.spike.bench;

import io.spike.testkit.CpuLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the throughput and latency of key-value clusters (SPIKE and Vault). Only one is under load at a time.
 *
 * @param clusters all stopped, before and after each method
 * @param selected some of {@link KvWorkload#ALONE}
 * @param keys the number of secrets
 * @param connecting the number of clients that keep connecting during {@link KvWorkload#PUT_BESIDE_CONNECTS}; 0 to skip it
 * @param directory on the disk that holds the clusters' data
 */
record KvComparison(List<KvCluster> clusters, List<KvWorkload> selected, int keys, int concurrency, int connecting,
    Path directory,
    Consumer<String> progress) {

  /** The JIT must see all workloads early, or it compiles the same methods again for each. */
  private static final Duration WARM_UP_CYCLE = Duration.ofSeconds(20);
  /** Opens the connections before a measurement. */
  private static final Duration RAMP_UP = Duration.ofSeconds(1);
  private static final Duration IDLE_CHECK = Duration.ofMillis(500);
  private static final int MAX_IDLE_CHECKS = 20;
  private static final double IDLE_CPU_SHARE = 0.2;

  /** What to do with the warm clusters. */
  @FunctionalInterface
  interface Measurements {
    List<Series> take() throws BenchException, InterruptedException;
  }

  /**
   * Starts all clusters, writes every key, and takes the measurements.
   *
   * @param warmUp for a cluster that {@linkplain KvCluster#needsWarmUp needs it}; the others get one cycle
   */
  List<Series> whenWarm(Duration warmUp, Measurements measurements) throws BenchException, InterruptedException {
    return startAndMeasure(0, warmUp, measurements);
  }

  /**
   * Measures the running clusters in alternating rounds. All rounds of one workload come first, because another would
   * pay for its deferred work, such as the compaction of its audit records.
   */
  List<Series> measure(int rounds, Duration measured) throws BenchException, InterruptedException {
    List<List<SystemUnderTest>> stages = new ArrayList<>();
    selected.stream().filter(workload -> workload != KvWorkload.BURST).forEach(workload -> stages.add(
        clusters.stream().filter(cluster -> cluster.supports(workload)).map(each -> subject(each, workload)).toList()));
    stages.add(clusters.stream().filter(cluster -> connecting > 0 && cluster.supports(KvWorkload.CONNECT))
        .map(this::besideConnectingClients).toList());
    List<Series> all = new ArrayList<>();
    for (List<SystemUnderTest> subjects : stages) {
      all.addAll(AlternatingRunner.run(subjects, concurrency, min(measured, RAMP_UP), measured, rounds, progress));
    }
    all.addAll(measureBursts(rounds));
    return all;
  }

  /** The same, with a limit on the CPU time of each server process, as on separate machines. */
  List<Series> measureWithCpuLimit(int percent, int rounds, Duration measured)
      throws BenchException, InterruptedException {
    try (CpuLimits limits = new CpuLimits()) {
      for (ProcessHandle process : clusters.stream().flatMap(KvCluster::processes).toList()) {
        limits.all.add(new CpuLimit(process.pid(), percent));
      }
      return measure(rounds, measured);
    } catch (IOException e) {
      throw new BenchException("cannot limit CPU time (" + e + "); run this as root on Linux", e);
    }
  }

  private record CpuLimits(List<CpuLimit> all) implements AutoCloseable {
    CpuLimits() {
      this(new ArrayList<>());
    }

    @Override
    public void close() throws IOException {
      for (CpuLimit limit : all) {
        limit.close();
      }
    }
  }

  /** All clients of a burst start at once, and each is served once. */
  private List<Series> measureBursts(int rounds) throws InterruptedException {
    int clients = KvWorkload.BURST.clients(concurrency);
    List<KvCluster> measured = clusters.stream()
        .filter(cluster -> selected.contains(KvWorkload.BURST) && cluster.supports(KvWorkload.BURST)).toList();
    Map<String, List<Round>> results = new LinkedHashMap<>();
    for (int round = 1; round <= rounds; round++) {
      for (KvCluster cluster : round % 2 == 1 ? measured : measured.reversed()) {
        progress.accept(cluster.name() + ": burst " + round + " of " + rounds);
        prepare(cluster);
        AtomicInteger started = new AtomicInteger();
        results.computeIfAbsent(KvWorkload.BURST.reportKey(cluster.name(), cluster.nodes()), _ -> new ArrayList<>())
            .add(LoadGenerator.runUntil(() -> started.getAndIncrement() >= clients, clients,
                KvWorkload.BURST.operationOn(cluster, keys)));
      }
    }
    return results.entrySet().stream().map(each -> new Series(each.getKey(), each.getKey(), each.getValue())).toList();
  }

  /** Recursive, so that each started cluster is stopped whatever happens. */
  private List<Series> startAndMeasure(int started, Duration warmUp, Measurements measurements)
      throws BenchException, InterruptedException {
    if (started == clusters.size()) {
      return measurements.take();
    }
    KvCluster cluster = clusters.get(started);
    try (SystemUnderTest.Handle _ = start(cluster)) {
      seed(cluster);
      warmUp(cluster, cluster.needsWarmUp() ? warmUp : min(warmUp, WARM_UP_CYCLE));
      return startAndMeasure(started + 1, warmUp, measurements);
    }
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private void seed(KvCluster cluster) throws BenchException, InterruptedException {
    progress.accept(cluster.name() + ": writing " + keys + " secrets");
    AtomicInteger next = new AtomicInteger();
    requireNoErrors(cluster, LoadGenerator.runUntil(() -> next.get() >= keys, concurrency,
        () -> cluster.client().send(KvWorkload.PUT, next.getAndIncrement() % keys)));
  }

  private void warmUp(KvCluster cluster, Duration time) throws BenchException, InterruptedException {
    progress.accept(cluster.name() + ": warming up for " + time.toSeconds() + " s");
    List<KvWorkload> workloads = selected.stream().filter(cluster::supports).toList();
    for (Duration left = time; left.isPositive(); left = left.minus(WARM_UP_CYCLE)) {
      for (KvWorkload workload : workloads) {
        requireNoErrors(cluster, LoadGenerator.runClosedLoop(
            workload == KvWorkload.BURST ? concurrency : workload.clients(concurrency), Duration.ZERO,
            min(left, WARM_UP_CYCLE).dividedBy(workloads.size()), workload.operationOn(cluster, keys)));
      }
    }
  }

  private SystemUnderTest subject(KvCluster cluster, KvWorkload workload) {
    return new SystemUnderTest(cluster.name() + ", " + workload.flagValue(), List.of(load(cluster, workload)),
        cluster::processes, directory, () -> {
          prepare(cluster);
          return () -> {};
        });
  }

  private SystemUnderTest besideConnectingClients(KvCluster cluster) {
    // Without processes: their CPU time would be the connecting clients' and not the writer's.
    return new SystemUnderTest(cluster.name() + " with connecting clients",
        List.of(load(cluster, KvWorkload.PUT_BESIDE_CONNECTS)), Stream::empty, directory, () -> {
          prepare(cluster);
          // The writer connects to each node first.
          AtomicInteger writes = new AtomicInteger();
          requireNoErrors(cluster, LoadGenerator.runUntil(() -> writes.getAndIncrement() >= cluster.nodes(), 1,
              KvWorkload.SINGLE_PUT.operationOn(cluster, keys)));
          return connectRepeatedly(cluster);
        });
  }

  private SystemUnderTest.Handle connectRepeatedly(KvCluster cluster) {
    AtomicBoolean finished = new AtomicBoolean();
    FutureTask<Round> crowd = new FutureTask<>(
        () -> LoadGenerator.runUntil(finished::get, connecting, KvWorkload.CONNECT.operationOn(cluster, keys)));
    Thread.startVirtualThread(crowd);
    return () -> {
      finished.set(true);
      try {
        Round round = crowd.get();
        progress
            .accept(String.format(Locale.ROOT, "%s: %d connecting clients got %.0f responses per second, and %d errors",
                cluster.name(), connecting, round.rate(), round.failedCount()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new BenchException("interrupted while waiting for the connecting clients", e);
      } catch (ExecutionException e) {
        throw new BenchException("the connecting clients failed: " + e.getCause(), e);
      }
    };
  }

  private SystemUnderTest.Case load(KvCluster cluster, KvWorkload workload) {
    String key = workload.reportKey(cluster.name(), cluster.nodes());
    return new SystemUnderTest.Case(key, key, workload.operationOn(cluster, keys), workload::clients);
  }

  /** Waits until no cluster is still doing deferred work, such as compaction, that would slow down this one. */
  private void prepare(KvCluster cluster) throws InterruptedException {
    // Servers close connections that were idle during the other clusters' turns.
    cluster.client().disconnect();
    for (int i = 0; i < MAX_IDLE_CHECKS && clusters.stream().flatMap(KvCluster::processes).findAny().isPresent(); i++) {
      ResourceUsage.Meter meter = new ResourceUsage.Meter(clusters.stream().flatMap(KvCluster::processes), directory);
      Thread.sleep(IDLE_CHECK);
      if (meter.read().filter(used -> used.serverCpuTime().toNanos() > IDLE_CPU_SHARE * IDLE_CHECK.toNanos())
          .isEmpty()) {
        return;
      }
    }
  }

  /** Starts a cluster; closing the result stops it. */
  private static SystemUnderTest.Handle start(KvCluster cluster) throws BenchException, InterruptedException {
    try {
      cluster.start();
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e, e);
    }
    return () -> {
      cluster.client().disconnect();
      try {
        cluster.stop();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new BenchException("interrupted while stopping " + cluster.name(), e);
      }
    };
  }

  private static void requireNoErrors(KvCluster cluster, Round round) throws BenchException {
    if (round.failedCount() > 0) {
      throw new BenchException("requests to " + cluster.name() + " failed: " + round.errors());
    }
  }
}
