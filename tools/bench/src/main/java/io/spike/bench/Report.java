package io.spike.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The results of one benchmark run: throughput and latency of the cluster and of the baselines that it is compared
 * with.
 *
 * @param operation a description of the workload
 * @param cluster a description of the cluster
 * @param valueBytes size of a value
 * @param series SPIKE's results
 * @param baselines baselines on the same machine, in the order measured
 */
record Report(String operation, String cluster, int valueBytes, List<Series> series,
    List<Series> baselines) {

  Report {
    series = List.copyOf(series);
    baselines = List.copyOf(baselines);
  }

  /** The count per error message over all rounds, including baselines. */
  Map<String, Long> errors() {
    Map<String, Long> all = new TreeMap<>();
    allSeries().forEach(oneSeries -> oneSeries.errors().forEach((text, count) -> all.merge(text, count, Long::sum)));
    return all;
  }

  Optional<Series> series(String key) {
    return allSeries().stream().filter(oneSeries -> oneSeries.key().equals(key)).findFirst();
  }

  /** All series, in table order. */
  List<Series> allSeries() {
    List<Series> all = new ArrayList<>(series);
    all.addAll(baselines);
    return all;
  }
}
