package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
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
      RawHttps admin = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
      // Each request waits for its level until the deadline, so they are sent together.
      CompletableFuture.allOf(
          assertRequiresLevel(FeatureLevel.PUT_PERMISSION, admin, "/v1/acl/policy",
              "{\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://a/b$\",\"pathPattern\":\"^a$\",\"permissions\":[\"put\"]}"),
          assertRequiresLevel(FeatureLevel.RE2_ID_PATTERNS, admin, "/v1/acl/policy",
              "{\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://a/(b|c)$\",\"pathPattern\":\"^a$\",\"permissions\":[\"read\"]}"),
          assertRequiresLevel(FeatureLevel.SECRET_ATTRIBUTES, admin, "/v1/secrets/typed/write",
              "{\"path\":\"a\",\"attributes\":{\"type\":\"workload\",\"spiffeId\":\"spiffe://a/b\"}}"),
          assertRequiresLevel(FeatureLevel.ROTATION_RULES, admin, "/v1/secrets/rotation",
              "{\"path\":\"a\",\"rule\":{\"keys\":[\"k\"],\"userKey\":\"user\",\"length\":32,\"everySeconds\":86400,\"maxWaitSeconds\":60}}"))
          .join();

      cluster.start(stopped);
      TestCluster.await("all nodes are at the newest level", () -> level(cluster, 0) == FeatureLevel.NEWEST
          && level(cluster, 1) == FeatureLevel.NEWEST && level(cluster, 2) == FeatureLevel.NEWEST);
    }
  }

  private static int level(TestCluster cluster, int node) {
    Cluster state = cluster.node(node).store().state().cluster();
    return state == null ? 0 : state.featureLevel();
  }

  private static CompletableFuture<Void> assertRequiresLevel(int level, RawHttps client, String target, String body) {
    return CompletableFuture.runAsync(() -> {
      RawHttps.Response response = assertDoesNotThrow(() -> client.post(target, body));
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.header("X-Spike-Message")).contains("requires level " + level);
    }, Thread::startVirtualThread);
  }
}
