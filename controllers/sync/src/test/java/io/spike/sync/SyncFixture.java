package io.spike.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A SPIKE cluster, a Kubernetes API server, and controller processes with the chart's Roles and no more. */
@SuppressWarnings("NullAway.Init")
final class SyncFixture {

  static final String ID = "spiffe://spike.ist/spike/sync";

  private final Path directory;
  private final List<AutoCloseable> resources = new ArrayList<>();
  private final List<Replica> replicas = new ArrayList<>();
  private final HeldPorts ports = new HeldPorts();
  private KubeApiServer apiServer;
  KubernetesClient kubernetes;
  Store store;
  SpikeClient spike;
  private Path serviceAccount;

  /** @param environment gives a process the controller's identity in this cluster */
  record Store(ProcessCluster cluster, SpikeClient spike, Map<String, String> environment) {}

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
    FutureTask<Store> started = new FutureTask<>(() -> startStore("spike"));
    Thread starting = Thread.ofPlatform().start(started);
    try {
      apiServer.start();
      kubernetes = closing(new KubernetesClientBuilder()
          .withConfig(Config.fromKubeconfig(Files.readString(apiServer.kubeconfig()))).build());
    } finally {
      starting.join();
    }
    store = started.get();
    spike = store.spike();
    serviceAccount = apiServer.kubeconfig(apiServer.serviceAccountToken("spike", "spike-sync", apiServer.url()));
  }

  Store startStore(String name, String... options) throws IOException, InterruptedException {
    ProcessCluster cluster = closing(ProcessCluster.start(directory.resolve(name),
        Stream.concat(Stream.of("--nodes", "1", "--keepers", "1"), Stream.of(options)).toArray(String[]::new)));
    Process identity = Spike.command("dev", "as", "--data-dir", cluster.directory().toString(), ID, "--", "sh", "-c",
        "echo $SPIFFE_ENDPOINT_SOCKET; echo $SPIKE_ADDR; exec cat").start();
    closing(() -> {
      identity.getOutputStream().close();
      identity.waitFor();
    });
    return new Store(cluster, closing(cluster.client()).spike(), Map.of("SPIFFE_ENDPOINT_SOCKET",
        identity.inputReader().readLine(), "SPIKE_ADDR", identity.inputReader().readLine()));
  }

  private synchronized <T extends AutoCloseable> T closing(T resource) {
    resources.add(resource);
    return resource;
  }

  void createNamespace(String namespace) throws Exception {
    apiServer.create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + namespace + "\"}}");
  }

  /** Does what the namespace controller would. */
  void deleteNamespace(String namespace) throws Exception {
    String path = "/api/v1/namespaces/" + namespace;
    String rbac = "/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace;
    for (String objects : List.of(path, rbac + "/rolebindings", rbac + "/roles", path + "/secrets")) {
      assertThat(apiServer.send("DELETE", objects, "").statusCode()).isEqualTo(200);
    }
    apiServer.send("PUT", path + "/finalize", apiServer.send("GET", path, "").body().replace("\"kubernetes\"", ""));
    assertThat(apiServer.send("GET", path, "").statusCode()).isEqualTo(404);
  }

  /** Applies the Roles and RoleBindings that the chart renders for these namespaces. */
  void grant(boolean rollout, String... namespaces) throws Exception {
    StringBuilder values = new StringBuilder("sync.rollout=" + rollout);
    for (String namespace : namespaces) {
      values.append(",sync.bindings.").append(namespace).append("=tenant");
    }
    kubernetes.resourceList(helm("template", "spike", values.toString(), "--show-only", "templates/sync-rbac.yaml"))
        .serverSideApply();
  }

  /** Lets the controller of the release in {@code release} into a namespace, as the chart's notes describe. */
  void bindClusterRole(String release, String namespace) throws Exception {
    apiServer.create("/apis/rbac.authorization.k8s.io/v1/namespaces/" + namespace + "/rolebindings", """
        {"metadata": {"name": "sync"},
         "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "%1$s.spike-sync"},
         "subjects": [{"kind": "ServiceAccount", "name": "spike-sync", "namespace": "%1$s"}]}
        """.formatted(release));
  }

  /** Runs a Helm command for the release "spike" with the controller enabled, and returns its output. */
  String helm(String verb, String namespace, String values, String... options) throws Exception {
    Path errors = directory.resolve("helm.log");
    ProcessBuilder command = new ProcessBuilder("helm", verb, "spike",
        Spike.root().resolve("deploy/helm/spike").toString(),
        "--namespace", namespace, "--set", "image.repository=spike,sync.enabled=true,sync.cluster=prod," + values)
        .redirectError(errors.toFile());
    command.command().addAll(List.of(options));
    command.command().addAll(List.of("--kubeconfig", apiServer.kubeconfig().toString()));
    command.environment().put("HOME", directory.toString());
    Process helm = Prerequisites.start(command);
    String output = new String(helm.getInputStream().readAllBytes(), UTF_8);
    assertThat(helm.waitFor()).as(Files.readString(errors)).isZero();
    return output;
  }

  Replica startReplica(String name, String bindings) throws IOException {
    return startReplica(name, store, serviceAccount, "--namespace", "spike", "--bindings", bindings,
        "--resync-interval", "3s");
  }

  /** Starts the controller of the release that is installed in this namespace, with its service account. */
  Replica startInstalled(String namespace, Store source, String... options) throws Exception {
    String token = new KubernetesSerialization().unmarshal(apiServer.create("/api/v1/namespaces/" + namespace
        + "/serviceaccounts/spike-sync/token", "{}"), GenericKubernetesResource.class).get("status", "token");
    return startReplica(namespace + "-" + replicas.size(), source, apiServer.kubeconfig(token),
        Stream.concat(Stream.of("--namespace", namespace), Stream.of(options)).toArray(String[]::new));
  }

  private Replica startReplica(String name, Store source, Path kubeconfig, String... options) throws IOException {
    int port = ports.next();
    Path log = directory.resolve(name + ".log");
    ProcessBuilder command = Spike.command(Stream.concat(Stream.of("sync", "--cluster", "prod", "--identity", name,
        "--rollout", "true", "--health-port", Integer.toString(port), "--log-level", "DEBUG"), Stream.of(options))
        .toArray(String[]::new));
    command.environment().putAll(source.environment());
    command.environment().put("KUBECONFIG", kubeconfig.toString());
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
