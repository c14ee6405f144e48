package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterKeeper;
import io.spike.api.ClusterNode;
import io.spike.api.KeeperState;
import io.spike.api.NodeRole;
import io.spike.api.SealState;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The status, health and metrics that nodes report about themselves and each other. */
@ExtendWith(SharedCluster.class)
class NodeStatusAndMetricsIT {

  @Test
  void leaderAndFollowerReportStatusOfWholeCluster(TestCluster cluster) throws Exception {
    for (int node : new int[]{cluster.leader(), cluster.follower()}) {
      TestCluster.await("the leader has checked all Keepers", () -> allKeepersHoldShards(cluster, node));
      ClusterAnswer response = report(cluster, node);

      assertThat(response.initialized()).isTrue();
      assertThat(response.clusterId()).matches("[0-9a-f]{32}");
      assertThat(response.leader()).isEqualTo("nexus-" + (cluster.leader() + 1));
      assertThat(response.nodes()).extracting(ClusterNode::name).containsExactly("nexus-1", "nexus-2", "nexus-3");
      assertThat(response.nodes()).extracting(ClusterNode::seal).containsOnly(SealState.UNSEALED);
      assertThat(response.nodes()).extracting(ClusterNode::role)
          .containsExactlyInAnyOrder(NodeRole.LEADER, NodeRole.FOLLOWER, NodeRole.FOLLOWER);
      assertThat(response.nodes()).extracting(ClusterNode::reason).containsOnlyNulls();
      assertThat(response.nodes().get(0).address()).isEqualTo("https://127.0.0.1:" + cluster.port(0));
    }
  }

  private static boolean allKeepersHoldShards(TestCluster cluster, int node) {
    try {
      return report(cluster, node).keepers().stream().map(ClusterKeeper::state)
          .allMatch(state -> state == KeeperState.HOLDS_SHARD);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static ClusterAnswer report(TestCluster cluster, int node) throws Exception {
    Response response = cluster.client(node, TestCluster.SUPERUSER).get("/v1/cluster");
    assertThat(response.status()).isEqualTo(200);
    return Codecs.of(ClusterAnswer.class).decode(response.body().getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void healthDistinguishesLeaderFromFollower(TestCluster cluster) throws Exception {
    Response leader = cluster.client(cluster.leader(), TestCluster.OUTSIDER).get("/health");
    Response follower = cluster.client(cluster.follower(), TestCluster.OUTSIDER).get("/health");

    assertThat(leader.status()).isEqualTo(200);
    assertThat(leader.body()).startsWith("{\"initialized\":true,\"sealed\":false,\"role\":\"leader\",");
    assertThat(follower.status()).isEqualTo(429);
    assertThat(follower.body()).contains("\"role\":\"follower\",\"leader\":\"nexus-" + (cluster.leader() + 1) + "\"");
  }

  @Test
  void plainHttpPortServesHealthProbesButNotApi(TestCluster cluster) throws Exception {
    int port = cluster.node(cluster.follower()).healthPort().orElseThrow();

    assertThat(probeStatus(port, "/ready")).isEqualTo(200);
    assertThat(probeStatus(port, "/health")).isEqualTo(429);
    assertThat(probeStatus(port, "/v1/store/secrets")).isEqualTo(404);
  }

  @Test
  void metricsReportNodeAndKeeperState(TestCluster cluster) throws Exception {
    int leader = cluster.leader();
    TestCluster.await("the leader has checked all Keepers", () -> allKeepersHoldShards(cluster, leader));
    int port = cluster.node(leader).healthPort().orElseThrow();
    HttpURLConnection connection = open(port, "/metrics");
    String text = new String(connection.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(connection.getContentType()).startsWith("text/plain; version=0.0.4");
    assertThat(text.lines()).contains("spike_serving 1.0", "spike_seal_state{spike_seal_state=\"unsealed\"} 1",
        "spike_raft_role{spike_raft_role=\"leader\"} 1", "spike_raft_role{spike_raft_role=\"follower\"} 0");
    assertThat(text).contains("spike_journal_bytes ", "spike_journal_lag_seconds ", "spike_log_sequence ",
        "spike_entries_left_out 0", "spike_zone_indispensable 0.0", "spike_audit_stream_dropped_total 0.0",
        "spike_log_messages_dropped_total 0.0",
        "spike_raft_applied_index ", "spike_build_info{version=", "spike_store_bytes ", "spike_store_writes_slowed 0.0",
        "spike_disk_free_bytes ", "jvm_memory_used_bytes{");
    assertThat(number(text, "spike_raft_sync_seconds_count")).isPositive();
    assertThat(number(text, "spike_raft_elections_total")).isPositive();
    assertThat(text.lines().filter(line -> line.startsWith("spike_raft_follower_index{"))).hasSize(2);
    assertThat(text.lines().filter(line -> line.startsWith("spike_clock_offset_seconds{node="))).hasSize(3);
    assertThat(number(text, "spike_svid_expiry_seconds")).isGreaterThan(Instant.now().getEpochSecond());
    assertThat(number(text, "spike_svid_expiry_seconds") - number(text, "spike_svid_lifetime_seconds"))
        .isPositive().isLessThanOrEqualTo((double) Instant.now().getEpochSecond());
    assertThat(number(text, "spike_raft_voters")).isEqualTo(3);
    assertThat(number(text, "spike_request_duration_seconds_count{operation=\"cluster read\",outcome=\"ok\"}"))
        .isPositive();
    assertThat(text.lines().filter(line -> line.startsWith("spike_keeper_state") && line.endsWith(" 1")))
        .hasSize(3).allMatch(line -> line.contains("spike_keeper_state=\"holds-shard\""));
    assertThat(text.lines().filter(line -> line.startsWith("spike_keeper_wrong_shards_total"))).hasSize(3)
        .allMatch(line -> line.contains("address=\"https://127.0.0.1:") && line.endsWith(" 0.0"));
  }

  @Test
  void metricsReportTenantUsage(TestCluster cluster) throws Exception {
    RawHttps pilot = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    pilot.post("/v1/tenants", "{\"name\":\"filling\",\"limits\":{\"bytes\":100}}");
    pilot.post("/v1/store/secrets", "{\"path\":\"tenants/filling/a\",\"values\":{\"v\":\"x\"}}");
    // The leader may acknowledge a write before its store shows it, but a read waits for that.
    assertThat(pilot.post("/v1/tenants?action=get", "{\"name\":\"filling\"}").status()).isEqualTo(200);
    int port = cluster.node(cluster.leader()).healthPort().orElseThrow();
    String text = new String(open(port, "/metrics").getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(text.lines()).contains("spike_tenant_bytes{tenant=\"filling\"} 64.0",
        "spike_tenant_limit_bytes{tenant=\"filling\"} 100.0", "spike_tenant_secrets{tenant=\"filling\"} 1.0");
    assertThat(text).doesNotContain("spike_tenant_limit_secrets{tenant=\"filling\"}");
  }

  @Test
  void alertsAndDashboardUseOnlyExistingMetrics(TestCluster cluster) throws Exception {
    RawHttps pilot = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    // A limit's metric exists only if a tenant has that limit.
    pilot.post("/v1/tenants", "{\"name\":\"monitored\",\"limits\":{\"bytes\":1000,\"secrets\":10}}");
    // A tenant's request counter exists only after its first secret request.
    pilot.post("/v1/store/secrets", "{\"path\":\"tenants/monitored/a\",\"values\":{\"v\":\"x\"}}");
    assertThat(pilot.post("/v1/tenants?action=get", "{\"name\":\"monitored\"}").status()).isEqualTo(200);
    int port = cluster.node(cluster.leader()).healthPort().orElseThrow();
    String text = new String(open(port, "/metrics").getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    for (String file : List.of("alerts.yml", "dashboard.json")) {
      Matcher names = Pattern.compile("\\b(spike|jvm|process)_[a-z_]+")
          .matcher(Files.readString(Path.of("../../deploy/monitoring", file)));
      // These exist only with scheduled backups, secrets that have an expiration date (see TypedSecretsIT) or a server
      // certificate (see ServerCertificateIT). The controllers have their own (see SyncLifecycleIT and RotatorIT).
      // Those of incidents and the rotation debt appear only after the leader's first scan, which starts after a minute.
      assertThat(names.results().map(MatchResult::group)
          .filter(name -> !name
              .matches("spike_(backup|secrets?|server_certificate|sync|rotator|incidents|rotation_debt)_.*"))
          .distinct())
          .as(file).isNotEmpty()
          .allMatch(name -> text.contains("\n" + name + " ") || text.contains("\n" + name + "{"));
    }
  }

  private static double number(String metrics, String name) {
    return metrics.lines().filter(line -> line.startsWith(name + " ")).mapToDouble(
        line -> Double.parseDouble(line.substring(name.length() + 1))).findFirst().orElseThrow();
  }

  private static HttpURLConnection open(int port, String path) throws Exception {
    return (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
  }

  private static int probeStatus(int port, String path) throws Exception {
    return open(port, path).getResponseCode();
  }
}
