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
 * Measures clusters shortly after a restart. Only one runs at a time: otherwise JIT compilation and other deferred work would
 * happen during a competitor's measurement.
 *
 * @param clusters all stopped
 * @param keys the number of secrets
 * @param directory on the disk that holds the clusters' data
 */
record RestartComparison(List<KvCluster> clusters, int keys, int concurrency, Path directory,
    Consumer<String> progress) {

  /** The width of a point in the plot. */
  static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Writes every key once. This also warms up the load generator. */
  void seed() throws BenchException, InterruptedException {
    for (KvCluster cluster : clusters) {
      progress.accept(cluster.name() + ": writing " + keys + " secrets");
      try (Subject.Handle _ = start(cluster)) {
        AtomicInteger next = new AtomicInteger();
        requireNoErrors(cluster, Load.until(() -> next.get() >= keys, concurrency,
            () -> cluster.client().put(next.getAndIncrement() % keys)));
      }
    }
  }

  /** In each round, restarts each cluster, warms it up with all workloads, and measures them. */
  List<Series> rounds(int count, Duration warmUp, Duration measured) throws BenchException, InterruptedException {
    return RunLoop.run(clusters.stream().map(this::subject).toList(), concurrency, warmUp, measured, count, 0,
        progress);
  }

  private Subject subject(KvCluster cluster) {
    List<Subject.Case> cases = Stream.of(KvWorkload.values()).filter(cluster::supports).map(workload -> {
      String key = workload.key(cluster.name());
      return new Subject.Case(key, key, workload.on(cluster, keys), workload::clients);
    }).toList();
    return new Subject(cluster.name(), cases, cluster::processes, directory, () -> start(cluster), "");
  }

  /** Restarts each of {@code plotted} and records its rate for nine gets to one put, from the moment it serves. */
  List<ThroughputPlot.Line> timelines(List<KvCluster> plotted, Duration length)
      throws BenchException, InterruptedException {
    List<ThroughputPlot.Line> lines = new ArrayList<>();
    for (KvCluster cluster : plotted) {
      progress.accept(cluster.name() + ": recording the first " + length.toSeconds() + " s");
      Load.Operation mixed = Workload.mixed(KvWorkload.GET.on(cluster, keys), KvWorkload.PUT.on(cluster, keys));
      List<Double> rates = new ArrayList<>();
      try (Subject.Handle _ = start(cluster)) {
        do {
          Round round = Load.closed(concurrency, Duration.ZERO, INTERVAL, mixed);
          requireNoErrors(cluster, round);
          rates.add(round.rate());
        } while (INTERVAL.multipliedBy(rates.size()).compareTo(length) < 0);
      }
      lines.add(new ThroughputPlot.Line(cluster.name(), rates));
    }
    return lines;
  }

  /** Starts a cluster; closing the result stops it. */
  private static Subject.Handle start(KvCluster cluster) throws BenchException, InterruptedException {
    try {
      cluster.start();
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e, e);
    }
    return new Subject.Handle() {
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
    if (round.failed() > 0) {
      throw new BenchException("requests to " + cluster.name() + " failed: " + round.errors());
    }
  }
}
