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
 * @param contenders all stopped
 * @param keys the number of secrets
 * @param directory on the disk that holds the clusters' data
 */
record RestartComparison(List<Contender> contenders, int keys, int concurrency, Path directory, Consumer<String> say) {

  /** The width of a point in the plot. */
  static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Writes every key once. This also warms up the load generator. */
  void seed() throws BenchException, InterruptedException {
    for (Contender contender : contenders) {
      say.accept(contender.name() + ": writing " + keys + " secrets");
      try (Subject.Handle _ = start(contender)) {
        AtomicInteger next = new AtomicInteger();
        requireNoErrors(contender, Load.until(() -> next.get() >= keys, concurrency,
            () -> contender.client().put(next.getAndIncrement() % keys)));
      }
    }
  }

  /** In each round, restarts each cluster, warms it up with all workloads, and measures them. */
  List<Series> rounds(int count, Duration warmUp, Duration measured) throws BenchException, InterruptedException {
    return Turns.run(contenders.stream().map(this::subject).toList(), concurrency, warmUp, measured, count, 0, say);
  }

  private Subject subject(Contender contender) {
    List<Subject.Case> cases = Stream.of(KvWorkload.values()).filter(contender::supports).map(workload -> {
      String key = workload.key(contender.name());
      return new Subject.Case(key, key, workload.on(contender, keys), workload::clients);
    }).toList();
    return new Subject(contender.name(), cases, contender::processes, directory, () -> start(contender), "");
  }

  /** Restarts each of {@code plotted} and records its rate for nine gets to one put, from the moment it serves. */
  List<ThroughputPlot.Line> timelines(List<Contender> plotted, Duration length)
      throws BenchException, InterruptedException {
    List<ThroughputPlot.Line> lines = new ArrayList<>();
    for (Contender contender : plotted) {
      say.accept(contender.name() + ": recording the first " + length.toSeconds() + " s");
      Load.Operation mixed = Workload.mixed(KvWorkload.GET.on(contender, keys), KvWorkload.PUT.on(contender, keys));
      List<Double> rates = new ArrayList<>();
      try (Subject.Handle _ = start(contender)) {
        do {
          Round round = Load.closed(concurrency, Duration.ZERO, INTERVAL, mixed);
          requireNoErrors(contender, round);
          rates.add(round.rate());
        } while (INTERVAL.multipliedBy(rates.size()).compareTo(length) < 0);
      }
      lines.add(new ThroughputPlot.Line(contender.name(), rates));
    }
    return lines;
  }

  /** Starts a cluster; closing the result stops it. */
  private static Subject.Handle start(Contender contender) throws BenchException, InterruptedException {
    try {
      contender.start();
    } catch (IOException e) {
      throw new BenchException("the benchmark failed: " + e, e);
    }
    return new Subject.Handle() {
      @Override
      public void beforeLoad() {
        // Servers close connections that were idle during other workloads.
        contender.client().disconnect();
      }

      @Override
      public void close() throws BenchException {
        contender.client().disconnect();
        try {
          contender.stop();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new BenchException("interrupted while stopping " + contender.name(), e);
        }
      }
    };
  }

  private static void requireNoErrors(Contender contender, Round round) throws BenchException {
    if (round.failed() > 0) {
      throw new BenchException("requests to " + contender.name() + " failed: " + round.errors());
    }
  }
}
