package io.spike.bench;

import io.spike.cli.command.Confirmation;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code spike bench write}, {@code read} and the other scenarios: puts one kind of load on a cluster, alternately with
 * its baselines, and prints throughput and latency.
 */
final class ScenarioCommand extends ReportingCommand {

  /** Report key of the disk results. */
  static final String DISK_REPORT_KEY = "disk";

  /** Concurrent requests per connection, slightly below a node's limit. */
  private static final int MAX_REQUESTS_PER_CONNECTION = 1000;
  private static final int DISK_SECONDS = 3;
  private static final int MAX_PER_SECOND = 1_000_000;
  /** Concurrency of the initial JIT warm-up of client and servers. */
  private static final int FIRST_WARM_UP_CALLERS = 32;

  private final Scenario scenario;
  private @Nullable Cluster sharedCluster;
  private Session session = new Session(WarmUp.DEFAULT_MAX_PERIODS);

  private List<Integer> concurrency = List.of();
  private int seconds;
  private int warmUp;
  private int rounds;
  private double rate;
  private boolean measureEtcd;
  private boolean measureNoOpServer;
  private Target target = Target.LEADER;
  private List<Target> otherTargets = List.of();
  private boolean connectionPerRequest;
  private boolean useJavaClient;
  private @Nullable Integer valueBytes;
  private int secrets;
  private int policies;
  private List<String> addresses = List.of();
  private boolean useTemporaryCluster;
  private boolean requireRunningCluster;
  private boolean isConfirmed;
  private BaselineOptions baselineOptions = BaselineOptions.DEFAULTS;

  ScenarioCommand(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public Command command() {
    return BaselineOptions.addTo(Confirmation.addTo(Command.named(scenario.command(), "", scenario.description(),
        "Without --own, uses the cluster at --addr or SPIKE_ADDR if SPIFFE_ENDPOINT_SOCKET or SVID files are set,",
        "or else the 'spike dev' cluster of this directory, or else a temporary cluster. Contexts are ignored.",
        "Prompts before it uses the environment's cluster, unless --addr, --running or --yes is given.",
        "Deletes its test secrets afterwards, also when it is interrupted.")
        .with(Flag
            .value("N", "comma-separated numbers of operations in flight; each is measured separately", "--concurrency")
            .commaSeparated()
            .withDefault("1,8,64,256"))
        .with(Flag.value("N", "duration of a round in seconds", "--seconds").withDefault(10))
        .with(Flag
            .value("N", "duration of a warm-up period in seconds, at " + FIRST_WARM_UP_CALLERS
                + " in flight; repeated up to " + WarmUp.DEFAULT_MAX_PERIODS
                + " times until JIT compilation and throughput settle; each round also warms up for a fifth of this time",
                "--warm-up")
            .withDefault(10))
        .with(Flag.value("N", "rounds per concurrency level; the median is reported", "--rounds").withDefault(1))
        .with(Flag.value("N",
            "start N operations per second, at most --concurrency at once, and measure latency from the "
                + "scheduled start; 0 starts an operation as soon as another finishes",
            "--rate").withDefault(0))
        .with(Flag.toggle(
            "also measure a local three-node etcd with client TLS, alternating with the cluster; requires "
                + "etcd on PATH",
            "--etcd"))
        .with(Flag.toggle(
            "also measure a no-op server on the same HTTP stack, alternating with the cluster", "--bare"))
        .with(Flag.value("NODES", "nodes to send requests to: leader, followers or all", "--to").withDefault("leader"))
        .with(Flag.value("NODES", "other nodes to compare with --to, in alternating rounds: leader, followers or all",
            "--also").commaSeparated())
        .with(Flag.toggle("use one connection per in-flight request instead of one shared connection per node",
            "--connection-each"))
        .with(Flag.toggle(
            "use the SPIKE Java client, which finds the leader and retries but takes more CPU from the servers",
            "--our-client"))
        .with(Flag.value("N", "size of a value in bytes (default: 256; 16 for list; 1048576 for cipher)",
            "--value-bytes"))
        .with(Flag.value("N", "number of secrets to preload, if the scenario needs any", "--secrets")
            .withDefault(10000))
        .with(Flag.value("N",
            "number of policies to preload; clients then read as a workload that one policy allows, or as "
                + "superusers if 0",
            "--policies").withDefault(0))
        .with(Flag.value("URL", "address of any Nexus node; repeatable", "--addr").commaSeparated())
        .with(Flag.toggle("start a temporary cluster and stop it afterwards", "--own"))
        .with(Flag.toggle("require a running cluster (default: use a running cluster, or else start a temporary one)",
            "--running"))
        .with(jsonFlag())));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    concurrency = given.numbers("--concurrency");
    seconds = given.number("--seconds");
    warmUp = given.number("--warm-up");
    rounds = given.number("--rounds");
    rate = given.decimal("--rate");
    measureEtcd = given.has("--etcd");
    measureNoOpServer = given.has("--bare");
    target = Target.parse("--to", given.value("--to", ""));
    List<Target> others = new ArrayList<>();
    for (String name : given.list("--also")) {
      others.add(Target.parse("--also", name));
    }
    otherTargets = others;
    connectionPerRequest = given.has("--connection-each");
    useJavaClient = given.has("--our-client");
    valueBytes = given.has("--value-bytes") ? given.number("--value-bytes") : null;
    secrets = given.number("--secrets");
    policies = given.number("--policies");
    addresses = given.list("--addr");
    useTemporaryCluster = given.has("--own");
    requireRunningCluster = given.has("--running");
    isConfirmed = given.has("--yes") || requireRunningCluster || !addresses.isEmpty();
    readJsonFlag(given);
    baselineOptions = BaselineOptions.of(given);
  }

  @Override
  public int call() throws BenchException, CommandException, InterruptedException {
    validateFlags();
    Cluster existing = sharedCluster;
    if (existing != null)
      return printReport(measure(existing));
    try (Cluster cluster = findOrStartCluster()) {
      if (!isConfirmed)
        LoadConfirmation.require(cluster);
      return printReport(measure(cluster));
    }
  }

  private int printReport(Report measured) throws BenchException {
    PrintWriter out = out();
    out.print(measured.table());
    out.flush();
    if (finish(measured) != Bench.OK)
      return Bench.FAILED;
    if (baselineOptions.isMinRatioReached(measured))
      return Bench.OK;
    printProgress("throughput is below the --at-least threshold");
    return Bench.THRESHOLD_MISSED;
  }

  /**
   * Makes later calls use an existing cluster and leave it running.
   *
   * @param sharedSession state shared with earlier benchmarks
   */
  void useCluster(Cluster cluster, Session sharedSession) {
    sharedCluster = cluster;
    session = sharedSession;
  }

  private void validateFlags() throws CommandException {
    requirePositive("--concurrency", concurrency.stream().mapToInt(Integer::intValue).min().orElse(0));
    requirePositive("--seconds", seconds);
    requirePositive("--rounds", rounds);
    requirePositive("--value-bytes", valueBytes());
    requirePositive("--secrets", secrets);
    if (useTemporaryCluster && requireRunningCluster)
      throw CommandException.usage("--own cannot be used with --running.");
    if (policies < 0)
      throw CommandException.usage("--policies must not be negative.");
    if (policies > 0 && scenario != Scenario.READ)
      throw CommandException.usage("--policies applies only to 'read'.");
    if (measureEtcd && !scenario.hasEtcdEquivalent())
      throw CommandException.usage("--etcd does not support '" + scenario.command() + "'.");
    if (measureNoOpServer && !scenario.hasNoOpServerEquivalent())
      throw CommandException.usage("--bare does not support '" + scenario.command() + "'.");
    if (useJavaClient && !scenario.canUseJavaClient())
      throw CommandException.usage("--our-client applies only to 'write', 'read' and 'mix'.");
    if (useJavaClient && measureNoOpServer)
      throw CommandException.usage("--our-client cannot be used with --bare.");
    if (!(rate >= 0 && rate <= MAX_PER_SECOND))
      throw CommandException.usage("--rate must be between 0 and " + MAX_PER_SECOND + ".");
    if (baselineOptions.hasMinRatio() && !(hasBaseline() && concurrency.contains(BaselineOptions.WRITERS)))
      throw CommandException
          .usage("--at-least requires 'write' with --concurrency " + BaselineOptions.WRITERS
              + " and the baseline enabled.");
    if (warmUp < 0)
      throw CommandException.usage("--warm-up must not be negative.");
  }

  private boolean hasBaseline() {
    return scenario == Scenario.WRITE && baselineOptions.isEnabled();
  }

  private static void requirePositive(String option, int number) throws CommandException {
    if (number <= 0)
      throw CommandException.usage(option + " must be positive.");
  }

  private Cluster findOrStartCluster() throws BenchException, InterruptedException {
    if (!useTemporaryCluster) {
      Optional<Cluster> found = RunningCluster.find(System.getenv(), Path.of(""), addresses);
      if (found.isPresent())
        return found.get();
      if (requireRunningCluster)
        throw new BenchException(
            "no running cluster found; set SPIFFE_ENDPOINT_SOCKET, or run 'spike dev' in this directory or a parent");
      if (!addresses.isEmpty())
        throw new BenchException("--addr requires SPIFFE_ENDPOINT_SOCKET; set it to the Workload API socket");
    }
    printProgress("starting a cluster");
    return TemporaryCluster.start(Bench.launcher(), Bench.workDirectory());
  }

  private int valueBytes() {
    return valueBytes == null ? scenario.valueBytes() : valueBytes;
  }

  private Report measure(Cluster cluster) throws BenchException, InterruptedException {
    List<Series> baselines = new ArrayList<>();
    if (session.markFirstUse(DISK_REPORT_KEY)) {
      int diskSeconds = Math.min(DISK_SECONDS, seconds);
      printProgress("measuring the disk for " + diskSeconds + " s");
      baselines.add(measureDisk(cluster.directory(), diskSeconds));
    }
    Workload.Plan plan = new Workload.Plan(scenario, target, otherTargets, connectionsPerNode(), connectionPerRequest,
        useJavaClient,
        valueBytes(), secrets, policies);
    List<Series> clusterResults = new ArrayList<>();
    try (Workload workload = Workload.prepare(plan, cluster, session, this::printProgress);
        EtcdKvCluster etcdCluster = measureEtcd
            ? EtcdKvCluster.create(cluster.directory(), plan.valueBytes(), connectionsPerNode())
            : null;
        NoOpHttpBaseline noOpServer = measureNoOpServer
            ? NoOpHttpBaseline.start(cluster.directory(), plan.valueBytes(), connectionsPerNode())
            : null) {
      List<SystemUnderTest> subjects = new ArrayList<>(workload.subjects());
      if (etcdCluster != null)
        subjects.add(etcdCluster.prepare(scenario, secrets, this::printProgress));
      if (noOpServer != null)
        subjects.add(noOpServer.subject(scenario));
      for (Series series : measure(subjects, ratisBaselines(cluster))) {
        (series.key().equals(scenario.command()) ? clusterResults : baselines).add(series);
      }
    }
    return new Report(plan.title(), cluster.description(), plan.valueBytes(), rate, clusterResults, baselines);
  }

  /**
   * Warms up all subjects, then measures them alternately at each concurrency level.
   *
   * @param writeBaselines subjects measured only at {@link BaselineOptions#WRITERS} in flight
   * @return each subject's series, in the order of the concurrency levels
   */
  private List<Series> measure(List<SystemUnderTest> subjects, List<SystemUnderTest> writeBaselines)
      throws BenchException, InterruptedException {
    List<SystemUnderTest> all = Stream.concat(subjects.stream(), writeBaselines.stream()).toList();
    Map<String, Round> warmUpRounds = new HashMap<>();
    boolean recompiled = false;
    for (SystemUnderTest subject : all) {
      int periods = session.warmUpPeriods(subject);
      recompiled |= periods > 1;
      warmUp(subject, periods, warmUpRounds);
    }
    if (recompiled) {
      // Later subjects caused the shared load generator to be recompiled.
      for (SystemUnderTest subject : all.subList(0, all.size() - 1)) {
        warmUp(subject, 1, warmUpRounds);
      }
    }
    List<Series> measured = new ArrayList<>();
    for (int callers : concurrency) {
      for (Series series : AlternatingRunner.run(callers == BaselineOptions.WRITERS ? all : subjects, callers,
          Duration.ofMillis(warmUp * 200L), Duration.ofSeconds(seconds), rounds, rate, this::printProgress)) {
        Round before = warmUpRounds.remove(series.key());
        measured.add(before == null ? series : series.withErrorsOf(before));
      }
    }
    return measured.stream()
        .sorted(
            Comparator.comparingInt(series -> all.stream().map(SystemUnderTest::key).toList().indexOf(series.key())))
        .toList();
  }

  private void warmUp(SystemUnderTest subject, int periods, Map<String, Round> rounds)
      throws BenchException, InterruptedException {
    Round round = WarmUp.run(subject, FIRST_WARM_UP_CALLERS, Duration.ofSeconds(warmUp), periods, this::printProgress);
    rounds.merge(subject.key(), round, (before, after) -> after.withErrorsOf(before));
  }

  private List<SystemUnderTest> ratisBaselines(Cluster cluster) {
    return hasBaseline() && concurrency.contains(BaselineOptions.WRITERS)
        ? Stream.of(RatisBaselineMode.values()).map(mode -> RatisBaseline.of(mode, cluster.directory(), valueBytes()))
            .toList()
        : List.of();
  }

  /** The connections that the highest concurrency level needs. */
  private int connectionsPerNode() {
    int callers = concurrency.stream().mapToInt(Integer::intValue).max().orElse(1);
    return connectionPerRequest ? callers : connectionsPerNode(callers);
  }

  /** Shared connections per node needed for {@code callers}. */
  static int connectionsPerNode(int callers) {
    return 1 + callers / MAX_REQUESTS_PER_CONNECTION;
  }

  /** Measures the disk that holds {@code directory}. */
  static Series measureDisk(Path directory, int seconds) throws BenchException, InterruptedException {
    return Series.of(DISK_REPORT_KEY, "appending 1 KiB and fsync",
        DiskProbe.run(directory, Duration.ofSeconds(seconds)));
  }
}
