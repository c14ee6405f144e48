package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.testkit.process.FreezableDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Nodes whose disks really hang: each has its own file system, which the test freezes. */
@Tag("chaos")
class HangingDiskIT {

  private static final Logger LOG = LoggerFactory.getLogger(HangingDiskIT.class);
  private static final String SECRET = "/v1/secret/data/app/db";
  private static final String STALLED = "has made no progress";

  @TempDir
  private Path directory = Path.of("");
  private final List<FreezableDisk> disks = new ArrayList<>();

  @BeforeEach
  void mount() throws Exception {
    for (int node = 1; node <= 3; node++) {
      disks.add(FreezableDisk.mountAt(directory.resolve("nexus-" + node)));
    }
  }

  @AfterEach
  void unmount() throws Exception {
    for (FreezableDisk disk : disks) {
      disk.close();
    }
  }

  @Test
  void leaderStepsAsideAndReturns() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      int leader = cluster.leader();
      int other = (leader + 1) % 3;
      awaitWrite(cluster, leader, "before");

      try (var _ = disks.get(leader).freeze()) {
        long start = System.nanoTime();
        CompletableFuture<?> pendingRead = startRead(cluster, leader);
        awaitWrite(cluster, other, "during");
        LOG.warn("writes resumed after {} ms", Duration.ofNanos(System.nanoTime() - start).toMillis());

        TestCluster.await("the pending read ends", pendingRead::isDone);
        awaitRefusals(cluster, leader);
        eventually(() -> assertThat(status(cluster, other)).contains(STALLED, "storage-stalled"));
      }
      awaitRead(cluster, leader, "during");
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  @Tag("nightly")
  void idleLeaderStepsAsideWithAllCarriersPinned() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      int leader = cluster.leader();
      try (var _ = disks.get(leader).freeze()) {
        for (int i = 0; i < Runtime.getRuntime().availableProcessors() + 8; i++) {
          Thread.startVirtualThread(directory.resolve("nexus-" + (leader + 1) + "/pin-" + i).toFile()::mkdir);
        }
        int successor = cluster.leaderAmong(List.of((leader + 1) % 3, (leader + 2) % 3));
        awaitRefusals(cluster, leader);
        awaitWrite(cluster, successor, "during");
      }
      awaitRead(cluster, leader, "during");
    }
  }

  @Test
  @Tag("nightly")
  void followerStepsAsideAndReturns() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      int follower = cluster.follower();
      try (var _ = disks.get(follower).freeze()) {
        awaitWrite(cluster, cluster.leader(), "during");
        awaitRefusals(cluster, follower);
      }
      awaitRead(cluster, follower, "during");
    }
  }

  @Test
  @Tag("nightly")
  void noNodeStepsAsideIfAllDisksHang() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      int leader = cluster.leader();
      awaitWrite(cluster, leader, "before");
      long term = cluster.node(leader).raft().status().term();
      CompletableFuture<Integer> pendingRead;
      try (var _ = disks.get((leader + 1) % 3).freeze();
          var _ = disks.get((leader + 2) % 3).freeze();
          var _ = disks.get(leader).freeze()) {
        pendingRead = startRead(cluster, leader);
        eventually(() -> assertThat(status(cluster, leader)).contains(STALLED));
        eventually(() -> assertThat(probe(cluster, leader, "/ready")).isEqualTo(503));
        assertThat(pendingRead).isNotDone();
      }
      assertThat(pendingRead.get()).isEqualTo(200);
      awaitWrite(cluster, leader, "after");
      assertThat(cluster.node(leader).raft().status().term()).isEqualTo(term);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static void awaitRefusals(TestCluster cluster, int node) {
    eventually(() -> {
      assertThat(probe(cluster, node, "/ready")).isEqualTo(503);
      assertThat(probe(cluster, node, "/metrics")).isEqualTo(200);
      RawHttps.Response refusal = client(cluster, node).get(SECRET);
      assertThat(refusal.status()).isEqualTo(503);
      assertThat(refusal.body()).contains(STALLED);
      assertThat(refusal.header("Connection")).isEqualTo("close");
      assertThat(status(cluster, node)).contains(STALLED);
    });
  }

  private static void awaitWrite(TestCluster cluster, int node, String value) {
    eventually(() -> assertThat(client(cluster, node).post(SECRET, "{\"data\":{\"v\":\"" + value + "\"}}").status())
        .isEqualTo(200));
  }

  private static void awaitRead(TestCluster cluster, int node, String value) {
    eventually(() -> {
      assertThat(probe(cluster, node, "/ready")).isEqualTo(200);
      assertThat(client(cluster, node).get(SECRET).body()).contains("\"v\":\"" + value + "\"");
    });
  }

  private static CompletableFuture<Integer> startRead(TestCluster cluster, int node) {
    return CompletableFuture.supplyAsync(() -> {
      try {
        return client(cluster, node).get(SECRET).status();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }, Thread.ofPlatform().daemon()::start);
  }

  private static String status(TestCluster cluster, int node) throws IOException {
    return client(cluster, node).get(Routes.CLUSTER).body();
  }

  private static int probe(TestCluster cluster, int node, String path) throws Exception {
    URI address = URI.create("http://127.0.0.1:" + cluster.node(node).healthPort().orElseThrow() + path);
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(address).timeout(TestCluster.TIMEOUT).build(), BodyHandlers.discarding())
          .statusCode();
    }
  }

  private static RawHttps client(TestCluster cluster, int node) {
    return cluster.client(node, TestCluster.SUPERUSER);
  }

  private static void eventually(ThrowingRunnable assertion) {
    Awaitility.await().atMost(TestCluster.TIMEOUT).ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(assertion);
  }
}
