package io.spike.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class GoalsTest {

  @Test
  void figuresAreHeldAgainstThoseOfTheSameRunAndTheSameNumberInFlight() {
    Report write = report(List.of(series("write", 1, 300), series("write", 64, 3000)),
        List.of(series(EtcdSubject.KEY, 1, 500), series(EtcdSubject.KEY, 64, 1500),
            series(Baseline.UNBATCHED.key(), 64, 4000)));
    assertThat(lines("write", write)).satisfiesExactly(
        line -> assertThat(line).contains("64 in flight, against etcd", " 2.00", "reached"),
        line -> assertThat(line).contains("256 in flight, against etcd", "no sound figure"),
        line -> assertThat(line).contains("against unbatched Ratis", " 0.75", "missed"),
        line -> assertThat(line).contains("single writer, p50 against etcd's", " 1.00", "reached"));
  }

  @Test
  void besideTheMediansStandTheRoundsThatWereMeasuredBesideEachOther() {
    Report write = report(List.of(series("write", 64, 1000, 3000, 2000)),
        List.of(series(EtcdSubject.KEY, 64, 1000, 1000, 2000)));
    assertThat(lines("write", write).getFirst()).contains(" 2.00 ", "(1.00 - 3.00)", "reached");
  }

  @Test
  void pausesAreJudgedByTheirMedianAndTheLongestWhateverFailedBesides() {
    Report failover = pauses("failover", Map.of("no leader", 1L), 300, 390, 2000);
    assertThat(lines("failover", failover)).satisfiesExactly(
        line -> assertThat(line).contains("median", " - 2000.", "reached", "1 failed"),
        line -> assertThat(line).contains("longest", "missed", "1 failed"));
  }

  @Test
  void aTransferMayNotFailASingleCall() {
    assertThat(lines("transfer", pauses("transfer", Map.of(), 100))).hasSize(2)
        .allSatisfy(line -> assertThat(line).contains("reached"));
    assertThat(lines("transfer", pauses("transfer", Map.of("no leader", 2L), 100))).satisfiesExactly(
        line -> assertThat(line).contains("longest", "reached"),
        line -> assertThat(line).contains("failed calls", " 2.00", "missed"));
  }

  @Test
  void aLoadInWhichAnythingFailedOrNothingWasDoneReachesNoGoalAndSaysWhy() {
    Series failing = series("write", 64, 3000);
    failing = failing.withErrorsOf(new Round(64, Duration.ofSeconds(1), new Histogram(5), Map.of("no leader", 1L)));
    List<Series> etcd = List.of(series(EtcdSubject.KEY, 64, 1500));
    assertThat(lines("write", report(List.of(failing), etcd)))
        .isNotEmpty().allSatisfy(line -> assertThat(line).contains("no sound figure"))
        .first().asString().contains(" 2.00 ", "1 failed");
    Series nothing = Series.of(EtcdSubject.KEY, "", new Round(64, Duration.ofSeconds(1), new Histogram(5), Map.of()));
    assertThat(lines("write", report(List.of(series("write", 64, 3000)), List.of(nothing))))
        .isNotEmpty().allSatisfy(line -> assertThat(line).contains("no sound figure"));
  }

  @Test
  void whatWasNotAskedForIsNotJudgedAndWhatFailedIsMissed() {
    assertThat(Goals.of(Map.of(), Set.of())).isEmpty();
    assertThat(Goals.of(Map.of(), Set.of("read-many"))).as("without the few").extracting(Goal::what)
        .containsExactly("memory of a node that served them, MiB");
    assertThat(Goals.of(Map.of(), Set.of("rest", "failover", "read-many", "read-few"))).hasSize(5)
        .allSatisfy(goal -> assertThat(goal.line()).contains("no sound figure")).noneMatch(Goal::isReached);
  }

  @Test
  void vaultIsAGoalOnlyWhereItWasMeasured() {
    List<Series> ours = List.of(series("spike-put", 64, 900), series("spike-get", 64, 1000));
    assertThat(lines("vault", report(ours, List.of(series("vault-put", 64, 300), series("vault-get", 64, 1000)))))
        .satisfiesExactly(line -> assertThat(line).contains("put, 64 clients, against Vault", " 3.00", "reached"),
            line -> assertThat(line).contains("get, 64 clients, against Vault", " 1.00", "missed"));
    assertThat(lines("vault", report(ours, List.of()))).isEmpty();
  }

  @Test
  void aNodeAtRestIsJudgedByItsMemory() {
    assertThat(resting(251L << 20)).contains("251.00", "missed");
    assertThat(resting(250L << 20)).contains("250.00", "reached");
  }

  private static String resting(long bytes) {
    Round idle = Round.idle(Duration.ofMinutes(1)).withUsage(new Usage(Duration.ZERO, Duration.ZERO, -1, bytes));
    return lines("rest", report(List.of(Series.of("rest", "", idle)), List.of())).getFirst();
  }

  private static List<String> lines(String step, Report report) {
    return Goals.of(Map.of(step, report), Set.of(step)).stream().map(Goal::line).toList();
  }

  private static Report pauses(String key, Map<String, Long> errors, int... millis) {
    Histogram pauses = new Histogram(3);
    Arrays.stream(millis).forEach(pause -> pauses.recordValue(pause * 1_000_000L));
    return report(List.of(Series.of(key, "", new Round(8, Duration.ofMinutes(1), pauses, errors))), List.of());
  }

  private static Report report(List<Series> ours, List<Series> references) {
    return new Report("write", "here", 256, 0, ours, references);
  }

  private static Series series(String key, int inFlight, int... completed) {
    return new Series(key, key, Arrays.stream(completed).mapToObj(count -> {
      Histogram latencies = new Histogram(5);
      latencies.recordValueWithCount(2_000_000, count);
      return new Round(inFlight, Duration.ofSeconds(1), latencies, Map.of());
    }).toList());
  }
}
