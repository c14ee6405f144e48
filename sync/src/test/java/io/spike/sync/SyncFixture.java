package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.spike.client.SpikeClient;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.KubeApiServer;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A SPIKE cluster, a Kubernetes API server, and controller processes with the chart's Roles and no more. */
@SuppressWarnings("NullAway.Init")
final class SyncFixture {

  static final String ID = "spiffe://spike.ist/spike/sync";

  private final Path directory;
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final List<Replica> replicas = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();
  private final HeldPorts ports = new HeldPorts();
  private KubeApiServer apiServer;
  KubernetesClient kubernetes;
  SpikeClient spike;

  record Replica(Process process, int port, Path log) {

    /** Throws unless the status is 200. */
    String get(String path) throws IOException {
      try (InputStream body = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
        return new String(body.readAllBytes(), UTF_8);
      }
    }

    double metric(String series) throws IOException {
      Matcher value = Pattern.compile("(?m)^spike_sync_" + Pattern.quote(series) + " (\\S+)$").matcher(get("/metrics"));
      return value.find() ? Double.parseDouble(value.group(1)) : 0;
    }
  }

  SyncFixture(Path directory) {
    this.directory = directory;
  }

  void start() throws Exception {
    resources.add(ports);
    apiServer = closing(new KubeApiServer(directory));
    FutureTask<Boolean> store = new FutureTask<>(this::startStore, true);
    Thread starting = Thread.ofPlatform().start(store);
    try {
      apiServer.start();
      kubernetes = closing(new KubernetesClientBuilder()
          .withConfig(Config.fromKubeconfig(Files.readString(apiServer.kubeconfig()))).build());
    } finally {
      starting.join();
    }
    store.get();
    environment.put("KUBECONFIG",
        apiServer.kubeconfig(apiServer.serviceAccountToken("spike", "spike-sync", apiServer.url())).toString());
  }

  private void startStore() {
    try {
      ProcessCluster cluster = closing(
          ProcessCluster.start(directory.resolve("spike"), "--nodes", "1", "--keepers", "1"));
      Process identity = Spike.command("dev", "as", "--data", cluster.directory().toString(), ID, "--", "sh", "-c",
          "echo $SPIFFE_ENDPOINT_SOCKET; echo $SPIKE_ADDR; exec cat").start();
      closing(() -> {
        identity.getOutputStream().close();
        identity.waitFor();
      });
      spike = closing(cluster.client()).spike();
      environment.put("SPIFFE_ENDPOINT_SOCKET", identity.inputReader().readLine());
      environment.put("SPIKE_ADDR", identity.inputReader().readLine());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private synchronized <T extends AutoCloseable> T closing(T resource) {
    resources.add(resource);
    return resource;
  }

  void createNamespace(String namespace) throws Exception {
    apiServer.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + namespace + "\"}}");
  }

  /** Applies the Roles and RoleBindings that the chart renders for these namespaces. */
  void grant(boolean rollout, String... namespaces) throws Exception {
    StringBuilder values = new StringBuilder(
        "image.repository=spike,sync.enabled=true,sync.cluster=prod,sync.rollout=" + rollout);
    for (String namespace : namespaces) {
      values.append(",sync.bindings.").append(namespace).append("=tenant");
    }
    Path errors = directory.resolve("helm.log");
    ProcessBuilder command = new ProcessBuilder("helm", "template", "spike",
        Spike.root().resolve("deploy/helm/spike").toString(),
        "--namespace", "spike", "--set", values.toString(), "--show-only", "templates/sync.yaml")
        .redirectError(errors.toFile());
    command.environment().put("KUBECONFIG", environment.get("KUBECONFIG"));
    Process helm = Prerequisites.start(command);
    List<HasMetadata> objects = kubernetes.load(helm.getInputStream()).items();
    assertThat(helm.waitFor()).as(Files.readString(errors)).isZero();
    objects.stream().filter(object -> object.getKind().startsWith("Role"))
        .forEach(object -> kubernetes.resource(object).serverSideApply());
  }

  Replica startReplica(String name, String bindings) throws IOException {
    int port = ports.next();
    Path log = directory.resolve(name + ".log");
    ProcessBuilder command = Spike.command("sync", "--cluster", "prod", "--bindings", bindings, "--namespace", "spike",
        "--identity", name,
        "--rollout", "true", "--resync-interval", "3s", "--health-port", Integer.toString(port), "--log-level",
        "DEBUG");
    command.environment().putAll(environment);
    command.environment().put("SPIKE_JVM_OPTIONS", "--limit-modules=" + packagedModules());
    Replica replica = new Replica(command.redirectErrorStream(true).redirectOutput(log.toFile()).start(), port, log);
    replicas.add(replica);
    closing(() -> replica.process.destroyForcibly().waitFor());
    return replica;
  }

  /** The controller must work with the JDK modules of the packaged runtime. */
  private static String packagedModules() throws IOException {
    return Files.readAllLines(Spike.root().resolve("deploy/package.sh")).stream()
        .filter(line -> line.startsWith("modules=")).findFirst()
        .orElseThrow().substring("modules=".length());
  }

  String logs() throws IOException {
    StringBuilder all = new StringBuilder();
    for (Replica replica : replicas) {
      all.append(Files.readString(replica.log));
    }
    return all.toString();
  }

  void stop() throws Exception {
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
  }
}
