package io.spike.bench;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A benchmark figure, such as a latency, and its spread over the benchmark's repetitions (rounds).
 *
 * @param value computed from the medians of the rounds
 * @param rounds the value of each round; empty if not applicable
 */
record Measurement(double value, List<Double> rounds) {

  Measurement {
    rounds = List.copyOf(rounds);
  }

  /** The median over the rounds of {@code series}. */
  static Measurement of(Series series, ToDoubleFunction<Round> measure) {
    return medianOf(series.rounds().stream().map(measure::applyAsDouble).toList());
  }

  static Measurement medianOf(List<Double> rounds) {
    return new Measurement(rounds.stream().sorted().toList().get((rounds.size() - 1) / 2), rounds);
  }

  /** The ratio to {@code other}, of the medians and of each pair of rounds. */
  Measurement dividedBy(Measurement other) {
    return new Measurement(value / other.value, IntStream.range(0, Math.min(rounds.size(), other.rounds.size()))
        .mapToObj(i -> rounds.get(i) / other.rounds.get(i)).toList());
  }

  /** The value, followed by the range of the rounds. */
  String formatWithRange() {
    return String.format(Locale.ROOT, "%.2f (%.2f - %.2f)", value, lowest(), highest());
  }

  double lowest() {
    return rounds.stream().mapToDouble(Double::doubleValue).min().orElse(value);
  }

  double highest() {
    return rounds.stream().mapToDouble(Double::doubleValue).max().orElse(value);
  }
}
