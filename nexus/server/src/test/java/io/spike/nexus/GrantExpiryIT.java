package io.spike.nexus;

import static io.spike.testkit.InProcessCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.Routes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Grants end by real time on three nodes, one of whose clocks is an hour slow. */
@Tag("faults")
class GrantExpiryIT {

  private static final String CONTRACTOR = "spiffe://spike.ist/person/contractor";
  private static final Duration TOLERANCE = Duration.ofSeconds(2);
  private static final int SLOW = 2;

  @Test
  void grantEndsEverywhereDespiteSlowClock(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      cluster.setClockError(SLOW, Duration.ofHours(-1));
      restart(cluster, SLOW);
      await("the first node has heard all clocks",
          () -> cluster.node(0).raft().earlierClusterClock().instant().isAfter(Instant.now().minusSeconds(1)));
      for (String folder : List.of("idle", "leaderless")) {
        post(cluster, 0, "/v1/store/secrets", "{'path':'" + folder + "/db','values':{'k':'v'}}");
      }

      endsOnIdleLog(cluster);
      endsWithoutLeader(cluster);
    }
  }

  private static void endsOnIdleLog(TestCluster cluster) throws Exception {
    Instant requested = Instant.now();
    Instant end = grant(cluster, SLOW, "idle/");
    assertThat(end).as("the duration counts from the cluster's time").isAfter(requested);
    try (RawHttps.Lines watch = cluster.client(SLOW, CONTRACTOR).lines("/v1/watch?path=idle")) {
      boolean isOpenInTime = watch.next() != null && Instant.now().isBefore(end);
      for (int node = 0; node < 3; node++) {
        int status = read(cluster, node, "idle/db", "linearizable");
        if (Instant.now().isBefore(end)) {
          // The slow node hands over its leadership, if it has it.
          assertThat(status).as("read at node %d", node).isIn(200, 503);
        }
      }

      awaitTime(end.plus(TOLERANCE));
      for (int node = 0; node < 3; node++) {
        assertThat(read(cluster, node, "idle/db", "local")).isEqualTo(401);
      }
      if (isOpenInTime) {
        assertThat(watch.next()).contains("access_unauthorized");
        assertThat(watch.next()).isNull();
      }
    }
  }

  private static void endsWithoutLeader(TestCluster cluster) throws Exception {
    Instant end = grant(cluster, 0, "leaderless/");
    await("the slow node has the grant", () -> cluster.node(SLOW).store().policies().activePolicies(0).size() == 2);
    // Without a quorum, no new leader can tell it the time.
    cluster.stop(0);
    cluster.stop(1);
    int before = read(cluster, SLOW, "leaderless/db", "local");
    if (Instant.now().isBefore(end)) {
      assertThat(before).isEqualTo(200);
    }

    awaitTime(end.plus(TOLERANCE));
    // It cannot record the denial.
    assertThat(read(cluster, SLOW, "leaderless/db", "local")).isIn(401, 503);

    // After a restart it has only its own clock, and no entry from after the end.
    cluster.stop(SLOW);
    cluster.restart(SLOW);
    cluster.restart(0);
    cluster.restart(1);
    await("all nodes refuse", () -> IntStream.range(0, 3).allMatch(node -> {
      int status = read(cluster, node, "leaderless/db", "linearizable");
      assertThat(status).isNotEqualTo(200);
      return status == 401;
    }));
  }

  private static void restart(TestCluster cluster, int node) throws IOException {
    cluster.stop(node);
    cluster.restart(node);
    cluster.awaitServing();
    await("the node has heard both other clocks", () -> cluster.node(node).raft().earlierClusterClock().instant()
        .isAfter(Instant.now().minusSeconds(1)));
  }

  private static void awaitTime(Instant time) {
    await("it is " + time, () -> !Instant.now().isBefore(time));
  }

  /** Returns its end. */
  private static Instant grant(TestCluster cluster, int node, String path) {
    String response = post(cluster, node, Routes.LIMITED_ACCESS,
        "{'subject':'person:contractor','path':'" + path + "','level':'reader','forSeconds':4}");
    return Instant.parse(response.replaceFirst("(?s).*\"until\":\"([^\"]+)\".*", "$1"));
  }

  /** Retries while there is no leader. */
  private static String post(TestCluster cluster, int node, String route, String body) {
    RawHttps.Response response = Awaitility.await().atMost(TestCluster.TIMEOUT).pollDelay(Duration.ZERO).until(
        () -> cluster.client(node, TestCluster.SUPERUSER).post(route, body.replace('\'', '"')),
        each -> each.status() != 503);
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  private static int read(TestCluster cluster, int node, String path, String consistency) {
    try {
      return cluster.client(node, CONTRACTOR)
          .post("/v1/store/secrets?action=get", "{\"path\":\"" + path + "\"}", Headers.CONSISTENCY + ": " + consistency)
          .status();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
