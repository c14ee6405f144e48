package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.spike.identity.ExternalTls;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Prerequisites;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/** A real Kubernetes API server with its etcd, on loopback. It has no nodes, but issues service account tokens. */
final class KubeApiServer implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Path directory;
  private final HeldPorts ports = new HeldPorts();
  private final List<Process> processes = new ArrayList<>();
  private final String adminToken = UUID.randomUUID().toString();
  private final int port = ports.next();

  KubeApiServer(Path directory) throws IOException {
    this.directory = directory;
  }

  void start() throws Exception {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(2048);
    Files.writeString(directory.resolve("sa.key"), "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder().encodeToString(keys.generateKeyPair().getPrivate().getEncoded())
        + "\n-----END PRIVATE KEY-----\n");
    Files.writeString(directory.resolve("tokens.csv"), adminToken + ",admin,admin,system:masters\n");
    String etcd = "http://127.0.0.1:" + ports.next();
    String peer = "http://127.0.0.1:" + ports.next();
    run("etcd", "--data-dir=etcd", "--name=test", "--initial-cluster=test=" + peer, "--listen-client-urls=" + etcd,
        "--advertise-client-urls=" + etcd, "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer);
    Process server = run("kube-apiserver", "--etcd-servers=" + etcd, "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1", "--secure-port=" + port, "--cert-dir=certs", "--endpoint-reconciler-type=none",
        "--service-cluster-ip-range=10.0.0.0/24", "--authorization-mode=RBAC", "--token-auth-file=tokens.csv",
        "--service-account-issuer=" + url(), "--service-account-jwks-uri=" + url() + "/openid/v1/jwks",
        "--service-account-signing-key-file=sa.key", "--service-account-key-file=sa.key");
    await().atMost(TIMEOUT).ignoreExceptions()
        .until(() -> !server.isAlive() || send("/readyz", "").statusCode() == 200);
    assertThat(server.isAlive()).as(Files.readString(directory.resolve("kube-apiserver.log"))).isTrue();
  }

  private Process run(String... command) {
    Process process = Prerequisites.start(new ProcessBuilder(command).directory(directory.toFile())
        .redirectErrorStream(true).redirectOutput(directory.resolve(command[0] + ".log").toFile()));
    processes.add(process);
    return process;
  }

  /** Also the issuer of its tokens. */
  String url() {
    return "https://127.0.0.1:" + port;
  }

  String caBundle() throws IOException {
    return Files.readString(directory.resolve("certs/apiserver.crt"));
  }

  /** Creates an object as the cluster's administrator, and returns it. */
  String create(String collection, String json) throws Exception {
    HttpResponse<String> response = send(collection, json);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    return response.body();
  }

  /** Creates a namespace with a service account, and returns a token as the kubelet would request it for a pod. */
  String serviceAccountToken(String namespace, String account, String audience) throws Exception {
    String accounts = "/api/v1/namespaces/" + namespace + "/serviceaccounts";
    create("/api/v1/namespaces", "{\"metadata\":{\"name\":\"" + namespace + "\"}}");
    create(accounts, "{\"metadata\":{\"name\":\"" + account + "\"}}");
    String request = create(accounts + "/" + account + "/token", "{\"spec\":{\"audiences\":[\"" + audience + "\"]}}");
    return JSONObjectUtils.getString(JSONObjectUtils.getJSONObject(JSONObjectUtils.parse(request), "status"), "token");
  }

  private HttpResponse<String> send(String path, String json) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url() + path)).timeout(Duration.ofSeconds(30))
        .header("Authorization", "Bearer " + adminToken).header("Content-Type", "application/json");
    try (HttpClient client = HttpClient.newBuilder().sslContext(ExternalTls.trusting(caBundle())).build()) {
      return client.send(
          json.isEmpty() ? request.build() : request.POST(HttpRequest.BodyPublishers.ofString(json)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Override
  public void close() {
    processes.reversed().forEach(process -> process.destroyForcibly().onExit().join());
    ports.close();
  }
}
