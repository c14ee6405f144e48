package io.spike.rotator;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentRequest;
import io.spike.api.IncidentResponse;
import io.spike.api.PutPolicyRequest;
import io.spike.api.ReadJsonResponse;
import io.spike.api.Rotation;
import io.spike.api.RotationObservation;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import io.spike.api.SecretValues;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.WorkloadSvidSource;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A one-node cluster with a controller's identity and policy, and a file of targets. */
final class RotatorFixture implements AutoCloseable {

  static final String ID = "spiffe://spike.ist/spike/rotator";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  final ProcessCluster cluster;
  /** A superuser's variables. Fetching them starts a JVM and logs in, so the fixture does it once. */
  final Map<String, String> environment;
  final SpikeClient admin;
  final SpikeClient controller;
  final Path targets;

  private final List<Runnable> cleanUps = new ArrayList<>();
  private final Map<String, String> definitions = new TreeMap<>();

  /** Unwinds an attempt as a crash would: its connections close, and nothing is reported. */
  static final class Crash extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** @param options of {@code spike dev}; with {@code --empty}, the policy must come from a backup */
  RotatorFixture(Path directory, String... options) throws IOException, InterruptedException {
    targets = directory.resolve("targets.yaml");
    Files.writeString(targets, "targets: {}");
    cluster = ProcessCluster.start(directory.resolve("cluster"),
        Stream.concat(Stream.of("--nodes", "1", "--keepers", "1"), Stream.of(options)).toArray(String[]::new));
    cleanUps.add(cluster::close);
    environment = cluster.environment();
    admin = clientOf(openIdentity(Objects.requireNonNull(environment.get("SPIFFE_ENDPOINT_SOCKET"))));
    controller = clientOf(ID);
    if (!List.of(options).contains("--empty")) {
      allow("rotator", ID, "^tenants/.*$", "read", "write", "execute");
    }
  }

  /** Runs {@code spike rotator}, at most until this fixture is closed. */
  Process startController(String... options) throws IOException {
    ProcessBuilder command = Spike.command("dev", "as", "--data-dir", cluster.directory().toString(), ID, "--",
        Spike.root().resolve("spike").toString(), "rotator", "--targets", targets.toString());
    command.command().addAll(List.of(options));
    Process process = command.redirectErrorStream(true).redirectOutput(controllerLog().toFile()).start();
    cleanUps.add(() -> {
      process.descendants().forEach(ProcessHandle::destroy);
      process.onExit().join();
    });
    return process;
  }

  Path controllerLog() {
    return targets.resolveSibling("rotator.log");
  }

  void patch(String path, Map<String, String> changes) {
    SecretVersions.patch(admin, path, admin.readMetadata(path).currentVersion(), new Values(changes));
  }

  /** Lets a controller work until nothing is due, and returns the status. */
  Rotation settle(String path) {
    return Awaitility.await().pollDelay(Duration.ZERO).pollInterval(POLL_INTERVAL).atMost(Duration.ofMinutes(2))
        .until(() -> {
          reconciler(InstantSource.system()).reconcile(path);
          return status(path);
        }, status -> Reconciler.nextWork(status).filter(next -> !next.isAfter(Instant.now())).isEmpty());
  }

  /** What exposure reports count as current for an identity, as {@code PATH@VERSION}. */
  List<String> exposedTo(String id) {
    return admin.audit().onGap(_ -> {}).uses(new SecretUsesRequest("", id, null, null, "", List.of(), "")).stream()
        .filter(use -> use.state() == SecretUse.State.CURRENT).map(use -> use.path() + "@" + use.version()).toList();
  }

  List<IncidentItem> incidentItems(String id) {
    return incident(id).items();
  }

  IncidentResponse incident(String id) {
    IncidentResponse response = IncidentResponse.pending("");
    do {
      response = admin.call(IncidentEndpoints.GET_INCIDENT, new IncidentRequest(id, "", response.next()));
    } while (!response.next().isEmpty());
    return response;
  }

  SpikeClient clientOf(String id) throws IOException {
    return clientOf(identityOf(id));
  }

  private SpikeClient clientOf(SvidSource identity) {
    String address = Objects.requireNonNull(environment.get("SPIKE_ADDR"));
    SpiffeId nexus = new SpiffeId("spike.ist", "/spike/nexus");
    SpikeClient client = SpikeClient
        .open(ClientSettings.of(List.of(address), identity, peer -> peer.isAtOrBelow(nexus)));
    cleanUps.add(client::close);
    return client;
  }

  SvidSource identityOf(String id) throws IOException {
    Process holder = Spike.command("dev", "as", "--data-dir", cluster.directory().toString(), id, "--", "sh", "-c",
        "echo $SPIFFE_ENDPOINT_SOCKET; exec cat").start();
    cleanUps.add(() -> {
      holder.descendants().forEach(ProcessHandle::destroy);
      holder.onExit().join();
    });
    return openIdentity(holder.inputReader().readLine());
  }

  private SvidSource openIdentity(String socket) throws IOException {
    SvidSource identity = WorkloadSvidSource.open(socket, Duration.ofSeconds(30), _ -> true);
    cleanUps.add(identity::close);
    return identity;
  }

  Spike.Result cli(String... arguments) {
    boolean needsServerJars = String.join(" ", arguments).startsWith("operator backup");
    return needsServerJars ? Spike.run(environment, arguments) : InProcessCli.run(environment, arguments);
  }

  void exportShards(Path directory) {
    InProcessCli.runAs(cluster, "spiffe://spike.ist/spike/pilot/role/recover", "operator", "recover", "--dir",
        directory.toString()).orFail();
  }

  Spike.Result submitShard(Path shards) throws IOException {
    return Spike.runIn(shards, Files.readString(shards.resolve("spike.recovery.1.txt")), "dev", "as", "--data-dir",
        cluster.directory().toString(), "spiffe://spike.ist/spike/pilot/role/restore", "--",
        Spike.root().resolve("spike").toString(),
        "operator", "restore");
  }

  void allow(String policy, String id, String pathPattern, String... permissions) {
    admin.putPolicy(new PutPolicyRequest(policy, "^" + id.replace(".", "\\.") + "$", pathPattern, List.of(permissions),
        OptionalLong.empty()));
  }

  void defineTarget(String name, String yaml) throws IOException {
    definitions.put(name, name + ": " + yaml);
    writeTargets("targets: {" + String.join(", ", definitions.values()) + "}");
  }

  /** A controller that is starting exits if it reads a half-written file. */
  void writeTargets(String yaml) throws IOException {
    Files.move(Files.writeString(targets.resolveSibling("targets.new"), yaml), targets, StandardCopyOption.ATOMIC_MOVE);
  }

  void put(String path, Map<String, String> values) {
    try (SecretValues secret = SecretValues.of(values)) {
      admin.put(path, secret);
    }
  }

  Values read(String path) {
    try (ReadJsonResponse secret = admin.readJson(path, 0)) {
      return Values.of(secret);
    }
  }

  void setRule(String path, String target, long everySeconds) {
    admin.rotations().set(new SetRotationRequest(path,
        new RotationRule(target, List.of("password"), "username", 32, everySeconds, 3600), false));
  }

  Rotation status(String path) {
    return admin.rotations().get(path).orElseThrow();
  }

  Rotator rotator(Consumer<Rotator.Step> listener) {
    return new Rotator(controller, ID, targets, Duration.ZERO, RotationObservation.DEFAULT_INTERVAL,
        (_, step) -> listener.accept(step));
  }

  Rotator crashingAfter(Rotator.Step last) {
    return rotator(step -> {
      if (step == last) {
        throw new Crash();
      }
    });
  }

  Reconciler reconciler(InstantSource clock) {
    return new Reconciler(controller, rotator(_ -> {}), new RotatorMetrics(Instant::now), clock);
  }

  /** Requests a rotation, and returns the status after one attempt. */
  Rotation rotate(String path, boolean revoke) throws InterruptedException {
    admin.rotations().rotate(path, revoke);
    reconciler(InstantSource.system()).reconcile(path);
    return status(path);
  }

  /** Retries while the lock of a crashed attempt is being released. */
  void resume(String path) {
    Awaitility.await().pollDelay(Duration.ZERO).pollInterval(POLL_INTERVAL).atMost(Duration.ofSeconds(30)).until(() -> {
      reconciler(InstantSource.system()).reconcile(path);
      return status(path).state() == Rotation.State.OK;
    });
  }

  @Override
  public void close() {
    cleanUps.reversed().forEach(Runnable::run);
  }
}
