package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.ShardStorage;
import io.spike.keeper.sealer.SealerAddress;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keepers with a sealer unseal the cluster after everything has restarted. */
@Tag("faults")
class AutoUnsealIT {

  private static final String SECRETS = "/v1/store/secrets";

  @TempDir
  Path data;

  @Test
  void clusterUnsealsAfterRotationAndSealerOutage() throws Exception {
    Path key = Files.write(data.resolve("key"), Base64.getEncoder().encode(Crypto.random(32)));
    Path hiddenKey = data.resolve("hidden-key");
    try (TestCluster cluster = TestCluster.asInProduction(data, 1, FeatureLevel.NEWEST)) {
      RawHttps pilot = cluster.client(0, TestCluster.SUPERUSER);
      String secret = "{\"path\":\"db\",\"values\":{\"v\":\"x\"}}";
      awaitStorage(cluster, ShardStorage.MEMORY_ONLY);
      assertThat(postUnlessLagging(pilot, secret).header("X-Spike-Reason")).isEqualTo("shards-not-exported");
      cluster.useSealers(index -> new SealerSettings(new SealerAddress.KeyFile(key), null, "keeper-" + index,
          data.resolve("shards-" + index)));
      restartKeepers(cluster);
      awaitStorage(cluster, ShardStorage.SAVED);
      assertThat(postUnlessLagging(pilot, secret).status()).isEqualTo(200);

      byte[] firstKey = Files.readAllBytes(key);
      Files.write(key, Base64.getEncoder().encode(Crypto.random(32)));
      assertThat(pilot.get("/v1/cluster").body()).contains("\"sealer-key-changed\"", "\"storage\":\"key-changed\"");
      Files.write(key, firstKey);
      assertThat(pilot.get("/v1/cluster").body()).doesNotContain("key-changed");

      Files.move(key, hiddenKey);
      assertThat(pilot.post("/v1/operator/rotate", "{\"key\":\"root\",\"dropOldRecovery\":true}").status())
          .isEqualTo(200);
      awaitStorage(cluster, ShardStorage.FAILED);
      assertThat(pilot.get("/v1/cluster").body()).contains("distributing new shards",
          "\"storage\":\"failed\",\"reason\":\"the key file " + key + " does not exist\"");
      Files.move(hiddenKey, key);
      TestCluster.await("the rotation completes", () -> state(cluster).rotation() == null);
      assertThat(state(cluster).rootEpoch()).isEqualTo(2);

      cluster.stop(0);
      Files.move(key, hiddenKey);
      restartKeepers(cluster);
      cluster.start(0);
      TestCluster.await("the node names the remedy", () -> cluster.node(0).state().notServingReason()
          .contains("repair the sealer of the Keepers that cannot decrypt their saved shard (keeper-1, keeper-2"));
      Files.move(hiddenKey, key);
      cluster.awaitServing();
      assertThat(pilot.post(SECRETS + "?action=get", "{\"path\":\"db\"}").body()).isEqualTo("{\"data\":{\"v\":\"x\"}}");
    }
  }

  private static Cluster state(TestCluster cluster) {
    return cluster.node(0).store().state().requireCluster();
  }

  private static void restartKeepers(TestCluster cluster) throws Exception {
    for (int index = 0; index < 3; index++) {
      cluster.restartKeeper(index);
    }
  }

  /** The first secret waits for the leader's published status, which can be older than its view of the Keepers. */
  private static RawHttps.Response postUnlessLagging(RawHttps client, String secret) {
    return await().atMost(TestCluster.TIMEOUT).until(() -> client.post(SECRETS, secret),
        response -> !"lagging".equals(response.header("X-Spike-Reason")));
  }

  private static void awaitStorage(TestCluster cluster, ShardStorage expected) {
    TestCluster.await("all Keepers report " + expected, () -> cluster.node(0).state().keepers().stream()
        .filter(keeper -> keeper.storage().state() == expected).count() == 3);
  }
}
