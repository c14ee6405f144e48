package io.spike.raft;

import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevSvidSource;
import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.TransferCandidates;
import io.spike.testkit.InProcessCluster;
import io.spike.testkit.Link;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.apache.ratis.server.RaftServer;
import org.awaitility.Awaitility;

/** Three Raft nodes that replicate a {@link FileReplica}, connected by {@link Link}s that a test can cut. */
public final class TestCluster extends InProcessCluster<String, RaftNode> {

  private final UUID group = UUID.randomUUID();
  private final Path root;
  private final UnaryOperator<RaftSettings> tune;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, Link> links = new TreeMap<>();
  private final Map<String, FileReplica> replicas = new ConcurrentSkipListMap<>();
  private final Map<String, DevSvidSource> identities = new ConcurrentSkipListMap<>();
  private String host = "127.0.0.1";
  private boolean useLinks = true;
  private volatile String blocked = "";
  private volatile String preferred = "";
  private volatile List<String> founders = List.of();
  private final List<String> halts = new CopyOnWriteArrayList<>();

  /** Creates the cluster without starting any node. */
  public TestCluster(Path root, Duration svidLifetime, UnaryOperator<RaftSettings> tune) throws IOException {
    super(svidLifetime);
    this.root = root;
    this.tune = tune;
    for (int i = 1; i <= 3; i++) {
      ports.put("node-" + i, heldPorts.next());
    }
    for (String from : ports.keySet()) {
      for (String to : ports.keySet()) {
        if (!from.equals(to)) {
          links.put(from + ">" + to, new Link(heldPorts.next(), ports.getOrDefault(to, 0)));
        }
      }
    }
  }

  /** Connects the nodes directly, so that a stopped node refuses connections. A {@link Link} would accept them. */
  public TestCluster withoutLinks() {
    useLinks = false;
    return this;
  }

  /** Starts all three nodes and waits for a leader. */
  public static TestCluster started(Path root) throws IOException {
    return started(root, settings -> settings);
  }

  public static TestCluster started(Path root, UnaryOperator<RaftSettings> tune) throws IOException {
    return new TestCluster(root, Duration.ofHours(1), tune).startAll();
  }

  /**
   * Starts all nodes and waits until they follow a leader, because a node that is first contacted after a write would
   * yield.
   */
  public TestCluster startAll() throws IOException {
    for (String name : names()) {
      start(name);
    }
    awaitFollowers();
    return this;
  }

  /** Waits until every running node follows the leader. */
  private void awaitFollowers() {
    await("all nodes follow the leader", () -> {
      String leader = leader();
      return runningNodes().stream().allMatch(node -> leader.equals(node.status().leader()));
    });
  }

  /** Election timeouts for tests that fail if the leader changes, long enough for a pause on a busy machine. */
  public static RaftSettings stableLeader(RaftSettings settings) {
    return settings.withElection(Duration.ofSeconds(4), Duration.ofSeconds(8));
  }

  public List<String> names() {
    return List.copyOf(ports.keySet());
  }

  /** The identity of a running node. */
  DevSvidSource identityOf(String name) {
    return Optional.ofNullable(identities.get(name)).orElseThrow();
  }

  /** The errors for which nodes would have exited their process. */
  public List<String> halts() {
    return halts;
  }

  public RaftSettings settings(String name) {
    List<Member> members = new ArrayList<>();
    ports.entrySet().stream()
        .filter(entry -> founders.isEmpty() || founders.contains(entry.getKey()) || entry.getKey().equals(name))
        .forEach(entry -> addMember(members, name, entry.getKey(), entry.getValue()));
    return tune.apply(RaftSettings.of(group, name, members, root.resolve(name).resolve("raft"))
        .withElection(Duration.ofMillis(500), Duration.ofMillis(1000)).withFreeSpaceMin(0)
        .withHalt((message, cause) -> halts.add(name + ": " + message + ": " + cause.getMessage())));
  }

  /** Limits each node's configured members to these nodes and itself. Without arguments, all nodes are configured. */
  public void setFounders(String... names) {
    founders = List.of(names);
  }

  /** Assigns the node a new port for its next start, without notifying its peers. Returns the old port. */
  public int move(String name) throws IOException {
    return moveTo(name, heldPorts.next());
  }

  /** Like {@link #move}, but to a port that the node used before. */
  int moveTo(String name, int port) {
    return Optional.ofNullable(ports.put(name, port)).orElseThrow();
  }

  /** Makes the members address each other by this name of 127.0.0.1. */
  TestCluster withHost(String name) {
    host = name;
    return this;
  }

  private void addMember(List<Member> members, String name, String other, int port) {
    members.add(new Member(other, host + ":" + (other.equals(name) || !useLinks ? port : link(name, other).port())));
  }

  public RaftNode start(String name) throws IOException {
    DevSvidSource identity = identify(name);
    try {
      return start(name, identity, new FileReplica(live(name)));
    } catch (IOException e) {
      identity.close();
      throw e;
    }
  }

  /** Starts a node as a server does, first recovering from any damage, which may need other nodes. */
  public RaftNode startHealing(String name) throws IOException {
    DevSvidSource identity = identify(name);
    try {
      FileReplica replica = new Recovery(settings(name), identity, TestCluster::isNode)
          .open(FileReplica.files(live(name)));
      return start(name, identity, replica);
    } catch (IOException e) {
      identity.close();
      throw e;
    }
  }

  private RaftNode start(String name, DevSvidSource identity, FileReplica replica) throws IOException {
    RaftNode node;
    try {
      node = RaftNode.start(settings(name), replica, identity, peer -> acceptsPeer(name, peer),
          () -> name.getBytes(StandardCharsets.UTF_8),
          new TransferCandidates(peer -> peer.id().equals(preferred) ? 2 : 1));
    } catch (IOException e) {
      replica.close();
      throw e;
    }
    register(name, node);
    replicas.put(name, replica);
    identities.put(name, identity);
    return node;
  }

  public DevSvidSource identify(String name) {
    return authority().svidSource(SpiffeId.parse("spiffe://spike.ist/spike/nexus/" + name));
  }

  private boolean acceptsPeer(String name, SpiffeId peer) {
    String isolated = blocked;
    return isNode(peer) && (isolated.isEmpty() || !isolated.equals(name) && !peer.toString().endsWith("/" + isolated));
  }

  /**
   * Blocks all traffic to and from this node by identity; an empty name unblocks it. Cutting links is not enough once
   * the log has distributed one node's addresses to all.
   */
  void block(String name) {
    blocked = name;
  }

  /** Makes this node the preferred target of leadership transfers. */
  void prefer(String name) {
    preferred = name;
  }

  public static boolean isNode(SpiffeId peer) {
    return peer.isAtOrBelow(SpiffeId.parse("spiffe://spike.ist/spike/nexus"));
  }

  private Path live(String name) {
    return root.resolve(name).resolve("live");
  }

  /** The node's Ratis log directory. */
  Path log(String name) {
    return root.resolve(name).resolve("raft").resolve(group.toString()).resolve("current");
  }

  /** Stops a node abruptly, as close to a crash as one process allows. */
  public void kill(String name) {
    node(name).closeNow();
    forget(name);
  }

  /** Stops a node gracefully. */
  void stop(String name) {
    node(name).close();
    forget(name);
  }

  private void forget(String name) {
    unregister(name);
    replicas.remove(name);
    Optional.ofNullable(identities.remove(name)).ifPresent(DevSvidSource::close);
  }

  public RaftServer ratis(String name) {
    return node(name).ratis();
  }

  public FileReplica replica(String name) {
    return Optional.ofNullable(replicas.get(name)).orElseThrow();
  }

  public Link link(String from, String to) {
    return Optional.ofNullable(links.get(from + ">" + to)).orElseThrow();
  }

  /** Cuts all links between this node and the others. */
  public void isolate(String name) {
    names().stream().filter(other -> !other.equals(name)).forEach(other -> {
      link(name, other).cut();
      link(other, name).cut();
    });
  }

  /** Closes the node's connections and refuses new ones in both directions, as if its process had exited. */
  void reject(String name) throws IOException {
    for (String other : names()) {
      if (!other.equals(name)) {
        link(name, other).refuse();
        link(other, name).refuse();
      }
    }
  }

  /** Simulates {@code kill -9} as the peers see it: the node's links refuse connections until {@link #heal}. */
  public void crash(String name) throws IOException {
    reject(name);
    kill(name);
  }

  /** Restores all links. */
  public void heal() throws IOException {
    for (Link link : links.values()) {
      link.heal();
    }
  }

  public static Instant soon() {
    return Instant.now().plus(TIMEOUT);
  }

  /** Submits a request and returns its one-based position in the replica's list. */
  public int write(String node, String id) {
    return ordinal(submit(node, id, 32).join());
  }

  public CompletableFuture<byte[]> submit(String node, String id, int size) {
    return node(node).submit(FileReplica.request(id, size), soon());
  }

  static int ordinal(byte[] outcome) {
    return Integer.parseInt(new String(outcome, StandardCharsets.UTF_8));
  }

  /** A linearizable read: the number of requests. */
  public int read(String node) {
    node(node).confirmRead(soon()).join();
    return replica(node).size();
  }

  /** Waits until every running replica has {@code size} requests. */
  public void awaitEqual(int size) {
    Awaitility.await().atMost(TIMEOUT)
        .until(() -> running().stream().allMatch(name -> replica(name).size() == size));
  }

  @Override
  protected boolean isLeader(RaftNode node) {
    return node.status().readyLeader();
  }

  @Override
  protected void shutDown(RaftNode node) {
    links.values().forEach(Link::resume);
    node.closeNow();
  }

  @Override
  protected void release() throws IOException {
    identities.values().forEach(DevSvidSource::close);
    for (Link link : links.values()) {
      link.close();
    }
  }
}
