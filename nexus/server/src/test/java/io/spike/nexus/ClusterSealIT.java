package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SealState;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.proposal.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's seal applies to all nodes until an unseal is in the log. */
@Tag("faults")
class ClusterSealIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String SEAL = "/v1/operator/seal";
  private static final String UNSEAL = "/v1/operator/unseal";

  @TempDir
  Path data;

  @Test
  void sealedClusterSurvivesRestartAndKeepsReplicating()
      throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      int follower = cluster.follower();
      assertThat(pilot(cluster, follower).post(SECRETS, "{\"path\":\"db/creds\",\"values\":{\"v\":\"x\"}}").status())
          .isEqualTo(200);
      Response denied = cluster.client(follower, TestCluster.OUTSIDER).post(SEAL, "{}");
      assertThat(denied.status()).isEqualTo(401);
      assertThat(denied.body()).isEqualTo("{\"err\":\"access_unauthorized\"}");

      Response sealed = pilot(cluster, follower).post(SEAL, "{}");
      assertThat(sealed.status()).as(sealed.toString()).isEqualTo(200);
      assertThat(sealed.body()).isEqualTo("{}");
      awaitWiped(cluster);
      assertThat(pilot(cluster, follower).post(SEAL, "{}").status()).isEqualTo(200);
      for (int i = 0; i < 3; i++) {
        assertSealed(cluster, i);
      }
      String earlyOutsider = TestCluster.OUTSIDER + "/before-the-restart";
      assertThat(cluster.client(1, earlyOutsider).post(UNSEAL, "{}").status()).isEqualTo(401);

      for (int i = 0; i < 3; i++) {
        cluster.stop(i);
      }
      for (int i = 0; i < 3; i++) {
        cluster.start(i);
      }
      assertStillReplicates(cluster);
      awaitWiped(cluster);
      for (int i = 0; i < 3; i++) {
        assertSealed(cluster, i);
      }
      String outsider = TestCluster.OUTSIDER + "/sealed";
      for (String route : List.of(UNSEAL, "/v1/operator/recover", "/v1/operator/restore")) {
        assertThat(cluster.client(0, outsider).post(route, "{}").status()).as(route).isEqualTo(401);
      }
      awaitWiped(cluster);

      Response open = pilot(cluster, cluster.follower()).post(UNSEAL, "{}");
      assertThat(open.status()).as(open.toString()).isEqualTo(200);
      assertThat(open.body()).isEqualTo("{}");
      cluster.awaitServing();
      for (int i = 0; i < 3; i++) {
        assertThat(pilot(cluster, i).post(SECRETS + "?action=get", "{\"path\":\"db/creds\"}").body())
            .isEqualTo("{\"data\":{\"v\":\"x\"}}");
      }
      assertThat(pilot(cluster, 0).post(UNSEAL, "{}").status()).isEqualTo(200);
      String log = pilot(cluster, 0).post("/v1/audit/log", "{\"kind\":\"Unsealed\"}").body();
      assertThat(log).containsOnlyOnce("\"kind\":\"Unsealed\"").contains("from the Keepers", TestCluster.SUPERUSER);
      TestCluster.await("denials while sealed are recorded",
          () -> denials(cluster).split(outsider, -1).length == 4);
      TestCluster.await("denials from before the restart are recorded", () -> denials(cluster).contains(earlyOutsider));
      assertThat(denials(cluster)).containsOnlyOnce(earlyOutsider).containsOnlyOnce("operator recover")
          .containsOnlyOnce("operator restore");
    }
  }

  @Test
  void unsealWithoutKeeperShardsReturns503() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      assertThat(pilot(cluster, 0).post(SEAL, "{}").status()).isEqualTo(200);
      for (int i = 0; i < 3; i++) {
        cluster.restartKeeper(i);
      }
      Response refused = pilot(cluster, 0).post(UNSEAL, "{}");
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.header("X-Spike-Reason")).isEqualTo("sealed");
      assertThat(refused.header("X-Spike-Message")).contains("cannot reconstruct the root key from the Keepers");
      assertThat(cluster.node(0).state().sealState()).isEqualTo(SealState.SEALED_BY_OPERATOR);
    }
  }

  private static String denials(TestCluster cluster) {
    try {
      return pilot(cluster, 0).post("/v1/audit/log", "{\"kind\":\"AccessDenied\"}").body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RawHttps pilot(TestCluster cluster, int node) {
    return cluster.client(node, TestCluster.SUPERUSER);
  }

  private static void awaitWiped(TestCluster cluster) {
    TestCluster.await("all nodes are sealed", () -> {
      for (int i = 0; i < 3; i++) {
        if (cluster.node(i).state().sealState() != SealState.SEALED_BY_OPERATOR
            || cluster.node(i).store().sealManager().isUnsealed()) {
          return false;
        }
      }
      return true;
    });
  }

  /** A sealed node never responds with 404, whether or not the path exists. */
  private static void assertSealed(TestCluster cluster, int node) throws Exception {
    for (String path : List.of("db/creds", "nowhere", "tenants/nobody/x")) {
      Response response = pilot(cluster, node).post(SECRETS + "?action=get", "{\"path\":\"" + path + "\"}");
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.body()).isEqualTo("{\"err\":\"state_not_ready\"}");
      assertThat(response.header("X-Spike-Message")).startsWith("sealed by an operator");
    }
    assertThat(pilot(cluster, node).post("/v1/no/such/route", "{}").status()).isEqualTo(503);
    for (String path : List.of("secret/data/x", "secret/metadata/x", "secret/metadata?list=true", "kv/data/x")) {
      RawHttps.Response vaultResponse = pilot(cluster, node).text("GET", "/v1/" + path, "");
      assertThat(vaultResponse.status()).as("never 404 to clients of Vault: %s", path).isEqualTo(503);
      assertThat(vaultResponse.body()).startsWith("{\"errors\":[\"Vault is sealed");
    }
    assertThat(pilot(cluster, node).text("GET", "/v1/sys/health", "").status()).isEqualTo(503);
    assertThat(pilot(cluster, node).text("GET", "/v1/sys/seal-status", "").body()).contains("\"sealed\":true");
    assertThat(pilot(cluster, node).text("GET", "/secrets/db%2Fcreds", "").status()).as("never 404").isEqualTo(503);
    Response health = cluster.client(node, TestCluster.OUTSIDER).get("/health");
    assertThat(health.status()).isEqualTo(503);
    assertThat(health.body()).contains("\"sealed\":true,\"sealedByOperator\":true");
    assertThat(pilot(cluster, node).get("/v1/cluster").body()).contains("\"seal\":\"sealed-by-operator\"");
  }

  /** A control entry needs no key. */
  private static void assertStillReplicates(TestCluster cluster) throws Exception {
    NexusNode leader = cluster.node(cluster.leader());
    byte[] proposal = leader.store().controlProposals().recordNodeErasure("nexus-9", 1);
    Outcome outcome = Outcome.decode(leader.raft().submit(proposal, Instant.now().plus(TestCluster.TIMEOUT)).join());
    long sequence = switch (outcome) {
      case Outcome.Accepted accepted -> accepted.sequence();
      case Outcome.Refused refused -> throw new AssertionError("refused: " + refused);
    };
    TestCluster.await("all nodes hold the entry", () -> {
      for (int i = 0; i < 3; i++) {
        if (cluster.node(i).store().state().sequence() < sequence
            || !Arrays.equals(cluster.node(i).store().state().root(), cluster.node(0).store().state().root())) {
          return false;
        }
      }
      return true;
    });
  }
}
