package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterProblem;
import io.spike.api.Routes;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.wire.Codecs;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of problems in the status and in the metric of a real node. */
@Tag("faults")
class ProblemListIT {

  private static List<ClusterProblem> problems(TestCluster cluster) throws Exception {
    return Objects.requireNonNull(Codecs.of(ClusterAnswer.class)
        .decode(cluster.client(0, TestCluster.SUPERUSER).get(Routes.CLUSTER).bytes()).problems());
  }

  private static List<String> codesInMetric(TestCluster cluster) throws IOException {
    URI metrics = URI.create("http://127.0.0.1:" + cluster.node(0).healthPort().orElseThrow() + "/metrics");
    try (InputStream in = metrics.toURL().openStream()) {
      return Pattern.compile("(?m)^spike_problem\\{accepted=\"false\",code=\"([a-z-]+)\",severity=\"[a-z]+\"} 1\\.0$")
          .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8)).results().map(match -> match.group(1))
          .toList();
    }
  }

  private static void awaitUnaccepted(TestCluster cluster, String... codes) {
    Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
      assertThat(problems(cluster)).filteredOn(problem -> !problem.accepted()).extracting(ClusterProblem::code)
          .containsExactly(codes);
      assertThat(codesInMetric(cluster)).containsExactlyInAnyOrder(codes);
    });
  }

  private static void post(RawHttps client, String target, String body) throws Exception {
    assertThat(client.post(target, body.replace('\'', '"')).status()).as(target).isEqualTo(200);
  }

  private static void exportShards(TestCluster cluster) throws Exception {
    post(cluster.client(0, "spiffe://spike.ist/spike/pilot/role/recover"), Routes.OPERATOR_RECOVER, "{}");
  }

  @Test
  void statusAndMetricListSameProblems(@TempDir Path data) throws Exception {
    // The disk of the test machine may be nearly full.
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_KEEPER_ZONES", "a,a,b",
        "SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "0",
        "SPIKE_ACCEPTED_PROBLEMS", "disk-low, no-redundancy,shards-not-exported"))) {
      awaitUnaccepted(cluster, "shards-not-exported", "no-backup", "sealed-after-restart", "zone-indispensable");
      exportShards(cluster);

      RawHttps admin = cluster.client(0, TestCluster.SUPERUSER);
      post(admin, "/v1/tenants", "{'name':'acme'}");
      post(admin, "/v1/store/secrets", "{'path':'tenants/acme/db','values':{'password':'x'}}");
      post(admin, RotationEndpoints.SET_ROTATION.target(),
          "{'path':'tenants/acme/db','rule':{'target':'db','keys':['password'],'userKey':'user','length':32}}");
      // No controller tests the credential, so the rule becomes overdue.
      cluster.advanceAllClocks(Duration.ofMinutes(20));
      post(admin, "/v1/store/secrets", "{'path':'other','values':{'password':'x'}}");
      awaitUnaccepted(cluster, "no-backup", "sealed-after-restart", "zone-indispensable", "rotation-failing");
      assertThat(problems(cluster).toString()).contains("failed or overdue rules: 1").doesNotContain("acme");
      assertThat(cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/acme").get(Routes.CLUSTER).status())
          .isEqualTo(401);

      post(admin, "/v1/tenants?action=seal", "{'name':'acme'}");
      cluster.advanceAllClocks(Duration.ofMinutes(20));
      awaitUnaccepted(cluster, "no-backup", "sealed-after-restart", "zone-indispensable", "tenants-not-checked");

      for (String code : List.of("quorum-lost", "no-backups")) {
        cluster.setVariable("SPIKE_ACCEPTED_PROBLEMS", code);
        assertThatThrownBy(() -> cluster.config(0))
            .hasStackTraceContaining("contains '" + code + "'; only these problems can be accepted: ");
      }
    }
  }

  @Test
  void clusterWithoutZonesIsNoAllClear(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3,
        Map.of("SPIKE_NEXUS_AUDIT_SIZE_LIMIT", "0", "SPIKE_ACCEPTED_PROBLEMS",
            "disk-low,no-backup,sealed-after-restart"))) {
      exportShards(cluster);
      awaitUnaccepted(cluster, "zones-not-checked");
    }
  }
}
