package io.spike.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures clusters shortly after a restart. Only one runs at a time: otherwise JIT compilation and other deferred work would
 * happen during a competitor's measurement.
 *
 * @param keys the number of secrets
 * @param directory on the disk that holds the clusters' data
 */
record RestartComparison(List<Contender> contenders, int keys, int concurrency, Path directory, Consumer<String> say) {

  /** The width of a point in the plot. */
  static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Work on a running cluster. */
  @FunctionalInterface
  private interface Work {
    void on(Contender contender, Contender.Client client) throws BenchException, InterruptedException;
  }

  /** Writes every key once. This also warms up the load generator. */
  void seed() throws BenchException, IOException, InterruptedException {
    each(contenders, "writing " + keys + " secrets", (contender, client) -> {
      AtomicInteger next = new AtomicInteger();
      refuseErrors(contender, Load.until(() -> next.get() >= keys, concurrency,
          () -> client.put(next.getAndIncrement() % keys)));
    });
  }

  /** In each round, restarts each cluster, warms it up with all workloads, and measures them. */
  List<Series> rounds(int count, Duration warmUp, Duration measured)
      throws BenchException, IOException, InterruptedException {
    Map<String, List<Round>> rounds = new LinkedHashMap<>();
    for (int round = 1; round <= count; round++) {
      each(round % 2 == 1 ? contenders : contenders.reversed(), "round " + round + " of " + count,
          (contender, client) -> {
            List<KvWorkload> workloads = Stream.of(KvWorkload.values()).filter(contender::supports).toList();
            Map<KvWorkload, Round> warmUps = new LinkedHashMap<>();
            for (KvWorkload workload : workloads) {
              warmUps.put(workload, run(workload, client, warmUp.dividedBy(workloads.size())));
            }
            for (Map.Entry<KvWorkload, Round> warmed : warmUps.entrySet()) {
              Usage.Meter meter = new Usage.Meter(contender.processes(), directory);
              Round result = run(warmed.getKey(), client, measured).withErrorsOf(warmed.getValue());
              rounds.computeIfAbsent(warmed.getKey().key(contender.name()), _ -> new ArrayList<>())
                  .add(meter.read().map(result::withUsage).orElse(result));
            }
          });
    }
    return rounds.entrySet().stream().map(series -> new Series(series.getKey(), series.getKey(), series.getValue()))
        .toList();
  }

  /** Restarts each of {@code plotted} and records its rate for nine gets to one put, from the moment it serves. */
  List<ThroughputPlot.Line> timelines(List<Contender> plotted, Duration length)
      throws BenchException, IOException, InterruptedException {
    List<ThroughputPlot.Line> lines = new ArrayList<>();
    each(plotted, "recording the first " + length.toSeconds() + " s", (contender, client) -> {
      Load.Operation mixed = Workload.mixed(KvWorkload.GET.on(client, keys), KvWorkload.PUT.on(client, keys));
      List<Double> rates = new ArrayList<>();
      do {
        Round round = Load.closed(concurrency, Duration.ZERO, INTERVAL, mixed);
        refuseErrors(contender, round);
        rates.add(round.rate());
      } while (INTERVAL.multipliedBy(rates.size()).compareTo(length) < 0);
      lines.add(new ThroughputPlot.Line(contender.name(), rates));
    });
    return lines;
  }

  private Round run(KvWorkload workload, Contender.Client client, Duration time) throws InterruptedException {
    // Servers close connections that were idle during other workloads.
    client.disconnect();
    return Load.closed(workload.clients(concurrency), Duration.ZERO, time, workload.on(client, keys));
  }

  private void each(List<Contender> ordered, String what, Work work)
      throws BenchException, IOException, InterruptedException {
    for (Contender contender : ordered) {
      say.accept(contender.name() + ": " + what);
      Contender.Client client = contender.start();
      work.on(contender, client);
      client.disconnect();
      contender.stop();
    }
  }

  private static void refuseErrors(Contender contender, Round round) throws BenchException {
    if (round.failed() > 0) {
      throw new BenchException("requests to " + contender.name() + " failed: " + round.errors());
    }
  }
}
