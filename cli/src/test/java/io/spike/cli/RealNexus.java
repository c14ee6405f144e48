package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.PutPolicyRequest;
import io.spike.api.RecoverAnswer;
import io.spike.api.wire.AuditStream;
import io.spike.api.wire.RecoveryText;
import io.spike.client.CallObserver;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.HeldPorts;
import io.spike.keeper.Bootstrap;
import io.spike.keeper.KeeperServer;
import io.spike.nexus.EarlierNodes;
import io.spike.nexus.NexusNode;
import io.spike.nexus.config.NexusConfig;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.policy.PolicyText;
import io.spike.testkit.InProcessCluster;
import io.spike.testkit.SharedFixture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** One unsealed node and its Keeper in this JVM, for commands whose output depends on what the server decides. */
public final class RealNexus implements AutoCloseable {

  private static final String SUPERUSER = "spike/pilot/role/superuser";
  /** A page of a large report can exceed the usual timeouts on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final HeldPorts ports = new HeldPorts();
  private final AuditStream audit;
  private final Map<String, SvidSource> identities = new HashMap<>();
  private final KeeperServer keeper;
  private final Map<String, String> environment;
  private NexusNode node;
  private final URI address;
  private final String tokenListener;
  public final SpikeClient admin;

  /** Injects one node into all tests of a JVM. */
  public static final class Shared extends SharedFixture<RealNexus> {

    Shared() {
      super(RealNexus.class);
    }

    @Override
    protected RealNexus start(Path directory) throws Exception {
      return new RealNexus(directory);
    }
  }

  RealNexus(Path data) throws Exception {
    this(data, Map.of(), true);
  }

  /** @param bootstraps false for an empty cluster to restore into */
  public RealNexus(Path data, Map<String, String> variables, boolean bootstraps) throws Exception {
    this(data, variables, bootstraps, _ -> {});
  }

  RealNexus(Path data, Map<String, String> variables, boolean bootstraps, AuditStream.Sink auditSink) throws Exception {
    this(data, variables, bootstraps, auditSink, FeatureLevel.NEWEST);
  }

  static RealNexus atFeatureLevel(Path data, int level) throws Exception {
    return new RealNexus(data, Map.of(), true, _ -> {}, level);
  }

  private RealNexus(Path data, Map<String, String> variables, boolean bootstraps, AuditStream.Sink auditSink,
      int maxFeatureLevel) throws Exception {
    audit = new AuditStream(auditSink, true);
    Roles roles = Roles.from(Map.of());
    URI keeperAddress = URI.create("https://127.0.0.1:" + ports.next());
    address = URI.create("https://127.0.0.1:" + ports.next());
    keeper = KeeperServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), keeperAddress.getPort()), null,
        identity("spike/keeper"), roles, audit);
    environment = new HashMap<>(variables);
    environment.putIfAbsent("SPIKE_NEXUS_AUTO_CREATE_TENANTS", "true");
    tokenListener = "127.0.0.1:" + ports.next();
    environment.putAll(Map.of(
        "SPIKE_NEXUS_TLS_PORT", address.getAuthority(),
        "SPIKE_NEXUS_VAULT_PORT", tokenListener,
        "SPIKE_NEXUS_DATA_DIR", data.resolve("nexus").toString(),
        "SPIKE_NEXUS_NODE", "nexus-1",
        "SPIKE_NEXUS_MEMBERS", "nexus-1@127.0.0.1:" + ports.next() + "=" + address,
        "SPIKE_NEXUS_CLUSTER", UUID.randomUUID().toString(),
        "SPIKE_NEXUS_SHAMIR_SHARES", "1",
        "SPIKE_NEXUS_SHAMIR_THRESHOLD", "1",
        "SPIKE_NEXUS_KEEPER_PEERS", keeperAddress.toString()));
    node = EarlierNodes.start(NexusConfig.read(List.of(), environment), identity("spike/nexus"), audit,
        maxFeatureLevel);
    if (bootstraps) {
      new Bootstrap(identity("spike/bootstrap"), roles,
          new Bootstrap.Settings(List.of(keeperAddress), List.of(address), 1, 1, false, InProcessCluster.TIMEOUT),
          _ -> {}).run();
      InProcessCluster.await("the node serves", node.state()::isServing);
    }
    admin = client(SUPERUSER);
  }

  /** Restarts a node of {@link #atFeatureLevel} with support for the newest level, and holds that upgrade. */
  void upgradeWithHold() throws Exception {
    node.close();
    environment.put("SPIKE_UPGRADE_HOLD", "true");
    node = EarlierNodes.start(NexusConfig.read(List.of(), environment), identity("spike/nexus"), audit,
        FeatureLevel.NEWEST);
    InProcessCluster.await("the node serves", node.state()::isServing);
  }

  /** Bypasses the API, which rejects some patterns that earlier releases stored. */
  void storePolicy(String tenant, String name, PolicyText text) throws Exception {
    EarlierNodes.storePolicy(node, tenant, name, text);
  }

  private SvidSource identity(String path) {
    return identities.computeIfAbsent(path,
        _ -> FakeNexus.AUTHORITY.svidSource(SpiffeId.parse("spiffe://spike.ist/" + path)));
  }

  /** A client with this path in its SPIFFE ID, which the caller closes. */
  public SpikeClient client(String path) {
    return client(path, CallObserver.NONE);
  }

  SpikeClient client(String path, CallObserver observer) {
    return SpikeClient.open(ClientSettings.of(List.of(address), identity(path).current(), FakeNexus.NEXUS::equals)
        .withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT), observer);
  }

  /** Sends a request of a superuser to the Vault API, which must succeed; {@code '} stands for a double quote. */
  public void callVault(String method, String path, String body) {
    HttpResponse<String> response = sendVault(method, path, body, "");
    assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
  }

  /** @param token empty to call as a superuser */
  public HttpResponse<String> sendVault(String method, String path, String body, String token) {
    try (HttpClient http = HttpClient.newBuilder()
        .sslContext(Tls.client(identity(token.isEmpty() ? SUPERUSER : "presenter"), FakeNexus.NEXUS::equals)).build()) {
      HttpRequest.Builder request = HttpRequest.newBuilder(address.resolve("/v1/" + path)).method(method,
          HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
      if (!token.isEmpty())
        request.header("X-Vault-Token", token);
      return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }
  }

  URI address() {
    return address;
  }

  URI tokenListener() {
    return URI.create("https://" + tokenListener);
  }

  /** For the token listener; its certificate has no rights. */
  HttpClient httpClient() {
    return HttpClient.newBuilder().sslContext(Tls.client(identity("presenter"), FakeNexus.NEXUS::equals)).build();
  }

  /** A new shell of a superuser. */
  Shell shell() {
    return shell(SUPERUSER);
  }

  Shell shell(String identity) {
    Shell shell = new Shell((_, _) -> client(identity));
    shell.environment.put("SPIKE_HTTP_CLIENT_TIMEOUT", TIMEOUT.toSeconds() + "s");
    return shell;
  }

  void exportShard(Path file) throws IOException {
    try (SpikeClient recoverer = client("spike/pilot/role/recover"); RecoverAnswer recovery = recoverer.recover()) {
      Files.write(file, RecoveryText.print(1, Objects.requireNonNull(recovery.shards()).values().iterator().next()));
    }
  }

  /** Gets the record of a read into the backup target. Sealing uploads the log at once, but not the node's journal. */
  void shipReadAndSeal(String path) {
    String count = "audit query --count --operation secret --path " + path;
    String before = run(count).out();
    run("secret get " + path);
    InProcessCluster.await("the read is in the log", () -> !run(count).out().equals(before));
    run("operator seal --yes");
  }

  Shell shellWithToken(String token) {
    return new Shell((_,
        _) -> SpikeClient.open(ClientSettings
            .of(List.of("https://" + tokenListener), TrustBundle.of("spike.ist", FakeNexus.AUTHORITY.x509Bundle()),
                FakeNexus.NEXUS::equals)
            .withToken(() -> token).withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT)));
  }

  /** Runs commands that must succeed, and returns the result of the last. */
  Shell.Result run(String... commands) {
    List<Shell.Result> results = new ArrayList<>();
    for (String command : commands) {
      results.add(shell().run(command));
      assertThat(results.getLast().exitCode()).as("%s: %s", command, results.getLast()).isZero();
    }
    return results.getLast();
  }

  /** Lets {@code spiffe://spike.ist/<reader>} read these secrets of tenants, and then takes its access away. */
  void expose(String reader, String... paths) {
    admin.putPolicy(
        new PutPolicyRequest(reader, "^spiffe://spike\\.ist/" + reader + "$", "^tenants/.*$", List.of("read"),
            OptionalLong.empty()));
    try (SpikeClient client = client(reader)) {
      for (String path : paths) {
        admin.audit().recording(path.split("/", -1)[1], "strict");
        client.readJson(path, 0).close();
      }
    }
    admin.deletePolicy(reader, OptionalLong.empty());
  }

  /** Many writes are much faster together, because they share a flush. */
  static void forEachConcurrently(int from, int to, IntConsumer action) {
    try (ExecutorService threads = Executors.newFixedThreadPool(32)) {
      IntStream.range(from, to).mapToObj(i -> CompletableFuture.runAsync(() -> action.accept(i), threads)).toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Override
  public void close() {
    admin.close();
    node.close();
    keeper.close();
    audit.close();
    identities.values().forEach(SvidSource::close);
    ports.close();
  }
}
