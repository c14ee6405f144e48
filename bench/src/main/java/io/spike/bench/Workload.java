package io.spike.bench;

import io.spike.api.PutPolicyRequest;
import io.spike.dev.ControlClient;
import io.spike.dev.DevException;
import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.Upload;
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
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The setup and operations of one scenario on one cluster. Thread-safe once prepared. */
final class Workload implements AutoCloseable {

  /** Report key for clients that bypass policies. */
  static final String SUPERUSER = "superuser";

  private static final int PREPARERS = 64;
  private static final int MANY = 100_000;
  private static final int MANY_PREPARERS = 256;
  private static final Duration LONG_BURST = Duration.ofSeconds(20);
  private static final Duration SHORT_BURST = Duration.ofMillis(100);
  /** Long enough for most background work after a bulk load. */
  private static final Duration REST = Duration.ofSeconds(30);
  private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(10);
  private static final String WORKLOAD = "workload/bench-";
  /** One write per nine reads. */
  private static final int MIX = 10;

  /**
   * The parameters of a workload.
   *
   * @param target the nodes that receive requests
   * @param also other targets, measured alternately
   * @param connections shared connections per node
   * @param connectionEach whether each in-flight request has its own connection
   * @param ourClient whether to use the Java client
   * @param valueBytes size of a value
   * @param secrets number to preload, if the scenario needs any
   * @param policies number to preload; the client is a workload that one of them allows to read, or a superuser if 0
   */
  record Plan(Scenario scenario, Target target, List<Target> also, int connections, boolean connectionEach,
      boolean ourClient, int valueBytes, int secrets, int policies) {

    /** The report heading. */
    String title() {
      StringBuilder text = new StringBuilder(scenario.command()).append(" of ").append(valueBytes)
          .append("-byte values");
      if (scenario.needsSecrets())
        text.append(", ").append(secrets).append(" secrets");
      if (policies > 0)
        text.append(", ").append(policies).append(" policies");
      if (connectionEach)
        text.append(", one connection per in-flight request");
      if (ourClient)
        text.append(", using the Java client");
      return text.append(", ").append(target).toString();
    }

    /** The code paths exercised, see {@link Subject#code}. A mix adds none of its own. */
    private String code(Target target, boolean isWorkload) {
      return String.join(" ", (scenario == Scenario.MIX ? Scenario.WRITE : scenario).command(),
          target == Target.LEADER ? "leader" : "others", connectionEach ? "connections" : "",
          isWorkload ? "policies" : "");
    }
  }

  private final Plan plan;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final List<SharedConnections> connections = new ArrayList<>();
  private final List<Subject> subjects = new ArrayList<>();

  private Workload(Plan plan, Cluster cluster, Session session, Consumer<String> progress)
      throws BenchException, InterruptedException {
    this.plan = plan;
    boolean done = false;
    try {
      ClientSettings settings = cluster.settings();
      if (plan.policies > 0) {
        putPolicies(cluster, progress);
        settings = workload(cluster);
      }
      Secrets secrets = session.secrets(plan.valueBytes);
      if (plan.scenario.needsSecrets()) {
        Access owner = access(cluster, cluster.settings(), Target.LEADER);
        preload(plan.secrets, secrets::count, () -> secrets.write(owner), progress);
      }
      secrets.freezeReadSet(plan.secrets);
      measure(cluster, plan.scenario.command(), "our cluster", plan.code(plan.target, plan.policies > 0),
          operation(cluster, settings, secrets, plan.target));
      if (plan.policies > 0)
        measure(cluster, SUPERUSER, "the same as a superuser, without policy evaluation", plan.code(plan.target, false),
            operation(cluster, cluster.settings(), secrets, plan.target));
      for (Target target : plan.also) {
        measure(cluster, key(plan.scenario, target), "the same on " + target, plan.code(target, false),
            operation(cluster, settings, secrets, target));
      }
      done = true;
    } finally {
      if (!done)
        close();
    }
  }

  /** Preloads the secrets and policies that the plan needs. */
  static Workload prepare(Plan plan, Cluster cluster, Session session, Consumer<String> progress)
      throws BenchException, InterruptedException {
    return new Workload(plan, cluster, session, progress);
  }

  /** The report key for a target in {@link Plan#also}. */
  static String key(Scenario scenario, Target target) {
    return scenario.command() + "-" + target;
  }

  private Access access(Cluster cluster, ClientSettings settings, Target target) throws BenchException {
    if (plan.ourClient)
      return Access.by(clients(cluster, settings, target)::any);
    SharedConnections shared = keep(
        new SharedConnections(settings, () -> Clients.nodes(cluster.settings(), target), plan.connections));
    connections.add(shared);
    return Access.over(shared);
  }

  private Clients clients(Cluster cluster, ClientSettings settings, Target target) throws BenchException {
    return keep(Clients.open(plan.connectionEach ? settings.withConnectionEach() : settings, cluster.settings(),
        target));
  }

  private void measure(Cluster cluster, String key, String title, String code, Load.Operation operation) {
    subjects.add(
        new Subject(key, title, operation, cluster::processes, cluster.directory(), this::reconnect, code));
  }

  private Subject.Handle reconnect() throws BenchException {
    for (SharedConnections each : connections) {
      each.renew();
    }
    return () -> {};
  }

  private Load.Operation operation(Cluster cluster, ClientSettings settings, Secrets secrets, Target target)
      throws BenchException {
    return switch (plan.scenario) {
      case WRITE -> writes(secrets, access(cluster, settings, target));
      case READ -> reads(secrets, access(cluster, settings, target));
      case MIX -> {
        Access access = access(cluster, settings, target);
        yield mixed(reads(secrets, access), writes(secrets, access));
      }
      case LIST -> {
        Clients clients = clients(cluster, settings, target);
        yield () -> secrets.list(clients.any());
      }
      case CONNECT -> {
        List<Access> nodes = Clients.nodes(settings, target).stream()
            .map(node -> Access.over(new FreshConnections(settings, node))).toList();
        yield () -> secrets.read(nodes.get(ThreadLocalRandom.current().nextInt(nodes.size())));
      }
      case CIPHER -> {
        Clients clients = clients(cluster, settings, target);
        byte[] plaintext = new byte[plan.valueBytes];
        ThreadLocalRandom.current().nextBytes(plaintext);
        Upload upload = new Upload(() -> new ByteArrayInputStream(plaintext), plaintext.length, true);
        yield () -> clients.any().encrypt(upload, OutputStream.nullOutputStream());
      }
    };
  }

  private static Load.Operation writes(Secrets secrets, Access access) {
    return () -> secrets.write(access);
  }

  private static Load.Operation reads(Secrets secrets, Access access) {
    return () -> secrets.read(access);
  }

  /** Nine reads per write. */
  static Load.Operation mixed(Load.Operation read, Load.Operation write) {
    return () -> (ThreadLocalRandom.current().nextInt(MIX) == 0 ? write : read).run();
  }

  /** Runs {@code write} until {@code count} reaches {@code total}; throws if a write fails. */
  static void preload(int total, LongSupplier count, Load.Operation write, Consumer<String> progress)
      throws InterruptedException, BenchException {
    long missing = total - count.getAsLong();
    if (missing <= 0)
      return;
    progress.accept("preloading " + missing + " values");
    for (long left; (left = total - count.getAsLong()) > 0;) {
      // Use short bursts near the end, to limit the overshoot.
      boolean isFar = left > MANY;
      Round round = Load.closed(isFar ? MANY_PREPARERS : PREPARERS, Duration.ZERO, isFar ? LONG_BURST : SHORT_BURST,
          write);
      for (Map.Entry<String, Long> error : round.errors().entrySet()) {
        throw new BenchException("cannot preload the values: " + error.getKey());
      }
      if (isFar)
        progress
            .accept(String.format(Locale.ROOT, "%d left to write, %.0f/s", total - count.getAsLong(), round.rate()));
    }
    if (missing > MANY)
      Thread.sleep(REST);
  }

  private void putPolicies(Cluster cluster, Consumer<String> progress) throws BenchException, InterruptedException {
    progress.accept("writing " + plan.policies + " policies");
    String pattern = "^spiffe://" + dev(cluster).trustRoot().replace(".", "\\.") + "/" + WORKLOAD;
    AtomicLong next = new AtomicLong();
    try (SpikeClient client = SpikeClient.open(cluster.settings())) {
      Load.Operation put = () -> {
        long number = next.getAndIncrement();
        if (number < plan.policies)
          client.putPolicy(new PutPolicyRequest("bench-" + number, pattern + number + "$",
              "^bench/.*$", List.of("read"), OptionalLong.empty()));
      };
      while (next.get() < plan.policies) {
        Round round = Load.closed(PREPARERS, Duration.ZERO, Duration.ofMillis(100), put);
        for (Map.Entry<String, Long> error : round.errors().entrySet()) {
          throw new BenchException("the policies cannot be written: " + error.getKey());
        }
      }
    }
  }

  private static DevFile dev(Cluster cluster) throws BenchException {
    return cluster.dev()
        .orElseThrow(
            () -> new BenchException("--policies requires a development cluster, which can issue any identity"));
  }

  /** A workload that matches the middle policy. */
  private ClientSettings workload(Cluster cluster) throws BenchException {
    DevFile dev = dev(cluster);
    try {
      ControlClient control = keep(ControlClient.connect(dev));
      String id = "spiffe://" + dev.trustRoot() + "/" + WORKLOAD + plan.policies / 2;
      SvidSource identity = keep(
          WorkloadSvidSource.open(control.request("as", id).getFirst().getFirst(), IDENTITY_TIMEOUT, _ -> true));
      ClientSettings settings = cluster.settings();
      return ClientSettings.of(settings.addresses().stream().map(URI::toString).toList(), identity, settings.isNexus());
    } catch (IOException | DevException e) {
      throw new BenchException("cannot obtain a workload identity: " + e.getMessage(), e);
    }
  }

  /** The subjects to measure, the plan's main target first. */
  List<Subject> subjects() {
    return List.copyOf(subjects);
  }

  private <T extends AutoCloseable> T keep(T resource) {
    open.push(resource);
    return resource;
  }

  @Override
  public void close() throws BenchException {
    BenchException first = null;
    for (AutoCloseable resource; (resource = open.poll()) != null;) {
      try {
        resource.close();
      } catch (Exception e) {
        if (first == null)
          first = new BenchException("cannot close the benchmark's connections: " + e.getMessage(), e);
      }
    }
    if (first != null)
      throw first;
  }
}
