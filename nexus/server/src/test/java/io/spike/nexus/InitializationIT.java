package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.VerifyRequest;
import io.spike.api.wire.Codecs;
import io.spike.keeper.Bootstrap;
import io.spike.keeper.BootstrapException;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShareSet;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Subject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster gets exactly one root key, however many bootstraps run. Uses one node and real Keepers. */
@Tag("faults")
class InitializationIT {

  private static final byte[] TEXT = "proof".getBytes(StandardCharsets.US_ASCII);
  private static final SecureRandom RANDOM = new SecureRandom();

  @TempDir
  Path data;

  private static Response verify(TestCluster cluster, SecretBytes key) throws Exception {
    byte[] encrypted = Crypto.encrypt(key, new byte[0], TEXT);
    byte[] body = Codecs.of(VerifyRequest.class)
        .encode(new VerifyRequest(Arrays.copyOf(encrypted, 12), Arrays.copyOfRange(encrypted, 12, encrypted.length)));
    return cluster.client(0, TestCluster.BOOTSTRAP).post("/v1/bootstrap/verify",
        new String(body, StandardCharsets.US_ASCII));
  }

  private static void contribute(TestCluster cluster, SecretBytes key, int... keepers) throws Exception {
    try (KeeperClient client = new KeeperClient(cluster.identity(TestCluster.BOOTSTRAP), cluster.roles,
        cluster.keeperUrls()); ShareSet shareSet = Shamir.newShareSet(key, 2, 3, RANDOM)) {
      for (Shard shard : shareSet.shards(key)) {
        if (Arrays.stream(keepers).anyMatch(index -> index == shard.index())) {
          client.contribute(shard.index(), shard.value(), true);
        }
        shard.close();
      }
    }
  }

  private static long initializations(TestCluster cluster) {
    var store = cluster.node(0).store();
    long count = 0;
    for (long at = 1; at <= store.state().sequence(); at++) {
      if (store.log().entry(at).orElseThrow().event() instanceof ClusterEvent.Initialized) {
        count++;
      }
    }
    return count;
  }

  @Test
  void uninitializedNodeReturns503() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 1)) {
      cluster.leader();
      RawHttps client = cluster.client(0, TestCluster.OUTSIDER);

      for (String path : new String[]{"/v1/store/secrets", "/v1/nowhere"}) {
        Response response = client.post(path, "");
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).isEqualTo("{\"err\":\"state_not_ready\"}");
        assertThat(response.header("X-Spike-Reason")).isEqualTo("uninitialized");
      }
      assertThat(client.get("/v1/store/secrets").status()).isEqualTo(400);
      assertThat(client.get("/health").status()).isEqualTo(501);
      Response nodes = cluster.client(0, TestCluster.SUPERUSER).get("/v1/cluster");
      assertThat(nodes.status()).isEqualTo(200);
      assertThat(nodes.body()).contains("\"initialized\":false").contains("\"seal\":\"uninitialized\"");
    }
  }

  @Test
  void secondBootstrapChangesNothing() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      List<EntryKind> entries = entriesOfCallers(cluster);

      assertThat(cluster.bootstrap(false).run()).isEqualTo(Bootstrap.Outcome.ALREADY_INITIALIZED);
      assertThat(cluster.bootstrap(true).run()).isEqualTo(Bootstrap.Outcome.ALREADY_INITIALIZED);
      assertThat(entriesOfCallers(cluster)).isEqualTo(entries);
    }
  }

  /** Excludes the entries that nodes write on their own: log maintenance and access records. */
  private static List<EntryKind> entriesOfCallers(TestCluster cluster) {
    EventStore store = cluster.node(0).store();
    return LongStream.rangeClosed(1, store.state().sequence())
        .mapToObj(at -> store.log().entry(at).orElseThrow().header().kind())
        .filter(kind -> kind.subject() != Subject.LOG && kind.subject() != Subject.AUDIT)
        .toList();
  }

  @Test
  void partialBootstrapRequiresForce() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 1); SecretBytes lost = Shamir.newKey(RANDOM)) {
      cluster.leader();
      contribute(cluster, lost, 1);

      assertThatThrownBy(() -> cluster.bootstrap(false).run()).isInstanceOf(BootstrapException.class)
          .hasMessageContaining("Keeper 1").hasMessageContaining("--force");
      assertThat(cluster.node(0).store().state().cluster()).isNull();

      assertThat(cluster.bootstrap(true).run()).isEqualTo(Bootstrap.Outcome.INITIALIZED);
      assertThat(initializations(cluster)).isEqualTo(1);
    }
  }

  @Test
  void interleavedBootstrapsInitializeWithKeyThatReachesShardThreshold() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 1);
        SecretBytes loser = Shamir.newKey(RANDOM);
        SecretBytes winner = Shamir.newKey(RANDOM)) {
      cluster.leader();
      contribute(cluster, loser, 1, 2);
      contribute(cluster, winner, 2, 3);

      Response early = verify(cluster, loser);
      assertThat(early.status()).isEqualTo(503);
      assertThat(early.body()).isEqualTo("{\"err\":\"state_not_ready\"}");

      Response won = verify(cluster, winner);
      assertThat(won.body())
          .isEqualTo("{\"hash\":\"" + HexFormat.of().formatHex(Crypto.sha256(TEXT)) + "\"}");
      assertThat(won.status()).isEqualTo(200);

      Response late = verify(cluster, loser);
      assertThat(late.status()).isEqualTo(500);
      assertThat(late.body()).isEqualTo("{\"hash\":\"\",\"err\":\"api_internal_error\"}");
      assertThat(initializations(cluster)).isEqualTo(1);
    }
  }

  @Test
  void bootstrapVerificationReturns503UntilAllKeepersHoldShards() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 1); SecretBytes key = Shamir.newKey(RANDOM)) {
      cluster.leader();
      contribute(cluster, key, 1, 2, 3);
      cluster.stopKeeper(2);

      Response early = verify(cluster, key);
      assertThat(early.status()).isEqualTo(503);
      assertThat(early.header("X-Spike-Reason")).isEqualTo("uninitialized");
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/store/secrets", "{\"path\":\"a\"}").status())
          .isEqualTo(503);

      cluster.restartKeeper(2);
      TestCluster.await("the Keeper has its shard", () -> cluster.node(0).state().isServing());
      assertThat(verify(cluster, key).status()).isEqualTo(200);
    }
  }

  @Test
  void initializationResumesAfterRestart() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 1); SecretBytes key = Shamir.newKey(RANDOM)) {
      cluster.leader();
      contribute(cluster, key, 1, 2, 3);
      cluster.stopKeeper(2);
      assertThat(verify(cluster, key).status()).isEqualTo(503);

      cluster.stop(0);
      cluster.start(0);
      cluster.restartKeeper(2);
      cluster.awaitServing();
      assertThat(verify(cluster, key).status()).isEqualTo(200);
      assertThat(initializations(cluster)).isEqualTo(1);
    }
  }

  @Test
  void bootstrapVerificationRejectsMalformedFields() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 1)) {
      cluster.leader();
      Response response = cluster.client(0, TestCluster.BOOTSTRAP).post("/v1/bootstrap/verify",
          "{\"nonce\":\"AAAA\",\"ciphertext\":\"AAAA\"}");
      assertThat(response.status()).isEqualTo(400);
      assertThat(response.body()).isEqualTo("{\"hash\":\"\",\"err\":\"api_bad_request\"}");
    }
  }
}
