package io.spike.dev;

import io.spike.api.NodeRole;
import io.spike.api.Position;
import io.spike.cli.context.DevFile;
import io.spike.dev.HealthProbe.Health;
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
 * <p>{@link #run} is for the main thread; the rest is thread-safe and serves {@link ControlRequestHandler}.
 */
final class DevCluster implements AutoCloseable {

  /** Usually seconds, but concurrent starts take much longer on a busy machine. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration MEMBERS_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);
  /** A root key rotation completes about a second after the Keepers get new shards. */
  private static final Duration SHARD_CHECK_INTERVAL = Duration.ofMillis(500);
  private static final int KEEPER_HEAP_MEGABYTES = 64;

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
  private volatile ClusterLayout layout;
  private final DevIdentities identities;
  private final DevShardFile shardFile;
  private final Shutdown shutdown;
  private final PrintWriter err;
  private final ScheduledExecutorService timer = Executors
      .newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("restarts").factory());
  private final RestartScheduler restarts;
  private final int vaultPort;
  private final Map<String, ChildProcess> keepers = new LinkedHashMap<>();
  private final Map<String, ChildProcess> nodes = new ConcurrentSkipListMap<>();

  private DevCluster(Settings settings, DevDirectory directory, ClusterLayout layout, DevIdentities identities,
      int vaultPort, Shutdown shutdown, PrintWriter err) throws DevException {
    this.settings = settings;
    this.directory = directory;
    this.layout = layout;
    this.identities = identities;
    this.shardFile = new DevShardFile(directory.shardFile(), layout, identities);
    this.shutdown = shutdown;
    this.err = err;
    this.restarts = new RestartScheduler(this::restart,
        (task, time) -> timer.schedule(task, time.toNanos(), TimeUnit.NANOSECONDS), System::nanoTime, err::println);
    this.vaultPort = vaultPort;
    for (ClusterLayout.Keeper keeper : layout.keepers()) {
      keepers.put(keeper.name(), newChild(launchSpec(keeper)));
    }
    for (ClusterLayout.Nexus node : layout.nodes()) {
      nodes.put(node.name(), newChild(launchSpec(node)));
    }
  }

  /**
   * Runs a cluster until this process is stopped.
   *
   * @param out receives {@code ready} and the next steps
   * @param err receives progress messages
   */
  static void run(Settings settings, PrintWriter out, PrintWriter err) throws IOException, DevException {
    // Before the directory is opened, which deletes the cluster with --fresh.
    settings.variables.validateForNodeCount(settings.fresh || !DevDirectory.isClusterDirectory(settings.data)
        ? orDefault(settings.nodes)
        : ClusterLayout.load(settings.data).nodes().size());
    Shutdown shutdown = Shutdown.install();
    try (DevDirectory directory = DevDirectory.open(settings.data, settings.fresh)) {
      ClusterLayout layout = loadOrCreateLayout(settings, directory);
      try (DevIdentities identities = DevIdentities.start(directory, settings.trustRoot, settings.svidTtl);
          DevCluster cluster = new DevCluster(settings, directory, layout, identities, vaultPort(layout), shutdown,
              err)) {
        cluster.serve(out);
      }
    } catch (Shutdown.ShutdownRequestedException _) {
      err.println("stopped");
    } finally {
      shutdown.markCleanupDone();
    }
  }

  /** Starts another Nexus node, which requests to join. */
  ChildProcess addNode() throws IOException, DevException {
    ChildProcess child;
    synchronized (this) {
      ClusterLayout extended;
      try (PortReservations ports = new PortReservations()) {
        extended = layout.withNode(ports);
      }
      extended.store(directory.root());
      layout = extended;
      ClusterLayout.Nexus node = extended.nodes().getLast();
      child = newChild(launchSpec(node));
      nodes.put(node.name(), child);
      writeDiscoveryFile();
    }
    start(child);
    return child;
  }

  /** All processes, Keepers first. */
  Collection<ChildProcess> children() {
    List<ChildProcess> all = new ArrayList<>(keepers.values());
    all.addAll(nodes.values());
    return all;
  }

  /** The named process; {@code leader} means the Nexus leader, waiting up to ten seconds for an election. */
  ChildProcess child(String name) throws DevException {
    if (name.equals("leader"))
      return awaitLeader();
    ChildProcess child = nodes.getOrDefault(name, keepers.get(name));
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
  Optional<Health> health(ChildProcess child) {
    if (!child.isRunning())
      return Optional.empty();
    return layout.nodes().stream().filter(node -> node.name().equals(child.spec().name()))
        .findAny().map(node -> HealthProbe.fetch(node.healthPort()));
  }

  /** Starts a process and waits until it accepts requests; throws if its ports are in use. */
  void start(ChildProcess child) throws DevException {
    spawn(child);
    awaitListening(child);
  }

  private synchronized void spawn(ChildProcess child) throws DevException {
    if (child.isRunning())
      return;
    claimPorts(child);
    child.start();
  }

  private synchronized void restart(ChildProcess child) throws DevException {
    if (child.isRunning() || !child.shouldRun())
      return;
    claimPorts(child);
    child.restart();
  }

  /** One at a time: a port being probed appears in use to everyone else. */
  private void claimPorts(ChildProcess child) throws DevException {
    try (PortReservations ports = new PortReservations()) {
      layout.reservePorts(child.spec().name(), ports);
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
    stopAll(nodes.values());
    try (shardFile) {
      shardFile.refreshBeforeStop();
    } finally {
      stopAll(keepers.values());
    }
  }

  private static ClusterLayout loadOrCreateLayout(Settings settings, DevDirectory directory)
      throws IOException, DevException {
    try (PortReservations ports = new PortReservations()) {
      if (!directory.hasCluster()) {
        ClusterLayout layout = ClusterLayout.allocate(settings.port, orDefault(settings.nodes),
            orDefault(settings.keepers), ports);
        layout.store(directory.root());
        return layout;
      }
      ClusterLayout layout = ClusterLayout.load(directory.root());
      requireMatch("--nodes", settings.nodes, layout.nodes().size(), directory);
      requireMatch("--keepers", settings.keepers, layout.keepers().size(), directory);
      layout.reservePorts(ports);
      return layout;
    }
  }

  /**
   * Picks the port of the Vault-compatible API: one after the first node's, which no other cluster probes concurrently.
   */
  private static int vaultPort(ClusterLayout layout) throws DevException {
    try (PortReservations ports = new PortReservations()) {
      return ports.reserveNextFree(layout.nodes().getFirst().healthPort() + 1);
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
    try (ControlServer _ = ControlServer.start(socket, new ControlRequestHandler(this));
        DevConsole console = DevConsole.start(addresses(), identities)) {
      Readiness readiness = new Readiness(() -> Readiness.fetchVoters(addresses(), identities), System::nanoTime);
      DevGreeting.State state = startProcesses() ? DevGreeting.State.SERVING : DevGreeting.State.WAITING_FOR_OPERATOR;
      boolean ready = state != DevGreeting.State.SERVING || awaitMembers(readiness);
      writeDiscoveryFile();
      if (ready)
        DevGreeting.print(out, directory.root(), layout, console.proxy().link(), state);
      SuspendDetector suspendDetector = new SuspendDetector(InstantSource.system(), System::nanoTime);
      Optional<Position> savedPosition = Optional.empty();
      while (true) {
        shutdown.await(SHARD_CHECK_INTERVAL);
        if (!ready && readiness.awaitedNodes(nodesNotServing()).isEmpty()) {
          ready = true;
          DevGreeting.print(out, directory.root(), layout, console.proxy().link(), state);
        }
        if (suspendDetector.hasSlept())
          identities.reissueAll();
        // Shard changes appear in the log, so poll the Keepers only when it has advanced.
        Optional<Position> currentPosition = position();
        if (!currentPosition.equals(savedPosition) && shardFile.refresh())
          savedPosition = currentPosition;
      }
    } finally {
      Files.deleteIfExists(directory.devFile());
    }
  }

  /** False if a member does not serve in time. The cluster then keeps running, because repairing it needs the others. */
  private boolean awaitMembers(Readiness readiness) {
    try {
      shutdown.await(() -> readiness.awaitedNodes(nodesNotServing()).isEmpty(), MEMBERS_TIMEOUT,
          () -> "not ready: still waiting for " + String.join(", ", readiness.awaitedNodes(nodesNotServing()))
              + "; run '" + DevGreeting.LAUNCHER + " status' for the reason, or see the logs in " + directory.logs());
      return true;
    } catch (DevException e) {
      err.println(e.getMessage());
      return false;
    }
  }

  private List<String> nodesNotServing() {
    return nodes.values().stream().filter(node -> !health(node).map(Health::isServing).orElse(false))
        .map(node -> node.spec().name()).toList();
  }

  /** Writes the file from which other commands learn the addresses and sockets of this cluster. */
  private void writeDiscoveryFile() throws IOException {
    new DevFile(ProcessHandle.current().pid(), identities.endpoint(), addresses(), identities.trustRoot(),
        directory.caBundleFile(), directory.socket("control.sock"), "https://localhost:" + vaultPort)
        .write(directory.devFile());
  }

  /** False if the nodes cannot serve until an operator acts: the cluster is empty or sealed. */
  private boolean startProcesses() throws IOException, DevException {
    err.println("starting " + DevGreeting.describe(layout) + " in " + directory.root());
    if (settings.port != ClusterLayout.FIRST_PORT && settings.port != layout.keepers().getFirst().port())
      err.println("--port " + settings.port
          + " is in use, or the cluster was created with a different port; its ports start at "
          + layout.keepers().getFirst().port());
    startAll(keepers.values());
    boolean isRestart = shardFile.exists();
    if (isRestart) {
      awaitListening(keepers.values());
      shardFile.restoreShards();
    }
    startAll(nodes.values());
    awaitListening(keepers.values());
    awaitListening(nodes.values());
    if (!isRestart && settings.empty)
      return false;
    if (settings.empty)
      err.println("--empty has no effect: this cluster already has data; add --fresh to discard it");
    if (!isRestart) {
      bootstrap();
      shardFile.refresh();
    }
    shutdown.await(() -> hasUnsealedLeader() || isSealedByOperator(), READY_TIMEOUT,
        () -> "no leader was elected within " + READY_TIMEOUT.toSeconds() + " s; see the logs in " + directory.logs());
    if (isSealedByOperator()) {
      err.println("the cluster is still sealed; run '" + DevGreeting.LAUNCHER + " operator unseal' to unseal it");
      return false;
    }
    return true;
  }

  /** With a full disk, the leader is never ready, but accepts the commands that free space. */
  private boolean hasUnsealedLeader() {
    return nodes.values().stream().flatMap(node -> health(node).stream())
        .anyMatch(
            health -> !health.response().sealed() && health.response().role() == NodeRole.LEADER);
  }

  private void bootstrap() throws DevException {
    for (ChildProcess node : nodes.values()) {
      if (health(node).map(health -> health.response().initialized()).orElse(false)) {
        throw new DevException(
            "cannot unseal the cluster in " + directory.root() + ": it is initialized, but its shard file "
                + directory.shardFile() + " is missing; discard the cluster with --fresh");
      }
    }
    DevBootstrap.run(layout, identities, step -> err.println("bootstrap: " + step));
  }

  private static void startAll(Collection<ChildProcess> processes) throws DevException {
    for (ChildProcess child : processes) {
      child.start();
    }
  }

  private void awaitListening(Collection<ChildProcess> processes) throws DevException {
    for (ChildProcess child : processes) {
      awaitListening(child);
    }
  }

  private void awaitListening(ChildProcess child) throws DevException {
    shutdown.await(() -> child.spec().isListening().getAsBoolean() || !child.isRunning(), START_TIMEOUT,
        () -> child.spec().name() + " is not listening on " + child.spec().address() + child.logTail());
    if (!child.isRunning())
      throw new DevException(child.spec().name() + " exited during startup" + child.logTail());
  }

  /** Call before stopping a process: a Keeper's shard is lost with it. */
  void beforeStop(ChildProcess child) throws DevException {
    if (keepers.containsValue(child))
      shardFile.refreshBeforeStop();
  }

  private static void stopAll(Collection<ChildProcess> processes) throws DevException {
    processes.forEach(ChildProcess::requestImmediateStop);
    for (ChildProcess child : processes) {
      child.awaitStopped();
    }
  }

  private ChildProcess awaitLeader() throws DevException {
    AtomicReference<ChildProcess> found = new AtomicReference<>();
    shutdown.await(() -> {
      leader().ifPresent(found::set);
      return found.get() != null;
    }, ELECTION_TIMEOUT, () -> "no leader was elected within " + ELECTION_TIMEOUT.toSeconds() + " s");
    return found.get();
  }

  private Optional<ChildProcess> leader() {
    return nodes.values().stream().filter(node -> health(node).map(Health::isLeader).orElse(false)).findFirst();
  }

  /** The log position, from the first node that reports one. */
  private Optional<Position> position() {
    return nodes.values().stream().flatMap(node -> health(node).stream())
        .flatMap(health -> Optional.ofNullable(health.response().position()).stream()).findFirst();
  }

  /** Only an operator can unseal such a cluster. */
  private boolean isSealedByOperator() {
    return nodes.values().stream()
        .anyMatch(node -> health(node).map(health -> health.response().sealedByOperator()).orElse(false));
  }

  private List<String> addresses() {
    return layout.nodes().stream().map(ClusterLayout.Nexus::address).toList();
  }

  private ChildProcess newChild(ChildProcess.LaunchSpec spec) {
    return new ChildProcess(spec, new ChildProcess.Listener() {
      @Override
      public void onStarted(ChildProcess child) {
        restarts.started(child);
      }

      @Override
      public void onExited(ChildProcess child, int status, boolean requested) {
        if (!requested && !shutdown.isRequested())
          restarts.onCrashed(child, status);
      }
    });
  }

  private ChildProcess.LaunchSpec launchSpec(ClusterLayout.Keeper keeper) throws DevException {
    String socket = identities.openServerSocket("/spike/keeper/" + keeper.name());
    return new ChildProcess.LaunchSpec(keeper.name(), "io.spike.keeper.KeeperMain",
        Environment.keeper(keeper, socket, identities.trustRoot()), KEEPER_HEAP_MEGABYTES,
        keeper.address(), null, directory.logOf(keeper.name()), directory.auditOf(keeper.name()),
        () -> PortReservations.isListening(keeper.port()));
  }

  private ChildProcess.LaunchSpec launchSpec(ClusterLayout.Nexus node) throws DevException {
    String socket = identities.openServerSocket("/spike/nexus/" + node.name());
    Path data = directory.dataOf(node.name());
    Map<String, String> environment = new TreeMap<>(
        Environment.nexus(layout, node, data, socket, identities.trustRoot()));
    boolean first = node.equals(layout.nodes().getFirst());
    if (first) {
      environment.putAll(Environment.vault(vaultPort));
    }
    if (settings.zones > 0) {
      environment.putAll(Environment.zones(layout, node, settings.zones));
    }
    environment.putAll(settings.variables.forNode(node.name(), first));
    return new ChildProcess.LaunchSpec(node.name(), "io.spike.nexus.NexusMain",
        environment, settings.heapMegabytes,
        node.address(), data, directory.logOf(node.name()), directory.auditOf(node.name()),
        () -> HealthProbe.fetch(node.healthPort()) != null);
  }
}
