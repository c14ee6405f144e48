package io.spike.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures several systems under test (subjects) alternately, reversing the order each round, so that drift in machine
 * speed affects all equally.
 */
final class AlternatingRunner {

  private AlternatingRunner() {}

  /**
   * @param warmUp per round and subject, divided among its cases; not measured
   * @param measured per round and case
   * @return one series per case, in order
   */
  static List<Series> run(List<SystemUnderTest> subjects, int inFlight, Duration warmUp, Duration measured, int rounds,
      Consumer<String> progress) throws BenchException, InterruptedException {
    Map<SystemUnderTest.Case, List<Round>> results = new LinkedHashMap<>();
    for (int round = 1; round <= rounds; round++) {
      for (SystemUnderTest subject : round % 2 == 1 ? subjects : subjects.reversed()) {
        progress.accept(subject.key() + ": round " + round + " of " + rounds + ", concurrency " + inFlight);
        measure(subject, inFlight, warmUp, measured)
            .forEach((each, result) -> results.computeIfAbsent(each, _ -> new ArrayList<>()).add(result));
      }
    }
    return results.entrySet().stream()
        .map(entry -> new Series(entry.getKey().key(), entry.getKey().title(), entry.getValue())).toList();
  }

  /** Warms up all cases of a subject, then measures each. */
  private static Map<SystemUnderTest.Case, Round> measure(SystemUnderTest subject, int inFlight, Duration warmUp,
      Duration measured) throws BenchException, InterruptedException {
    Map<SystemUnderTest.Case, Round> warmUps = new LinkedHashMap<>();
    Map<SystemUnderTest.Case, Round> results = new LinkedHashMap<>();
    try (SystemUnderTest.Handle _ = subject.open()) {
      for (SystemUnderTest.Case each : subject.cases()) {
        warmUps.put(each, runLoad(each, inFlight, warmUp.dividedBy(subject.cases().size())));
      }
      for (Map.Entry<SystemUnderTest.Case, Round> warmedUpCase : warmUps.entrySet()) {
        ResourceUsage.Meter meter = new ResourceUsage.Meter(subject.servers().get(), subject.directory());
        Round round = runLoad(warmedUpCase.getKey(), inFlight, measured);
        results.put(warmedUpCase.getKey(),
            meter.read().map(round::withUsage).orElse(round).withErrorsOf(warmedUpCase.getValue()));
      }
    }
    return results;
  }

  private static Round runLoad(SystemUnderTest.Case load, int inFlight, Duration time)
      throws InterruptedException {
    return LoadGenerator.runClosedLoop(load.clients().applyAsInt(inFlight), Duration.ZERO, time, load.operation());
  }
}
