package io.spike.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The repeated measurements (rounds) of one system under test at one concurrency level.
 *
 * @param key the subject's name in JSON
 * @param title its name in the table
 * @param rounds in the order measured, at least one
 */
record Series(String key, String title, List<Round> rounds) {

  /** Copies the rounds, which must not be empty. */
  Series {
    rounds = List.copyOf(rounds);
    if (rounds.isEmpty())
      throw new IllegalArgumentException("nothing was measured");
  }

  static Series of(String key, String title, Round round) {
    return new Series(key, title, List.of(round));
  }

  /** The concurrency. */
  int inFlight() {
    return rounds.getFirst().inFlight();
  }

  /** The median round by rate; the slower one for an even count. */
  Round median() {
    return sortedByRate().get((rounds.size() - 1) / 2);
  }

  private List<Round> sortedByRate() {
    return rounds.stream().sorted(Comparator.comparingDouble(Round::rate)).toList();
  }

  /** The count per error message over all rounds. */
  Map<String, Long> errors() {
    Map<String, Long> all = new TreeMap<>();
    rounds.forEach(round -> round.errors().forEach((text, count) -> all.merge(text, count, Long::sum)));
    return all;
  }

  /** A copy whose first round includes the errors of an earlier round. */
  Series withErrorsOf(Round before) {
    List<Round> all = new ArrayList<>(rounds);
    all.set(0, all.getFirst().withErrorsOf(before));
    return new Series(key, title, all);
  }

  long failedCount() {
    return errors().values().stream().mapToLong(Long::longValue).sum();
  }
}
