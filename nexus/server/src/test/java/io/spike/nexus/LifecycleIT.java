package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.dev.HeldPorts;
import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Acknowledged writes survive node restarts, Keeper restarts and certificate expiry without operator action. */
@Tag("faults")
class LifecycleIT {

  private static final String PUT = "/v1/store/secrets";
  private static final String GET = "/v1/store/secrets?action=get";
  private static final String CANARY_VALUE = "canary-value-3b9c1f";
  private static final String CANARY_PATH = "canary/path/77aa01";

  @TempDir
  Path data;

  private static void put(TestCluster cluster, int node, String path, String value) throws IOException {
    Response response = cluster.client(node, TestCluster.SUPERUSER).post(PUT,
        "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}");
    assertThat(response.status()).as(response.toString()).isEqualTo(200);
  }

  private static Response get(TestCluster cluster, int node, String path) throws IOException {
    return cluster.client(node, TestCluster.SUPERUSER).post(GET, "{\"path\":\"" + path + "\"}");
  }

  @Test
  void fullRestartKeepsDataAndUnsealsAutomatically() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      put(cluster, 0, CANARY_PATH, CANARY_VALUE);
      put(cluster, 1, "tenants/canary-tenant/" + CANARY_PATH, CANARY_VALUE);
      for (int i = 0; i < 3; i++) {
        cluster.stop(i);
      }
      assertNoCanary();
      cluster.restartKeeper(1);
      for (int i = 0; i < 3; i++) {
        cluster.start(i);
      }
      cluster.awaitServing();
      for (int i = 0; i < 3; i++) {
        assertThat(get(cluster, i, CANARY_PATH).body()).isEqualTo("{\"data\":{\"v\":\"" + CANARY_VALUE + "\"}}");
        assertThat(get(cluster, i, "tenants/canary-tenant/" + CANARY_PATH).status()).isEqualTo(200);
      }
      // The restarted Keeper gets its shard back, so the cluster tolerates another loss.
      TestCluster.await("all Keepers hold their shard",
          () -> cluster.node(cluster.leader()).state().status().keeperStates()
              .stream().allMatch(state -> state == io.spike.api.KeeperState.HOLDS_SHARD));
    }
  }

  private void assertNoCanary() throws IOException {
    int files = 0;
    try (var all = Files.walk(data)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        String bytes = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        assertThat(bytes.contains(CANARY_VALUE)).as(file + " holds the value").isFalse();
        assertThat(bytes.contains(CANARY_PATH)).as(file + " holds the path").isFalse();
        assertThat(bytes.contains("canary-tenant")).as(file + " holds the tenant's name").isFalse();
        assertThat(bytes.contains(TestCluster.SUPERUSER)).as(file + " holds the caller").isFalse();
        files++;
      }
    }
    assertThat(files).isGreaterThan(20);
  }

  @Test
  void sealedNodeReturns503AndYieldsLeadership() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      put(cluster, 0, "there", "x");
      int sealed = cluster.follower();
      cluster.stopKeeper(0);
      cluster.stopKeeper(1);
      cluster.stop(sealed);
      cluster.start(sealed);
      TestCluster.await("the node follows", () -> cluster.node(sealed).state().leaderName().isPresent());

      for (String path : List.of("there", "nowhere", "tenants/nobody/x")) {
        Response response = get(cluster, sealed, path);
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).isEqualTo("{\"err\":\"state_not_ready\"}");
        assertThat(response.header("X-Spike-Reason")).isEqualTo("sealed");
      }
      assertThat(cluster.client(sealed, TestCluster.OUTSIDER).get("/health").status()).isEqualTo(503);
      put(cluster, cluster.leader(), "there", "y");

      String name = "nexus-" + (sealed + 1);
      cluster.node(cluster.leader()).raft().transferLeadership(name, Duration.ofSeconds(30)).join();
      TestCluster.await("an unsealed node leads", () -> cluster.leader() != sealed);

      cluster.restartKeeper(0);
      cluster.restartKeeper(1);
      cluster.awaitServing();
      assertThat(get(cluster, sealed, "there").body()).isEqualTo("{\"data\":{\"v\":\"y\"}}");
    }
  }

  @Test
  @Tag("nightly")
  void nodeWithoutQuorumReturns503NoLeader() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      put(cluster, 0, "there", "x");
      int survivor = cluster.leader();
      for (int i = 0; i < 3; i++) {
        if (i != survivor) {
          cluster.stop(i);
        }
      }
      Response read = get(cluster, survivor, "nowhere");
      Response write = cluster.client(survivor, TestCluster.SUPERUSER).post(PUT, "{\"path\":\"there\",\"values\":{}}");

      assertThat(read.status()).isEqualTo(503);
      assertThat(read.body()).isEqualTo("{\"err\":\"state_not_ready\"}");
      assertThat(write.status()).isEqualTo(503);
      assertThat(write.header("X-Spike-Reason")).isIn("no-leader", "timeout");

      Instant far = Instant.now().plusSeconds(600);
      TestCluster.await("requests stop waiting for an election",
          () -> cluster.node(survivor).raft().shortenDeadlineIfLeaderless(far).isBefore(far));
      Response refused = cluster.client(survivor, TestCluster.SUPERUSER).post(PUT,
          "{\"path\":\"there\",\"values\":{}}");
      assertThat(refused.header("X-Spike-Reason")).isEqualTo("no-leader");
      assertThat(refused.header("Connection")).isEqualTo("close");
      assertThat(refused.header("X-Spike-Message")).contains("lost quorum", "spike status");
    }
  }

  @Test
  @Tag("nightly")
  void frequentCertificateRotationFailsNoRequest() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 3, Duration.ofSeconds(6))) {
      cluster.bootstrap(false).run();
      cluster.awaitServing();
      long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
      int done = 0;
      while (System.nanoTime() - end < 0 || done <= 20) {
        int node = done % 3;
        put(cluster, node, "rotating", "v" + done);
        assertThat(get(cluster, (node + 1) % 3, "rotating").body()).isEqualTo("{\"data\":{\"v\":\"v" + done + "\"}}");
        done++;
      }
    }
  }

  @Test
  void fencedNodeRespondsNotReadyToProbesWhileAwaitingRepair() throws Exception {
    try (HeldPorts ports = new HeldPorts(); HttpClient plain = HttpClient.newHttpClient()) {
      String health = "127.0.0.1:" + ports.next();
      try (TestCluster cluster = TestCluster.uninitialized(data, 1, Map.of("SPIKE_NEXUS_HEALTH_PORT", health))) {
        cluster.stop(0);
        Files.writeString(data.resolve("nexus-1/raft/fence"), "its state differs");
        FutureTask<Void> start = new FutureTask<>(() -> {
          cluster.restart(0);
          return null;
        });
        Thread starting = Thread.ofPlatform().start(start);
        HttpRequest ready = HttpRequest.newBuilder(URI.create("http://" + health + "/ready")).build();
        try {
          Awaitility.await().atMost(TestCluster.TIMEOUT).ignoreExceptions()
              .until(() -> plain.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode() == 503);
          assertThat(start).isNotDone();
        } finally {
          starting.interrupt();
          starting.join();
        }
      }
    }
  }

  @Test
  void failedStartReportsCauseAndReleasesResources() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      assertThatThrownBy(() -> cluster.start(0)).isInstanceOf(IOException.class)
          .hasMessage("cannot listen on 127.0.0.1:" + cluster.port(0) + ": the port is already in use");

      cluster.stop(0);
      try (var taken = new java.net.ServerSocket(cluster.port(0), 1, java.net.InetAddress.getLoopbackAddress())) {
        assertThatThrownBy(() -> cluster.start(0)).isInstanceOf(IOException.class)
            .hasMessageContaining("127.0.0.1:" + taken.getLocalPort()).hasMessageContaining("already in use");
      }
      cluster.start(0);
      cluster.awaitServing();
    }
  }
}
