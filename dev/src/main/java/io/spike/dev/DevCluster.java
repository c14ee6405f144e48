package io.spike.dev;

import io.spike.api.Position;
import io.spike.cli.context.DevFile;
import io.spike.dev.HealthProbe.Health;
import io.spike.identity.SpiffeId;
import io.spike.identity.TrustRoot;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A development cluster: the SPIFFE Workload API in this process, and in separate processes the Nexus nodes, which
 * store the secrets, and the Keepers, which hold the shards of the root key.
 *
 * <p>{@link #run} is for the main thread; the rest is thread-safe and serves {@link DevRequests}.
 */
final class DevCluster implements AutoCloseable {

  /** Usually seconds, but concurrent starts take much longer on a busy machine. */
  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration READY_LIMIT = Duration.ofSeconds(90);
  private static final Duration MEMBERS_LIMIT = Duration.ofSeconds(30);
  private static final Duration ELECTION_LIMIT = Duration.ofSeconds(10);
  /** A root key rotation completes about a second after the Keepers get new shards. */
  private static final Duration RECOVERY_CHECK = Duration.ofMillis(500);
  private static final int KEEPER_HEAP = 64;

  /**
   * The cluster's settings.
   *
   * @param port the lowest port, used at the first start
   * @param nodes Nexus nodes; 0 for the existing number, or three
   * @param keepers Keepers; 0 for the existing number, or three
   * @param zones number of zones; 0 for none
   * @param fresh whether to delete an existing cluster
   * @param empty whether to skip bootstrap, for restoring a backup
   * @param trustRoot the prefix of the processes' SPIFFE IDs
   * @param heapMegabytes maximum heap of each Nexus node
   * @param variables additional environment of each Nexus node
   */
  record Settings(Path data, int port, int nodes, int keepers, int zones, boolean fresh, boolean empty,
      TrustRoot trustRoot,
      Duration svidTtl,
      int heapMegabytes,
      NodeVariables variables) {}

  private final Settings settings;
  private final DevDirectory directory;
  private volatile Layout layout;
  private final DevIdentities identities;
  private final DevRecovery recovery;
  private final Shutdown shutdown;
  private final PrintWriter err;
  private final ScheduledExecutorService timer = Executors
      .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("restarts").factory());
  private final Restarts restarts;
  private final int vaultPort;
  private final Map<String, Child> keepers = new LinkedHashMap<>();
  private final Map<String, Child> nodes = new ConcurrentSkipListMap<>();

  private DevCluster(Settings settings, DevDirectory directory, Layout layout, DevIdentities identities,
      int vaultPort, Shutdown shutdown, PrintWriter err) {
    this.settings = settings;
    this.directory = directory;
    this.layout = layout;
    this.identities = identities;
    this.recovery = new DevRecovery(directory.recovery(), layout, identities);
    this.shutdown = shutdown;
    this.err = err;
    this.restarts = new Restarts(this::restart,
        (task, time) -> timer.schedule(task, time.toNanos(), TimeUnit.NANOSECONDS), System::nanoTime, err::println);
    this.vaultPort = vaultPort;
    layout.keepers().forEach(keeper -> keepers.put(keeper.name(), child(plan(keeper), "/spike/keeper/")));
    layout.nodes().forEach(node -> nodes.put(node.name(), child(plan(node), "/spike/nexus/")));
  }

  /**
   * Runs a cluster until this process is stopped.
   *
   * @param out receives {@code ready} and the next steps
   * @param err receives progress messages
   */
  static void run(Settings settings, PrintWriter out, PrintWriter err) throws IOException, DevException {
    // Before the directory is opened, which deletes the cluster with --fresh.
    settings.variables.requireNodes(settings.fresh || !DevDirectory.isOurs(settings.data)
        ? orDefault(settings.nodes)
        : Layout.load(settings.data).nodes().size());
    Shutdown shutdown = Shutdown.install();
    try (DevDirectory directory = DevDirectory.open(settings.data, settings.fresh)) {
      Layout layout = layout(settings, directory);
      try (DevIdentities identities = DevIdentities.start(directory, settings.trustRoot, settings.svidTtl);
          DevCluster cluster = new DevCluster(settings, directory, layout, identities, vaultPort(layout), shutdown,
              err)) {
        cluster.serve(out);
      }
    } catch (Shutdown.Asked _) {
      err.println("stopped");
    } finally {
      shutdown.done();
    }
  }

  /** Starts another Nexus node, which requests to join. */
  Child add() throws IOException, DevException {
    Child child;
    synchronized (this) {
      Layout extended;
      try (Ports ports = new Ports()) {
        extended = layout.withNode(ports);
      }
      extended.store(directory.root());
      layout = extended;
      Layout.Nexus node = extended.nodes().getLast();
      child = child(plan(node), "/spike/nexus/");
      nodes.put(node.name(), child);
      writeFile();
    }
    start(child);
    return child;
  }

  /** All processes, Keepers first. */
  Collection<Child> children() {
    List<Child> all = new ArrayList<>(keepers.values());
    all.addAll(nodes.values());
    return all;
  }

  /** The named process; {@code leader} means the Nexus leader, waiting up to ten seconds for an election. */
  Child child(String name) throws DevException {
    if (name.equals("leader"))
      return awaitLeader();
    Child child = nodes.getOrDefault(name, keepers.get(name));
    if (child == null) {
      throw new DevException("unknown process '" + name + "'; use " + String.join(", ", keepers.keySet())
          + ", " + String.join(", ", nodes.keySet()) + " or leader");
    }
    return child;
  }

  /**
   * A Nexus node's health. Empty for a Keeper, an unresponsive node, or a stopped node, whose port may belong to
   * another process.
   */
  Optional<Health> health(Child child) {
    if (!child.isRunning())
      return Optional.empty();
    return layout.nodes().stream().filter(node -> node.name().equals(child.plan().name()))
        .findAny().map(node -> HealthProbe.fetch(node.healthPort()));
  }

  /** Starts a process and waits until it accepts requests; throws if its ports are in use. */
  void start(Child child) throws DevException {
    spawn(child);
    awaitListening(child);
  }

  private synchronized void spawn(Child child) throws DevException {
    if (child.isRunning())
      return;
    claimPorts(child);
    child.start();
  }

  private synchronized void restart(Child child) throws DevException {
    if (child.isRunning() || !child.shouldRun())
      return;
    claimPorts(child);
    child.restart();
  }

  /** One at a time: a port being probed appears in use to everyone else. */
  private void claimPorts(Child child) throws DevException {
    try (Ports ports = new Ports()) {
      layout.claim(child.plan().name(), ports);
    }
  }

  DevDirectory directory() {
    return directory;
  }

  DevIdentities identities() {
    return identities;
  }

  @Override
  public void close() throws DevException {
    timer.shutdownNow();
    end(nodes.values());
    try (recovery) {
      recovery.refreshBeforeStop();
    } finally {
      end(keepers.values());
    }
  }

  private static Layout layout(Settings settings, DevDirectory directory) throws IOException, DevException {
    try (Ports ports = new Ports()) {
      if (!directory.isUsed()) {
        Layout layout = Layout.choose(settings.port, orDefault(settings.nodes), orDefault(settings.keepers), ports);
        layout.store(directory.root());
        return layout;
      }
      Layout layout = Layout.load(directory.root());
      requireMatch("--nodes", settings.nodes, layout.nodes().size(), directory);
      requireMatch("--keepers", settings.keepers, layout.keepers().size(), directory);
      layout.claim(ports);
      return layout;
    }
  }

  /** Picks a port after the first node's, which no other cluster probes concurrently. */
  private static int vaultPort(Layout layout) throws DevException {
    try (Ports ports = new Ports()) {
      return ports.next(layout.nodes().getFirst().healthPort() + 1);
    }
  }

  private static int orDefault(int count) {
    return count == 0 ? 3 : count;
  }

  private static void requireMatch(String option, int requested, int actual, DevDirectory directory)
      throws DevException {
    if (requested != 0 && requested != actual) {
      throw new DevException(
          option + " " + requested + " does not match the cluster in " + directory.root() + ", which has " + actual
              + "; omit the flag, or discard the cluster with --fresh");
    }
  }

  private void serve(PrintWriter out) throws IOException, DevException {
    Path socket = directory.socket("control.sock");
    try (ControlServer _ = ControlServer.start(socket, new DevRequests(this));
        DevConsole console = DevConsole.start(addresses(), identities)) {
      Readiness readiness = new Readiness(() -> Readiness.voters(addresses(), identities), System::nanoTime);
      boolean ready = !bringUp() || awaitMembers(readiness);
      writeFile();
      if (ready)
        DevGreeting.print(out, directory.root(), layout, console.proxy().link());
      SleepWatch sleep = new SleepWatch(InstantSource.system(), System::nanoTime);
      Optional<Position> known = Optional.empty();
      while (true) {
        shutdown.await(RECOVERY_CHECK);
        if (!ready && readiness.pending(notServing()).isEmpty()) {
          ready = true;
          DevGreeting.print(out, directory.root(), layout, console.proxy().link());
        }
        if (sleep.hasSlept())
          identities.renew();
        // Shard changes appear in the log, so poll the Keepers only when it has advanced.
        Optional<Position> now = position();
        if (!now.equals(known) && recovery.refresh())
          known = now;
      }
    } finally {
      Files.deleteIfExists(directory.devFile());
    }
  }

  /** False if a member does not serve in time. The cluster then keeps running, because repairing it needs the others. */
  private boolean awaitMembers(Readiness readiness) {
    try {
      shutdown.await(() -> readiness.pending(notServing()).isEmpty(), MEMBERS_LIMIT,
          () -> "not ready: still waiting for " + String.join(", ", readiness.pending(notServing()))
              + "; run './spike status' for the reason, or see the logs in " + directory.logs());
      return true;
    } catch (DevException e) {
      err.println(e.getMessage());
      return false;
    }
  }

  private List<String> notServing() {
    return nodes.values().stream().filter(node -> !health(node).map(Health::isServing).orElse(false))
        .map(node -> node.plan().name()).toList();
  }

  /** Writes the discovery file. */
  private void writeFile() throws IOException {
    new DevFile(ProcessHandle.current().pid(), identities.endpoint(), addresses(), identities.trustRoot(),
        directory.bundle(), directory.socket("control.sock"), "https://localhost:" + vaultPort)
        .write(directory.devFile());
  }

  /** False if the nodes cannot serve until an operator acts: the cluster is empty or sealed. */
  private boolean bringUp() throws IOException, DevException {
    err.println("starting " + layout.keepers().size() + " Keepers and " + layout.nodes().size() + " Nexus nodes in "
        + directory.root());
    if (settings.port != Layout.FIRST_PORT && settings.port != layout.keepers().getFirst().port())
      err.println("--port " + settings.port
          + " is in use, or the cluster was created with a different port; its ports start at "
          + layout.keepers().getFirst().port());
    startAll(keepers.values());
    boolean again = recovery.exists();
    if (again) {
      awaitListening(keepers.values());
      recovery.restoreShards();
    }
    startAll(nodes.values());
    awaitListening(keepers.values());
    awaitListening(nodes.values());
    if (!again && settings.empty)
      return false;
    if (settings.empty)
      err.println("--empty has no effect: this cluster already has data; add --fresh to discard it");
    if (!again) {
      bootstrap();
      recovery.refresh();
    }
    shutdown.await(() -> leader().isPresent() || sealedByOperator(), READY_LIMIT,
        () -> "no leader was elected within " + READY_LIMIT.toSeconds() + " s; see the logs in " + directory.logs());
    if (sealedByOperator()) {
      err.println("the cluster is still sealed; run './spike operator unseal' to unseal it");
      return false;
    }
    return true;
  }

  private void bootstrap() throws DevException {
    for (Child node : nodes.values()) {
      if (health(node).map(health -> health.response().initialized()).orElse(false)) {
        throw new DevException(
            "cannot unseal the cluster in " + directory.root() + ": it is initialized, but its shard file "
                + directory.recovery() + " is missing; discard the cluster with --fresh");
      }
    }
    DevBootstrap.run(layout, identities, step -> err.println("bootstrap: " + step));
  }

  private static void startAll(Collection<Child> some) throws DevException {
    for (Child child : some) {
      child.start();
    }
  }

  private void awaitListening(Collection<Child> some) throws DevException {
    for (Child child : some) {
      awaitListening(child);
    }
  }

  private void awaitListening(Child child) throws DevException {
    shutdown.await(() -> child.plan().isListening().getAsBoolean() || !child.isRunning(), START_LIMIT,
        () -> child.plan().name() + " is not listening on " + child.plan().address() + child.logTail());
    if (!child.isRunning())
      throw new DevException(child.plan().name() + " exited during startup" + child.logTail());
  }

  /** Call before stopping a process: a Keeper's shard is lost with it. */
  void beforeStop(Child child) throws DevException {
    if (keepers.containsValue(child))
      recovery.refreshBeforeStop();
  }

  private static void end(Collection<Child> some) throws DevException {
    some.forEach(Child::requestEnd);
    for (Child child : some) {
      child.awaitStopped();
    }
  }

  private Child awaitLeader() throws DevException {
    AtomicReference<Child> found = new AtomicReference<>();
    shutdown.await(() -> {
      leader().ifPresent(found::set);
      return found.get() != null;
    }, ELECTION_LIMIT, () -> "no leader was elected within " + ELECTION_LIMIT.toSeconds() + " s");
    return found.get();
  }

  private Optional<Child> leader() {
    return nodes.values().stream().filter(node -> health(node).map(Health::isLeader).orElse(false)).findFirst();
  }

  /** The log position, from the first node that reports one. */
  private Optional<Position> position() {
    return nodes.values().stream().flatMap(node -> health(node).stream())
        .flatMap(health -> Optional.ofNullable(health.response().position()).stream()).findFirst();
  }

  /** Only an operator can unseal such a cluster. */
  private boolean sealedByOperator() {
    return nodes.values().stream()
        .anyMatch(node -> health(node).map(health -> health.response().sealedByOperator()).orElse(false));
  }

  private List<String> addresses() {
    return layout.nodes().stream().map(Layout.Nexus::address).toList();
  }

  private Child child(Child.Plan plan, String idPrefix) {
    SpiffeId id = identities.id(idPrefix + plan.name());
    return new Child(plan, new Child.Listener() {
      @Override
      public void started(Child child, long pid) {
        identities.assign(pid, id);
        restarts.started(child);
      }

      @Override
      public void ended(Child child, long pid, int status, boolean requested) {
        identities.withdraw(pid);
        if (!requested && !shutdown.isRequested())
          restarts.ended(child, status);
      }
    });
  }

  private Child.Plan plan(Layout.Keeper keeper) {
    return new Child.Plan(keeper.name(), "io.spike.keeper.KeeperMain",
        Environment.keeper(keeper, identities.endpoint(), identities.trustRoot()), KEEPER_HEAP,
        keeper.address(), null, directory.logOf(keeper.name()), directory.auditOf(keeper.name()),
        () -> Ports.isListening(keeper.port()));
  }

  private Child.Plan plan(Layout.Nexus node) {
    Path data = directory.dataOf(node.name());
    Map<String, String> environment = new TreeMap<>(
        Environment.nexus(layout, node, data, identities.endpoint(), identities.trustRoot()));
    boolean first = node.equals(layout.nodes().getFirst());
    if (first) {
      environment.putAll(Environment.vault(vaultPort));
    }
    if (settings.zones > 0) {
      environment.putAll(Environment.zones(layout, node, settings.zones));
    }
    environment.putAll(settings.variables.of(node.name(), first));
    return new Child.Plan(node.name(), "io.spike.nexus.NexusMain",
        environment, settings.heapMegabytes,
        node.address(), data, directory.logOf(node.name()), directory.auditOf(node.name()),
        () -> HealthProbe.fetch(node.healthPort()) != null);
  }
}
