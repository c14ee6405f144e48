package io.spike.bench;

import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.Upload;
import io.spike.dev.ControlClient;
import io.spike.dev.DevException;
import io.spike.identity.SvidSource;
import io.spike.identity.WorkloadSvidSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Prepares a cluster for one benchmark scenario, such as read or write, and supplies the operations to measure.
 * Thread-safe once prepared.
 */
final class Workload implements AutoCloseable {

  /** Report key for clients that bypass policies. */
  static final String SUPERUSER_REPORT_KEY = "superuser";

  private static final int PRELOAD_CLIENTS = 64;
  private static final int BULK_LOAD_THRESHOLD = 100_000;
  private static final int BULK_LOAD_CLIENTS = 256;
  private static final Duration LONG_BURST = Duration.ofSeconds(20);
  private static final Duration SHORT_BURST = Duration.ofMillis(100);
  /** Long enough for most background work after a bulk load. */
  private static final Duration IDLE_AFTER_BULK_LOAD = Duration.ofSeconds(30);
  private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(10);
  private static final String SPIFFE_PATH_PREFIX = "workload/bench-";
  /** One write per nine reads. */
  private static final int OPERATIONS_PER_WRITE = 10;

  /**
   * The parameters of a workload.
   *
   * @param target the nodes that receive requests
   * @param otherTargets other targets, measured alternately
   * @param connections shared connections per node
   * @param connectionPerRequest whether each in-flight request has its own connection
   * @param useJavaClient whether to use the Java client
   * @param valueBytes size of a value
   * @param secrets number to preload, if the scenario needs any
   * @param policies number to preload; the client is a workload that one of them allows to read, or a superuser if 0
   */
  record Plan(Scenario scenario, Target target, List<Target> otherTargets, int connections,
      boolean connectionPerRequest,
      boolean useJavaClient, int valueBytes, int secrets, int policies) {

    /** The report heading. */
    String title() {
      StringBuilder text = new StringBuilder(scenario.command()).append(" of ").append(valueBytes)
          .append("-byte values");
      if (scenario.needsSecrets())
        text.append(", ").append(secrets).append(" secrets");
      if (policies > 0)
        text.append(", ").append(policies).append(" policies");
      if (connectionPerRequest)
        text.append(", one connection per in-flight request");
      if (useJavaClient)
        text.append(", using the Java client");
      return text.append(", ").append(target).toString();
    }

    /** The code paths exercised, see {@link SystemUnderTest#warmUpKey}. A mix adds none of its own. */
    private String warmUpKey(Target target, boolean isWorkload) {
      return String.join(" ", (scenario == Scenario.MIX ? Scenario.WRITE : scenario).command(),
          target == Target.LEADER ? "leader" : "others", connectionPerRequest ? "connections" : "",
          isWorkload ? "policies" : "");
    }
  }

  private final Plan plan;
  private final Deque<AutoCloseable> openResources = new ArrayDeque<>();
  private final List<SharedConnections> connections = new ArrayList<>();
  private final List<SystemUnderTest> subjects = new ArrayList<>();

  private Workload(Plan plan, Cluster cluster, Session session, Consumer<String> progress)
      throws BenchException, InterruptedException {
    this.plan = plan;
    boolean succeeded = false;
    try {
      BenchmarkSecrets secrets = session.secrets(plan.valueBytes);
      cluster.removeOnClose(secrets);
      ClientSettings settings = cluster.settings();
      if (plan.policies > 0) {
        putPolicies(cluster, secrets, progress);
        settings = workloadIdentitySettings(cluster);
      }
      if (plan.scenario.needsSecrets()) {
        SecretAccess owner = access(cluster, cluster.settings(), Target.LEADER);
        preload(plan.secrets, secrets::acknowledgedCount, () -> secrets.write(owner), progress);
      }
      secrets.freezeReadSet(plan.secrets);
      addSystemUnderTest(cluster, plan.scenario.command(), "our cluster",
          plan.warmUpKey(plan.target, plan.policies > 0),
          operation(cluster, settings, secrets, plan.target));
      if (plan.policies > 0)
        addSystemUnderTest(cluster, SUPERUSER_REPORT_KEY, "the same as a superuser, without policy evaluation",
            plan.warmUpKey(plan.target, false),
            operation(cluster, cluster.settings(), secrets, plan.target));
      for (Target target : plan.otherTargets) {
        addSystemUnderTest(cluster, reportKey(plan.scenario, target), "the same on " + target,
            plan.warmUpKey(target, false),
            operation(cluster, settings, secrets, target));
      }
      succeeded = true;
    } finally {
      if (!succeeded)
        close();
    }
  }

  /** Preloads the secrets and policies that the plan needs. */
  static Workload prepare(Plan plan, Cluster cluster, Session session, Consumer<String> progress)
      throws BenchException, InterruptedException {
    return new Workload(plan, cluster, session, progress);
  }

  /** The report key for a target in {@link Plan#otherTargets}. */
  static String reportKey(Scenario scenario, Target target) {
    return scenario.command() + "-" + target;
  }

  private SecretAccess access(Cluster cluster, ClientSettings settings, Target target) throws BenchException {
    if (plan.useJavaClient)
      return SecretAccess.viaJavaClient(clients(cluster, settings, target)::randomClient);
    SharedConnections shared = closeLater(
        new SharedConnections(settings, () -> NodeClients.nodeAddresses(cluster.settings(), target), plan.connections));
    connections.add(shared);
    return SecretAccess.overHttp(shared);
  }

  private NodeClients clients(Cluster cluster, ClientSettings settings, Target target) throws BenchException {
    return closeLater(
        NodeClients.open(plan.connectionPerRequest ? settings.withConnectionEach() : settings, cluster.settings(),
            target));
  }

  private void addSystemUnderTest(Cluster cluster, String key, String title, String warmUpKey,
      LoadGenerator.Operation operation) {
    subjects.add(
        new SystemUnderTest(key, title, operation, cluster::processes, cluster.directory(), this::reconnect,
            warmUpKey));
  }

  private SystemUnderTest.Handle reconnect() throws BenchException {
    for (SharedConnections each : connections) {
      each.reconnect();
    }
    return () -> {};
  }

  private LoadGenerator.Operation operation(Cluster cluster, ClientSettings settings, BenchmarkSecrets secrets,
      Target target)
      throws BenchException {
    return switch (plan.scenario) {
      case WRITE -> writes(secrets, access(cluster, settings, target));
      case READ -> reads(secrets, access(cluster, settings, target));
      case MIX -> {
        SecretAccess access = access(cluster, settings, target);
        yield mixed(reads(secrets, access), writes(secrets, access));
      }
      case LIST -> {
        NodeClients clients = clients(cluster, settings, target);
        yield () -> secrets.list(clients.randomClient());
      }
      case CONNECT -> {
        List<SecretAccess> nodes = NodeClients.nodeAddresses(settings, target).stream()
            .map(node -> SecretAccess.overHttp(new FreshConnections(settings, node))).toList();
        yield () -> secrets.read(nodes.get(ThreadLocalRandom.current().nextInt(nodes.size())));
      }
      case CIPHER -> {
        NodeClients clients = clients(cluster, settings, target);
        byte[] plaintext = new byte[plan.valueBytes];
        ThreadLocalRandom.current().nextBytes(plaintext);
        Upload upload = new Upload(() -> new ByteArrayInputStream(plaintext), plaintext.length, true);
        yield () -> clients.randomClient().encrypt(upload, OutputStream.nullOutputStream());
      }
    };
  }

  private static LoadGenerator.Operation writes(BenchmarkSecrets secrets, SecretAccess access) {
    return () -> secrets.write(access);
  }

  private static LoadGenerator.Operation reads(BenchmarkSecrets secrets, SecretAccess access) {
    return () -> secrets.read(access);
  }

  /** Nine reads per write. */
  static LoadGenerator.Operation mixed(LoadGenerator.Operation read, LoadGenerator.Operation write) {
    return () -> (ThreadLocalRandom.current().nextInt(OPERATIONS_PER_WRITE) == 0 ? write : read).run();
  }

  /** Runs {@code write} until {@code count} reaches {@code total}; throws if a write fails. */
  static void preload(int total, LongSupplier count, LoadGenerator.Operation write, Consumer<String> progress)
      throws InterruptedException, BenchException {
    long missing = total - count.getAsLong();
    if (missing <= 0)
      return;
    progress.accept("preloading " + missing + " values");
    for (long left; (left = total - count.getAsLong()) > 0;) {
      // Use short bursts near the end, to limit the overshoot.
      boolean isBulkLoad = left > BULK_LOAD_THRESHOLD;
      Round round = LoadGenerator.runClosedLoop(isBulkLoad ? BULK_LOAD_CLIENTS : PRELOAD_CLIENTS, Duration.ZERO,
          isBulkLoad ? LONG_BURST : SHORT_BURST,
          write);
      for (Map.Entry<String, Long> error : round.errors().entrySet()) {
        throw new BenchException("cannot preload the values: " + error.getKey());
      }
      if (isBulkLoad)
        progress
            .accept(String.format(Locale.ROOT, "%d left to write, %.0f/s", total - count.getAsLong(), round.rate()));
    }
    if (missing > BULK_LOAD_THRESHOLD)
      Thread.sleep(IDLE_AFTER_BULK_LOAD);
  }

  private void putPolicies(Cluster cluster, BenchmarkSecrets secrets, Consumer<String> progress)
      throws BenchException, InterruptedException {
    progress.accept("writing " + plan.policies + " policies");
    String pattern = "^spiffe://" + dev(cluster).trustRoot().replace(".", "\\.") + "/" + SPIFFE_PATH_PREFIX;
    AtomicLong next = new AtomicLong();
    try (SpikeClient client = SpikeClient.open(cluster.settings())) {
      LoadGenerator.Operation put = () -> {
        long number = next.getAndIncrement();
        if (number < plan.policies)
          secrets.writePolicy(client, number, pattern + number + "$");
      };
      while (next.get() < plan.policies) {
        Round round = LoadGenerator.runClosedLoop(PRELOAD_CLIENTS, Duration.ZERO, Duration.ofMillis(100), put);
        for (Map.Entry<String, Long> error : round.errors().entrySet()) {
          throw new BenchException("the policies cannot be written: " + error.getKey());
        }
      }
    }
  }

  private static DevFile dev(Cluster cluster) throws BenchException {
    return cluster.devFile()
        .orElseThrow(
            () -> new BenchException("--policies requires a development cluster, which can issue any identity"));
  }

  /** Client settings with the SPIFFE identity of an application that the middle one of the policies allows. */
  private ClientSettings workloadIdentitySettings(Cluster cluster) throws BenchException {
    DevFile dev = dev(cluster);
    try {
      ControlClient control = closeLater(ControlClient.connect(dev));
      String id = "spiffe://" + dev.trustRoot() + "/" + SPIFFE_PATH_PREFIX + plan.policies / 2;
      SvidSource identity = closeLater(
          WorkloadSvidSource.open(control.request("as", id).getFirst().getFirst(), IDENTITY_TIMEOUT, _ -> true));
      ClientSettings settings = cluster.settings();
      return ClientSettings.of(settings.addresses().stream().map(URI::toString).toList(), identity, settings.isNexus());
    } catch (IOException | DevException e) {
      throw new BenchException("cannot obtain a workload identity: " + e.getMessage(), e);
    }
  }

  /** The subjects to measure, the plan's main target first. */
  List<SystemUnderTest> subjects() {
    return List.copyOf(subjects);
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    openResources.push(resource);
    return resource;
  }

  @Override
  public void close() throws BenchException {
    BenchException firstFailure = null;
    for (AutoCloseable resource; (resource = openResources.poll()) != null;) {
      try {
        resource.close();
      } catch (Exception e) {
        if (firstFailure == null)
          firstFailure = new BenchException("cannot close the benchmark's connections: " + e.getMessage(), e);
      }
    }
    if (firstFailure != null)
      throw firstFailure;
  }
}
