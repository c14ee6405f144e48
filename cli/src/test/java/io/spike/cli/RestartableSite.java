package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.NodeRole;
import io.spike.api.wire.AuditStream;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.http.ListenAddress;
import io.spike.keeper.KeeperServer;
import io.spike.keeper.sealer.SealerAddress;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.nexus.EarlierNodes;
import io.spike.nexus.NexusNode;
import io.spike.nexus.config.NexusConfig;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.testkit.InProcessCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** Nodes and Keepers in this JVM, with a CA of their own. The Keepers save their shards, so all servers can stop at once. */
final class RestartableSite extends InProcessCluster<Integer, NexusNode> {

  static final String SUPERUSER = "spike/pilot/role/superuser";
  static final Roles ROLES = Roles.from(Map.of());
  private static final int MAX_KEEPERS = 3;

  /** Where commands run. */
  final Path directory;
  final List<URI> keeperAddresses = addresses(MAX_KEEPERS);
  private final List<URI> nodeAddresses;
  private final Path data;
  private final Map<Integer, KeeperServer> keepers = new TreeMap<>();
  private final AuditStream audit = new AuditStream(_ -> {}, true);
  /** Small values, because the erasure after a rotation pushes a whole segment and the kept entries out of the Raft log. */
  private final Map<String, String> variables = new HashMap<>(
      Map.of("SPIKE_NEXUS_RAFT_SEGMENT_BYTES", "1048576", "SPIKE_NEXUS_RAFT_KEPT_ENTRIES", "100"));
  private final List<URI> listedKeepers = new ArrayList<>();

  /** Starts an empty cluster; {@code target} is empty for no backups. */
  RestartableSite(Path directory, int nodeCount, int keeperCount, String target) throws Exception {
    super(Duration.ofHours(1));
    this.directory = directory;
    data = Files.createTempDirectory(directory, "site");
    Files.write(Files.createFile(data.resolve("sealer.key"),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))),
        Base64.getEncoder().encode(Crypto.random(32)));
    nodeAddresses = addresses(nodeCount);
    List<String> members = new ArrayList<>();
    for (int i = 0; i < nodeCount; i++) {
      members.add("nexus-" + i + "@127.0.0.1:" + heldPorts.next() + "=" + nodeAddresses.get(i));
    }
    variables.putAll(
        Map.of("SPIKE_NEXUS_MEMBERS", String.join(",", members), "SPIKE_NEXUS_CLUSTER", UUID.randomUUID().toString()));
    if (!target.isEmpty())
      variables
          .putAll(Map.of("SPIKE_NEXUS_BACKUP_TARGET", Files.createDirectories(directory.resolve(target)).toString(),
              "SPIKE_BACKUP_CONTINUOUS", "true"));
    for (int i = 0; i < keeperCount; i++) {
      startKeeper(i);
    }
    listKeepers(keeperAddresses.subList(0, keeperCount));
    startNodes();
  }

  private List<URI> addresses(int count) throws IOException {
    return heldPorts.next(count).stream().map(port -> URI.create("https://127.0.0.1:" + port)).toList();
  }

  void bootstrap() throws Exception {
    await("all nodes follow a leader",
        () -> runningNodes().stream().allMatch(node -> node.state().leaderName().isPresent()));
    new io.spike.keeper.Bootstrap(identityOf("spike/bootstrap"), ROLES,
        new io.spike.keeper.Bootstrap.Settings(listedKeepers,
            nodeAddresses, listedKeepers.size(), listedKeepers.size() / 2 + 1, false, TIMEOUT),
        _ -> {}).run();
    awaitServing();
    awaitSavedShards();
  }

  void awaitSavedShards() {
    await("the Keepers have saved their shards",
        () -> shell(SUPERUSER).run("status --require-saved-shards").exitCode() == 0);
  }

  /** For the nodes that start from now on. */
  void listKeepers(List<URI> addresses) {
    listedKeepers.clear();
    listedKeepers.addAll(addresses);
  }

  void startKeeper(int index) throws IOException {
    keepers.put(index,
        KeeperServer.start(awaitFree(keeperAddresses.get(index)), null, identityOf("spike/keeper"), ROLES, audit,
            new SealerSettings(new SealerAddress.KeyFile(data.resolve("sealer.key")), null, "keeper-" + index,
                data.resolve("shard-" + index))));
  }

  void stopKeeper(int index) {
    Objects.requireNonNull(keepers.remove(index)).close();
  }

  private static InetSocketAddress awaitFree(URI uri) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), uri.getPort());
    Awaitility.await().atMost(TIMEOUT).pollDelay(Duration.ZERO).ignoreException(IOException.class)
        .untilAsserted(() -> ListenAddress.refuseTaken(address));
    return address;
  }

  /** Starts those that are not running. */
  void startNodes() throws Exception {
    for (int i = 0; i < nodeAddresses.size(); i++) {
      if (running().contains(i))
        continue;
      variables.putAll(Map.of("SPIKE_NEXUS_NODE", "nexus-" + i,
          "SPIKE_NEXUS_AUTO_CREATE_TENANTS", "true",
          "SPIKE_NEXUS_TLS_PORT", "127.0.0.1:" + awaitFree(nodeAddresses.get(i)).getPort(),
          "SPIKE_NEXUS_DATA_DIR", data.resolve("nexus-" + i).toString(),
          "SPIKE_NEXUS_KEEPER_PEERS", listedKeepers.stream().map(URI::toString).collect(Collectors.joining(",")),
          "SPIKE_NEXUS_SHAMIR_SHARES", Integer.toString(listedKeepers.size()),
          "SPIKE_NEXUS_SHAMIR_THRESHOLD", Integer.toString(listedKeepers.size() / 2 + 1)));
      register(i, EarlierNodes.start(NexusConfig.read(List.of(), variables), identityOf("spike/nexus"), audit,
          FeatureLevel.NEWEST));
    }
  }

  void stopNode(int index) {
    Objects.requireNonNull(unregister(index)).close();
  }

  /** Stops all servers, and waits until the nodes have unsealed again. */
  void restartAll() throws Exception {
    List<Integer> indexes = List.copyOf(keepers.keySet());
    indexes.forEach(this::stopKeeper);
    running().parallelStream().forEach(this::stopNode);
    for (int index : indexes) {
      startKeeper(index);
    }
    startNodes();
    awaitServing();
  }

  /** Restarts all servers now, and after each further step of the open rotation. Exports the shards when that is next. */
  void restartAfterEachStep(String shardDirectory) throws Exception {
    for (Cluster seen = cluster(); seen.rotation() != null; seen = cluster()) {
      long step = seen.lastSequence();
      restartAll();
      if (Objects.requireNonNull(seen.rotation()).remainingKeyRows() == 0
          && seen.recoveryShardsEpoch() != seen.rootEpoch())
        exportShards(shardDirectory);
      await("the rotation takes a step", () -> cluster().lastSequence() > step);
    }
    restartAll();
  }

  void awaitServing() {
    await("all nodes serve", () -> runningNodes().stream().allMatch(node -> node.state().isServing()));
  }

  Cluster cluster() {
    return node(leader()).state().logState().requireCluster();
  }

  SvidSource identityOf(String path) {
    return identity("spiffe://spike.ist/" + path);
  }

  SpikeClient client(String path) {
    return SpikeClient.open(ClientSettings.of(nodeAddresses, identityOf(path).current(), ROLES::isNexus)
        .withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT));
  }

  Shell shell(String identity) {
    Shell shell = new Shell((_, _) -> client(identity));
    shell.directory = directory;
    shell.environment.put("SPIKE_HTTP_CLIENT_TIMEOUT", TIMEOUT.toSeconds() + "s");
    return shell;
  }

  /** Runs a superuser's command, which must succeed, and returns its standard output. */
  String run(String command) {
    return runAs(SUPERUSER, command, 0).out().strip();
  }

  Shell.Result runAs(String identity, String command, int exitCode) {
    Shell.Result result = shell(identity).run(command);
    assertThat(result.exitCode()).as("%s: %s", command, result).isEqualTo(exitCode);
    return result;
  }

  void exportShards(String shardDirectory) {
    runAs("spike/pilot/role/recover", "operator shards export --dir " + directory.resolve(shardDirectory), 0);
  }

  /** Restores into this empty cluster, and unseals it with a threshold of the exported shards. */
  void restore(String flags, String shardDirectory) throws IOException {
    runAs("spike/pilot/role/restore", "operator backup restore --yes " + flags, 0);
    for (int index = cluster().threshold(); index > 0; index--) {
      Shell shell = shell("spike/pilot/role/restore");
      shell.input = Files.readAllBytes(directory.resolve(shardDirectory).resolve("spike.recovery." + index + ".txt"));
      Shell.Result result = shell.run("operator shards submit");
      assertThat(result.exitCode()).as(result.err()).isZero();
    }
    awaitServing();
  }

  /** Sends a request with a token or, if that is empty, as a superuser. An empty body makes it a GET. */
  HttpResponse<String> send(String path, String body, String token) {
    return send(nodeAddresses.size() - 1, path, body, token);
  }

  HttpResponse<String> send(int node, String path, String body, String token) {
    try (HttpClient http = HttpClient.newBuilder()
        .sslContext(Tls.client(identityOf(token.isEmpty() ? SUPERUSER : "presenter"), ROLES::isNexus)).build()) {
      return http.sendAsync(HttpRequest.newBuilder(nodeAddresses.get(node).resolve(path)).header("X-Vault-Token", token)
          .method(body.isEmpty() ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
          .build(),
          HttpResponse.BodyHandlers.ofString()).join();
    }
  }

  @Override
  protected boolean isLeader(NexusNode node) {
    return node.state().role() == NodeRole.LEADER;
  }

  @Override
  protected void shutDown(NexusNode node) {
    node.close();
  }

  @Override
  protected void release() {
    keepers.values().forEach(KeeperServer::close);
    audit.close();
  }
}
