package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.api.audit.AuditLine;
import io.spike.api.wire.ValuesJson;
import io.spike.identity.SpiffeId;
import io.spike.identity.Tls;
import io.spike.identity.http.MtlsServer;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.http.Router;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.tenant.Tenants;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A second API on SPIKE's port shares its secrets, permissions and audit records, in a wire format of its own. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class PluggableApiIT {

  private static final String DATA = "/v1/kv/data/";
  private static final String SPIKE = "/v1/store/secrets";

  /** The number of requests that a node processes concurrently. */
  private static final int MAX_CONCURRENT_REQUESTS = 512;
  /** The number of maximum-size bodies that a node admits concurrently. */
  private static final int LARGE_BODIES = 32;

  private final List<String> denied = new CopyOnWriteArrayList<>();
  private final List<AuditLine> auditLines = new CopyOnWriteArrayList<>();
  private volatile Consumer<AuditLine> auditListener = auditLines::add;
  /** New reads block until this completes. */
  private volatile CompletableFuture<Void> readGate = CompletableFuture.completedFuture(null);
  private final AtomicInteger reads = new AtomicInteger();
  private MtlsServer server;
  private RawHttps superuser;
  private RawHttps outsider;

  @BeforeEach
  void serve(TestCluster cluster) throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    LogReader reader = new LogReader(node.store(), deadline -> {
      CompletableFuture<Void> held = readGate;
      reads.incrementAndGet();
      return held.thenCompose(_ -> node.raft().confirmRead(deadline));
    }, Instant::now);
    LogWriter writer = new LogWriter(node.store(), node.raft()::submit, Instant::now);
    SecretService secrets = new SecretService(node.store(), new Tenants(node.store(), reader, writer, true), reader,
        writer,
        new MetadataReader(node.store(), Instant::now), Instant::now, ValuesJson::differingNames, 10,
        _ -> Optional.empty());
    KvApi kv = new KvApi(secrets, Map.of("s.1", SpiffeId.parse(TestCluster.SUPERUSER)));
    Router router = new Router(List.of(kv, node.spikeApi()), kv::authenticate,
        new Authorizer(cluster.roles, node.store().policies()::findAllowingPolicy, node.store().tenants()::number),
        new Audit((denial, _, _) -> denied.add(denial.access().resource()), _ -> {}),
        line -> auditListener.accept(line), node.state(),
        reader::catchUp);
    server = MtlsServer
        .start(MtlsServer.Settings.of("second-api", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            cluster.identity("spiffe://spike.ist/spike/nexus/1"), _ -> true, Limits.MAX_BODY_BYTES), router);
    superuser = new RawHttps(cluster.identity(TestCluster.SUPERUSER), cluster.roles::isNexus, server.port());
    outsider = new RawHttps(cluster.identity(TestCluster.OUTSIDER), cluster.roles::isNexus, server.port());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void pluggedInApiSharesSecretsWithNativeApi() throws Exception {
    Response put = superuser.text("PUT", DATA + "team/db%28main%29", "{\"user\":\"a\"}",
        KvApi.NAMESPACE + ": second-api");
    assertThat(put.status()).as(put.body()).isEqualTo(200);
    assertThat(put.body()).isEqualTo("{\"version\":1}");
    Response got = superuser.post(SPIKE + "?action=list", "{}");
    assertThat(got.body()).contains("tenants/second-api/team/db(main)");
    assertThat(superuser.text("GET", DATA + "team/db(main)", "", KvApi.NAMESPACE + ": second-api").body())
        .isEqualTo("{\"user\":\"a\"}");

    assertThat(superuser.post(SPIKE, "{\"path\":\"second-api\",\"values\":{\"v\":\"x\"}}").status()).isEqualTo(200);
    Response deleted = superuser.text("DELETE", DATA + "second-api", "");
    assertThat(deleted.status()).isEqualTo(204);
    assertThat(deleted.header("X-Kv-Index")).startsWith("1.");
    assertThat(superuser.post(SPIKE + "?action=get", "{\"path\":\"second-api\"}").status()).isEqualTo(404);
  }

  @Test
  void eachApiRendersItsOwnErrors() throws Exception {
    Response missing = superuser.text("GET", DATA + "nothing/here", "");
    assertThat(missing.status()).isEqualTo(404);
    assertThat(missing.body()).isEqualTo("{\"errors\":[]}");
    assertThat(missing.headers()).doesNotContainKeys("x-spike-node", "X-Spike-Node");
    assertThat(superuser.text("PATCH", DATA + "nothing", "").status()).isEqualTo(405);
    assertThat(superuser.text("GET", "/v1/kv/elsewhere", "").status()).isEqualTo(404);
    assertThat(superuser.text("GET", DATA + "%zz", "").status()).isEqualTo(400);
    Response spikeResponse = superuser.text("GET", "/v1/other", "");
    assertThat(spikeResponse.status()).isEqualTo(400);
    assertThat(spikeResponse.body()).isEqualTo("{\"err\":\"api_bad_request\"}");
  }

  @Test
  void pluggedInApiAuthorizesCallersAndRecordsDenials() throws Exception {
    assertThat(superuser.text("PUT", DATA + "guarded", "{}").status()).isEqualTo(200);
    Response forbidden = outsider.text("GET", DATA + "guarded", "");
    assertThat(forbidden.status()).isEqualTo(403);
    assertThat(forbidden.body()).isEqualTo("{\"errors\":[\"permission denied\"]}");
    assertThat(denied).containsExactly("guarded");
    assertThat(outsider.text("GET", DATA + "guarded", "", KvApi.TOKEN + ": s.2").body())
        .isEqualTo("{\"errors\":[\"bad token\"]}");
    assertThat(outsider.text("GET", DATA + "guarded", "", KvApi.TOKEN + ": s.1").status()).isEqualTo(200);
    TestCluster.await("the read is in the audit stream",
        () -> auditLines.stream().anyMatch(line -> line.action().equals("secret get")
            && line.user().equals(TestCluster.SUPERUSER) && line.resource().equals("guarded")));
  }

  @Test
  void requestThatThrowsErrorReleasesItsConcurrencySlot() throws Exception {
    auditListener = _ -> {
      throw new StackOverflowError();
    };
    byte[] large = ("DELETE " + DATA + "none HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + Limits.MAX_BODY_BYTES
        + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
    for (int i = 0; i <= LARGE_BODIES; i++) {
      assertThat(new String(superuser.raw(large), StandardCharsets.US_ASCII)).as("request %d", i)
          .startsWith("HTTP/1.1 500 ");
    }
  }

  @Test
  void saturatedTenantDoesNotBlockAnother(TestCluster cluster) throws Exception {
    RawHttps elsewhere = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    for (String tenant : List.of("held", "served")) {
      assertThat(elsewhere.post(SPIKE, "{\"path\":\"tenants/" + tenant + "/a\",\"values\":{\"v\":\"x\"}}").status())
          .isEqualTo(200);
    }
    CompletableFuture<Void> end = new CompletableFuture<>();
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2)
        .sslContext(Tls.client(cluster.identity(TestCluster.SUPERUSER), cluster.roles::isNexus))
        .sslParameters(Tls.parameters()).build();
        AutoCloseable _ = () -> end.complete(null)) {
      // Opens the connection that all requests share.
      assertThat(client.send(read("held"), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
      readGate = end;
      reads.set(0);
      List<CompletableFuture<HttpResponse<String>>> held = new ArrayList<>();
      for (int i = 0; i < MAX_CONCURRENT_REQUESTS + 200; i++) {
        held.add(client.sendAsync(read("held"), BodyHandlers.ofString()));
      }
      TestCluster.await("the tenant has reached its concurrency limit", () -> reads.get() >= MAX_CONCURRENT_REQUESTS);
      readGate = CompletableFuture.completedFuture(null);
      assertThat(client.send(read("served"), BodyHandlers.ofString()).statusCode()).isEqualTo(200);
      assertThat(held).filteredOn(response -> !response.isDone()).hasSizeGreaterThanOrEqualTo(MAX_CONCURRENT_REQUESTS);
    }
  }

  @Test
  void requestsWithoutBodyDoNotCountAgainstLargeRequestLimit(TestCluster cluster) throws Exception {
    int more = 40;
    CompletableFuture<Void> end = new CompletableFuture<>();
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2)
        .sslContext(Tls.client(cluster.identity(TestCluster.OUTSIDER), cluster.roles::isNexus))
        .sslParameters(Tls.parameters()).build();
        AutoCloseable _ = () -> end.complete(null)) {
      HttpRequest delete = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + DATA + "a"))
          .DELETE().timeout(TestCluster.TIMEOUT).build();
      assertThat(client.send(delete, BodyHandlers.ofString()).statusCode()).isEqualTo(403);
      int before = reads.get();
      readGate = end;
      List<CompletableFuture<HttpResponse<String>>> held = new ArrayList<>();
      for (int i = 0; i < more; i++) {
        held.add(client.sendAsync(delete, BodyHandlers.ofString()));
      }
      TestCluster.await("all requests are in progress or rejected", () -> reads.get() >= before + more
          || held.stream().anyMatch(CompletableFuture::isDone));
      end.complete(null);
      for (CompletableFuture<HttpResponse<String>> each : held) {
        assertThat(each.get().statusCode()).isEqualTo(403);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(HttpClient.Version.class)
  void largeBodyOnUnknownRouteKeepsConnection(HttpClient.Version version,
      TestCluster cluster) throws Exception {
    try (HttpClient client = HttpClient.newBuilder().version(version)
        .sslContext(Tls.client(cluster.identity(TestCluster.SUPERUSER), cluster.roles::isNexus))
        .sslParameters(Tls.parameters()).build()) {
      List<String> connections = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        HttpResponse<String> response = client.send(
            HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + "/v1/other"))
                .POST(BodyPublishers.ofByteArray(new byte[3 << 20])).timeout(TestCluster.TIMEOUT).build(),
            BodyHandlers.ofString());
        assertThat(response.body()).isEqualTo("{\"err\":\"api_bad_request\"}");
        connections.add(response.connectionLabel().orElseThrow());
      }
      assertThat(connections).containsOnly(connections.getFirst());
    }
  }

  private HttpRequest read(String tenant) {
    return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + DATA + "a"))
        .header(KvApi.NAMESPACE, tenant).timeout(TestCluster.TIMEOUT).build();
  }
}
