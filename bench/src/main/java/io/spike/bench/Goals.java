package io.spike.bench;

import io.spike.bench.Goal.Bound;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** The goals of {@code spike bench all}. Goals of skipped steps are omitted; those of failed steps have no value. */
final class Goals {

  private static final double BYTES_PER_MIB = 1 << 20;
  private static final ToDoubleFunction<Round> P50 = round -> round.millis(50);
  private static final ToDoubleFunction<Round> P99 = round -> round.millis(99);
  private static final ToDoubleFunction<Round> LONGEST = round -> round.millis(100);
  private static final ToDoubleFunction<Round> MEMORY = round -> round.usage()
      .map(used -> used.resident() / BYTES_PER_MIB).orElse(0.0);

  private final Map<String, Report> reports;
  private final Set<String> tried;
  private final List<Goal> goals = new ArrayList<>();

  private Goals(Map<String, Report> reports, Set<String> tried) {
    this.reports = reports;
    this.tried = tried;
  }

  /** A value, the steps it comes from, and their failure count. */
  private record Part(Set<String> steps, Optional<Figure> figure, long failed) {

    Part over(Part other) {
      Set<String> all = new HashSet<>(steps);
      all.addAll(other.steps);
      return new Part(all, figure.flatMap(mine -> other.figure.map(mine::over)), failed + other.failed);
    }
  }

  /**
   * Evaluates the goals.
   *
   * @param reports by step name
   * @param tried the names of all selected steps
   */
  static List<Goal> of(Map<String, Report> reports, Set<String> tried) {
    Goals all = new Goals(reports, tried);
    all.vault();
    all.loads();
    all.single();
    all.tenants();
    return all.goals;
  }

  private void vault() {
    for (KvWorkload workload : KvWorkload.values()) {
      Part theirs = keyed("vault", workload.key(VaultContender.NAME));
      // Without a Vault binary, the step measures only SPIKE.
      if (theirs.figure.isPresent() || report("vault").isEmpty())
        atLeast(workload.title(VaultCommand.CONCURRENCY) + ", against Vault", workload.target(),
            keyed("vault", workload.key(SpikeContender.NAME)).over(theirs));
    }
  }

  private Part keyed(String step, String key) {
    return part(step, report(step).flatMap(report -> report.series(key)), Round::rate);
  }

  private void loads() {
    atLeast("writes, 64 in flight, against etcd", 2, rates("write", 64, EtcdSubject.KEY));
    atLeast("writes, 256 in flight, against etcd", 2.5, rates("write", 256, EtcdSubject.KEY));
    atLeast("writes, 64 in flight, against unbatched Ratis", 1, rates("write", 64, Baseline.UNBATCHED.key()));
    atMost("single writer, p50 against etcd's", 1.5,
        ours("write", 1, P50).over(reference("write", EtcdSubject.KEY, 1, P50)));
    atLeast("reads, 64 connections, against etcd", 3, rates("read-connections", 64, EtcdSubject.KEY));
    atLeast("reads, 64 connections, against the bare server", 0.5, rates("read-connections", 64, BareSubject.KEY));
    atLeast("reads, 64 in flight, against etcd", 3, rates("read", 64, EtcdSubject.KEY));
    atLeast("reads, 64 in flight, against the bare server", 0.5, rates("read", 64, BareSubject.KEY));
    atLeast("new connections against the bare server", 0.8, rates("connect", 8, BareSubject.KEY));
    atLeast("follower reads against leader reads", 0.7,
        reference("read-followers", Workload.key(Scenario.READ, Target.FOLLOWERS), 64, Round::rate)
            .over(ours("read-followers", 64, Round::rate)));
    atMost("p99 of reads, many secrets against few right before", 1.5,
        ours("read-many", 64, P99).over(ours("read-few", 64, P99)));
    atLeast("reads, many policies against few", 0.95,
        rates("policies-10000", 64, Workload.SUPERUSER).over(rates("policies-10", 64, Workload.SUPERUSER)));
  }

  private void single() {
    atMost("unseal of many secrets, s", 5, first("replay", round -> round.millis(100) / 1000));
    atMost("memory of the process that unsealed them, MiB", 1536, first("replay", MEMORY));
    atMost("memory of a node that served them, MiB", 1536, ours("read-many", 64, MEMORY));
    atMost("memory of a node at rest, MiB", 250, first("rest", MEMORY));
    // A failed write or restart does not invalidate the other samples.
    add("leader killed, median ms", Bound.AT_MOST, 400, pauses("failover"), true);
    add("leader killed, longest ms", Bound.AT_MOST, 1500, first("failover", LONGEST), true);
    add("leader asked to stop, longest ms", Bound.AT_MOST, 300, first("transfer", LONGEST), true);
    atMost("leader asked to stop, failed calls", 0, failures("transfer"));
    atMost("'spike secret get' cold against an empty main", 10,
        first("cold-start", P50).over(reference("cold-start", ColdStart.EMPTY, 1, P50)));
  }

  private void tenants() {
    atMost("ten thousand tenants: restart until all nodes serve, s", 10,
        first("tenants", round -> round.millis(100) / 1000));
    add("ten thousand tenants: leader killed, median ms", Bound.AT_MOST, 1000,
        reference("tenants", TenantsCommand.LEADER, LeaderLoss.CALLERS, P50), true);
    atMost("ten thousand tenants: memory for each, KB", 20,
        reference("tenants", TenantsCommand.EACH, 0,
            round -> round.usage().map(used -> used.resident() / 1e3).orElse(0.0)));
    atMost("p99 of a quiet tenant, beside a noisy one against alone", 2,
        first("noisy", P99).over(reference("noisy", NoisyCommand.ALONE, NoisyCommand.CALLERS, P99)));
  }

  private void atLeast(String what, double limit, Part part) {
    add(what, Bound.AT_LEAST, limit, part, false);
  }

  private void atMost(String what, double limit, Part part) {
    add(what, Bound.AT_MOST, limit, part, false);
  }

  private void add(String what, Bound bound, double limit, Part part, boolean isTolerant) {
    if (tried.containsAll(part.steps))
      goals.add(new Goal(what, part.figure, bound, limit, part.failed, isTolerant));
  }

  private Part rates(String step, int inFlight, String reference) {
    return ours(step, inFlight, Round::rate).over(reference(step, reference, inFlight, Round::rate));
  }

  private Part ours(String step, int inFlight, ToDoubleFunction<Round> measure) {
    return part(step, report(step).flatMap(report -> report.series().stream()
        .filter(series -> series.inFlight() == inFlight).findFirst()), measure);
  }

  private Part reference(String step, String key, int inFlight, ToDoubleFunction<Round> measure) {
    return part(step, report(step).flatMap(report -> report.references().stream()
        .filter(series -> series.key().equals(key) && series.inFlight() == inFlight).findFirst()), measure);
  }

  private Part first(String step, ToDoubleFunction<Round> measure) {
    return part(step, report(step).map(report -> report.series().getFirst()), measure);
  }

  /** A value of 0 means not measured. */
  private static Part part(String step, Optional<Series> series, ToDoubleFunction<Round> measure) {
    return new Part(Set.of(step), series.map(some -> Figure.of(some, measure)).filter(figure -> figure.lowest() > 0),
        series.map(Series::failed).orElse(0L));
  }

  /** The median pause, with the minimum and maximum as its range. */
  private Part pauses(String step) {
    Part median = first(step, P50);
    Part longest = first(step, LONGEST);
    Part shortest = first(step, round -> round.millis(0));
    return new Part(median.steps, median.figure.map(figure -> new Figure(figure.value(),
        List.of(shortest.figure.orElse(figure).value(), longest.figure.orElse(figure).value()))), median.failed);
  }

  private Part failures(String step) {
    return new Part(Set.of(step),
        report(step).map(report -> new Figure(report.series().getFirst().failed(), List.of())), 0);
  }

  private Optional<Report> report(String step) {
    return Optional.ofNullable(reports.get(step));
  }
}
