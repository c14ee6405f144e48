package io.spike.bench;

import io.spike.bench.command.BenchVerb;
import io.spike.cli.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code spike bench write}, {@code read} and the other scenarios. */
final class BenchCommand extends BenchVerb {

  /** Key of the disk's figures. */
  static final String DISK = "disk";

  /** Requests under way on one connection, somewhat below what a node takes. */
  private static final int MAX_TO_SHARE = 1000;
  private static final int DISK_SECONDS = 3;
  private static final int MAX_PER_SECOND = 1_000_000;
  /** The code on both sides is compiled at this load before anything counts. */
  private static final int FIRST_WARM_UP_CALLERS = 32;

  private final Scenario scenario;
  private @Nullable Cluster shared;
  private Session session = new Session(WarmUp.MAX);
  private @Nullable Report report;

  private List<Integer> concurrency = List.of();
  private int seconds;
  private int warmUp;
  private int rounds;
  private double rate;
  private boolean etcd;
  private boolean bare;
  private Target target = Target.LEADER;
  private List<Target> also = List.of();
  private boolean connectionEach;
  private boolean ourClient;
  private @Nullable Integer valueBytes;
  private int secrets;
  private int policies;
  private List<String> addresses = List.of();
  private boolean own;
  private boolean running;
  private @Nullable Path json;
  private BaselineOptions baseline = BaselineOptions.NONE;

  /** For one scenario. */
  BenchCommand(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public Command command() {
    return BaselineOptions.addTo(Command.named(scenario.command(), "", scenario.description())
        .with(Flag.value("N", "Operations in flight, one round each", "--concurrency").commaSeparated()
            .withDefault("1,8,64,256"))
        .with(Flag.value("N", "Measured time of a round", "--seconds").withDefault(10))
        .with(Flag
            .value("N", "Seconds at " + FIRST_WARM_UP_CALLERS
                + " in flight before the first round, again until compilers are quiet and the rate no longer grows, "
                + WarmUp.MAX + " times at most; each round has a fifth of that of its own", "--warm-up")
            .withDefault(10))
        .with(Flag.value("N", "Rounds for each number in flight, their median counts", "--rounds").withDefault(1))
        .with(Flag.value("N",
            "Start so many operations a second, due at fixed moments and timed from those, at most --concurrency at once; 0 for callers that start the next when the last has ended",
            "--rate").withDefault(0))
        .with(Flag.toggle(
            "Measure etcd, three nodes on this machine with TLS for clients, in turn with the cluster; PATH has to have it",
            "--etcd"))
        .with(Flag.toggle(
            "Measure a server of our HTTP stack that answers everything at once, in turn with the cluster", "--bare"))
        .with(Flag.value("NODES", "Which nodes are asked: leader, followers, all", "--to").withDefault("leader"))
        .with(Flag.value("NODES", "Ask these nodes the same, in turn with those of --to: leader, followers, all",
            "--also").commaSeparated())
        .with(Flag.toggle("Have a connection for each request under way; otherwise those to a node share one",
            "--connection-each"))
        .with(Flag.toggle(
            "Have SPIKE's Java client ask, which finds the leader and tries again by itself, but takes more of the processors that the servers need",
            "--our-client"))
        .with(Flag.value("N", "Size of a value (default: 256; of list 16, of cipher 1048576)", "--value-bytes"))
        .with(Flag.value("N", "Secrets that are there before, where the scenario needs any", "--secrets")
            .withDefault(10000))
        .with(Flag.value("N",
            "Policies that are there before; callers are then a workload that one of them allows to read, 0: superusers, whom none concerns",
            "--policies").withDefault(0))
        .with(Flag.value("URL", "A Nexus node, any of them; may be repeated", "--addr").commaSeparated())
        .with(Flag.toggle("Start a cluster of its own and stop it afterwards", "--own"))
        .with(Flag.toggle("Fail when no cluster runs. Without either: a running one, or else its own", "--running"))
        .with(Flag.value("FILE", "Write all figures to a file, too", "--json")));
  }

  @Override
  public void read(Parsed given) throws CommandException {
    concurrency = given.numbers("--concurrency");
    seconds = given.number("--seconds");
    warmUp = given.number("--warm-up");
    rounds = given.number("--rounds");
    rate = given.decimal("--rate");
    etcd = given.has("--etcd");
    bare = given.has("--bare");
    target = Target.named("--to", given.value("--to", ""));
    List<Target> others = new ArrayList<>();
    for (String name : given.list("--also")) {
      others.add(Target.named("--also", name));
    }
    also = others;
    connectionEach = given.has("--connection-each");
    ourClient = given.has("--our-client");
    valueBytes = given.has("--value-bytes") ? given.number("--value-bytes") : null;
    secrets = given.number("--secrets");
    policies = given.number("--policies");
    addresses = given.list("--addr");
    own = given.has("--own");
    running = given.has("--running");
    json = given.file("--json");
    baseline = BaselineOptions.of(given);
  }

  @Override
  public int call() throws BenchException, CommandException, InterruptedException {
    check();
    Cluster already = shared;
    Report measured;
    if (already != null) {
      measured = measure(already);
    } else {
      try (Cluster cluster = cluster()) {
        measured = measure(cluster);
      }
    }
    report = measured;
    PrintWriter out = out();
    out.print(measured.table());
    out.flush();
    if (json != null)
      ReportJson.write(measured, Instant.now(), json);
    if (!measured.errors().isEmpty())
      return Bench.FAILED;
    if (baseline.isReached(measured))
      return Bench.OK;
    say("the rate is below what --at-least asks for");
    return Bench.MISSED;
  }

  /**
   * Has the next calls measure a cluster that is there, and leave it there.
   *
   * @param common with those that measured it before
   */
  void on(Cluster cluster, Session common) {
    shared = cluster;
    session = common;
  }

  /** What the last call measured; null before. */
  @Nullable
  Report report() {
    return report;
  }

  private void check() throws CommandException {
    positive("--concurrency", concurrency.stream().mapToInt(Integer::intValue).min().orElse(0));
    positive("--seconds", seconds);
    positive("--rounds", rounds);
    positive("--value-bytes", valueBytes());
    positive("--secrets", secrets);
    if (own && running)
      throw CommandException.usage("--own does not go with --running.");
    if (policies < 0)
      throw CommandException.usage("--policies is negative.");
    if (policies > 0 && scenario != Scenario.READ)
      throw CommandException.usage("--policies is for 'read' alone.");
    if (etcd && !scenario.hasEtcd())
      throw CommandException.usage("--etcd has nothing like '" + scenario.command() + "'.");
    if (bare && !scenario.hasBare())
      throw CommandException.usage("--bare has nothing like '" + scenario.command() + "'.");
    if (ourClient && !scenario.hasClients())
      throw CommandException.usage("--our-client is for 'write', 'read' and 'mix'.");
    if (ourClient && bare)
      throw CommandException.usage("--our-client does not go with --bare, which it does not ask.");
    if (!(rate >= 0 && rate <= MAX_PER_SECOND))
      throw CommandException.usage("--rate is not from 0 to " + MAX_PER_SECOND + ".");
    if (baseline.hasGoal() && !(hasBaseline() && concurrency.contains(BaselineOptions.WRITERS)))
      throw CommandException
          .usage("--at-least is for 'write' with " + BaselineOptions.WRITERS + " in flight and the baseline.");
    if (warmUp < 0)
      throw CommandException.usage("--warm-up is negative.");
  }

  private boolean hasBaseline() {
    return scenario == Scenario.WRITE && baseline.isWanted();
  }

  private static void positive(String option, int number) throws CommandException {
    if (number <= 0)
      throw CommandException.usage(option + " is not a positive number.");
  }

  private Cluster cluster() throws BenchException, InterruptedException {
    if (!own) {
      Optional<Cluster> there = RunningCluster.find(System.getenv(), Path.of(""), addresses);
      if (there.isPresent())
        return there.get();
      if (running)
        throw new BenchException("no cluster runs: SPIFFE_ENDPOINT_SOCKET is not set, and no directory above this one"
            + " has a running development cluster");
      if (!addresses.isEmpty())
        throw new BenchException("--addr is given, but SPIFFE_ENDPOINT_SOCKET does not say where our identity is");
    }
    say("starting a cluster");
    return OwnCluster.start(Bench.launcher(), Bench.workDirectory());
  }

  private int valueBytes() {
    return valueBytes == null ? scenario.valueBytes() : valueBytes;
  }

  private Report measure(Cluster cluster) throws BenchException, InterruptedException {
    List<Series> references = new ArrayList<>();
    if (session.isFirst(DISK)) {
      int diskSeconds = Math.min(DISK_SECONDS, seconds);
      say("measuring the disk for " + diskSeconds + " s");
      references.add(disk(cluster.directory(), diskSeconds));
    }
    Workload.Plan plan = new Workload.Plan(scenario, target, also, connections(), connectionEach, ourClient,
        valueBytes(), secrets, policies);
    List<Series> ours = new ArrayList<>();
    try (Workload workload = Workload.prepare(plan, cluster, session, this::say);
        EtcdSubject other = etcd ? EtcdSubject.start(cluster.directory(), plan.valueBytes(), connections()) : null;
        BareSubject nothing = bare
            ? BareSubject.start(cluster.directory(), plan.valueBytes(), connections())
            : null) {
      List<Subject> subjects = new ArrayList<>(workload.subjects());
      if (other != null) {
        if (scenario.needsSecrets())
          Workload.preload(secrets, other::count, other::write, this::say);
        other.settle();
        subjects.add(other.subject(scenario));
      }
      if (nothing != null)
        subjects.add(nothing.subject(scenario));
      for (Series series : measure(subjects, ratis(cluster))) {
        (series.key().equals(scenario.command()) ? ours : references).add(series);
      }
    }
    return new Report(plan.title(), cluster.description(), plan.valueBytes(), rate, ours, references);
  }

  /**
   * Warms all up, then measures them in turn at each number in flight.
   *
   * @param writers those that are measured with as many as {@link BaselineOptions#WRITERS} in flight alone
   * @return for each subject its series in the order of the numbers in flight
   */
  private List<Series> measure(List<Subject> subjects, List<Subject> writers)
      throws BenchException, InterruptedException {
    List<Subject> all = Stream.concat(subjects.stream(), writers.stream()).toList();
    Map<String, Round> first = new HashMap<>();
    boolean anew = false;
    for (Subject subject : all) {
      int stretches = session.stretches(subject);
      anew |= stretches > 1;
      warmUp(subject, stretches, first);
    }
    if (anew) {
      // What came later had compilers begin again with the load generator, which all share.
      for (Subject subject : all.subList(0, all.size() - 1)) {
        warmUp(subject, 1, first);
      }
    }
    List<Series> measured = new ArrayList<>();
    for (int callers : concurrency) {
      for (Series series : Turns.run(callers == BaselineOptions.WRITERS ? all : subjects, callers,
          Duration.ofMillis(warmUp * 200L), Duration.ofSeconds(seconds), rounds, rate, this::say)) {
        Round before = first.remove(series.key());
        measured.add(before == null ? series : series.withErrorsOf(before));
      }
    }
    return measured.stream()
        .sorted(Comparator.comparingInt(series -> all.stream().map(Subject::key).toList().indexOf(series.key())))
        .toList();
  }

  private void warmUp(Subject subject, int stretches, Map<String, Round> rounds)
      throws BenchException, InterruptedException {
    Round round = WarmUp.run(subject, FIRST_WARM_UP_CALLERS, Duration.ofSeconds(warmUp), stretches, this::say);
    rounds.merge(subject.key(), round, (before, after) -> after.withErrorsOf(before));
  }

  private List<Subject> ratis(Cluster cluster) {
    return hasBaseline() && concurrency.contains(BaselineOptions.WRITERS)
        ? Stream.of(Baseline.values()).map(kind -> BaselineSubject.of(kind, cluster.directory(), valueBytes())).toList()
        : List.of();
  }

  /** To each node. */
  private int connections() {
    int callers = concurrency.stream().mapToInt(Integer::intValue).max().orElse(1);
    return connectionEach ? callers : connections(callers);
  }

  /** As many to each node as {@code callers} need who share them. */
  static int connections(int callers) {
    return 1 + callers / MAX_TO_SHARE;
  }

  /** What the disk below {@code directory} does. */
  static Series disk(Path directory, int seconds) throws BenchException, InterruptedException {
    return Series.of(DISK, "appending 1 KiB and fsync", DiskProbe.run(directory, Duration.ofSeconds(seconds)));
  }
}
