package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.config.ConfigException;
import io.spike.api.wire.AuditStream;
import io.spike.identity.Roles;
import io.spike.identity.http.ListenAddress;
import io.spike.keeper.Bootstrap;
import io.spike.keeper.KeeperServer;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.LogWriter;
import io.spike.raft.model.Role;
import io.spike.raft.model.UnavailableException;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.BlindedName;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Caller;
import io.spike.testkit.InProcessCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Nodes and Keepers of one cluster in this JVM, on loopback, with identities straight from a development authority. */
public final class TestCluster extends InProcessCluster<Integer, NexusNode> {

  static final String SUPERUSER = "spiffe://spike.ist/spike/pilot/role/superuser";
  static final String OUTSIDER = "spiffe://spike.ist/workload/outsider";
  /** The audience of JWT-SVIDs that can log in, and the tenant that they are restricted to. */
  static final String JWT_AUDIENCE = "vault-clients";
  static final String JWT_TENANT = "by-jwt";
  static final String BOOTSTRAP = "spiffe://spike.ist/spike/bootstrap";

  /** SPIKE's lite mode, capitalized to show that the setting ignores case. */
  static final Map<String, String> LITE = Map.of("SPIKE_NEXUS_BACKEND_STORE", "Lite");

  private static final Logger LOG = LoggerFactory.getLogger(TestCluster.class);
  private static final int KEEPERS = 3;

  final Roles roles = Roles.from(Map.of());
  private final Path data;
  private final int size;
  private final UUID group = UUID.randomUUID();
  private final List<KeeperServer> keepers = new ArrayList<>();
  private final List<Integer> keeperPorts;
  private IntFunction<@Nullable SealerSettings> sealers = _ -> null;
  /** Ports on which no Keeper listens. */
  private final List<Integer> deadKeeperPorts;
  private final List<Integer> httpPorts;
  private final List<Integer> raftPorts;
  /** Small values, because an erasure has to push a whole segment and the kept entries out of the Raft log. */
  private final Map<String, String> extraVariables = new HashMap<>(
      Map.of("SPIKE_NEXUS_RAFT_SEGMENT_BYTES", "1048576", "SPIKE_NEXUS_RAFT_KEPT_ENTRIES", "100"));
  /** The audit streams of all nodes and Keepers. */
  final List<String> auditLines = new CopyOnWriteArrayList<>();
  private final AuditStream audit = new AuditStream(
      written -> auditLines.addAll(new String(written, UTF_8).lines().toList()), true);
  /** By node index and SPIFFE ID; the empty ID stands for the token listener. */
  private final Map<Integer, Map<String, ConnectionPool>> pools = new ConcurrentHashMap<>();
  /** False with short-lived SVIDs, because servers then close connections at any time. */
  private final boolean reusesConnections;
  private volatile int maxFeatureLevel = FeatureLevel.NEWEST;
  private final Map<Integer, String> halts = new ConcurrentHashMap<>();
  private volatile long requiredFreeBytes;
  private volatile Duration clockOffset = Duration.ZERO;
  private volatile Duration nodeClockOffset = Duration.ZERO;
  private final Map<Integer, Duration> clockErrors = new ConcurrentHashMap<>();
  /** The node that cannot reach any Keeper and so stays sealed, or -1. */
  private int sealedNode = -1;
  /** The number of nodes in every node's member list. Each further node adds only itself. */
  private int founders;
  private boolean isAsInProduction;

  private TestCluster(Path data, int size, Duration svidLife) throws IOException {
    super(svidLife);
    this.reusesConnections = svidLife.toHours() > 0;
    this.data = data;
    this.size = size;
    this.founders = size;
    this.httpPorts = heldPorts.next(size);
    this.raftPorts = heldPorts.next(size);
    this.keeperPorts = heldPorts.next(KEEPERS);
    this.deadKeeperPorts = heldPorts.next(KEEPERS);
    for (int i = 0; i < KEEPERS; i++) {
      keepers.add(startKeeper(i));
    }
  }

  /** Nodes without a root key. */
  static TestCluster uninitialized(Path data, int size) throws IOException {
    return uninitialized(data, size, Duration.ofHours(1));
  }

  static TestCluster uninitialized(Path data, int size, Duration svidLife) throws IOException {
    TestCluster cluster = new TestCluster(data, size, svidLife);
    cluster.startAll();
    return cluster;
  }

  /** Nodes without a root key, with additional environment variables. */
  static TestCluster uninitialized(Path data, int size, Map<String, String> variables) throws IOException {
    TestCluster cluster = new TestCluster(data, size, Duration.ofHours(1));
    cluster.extraVariables.putAll(variables);
    cluster.startAll();
    return cluster;
  }

  /**
   * A cluster in which one node cannot reach any Keeper and has never been unsealed. That node led during bootstrap.
   */
  static TestCluster withSealed(Path data, int size, int sealed) throws Exception {
    TestCluster cluster = new TestCluster(data, size, Duration.ofHours(1));
    cluster.sealedNode = sealed;
    cluster.startAll();
    int first = cluster.leader();
    if (first != sealed) {
      cluster.node(first).raft().transferLeadership("nexus-" + (sealed + 1), TIMEOUT).join();
    }
    cluster.bootstrap(false).run();
    await("all nodes but one serve", () -> {
      for (int i = 0; i < size; i++) {
        if (i != sealed && !cluster.node(i).state().isServing()) {
          return false;
        }
      }
      return true;
    });
    return cluster;
  }

  /**
   * One serving node, with ports reserved for nodes that start later. The last node's zone is preferred for leadership,
   * and all Keepers share a zone.
   */
  static TestCluster withOneFounder(Path data, int maxNodes) throws Exception {
    TestCluster cluster = new TestCluster(data, maxNodes, Duration.ofHours(1));
    cluster.extraVariables.put("SPIKE_NEXUS_LEADER_ZONE", "zone-" + maxNodes);
    cluster.extraVariables.put("SPIKE_NEXUS_KEEPER_ZONES", "zone-1,zone-1,zone-1");
    cluster.founders = 1;
    cluster.start(0);
    cluster.bootstrap(false).run();
    cluster.awaitServing();
    return cluster;
  }

  /** An uninitialized cluster whose third node has never started, and whose third Keeper is down. */
  static TestCluster withZoneDown(Path data) throws IOException {
    TestCluster cluster = new TestCluster(data, 3, Duration.ofHours(1));
    cluster.stopKeeper(2);
    cluster.start(0);
    cluster.start(1);
    return cluster;
  }

  /** Ready for reads and writes on every node. */
  static TestCluster ready(Path data, int size) throws Exception {
    return ready(data, size, Map.of());
  }

  /** Ready for reads and writes on every node, with additional environment variables. */
  public static TestCluster ready(Path data, int size, Map<String, String> variables) throws Exception {
    TestCluster cluster = uninitialized(data, size, variables);
    cluster.bootstrap(false).run();
    cluster.awaitServing();
    return cluster;
  }

  /** Like {@link #atFeatureLevel}. Unlike other test clusters, it refuses its first secret and turns compaction on. */
  static TestCluster asInProduction(Path data, int size, int level) throws Exception {
    TestCluster cluster = new TestCluster(data, size, Duration.ofHours(1));
    cluster.isAsInProduction = true;
    return cluster.bootstrapAt(level);
  }

  /**
   * Like {@link #ready}, with nodes that report {@code level} as their highest, as an earlier release does. They serve
   * even below the floor, so that a test can store old data.
   */
  public static TestCluster atFeatureLevel(Path data, int size, int level) throws Exception {
    return new TestCluster(data, size, Duration.ofHours(1)).bootstrapAt(level);
  }

  private TestCluster bootstrapAt(int level) throws Exception {
    maxFeatureLevel = level;
    startAll();
    bootstrap(false).run();
    awaitServing();
    return this;
  }

  /** For nodes that start from now on. */
  void setMaxFeatureLevel(int level) {
    maxFeatureLevel = level;
  }

  /** Restarts a node of {@link #atFeatureLevel} with support for the newest level. */
  void upgrade(int index, boolean hold) throws IOException {
    restartOnNewestRelease(index, hold);
    awaitServing();
  }

  void restartOnNewestRelease(int index, boolean hold) throws IOException {
    maxFeatureLevel = FeatureLevel.NEWEST;
    setVariable("SPIKE_UPGRADE_HOLD", Boolean.toString(hold));
    stop(index);
    restart(index);
  }

  /** Empties all records of a kind, for data from a release that did not write them yet. */
  <T> void clearRecords(RecordKind<List<T>> kind) throws Exception {
    EventStore store = leaderStore();
    LogWriter writer = new LogWriter(store, node(leader()).raft()::submit, Instant::now);
    for (int tenant : store.state().tenants().keySet()) {
      List<BlindedName> records = new ArrayList<>();
      store.log().forEachMetadataRecord(tenant, records::add);
      for (BlindedName record : records) {
        long entry = MetadataHead.decode(store.log().metadataHead(tenant, record).orElseThrow());
        Optional<String> key = kind.keyOf(store.history().descriptor(entry).orElseThrow().path());
        if (key.isPresent()) {
          writer.write(UUID.randomUUID().toString(),
              List.of(store.metadata().read(tenant, kind, key.get()).replace(List.of(), "")),
              Instant.now().plus(TIMEOUT), _ -> new LogWriter.Authorized(tenant, new Caller(SUPERUSER, "", "")));
        }
      }
    }
  }

  void awaitFeatureLevel(int level) {
    await("all nodes are at feature level " + level,
        () -> runningNodes().stream().allMatch(node -> node.store().state().requireCluster().featureLevel() == level));
  }

  /** Like {@link #ready}, serving only the cipher. */
  static TestCluster lite(Path data, int size) throws Exception {
    return ready(data, size, LITE);
  }

  /** Like {@link #ready}, comparing the nodes' state and stored rows every second. */
  static TestCluster comparing(Path data, int size) throws Exception {
    return ready(data, size,
        Map.of("SPIKE_NEXUS_COMPARISON_INTERVAL", "1s", "SPIKE_NEXUS_SCRUB_INTERVAL", "1s"));
  }

  /** Advances the clock that timestamps the log. Only for a single node: peers would appear to have stalled. */
  void advanceClock(Duration time) {
    clockOffset = clockOffset.plus(time);
  }

  /** Also advances the clock of tokens, logins and audit records. */
  void advanceAllClocks(Duration time) {
    advanceLoginClock(time);
    advanceClock(time);
  }

  /** Makes all clocks of one node wrong by this much, from its next start. */
  void setClockError(int index, Duration error) {
    clockErrors.put(index, error);
  }

  void advanceLoginClock(Duration time) {
    nodeClockOffset = nodeClockOffset.plus(time);
  }

  /** Sets the free disk space that nodes started from now on require. */
  void requireFreeSpace(long bytes) {
    requiredFreeBytes = bytes;
  }

  /** For nodes that start from now on. */
  void setVariable(String name, String value) {
    extraVariables.put(name, value);
  }

  Bootstrap bootstrap(boolean force) {
    List<URI> addresses = httpPorts.stream().map(port -> URI.create("https://127.0.0.1:" + port)).toList();
    return new Bootstrap(identity(BOOTSTRAP), roles,
        new Bootstrap.Settings(keeperUrls(), addresses, KEEPERS, 2, force, TIMEOUT), _ -> {});
  }

  List<URI> keeperUrls() {
    return keeperPorts.stream().map(port -> URI.create("https://127.0.0.1:" + port)).toList();
  }

  private static String urls(List<Integer> ports) {
    return ports.stream().map(port -> "https://127.0.0.1:" + port).collect(Collectors.joining(","));
  }

  /** Waits until all nodes follow a leader, because a node that is first contacted after bootstrap would step aside. */
  private void startAll() throws IOException {
    for (int i = 0; i < size; i++) {
      start(i);
    }
    await("all nodes follow the leader", () -> {
      Optional<String> leader = Optional.of("nexus-" + (leader() + 1));
      return runningNodes().stream().allMatch(node -> node.state().leaderName().equals(leader));
    });
  }

  /** Starts a node that was stopped. */
  void restart(int index) throws IOException {
    awaitFree(httpPorts.get(index));
    start(index);
  }

  void start(int index) throws IOException {
    Duration error = clockErrors.getOrDefault(index, Duration.ZERO);
    NexusNode node = NexusNode.start(config(index), identity("spiffe://spike.ist/spike/nexus/" + (index + 1)),
        audit, maxFeatureLevel,
        settings -> settings.withFreeSpaceMin(requiredFreeBytes)
            .withClock(() -> Instant.now().plus(clockOffset).plus(error))
            .withHalt((message, cause) -> halted(index, message, cause)),
        () -> Instant.now().plus(nodeClockOffset).plus(error));
    if (!isAsInProduction) {
      node.liftFirstSecretGuard();
      if (!extraVariables.containsKey("SPIKE_NEXUS_AUDIT_SIZE_LIMIT")) {
        node.leaveAuditStorageUnchanged();
      }
    }
    register(index, node);
    if (reusesConnections) {
      pools.put(index, new ConcurrentHashMap<>());
    }
  }

  /**
   * Binding a port that this process has just closed sometimes fails, although nothing listens there. Retries, and logs
   * the kernel's sockets for the port.
   */
  private static void awaitFree(int port) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        ListenAddress.refuseTaken(address);
        return;
      } catch (IOException e) {
        LOG.warn("{}: {}", e.getMessage(), sockets(port));
        if (System.nanoTime() > end) {
          throw e;
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
      }
    }
  }

  /** The kernel's sockets for a port, to diagnose why it is still taken. */
  private static List<String> sockets(int port) throws IOException {
    List<String> found = new ArrayList<>();
    for (String table : List.of("tcp", "tcp6")) {
      for (String line : Files.readAllLines(Path.of("/proc/net", table))) {
        if (line.contains(String.format(":%04X ", port))) {
          found.add(line.strip());
        }
      }
    }
    return found;
  }

  /** Stops a node as if its process had exited. It does not restart automatically. */
  private void halted(int index, String message, Throwable cause) {
    NexusNode node = unregister(index);
    if (node != null) {
      LOG.error("node {} halts: {}", index, message, cause);
      Thread.ofVirtual().start(() -> {
        closeConnections(index);
        node.close();
        halts.put(index, message);
      });
    }
  }

  /** The halt message of each node that has halted and closed, by index. */
  Map<Integer, String> halts() {
    return halts;
  }

  void stop(int index) {
    closeConnections(index);
    node(index).close();
    unregister(index);
  }

  /** Empties a Keeper, as a restart of its process would. */
  void restartKeeper(int index) throws IOException {
    keepers.get(index).close();
    keepers.set(index, startKeeper(index));
  }

  private KeeperServer startKeeper(int index) throws IOException {
    awaitFree(keeperPorts.get(index));
    return KeeperServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), keeperPorts.get(index)), null,
        identity("spiffe://spike.ist/spike/keeper/" + (index + 1)), roles,
        audit, sealers.apply(index));
  }

  /** For Keepers that start from now on, by index. */
  void useSealers(IntFunction<@Nullable SealerSettings> settings) {
    sealers = settings;
  }

  void stopKeeper(int index) {
    keepers.get(index).close();
  }

  NexusConfig config(int index) {
    StringBuilder members = new StringBuilder();
    for (int i = 0; i < size; i++) {
      if (i >= founders && i != index) {
        continue;
      }
      members.append(i == 0 ? "" : ",").append("nexus-").append(i + 1).append("@127.0.0.1:").append(raftPorts.get(i))
          .append("=https://127.0.0.1:").append(httpPorts.get(i));
    }
    try {
      Map<String, String> variables = new HashMap<>(Map.of("SPIKE_NEXUS_VAULT_PORT", "127.0.0.1:0",
          "SPIKE_NEXUS_JWT_AUDIENCE", JWT_AUDIENCE, "SPIKE_NEXUS_JWT_TENANT", JWT_TENANT, "SPIKE_NEXUS_HEALTH_PORT",
          "0"));
      variables.put("SPIKE_NEXUS_AUTO_CREATE_TENANTS", "true");
      variables.putAll(extraVariables);
      variables.putAll(Map.of(
          "SPIKE_NEXUS_TLS_PORT", "127.0.0.1:" + httpPorts.get(index),
          "SPIKE_NEXUS_DATA_DIR", data.resolve("nexus-" + (index + 1)).toString(),
          "SPIKE_NEXUS_NODE", "nexus-" + (index + 1),
          "SPIKE_NEXUS_ZONE", "zone-" + (index + 1),
          "SPIKE_NEXUS_MEMBERS", members.toString(),
          "SPIKE_NEXUS_CLUSTER", group.toString(),
          "SPIKE_NEXUS_KEEPER_PEERS", index == sealedNode
              ? urls(deadKeeperPorts)
              : variables.getOrDefault("SPIKE_NEXUS_KEEPER_PEERS", urls(keeperPorts))));
      return NexusConfig.read(List.of(), variables);
    } catch (ConfigException e) {
      throw new IllegalStateException(e);
    }
  }

  int port(int index) {
    return httpPorts.get(index);
  }

  Path data() {
    return data;
  }

  /** The leader's store, once it has applied every acknowledged write. */
  EventStore leaderStore() {
    // A leader whose peers are slow fails a read quickly, and expects its client to retry.
    return Awaitility.await("a confirmed leader").atMost(TIMEOUT).pollInSameThread().pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(e -> e.getCause() instanceof UnavailableException).until(() -> {
          NexusNode leader = node(leader());
          leader.raft().confirmRead(Instant.now().plus(TIMEOUT)).join();
          return leader.store();
        }, _ -> true);
  }

  /** Connections belong to one run of a node and one trust bundle, so a client reconnects after a restart or a CA rotation. */
  private @Nullable ConnectionPool findPool(int index, String id) {
    Map<String, ConnectionPool> ofNode = pools.get(index);
    String key = id + " " + authority().x509Bundle().hashCode();
    return ofNode == null ? null : ofNode.computeIfAbsent(key, _ -> new ConnectionPool());
  }

  private void closeConnections(int index) {
    Map<String, ConnectionPool> ofNode = pools.remove(index);
    if (ofNode != null) {
      ofNode.values().forEach(ConnectionPool::close);
    }
  }

  /** A client of node {@code index} with the identity {@code id}. */
  RawHttps client(int index, String id) {
    return new RawHttps(identity(id), roles::isNexus, port(index)).using(() -> findPool(index, id));
  }

  /** A client of the token listener of node {@code index}, without a certificate; {@code token} may be empty. */
  RawHttps tokenClient(int index, String token) throws GeneralSecurityException, IOException {
    SSLContext tls = plainTls();
    return new RawHttps(() -> tls, node(index).vaultPort().orElseThrow(), token).using(() -> findPool(index, ""));
  }

  /** A standard HTTP client that trusts the authority, knows nothing of SPIFFE and presents no certificate. */
  HttpClient plainClient() throws GeneralSecurityException, IOException {
    return HttpClient.newBuilder().sslContext(plainTls()).build();
  }

  /** A TLS context that trusts the authority and presents the certificates of {@code keys}. */
  SSLContext plainTls(KeyManager... keys) throws GeneralSecurityException, IOException {
    KeyStore known = KeyStore.getInstance(KeyStore.getDefaultType());
    known.load(null, null);
    known.setCertificateEntry("authority", authority().x509Bundle().getFirst());
    TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(known);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys, trust.getTrustManagers(), null);
    return tls;
  }

  /** The address of the token listener of node {@code index}. */
  URI vaultAddress(int index) {
    return URI.create("https://localhost:" + node(index).vaultPort().orElseThrow());
  }

  /** A client of Keeper {@code index} with the identity {@code id}. */
  RawHttps keeperClient(int index, String id) {
    return new RawHttps(identity(id), roles::isKeeper, keeperPorts.get(index));
  }

  void awaitServing() {
    await("all nodes serve", () -> runningNodes().stream().allMatch(node -> node.state().isServing()));
  }

  @Override
  protected boolean isLeader(NexusNode node) {
    return node.raft().status().role() == Role.LEADER && node.raft().status().readyLeader();
  }

  @Override
  protected void shutDown(NexusNode node) {
    pools.keySet().forEach(this::closeConnections);
    // The leader would otherwise spend seconds offering its role to nodes that are stopping too.
    node.raft().closeNow();
    node.close();
  }

  @Override
  protected void release() {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      keepers.forEach(keeper -> threads.execute(keeper::close));
    }
    audit.close();
  }
}
