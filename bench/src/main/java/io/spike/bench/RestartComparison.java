package io.spike.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the throughput and latency of key-value clusters (SPIKE, Vault, etcd) shortly after a restart. Only one runs
 * at a time: otherwise JIT compilation and other deferred work would happen during a competitor's measurement.
 *
 * @param clusters all stopped
 * @param keys the number of secrets
 * @param directory on the disk that holds the clusters' data
 */
record RestartComparison(List<KvCluster> clusters, int keys, int concurrency, Path directory,
    Consumer<String> progress) {

  /** The width of a point in the plot. */
  static final Duration PLOT_INTERVAL = Duration.ofSeconds(5);

  /** Writes every key once. This also warms up the load generator. */
  void seed() throws BenchException, InterruptedException {
    for (KvCluster cluster : clusters) {
      progress.accept(cluster.name() + ": writing " + keys + " secrets");
      try (SystemUnderTest.Handle _ = start(cluster)) {
        AtomicInteger next = new AtomicInteger();
        requireNoErrors(cluster, LoadGenerator.runUntil(() -> next.get() >= keys, concurrency,
            () -> cluster.client().put(next.getAndIncrement() % keys)));
      }
    }
  }

  /** In each round, restarts each cluster, warms it up with all workloads, and measures them. */
  List<Series> measureRounds(int count, Duration warmUp, Duration measured)
      throws BenchException, InterruptedException {
    return AlternatingRunner.run(clusters.stream().map(this::subject).toList(), concurrency, warmUp, measured, count, 0,
        progress);
  }

  private SystemUnderTest subject(KvCluster cluster) {
    List<SystemUnderTest.Case> cases = Stream.of(KvWorkload.values()).filter(cluster::supports).map(workload -> {
      String key = workload.reportKey(cluster.name());
      return new SystemUnderTest.Case(key, key, workload.operationOn(cluster, keys), workload::clients);
    }).toList();
    return new SystemUnderTest(cluster.name(), cases, cluster::processes, directory, () -> start(cluster), "");
  }

  /** Restarts each of {@code plotted} and records its rate for nine gets to one put, from the moment it serves. */
  List<LinePlot.Line> measureTimelines(List<KvCluster> plotted, Duration length)
      throws BenchException, InterruptedException {
    List<LinePlot.Line> lines = new ArrayList<>();
    for (KvCluster cluster : plotted) {
      progress.accept(cluster.name() + ": recording the first " + length.toSeconds() + " s");
      LoadGenerator.Operation mixed = Workload.mixed(KvWorkload.GET.operationOn(cluster, keys),
          KvWorkload.PUT.operationOn(cluster, keys));
      List<Double> rates = new ArrayList<>();
      try (SystemUnderTest.Handle _ = start(cluster)) {
        do {
          Round round = LoadGenerator.runClosedLoop(concurrency, Duration.ZERO, PLOT_INTERVAL, mixed);
          requireNoErrors(cluster, round);
          rates.add(round.rate());
        } while (PLOT_INTERVAL.multipliedBy(rates.size()).compareTo(length) < 0);
      }
      lines.add(new LinePlot.Line(cluster.name(), rates));
    }
    return lines;
  }

  /** Starts a cluster; closing the result stops it. */
  private static SystemUnderTest.Handle start(KvCluster cluster) throws BenchException, InterruptedException {
    try {
      cluster.start();
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e, e);
    }
    return new SystemUnderTest.Handle() {
      @Override
      public void beforeLoad() {
        // Servers close connections that were idle during other workloads.
        cluster.client().disconnect();
      }

      @Override
      public void close() throws BenchException {
        cluster.client().disconnect();
        try {
          cluster.stop();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new BenchException("interrupted while stopping " + cluster.name(), e);
        }
      }
    };
  }

  private static void requireNoErrors(KvCluster cluster, Round round) throws BenchException {
    if (round.failedCount() > 0) {
      throw new BenchException("requests to " + cluster.name() + " failed: " + round.errors());
    }
  }
}
