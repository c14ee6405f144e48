package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.KeeperState;
import io.spike.api.RecoverAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.Routes;
import io.spike.api.wire.Codecs;
import io.spike.keeper.KeeperClient;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may export recovery shards, and restoring from them after all Keepers have lost their shards. */
@Tag("faults")
class RootKeyRecoveryIT {

  private static final String RECOVERER = "spiffe://spike.ist/spike/pilot/role/recover";
  private static final String RESTORER = "spiffe://spike.ist/spike/pilot/role/restore";
  private static final String SECRETS = "/v1/store/secrets";
  private static final String RECOVER = "/v1/operator/recover";
  private static final String RESTORE = "/v1/operator/restore";
  private static final String ENCRYPT = "/v1/cipher/encrypt";
  private static final String PLAINTEXT = "{\"plaintext\":\"eA==\"}";
  private static final Map<String, String> FIRST_WRITES = Map.of(
      SECRETS, "{\"path\":\"tenants/acme/db\",\"values\":{\"v\":\"x\"}}",
      "/v1/secret/data/db", "{\"data\":{\"v\":\"x\"}}",
      "/v1/transit/keys/orders", "{}",
      "/v1/transit/encrypt/created-on-use", PLAINTEXT,
      ENCRYPT, PLAINTEXT);

  @TempDir
  Path data;

  @Test
  void newClusterRefusesSecretsAndKeysUntilExport() throws Exception {
    try (TestCluster cluster = TestCluster.asInProduction(data, 3, FeatureLevel.NEWEST)) {
      RawHttps admin = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
      assertThat(admin.post("/v1/tenants", "{\"name\":\"acme\"}").status()).isEqualTo(200);
      for (Map.Entry<String, String> write : FIRST_WRITES.entrySet()) {
        // The first responses can come before the leader has checked the Keepers.
        Response refused = Awaitility.await().pollDelay(Duration.ZERO).atMost(TestCluster.TIMEOUT).until(
            () -> admin.post(write.getKey(), write.getValue()),
            response -> !(response.body() + response.header("X-Spike-Message")).contains("not checked the Keepers"));
        assertThat(refused.status()).as(write.getKey()).isEqualTo(503);
        assertThat(refused.body() + refused.header("X-Spike-Message")).contains("'spike operator shards export'");
      }

      recover(cluster, cluster.leader());

      for (Map.Entry<String, String> write : FIRST_WRITES.entrySet()) {
        assertThat(admin.post(write.getKey(), write.getValue()).status()).as(write.getKey()).isBetween(200, 204);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/transit/keys/orders", Routes.CIPHER_KEY_IMPORT})
  void clusterWithOnlyKeysKeepsServingAfterRestart(String route) throws Exception {
    try (TestCluster cluster = TestCluster.asInProduction(data, 1, FeatureLevel.NEWEST)) {
      // As if the Keepers had a sealer, which then fails.
      cluster.node(0).liftFirstSecretGuard();
      String body = FIRST_WRITES.getOrDefault(route, "{\"tenant\":\"acme\",\"key\":\"" + "B".repeat(42) + "A=\"}");
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post(route, body).status()).isBetween(200, 204);

      cluster.stop(0);
      cluster.restart(0);
      cluster.awaitServing();

      assertThat(cluster.client(0, TestCluster.SUPERUSER).post(ENCRYPT, PLAINTEXT).status()).isEqualTo(200);
    }
  }

  @Test
  void upgradedClusterEncryptsWithoutExport() throws Exception {
    try (TestCluster cluster = TestCluster.asInProduction(data, 1, FeatureLevel.RECOVERABLE_ROOT_KEY - 1)) {
      cluster.upgrade(0, false);
      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);

      assertThat(cluster.client(0, TestCluster.SUPERUSER).post(ENCRYPT, PLAINTEXT).status())
          .isEqualTo(200);
    }
  }

  @Test
  void thresholdOfRecoveryShardsRestoresRootKeyAfterTotalOutage() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      assertThat(cluster.client(0, TestCluster.SUPERUSER)
          .post(SECRETS, "{\"path\":\"db/creds\",\"values\":{\"v\":\"x\"}}").status()).isEqualTo(200);
      List<byte[]> shards = recover(cluster, cluster.follower());
      Response live = restore(cluster, 0, 1, shards.get(0));
      assertThat(live.status()).isEqualTo(400);
      assertThat(live.body())
          .isEqualTo("{\"collected\":0,\"remaining\":0,\"restored\":false,\"err\":\"api_bad_request\"}");
      assertThat(live.header("X-Spike-Message")).contains("nothing to restore");

      loseAllKeys(cluster);
      int entryNode = cluster.follower();
      TestCluster.await("the node names the remedy", () -> cluster.node(entryNode).state().notServingReason()
          .equals("0 of 3 Keepers hold a shard and 2 are needed; unless another node is still unsealed,"
              + " run 'spike operator shards submit' with the recovery shards"));
      assertWrongShardsAreNamed(cluster, entryNode, shards);
      int old = cluster.leader();
      assertThat(restore(cluster, old, 1, shards.get(0)).body())
          .isEqualTo("{\"collected\":1,\"remaining\":1,\"restored\":false}");
      assertThat(restore(cluster, entryNode, 1, shards.get(0)).body()).isEqualTo(
          "{\"collected\":1,\"remaining\":1,\"restored\":false,\"note\":\"shard 1 was already submitted\"}");
      assertThat(cluster.client(entryNode, TestCluster.SUPERUSER).get("/v1/cluster").body())
          .contains("restoring: 1 recovery shards submitted, 1 more needed");

      cluster.stop(old);
      int untouched = IntStream.range(0, 3).filter(node -> node != old && node != entryNode).findFirst().orElseThrow();
      assertThat(restore(cluster, untouched, 3, shards.get(2)).body()).as("no shard came through this node before")
          .startsWith("{\"collected\":1,\"remaining\":1,\"restored\":false,\"note\":\"the leader changed, so");
      cluster.restart(old);
      assertThat(restore(cluster, old, 2, shards.get(1)).body())
          .isEqualTo("{\"collected\":2,\"remaining\":0,\"restored\":true}");

      cluster.awaitServing();
      assertThat(cluster.client(entryNode, TestCluster.SUPERUSER)
          .post(SECRETS + "?action=get", "{\"path\":\"db/creds\"}").body()).isEqualTo("{\"data\":{\"v\":\"x\"}}");
      TestCluster.await("all Keepers hold their shard again", () -> cluster.node(cluster.leader()).state().status()
          .keeperStates().equals(List.of(KeeperState.HOLDS_SHARD, KeeperState.HOLDS_SHARD, KeeperState.HOLDS_SHARD)));
      String submitters = "\"reason\":\"shard 2 by " + RESTORER + "/2, shard 3 by " + RESTORER + "/3\"";
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/audit/log", "{\"kind\":\"Unsealed\"}").body())
          .containsOnlyOnce("\"kind\":\"Unsealed\"").contains("from recovery shards", submitters);
      cluster.node(cluster.leader()).raft().transferLeadership(null, TestCluster.TIMEOUT).join();
      assertThat(restore(cluster, old, 2, shards.get(1)).body()).as("the last shard is retried on a new leader")
          .isEqualTo("{\"collected\":2,\"remaining\":0,\"restored\":true}");
      assertThat(recover(cluster, old)).usingRecursiveComparison().isEqualTo(shards);
    }
  }

  @Test
  void recoveryShardsUnsealClusterWhileKeepersAreDown() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      List<byte[]> shards = recover(cluster, 0);
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/operator/seal", "{}").status()).isEqualTo(200);
      assertThat(cluster.client(0, RECOVERER).post(RECOVER, "{}").status()).isEqualTo(503);
      assertThat(restore(cluster, 0, 2, shards.get(1)).status()).isEqualTo(200);
      for (String action : List.of("unseal", "seal")) {
        assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/operator/" + action, "{}").status())
            .isEqualTo(200);
      }
      for (int i = 0; i < 3; i++) {
        cluster.stopKeeper(i);
      }
      assertThat(restore(cluster, 0, 3, shards.get(2)).body()).as("a shard given before the unseal does not count")
          .isEqualTo("{\"collected\":1,\"remaining\":1,\"restored\":false}");
      Response last = restore(cluster, 0, 1, shards.get(0));
      assertThat(last.body()).contains("\"restored\":true", "\"needsKeepers\":true");
      cluster.awaitServing();
      assertThat(restore(cluster, 0, 2, shards.get(1)).body())
          .as("later calls report success and do nothing").isEqualTo(last.body());
      TestCluster.await("every shard submission is in the log", () -> cluster.node(0).journalBacklog()
          .bytes() == 0);
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/audit/log", "{\"kind\":\"AccessRecorded\"}").body()
          .split("\"operation\":\"operator restore\"", -1)).hasSize(1 + 4);
    }
  }

  @Test
  void shardExportAndSubmissionRejectWrongRolesAndBadRequests() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_SHAMIR_MAX_SHARE_COUNT", "5"))) {
      for (String id : List.of(TestCluster.SUPERUSER, TestCluster.OUTSIDER, RESTORER)) {
        assertResponse(cluster.client(0, id).post(RECOVER, "{}"), 401,
            "{\"shards\":null,\"err\":\"access_unauthorized\"}");
      }
      String failed = "{\"collected\":0,\"remaining\":0,\"restored\":false,\"err\":\"";
      for (String id : List.of(TestCluster.SUPERUSER, TestCluster.OUTSIDER, RECOVERER)) {
        assertResponse(cluster.client(0, id).post(RESTORE, "{}"), 401, failed + "access_unauthorized\"}");
      }
      assertResponse(cluster.client(0, RECOVERER).post(RECOVER, ""), 400,
          "{\"shards\":null,\"err\":\"api_bad_request\"}");
      for (String body : List.of("", "{}", "{\"id\":1}", "{\"id\":1,\"shard\":[0]}", "{\"id\":0,\"shard\":[1]}",
          "{\"id\":6,\"shard\":[1]}", "{\"id\":\"1\",\"shard\":[1]}", "{\"id\":1,\"shard\":[256]}")) {
        assertResponse(cluster.client(0, RESTORER).post(RESTORE, body), 400, failed + "api_bad_request\"}");
      }
      assertThat(restore(cluster, 0, 6, new byte[]{1}).header("X-Spike-Message")).isEqualTo("id must be from 1 to 5");
    }
  }

  @Test
  void wrongKeeperShardIsRepairedAndReported() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1);
        KeeperClient keepers = new KeeperClient(cluster.identity("spiffe://spike.ist/spike/nexus/1"), cluster.roles,
            cluster.keeperUrls());
        SecretBytes other = SecretBytes
            .copyAndWipe(new byte[]{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17,
                18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31})) {
      keepers.contribute(2, other, false);
      TestCluster.await("the status names the Keeper", () -> status(cluster).contains(
          "Keeper 2 at " + keepers.address(2) + " returned a wrong shard once"));
      TestCluster.await("the shard is repaired", () -> !status(cluster).contains("wrong-shard"));
      assertThat(status(cluster)).contains("\"name\":\"keeper-2\"").doesNotContain("wrong-shard");
      URI metrics = URI.create("http://127.0.0.1:" + cluster.node(0).healthPort().orElseThrow() + "/metrics");
      try (InputStream in = metrics.toURL().openStream()) {
        assertThat(new String(in.readAllBytes(), UTF_8).lines().filter(line -> line.contains("wrong_shards_total{")))
            .hasSize(3).filteredOn(line -> line.endsWith(" 1.0")).singleElement().asString().contains("keeper=\"2\"");
      }
    }
  }

  private static String status(TestCluster cluster) {
    try {
      return cluster.client(0, TestCluster.SUPERUSER).get("/v1/cluster").body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertResponse(Response response, int status, String body) {
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.body()).isEqualTo(body);
  }

  private static List<byte[]> recover(TestCluster cluster, int node) throws Exception {
    Response response = cluster.client(node, RECOVERER).post(RECOVER, "{}");
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body()).matches("\\{\"shards\":\\{\"1\":\\[(\\d+,){31}\\d+],\"2\":\\[(\\d+,){31}\\d+],"
        + "\"3\":\\[(\\d+,){31}\\d+]}}");
    assertThat(cluster.client(node, TestCluster.SUPERUSER).post("/v1/audit/log", "{\"kind\":\"RecoveryShardsGiven\"}")
        .body()).contains("root epoch 1", RECOVERER);
    RecoverAnswer recovered = Codecs.of(RecoverAnswer.class).decode(response.body().getBytes(UTF_8));
    return List.copyOf(Objects.requireNonNull(recovered.shards()).values());
  }

  /** Submits each shard under a different identity. */
  private static Response restore(TestCluster cluster, int node, int id, byte[] shard) throws IOException {
    return cluster.client(node, RESTORER + "/" + id).post(RESTORE,
        new String(Codecs.of(RestoreRequest.class).encode(new RestoreRequest(id, shard, "")), UTF_8));
  }

  private static void loseAllKeys(TestCluster cluster) throws IOException {
    for (int i = 0; i < 3; i++) {
      cluster.stop(i);
    }
    for (int i = 0; i < 3; i++) {
      cluster.restartKeeper(i);
    }
    for (int i = 0; i < 3; i++) {
      cluster.start(i);
    }
    cluster.leader();
    Response sealed = cluster.client(0, TestCluster.SUPERUSER).post(SECRETS + "?action=get", "{\"path\":\"db/creds\"}");
    assertThat(sealed.status()).isEqualTo(503);
  }

  private static void assertWrongShardsAreNamed(TestCluster cluster, int node, List<byte[]> shards)
      throws IOException {
    byte[] mistyped = shards.get(1).clone();
    mistyped[31] ^= 1;
    Response wrong = restore(cluster, node, 2, mistyped);
    assertThat(wrong.status()).as(wrong.toString()).isEqualTo(400);
    assertThat(wrong.header("X-Spike-Message"))
        .startsWith("shard 2 is not valid for root epoch 1: it is mistyped");
    Response mixedUp = restore(cluster, node, 1, shards.get(1));
    assertThat(mixedUp.status()).isEqualTo(400);
    assertThat(mixedUp.header("X-Spike-Message")).isEqualTo("shard 2 was submitted with the wrong index 1");
  }
}
