package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log moves to the next feature level only when every member supports it. */
@Tag("faults")
class FeatureLevelTaskIT {

  @TempDir
  private Path directory = Path.of("");

  @Test
  void featureLevelRisesOnlyWhenAllMembersSupportIt() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(directory, 3)) {
      int stopped = cluster.follower();
      cluster.stop(stopped);
      cluster.bootstrap(false).run();
      cluster.awaitServing();
      assertThat(level(cluster, cluster.leader())).isEqualTo(FeatureLevel.FIRST);
      RawHttps.Response early = cluster.client(cluster.leader(), TestCluster.SUPERUSER).post("/v1/acl/policy",
          "{\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://a/b$\",\"pathPattern\":\"^a$\",\"permissions\":[\"put\"]}");
      assertThat(early.status()).isEqualTo(503);
      assertThat(early.header("X-Spike-Message")).contains("requires level " + FeatureLevel.PUT_PERMISSION);
      RawHttps.Response re2 = cluster.client(cluster.leader(), TestCluster.SUPERUSER).post("/v1/acl/policy",
          "{\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://a/(b|c)$\",\"pathPattern\":\"^a$\",\"permissions\":[\"read\"]}");
      assertThat(re2.header("X-Spike-Message")).contains("requires level " + FeatureLevel.RE2_ID_PATTERNS);
      RawHttps.Response typed = cluster.client(cluster.leader(), TestCluster.SUPERUSER).post("/v1/secrets/typed/write",
          "{\"path\":\"a\",\"attributes\":{\"type\":\"workload\",\"spiffeId\":\"spiffe://a/b\"}}");
      assertThat(typed.header("X-Spike-Message")).contains("requires level " + FeatureLevel.SECRET_ATTRIBUTES);
      RawHttps.Response rule = cluster.client(cluster.leader(), TestCluster.SUPERUSER).post("/v1/secrets/rotation",
          "{\"path\":\"a\",\"rule\":{\"keys\":[\"k\"],\"userKey\":\"user\",\"length\":32,\"everySeconds\":86400,\"maxWaitSeconds\":60}}");
      assertThat(rule.header("X-Spike-Message")).contains("requires level " + FeatureLevel.ROTATION_RULES);

      cluster.start(stopped);
      TestCluster.await("all nodes are at the newest level", () -> level(cluster, 0) == FeatureLevel.NEWEST
          && level(cluster, 1) == FeatureLevel.NEWEST && level(cluster, 2) == FeatureLevel.NEWEST);
    }
  }

  private static int level(TestCluster cluster, int node) {
    Cluster state = cluster.node(node).store().state().cluster();
    return state == null ? 0 : state.featureLevel();
  }
}
