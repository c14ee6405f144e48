package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditBundle;
import io.spike.api.ConsistencyProof;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.Cluster;
import io.spike.store.merkle.Proofs;
import io.spike.store.merkle.TreeHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Signed heads of the log, and proofs of its entries, over HTTP. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class AuditProofRoutesIT {

  private static final String CHECKPOINT = "/v1/audit/checkpoint";
  private static final String KEY = "/v1/audit/key";
  private static final String PROVE = "/v1/audit/prove";
  private static final String CONSISTENCY = "/v1/audit/consistency";
  private static final String AUDITOR = "spiffe://spike.ist/spike/pilot/role/auditor";
  private static final String TENANT_AUDITOR = "spiffe://spike.ist/spike/pilot/scope/tenants/proof/role/auditor";

  private static long put(TestCluster cluster, String path) throws Exception {
    Response response = cluster.client(cluster.follower(), TestCluster.SUPERUSER).post("/v1/store/secrets",
        "{\"path\":\"" + path + "\",\"values\":{\"user\":\"canary-value\"}}");
    assertThat(response.status()).isEqualTo(200);
    return Long.parseLong(response.header("X-Spike-Position").substring(2));
  }

  private static Cluster cluster(EventStore store) {
    return Objects.requireNonNull(store.state().cluster());
  }

  @Test
  void everyNodeServesSignedCheckpointsToAnyIdentity(TestCluster cluster) throws Exception {
    long sequence = put(cluster, "proof/a");
    for (int node : new int[]{cluster.leader(), cluster.follower()}) {
      EventStore store = cluster.node(node).store();
      TestCluster.await("the checkpoint arrives", () -> store.log().checkpointState().treeSize() >= sequence);
      Response response = cluster.client(node, TestCluster.OUTSIDER).get(CHECKPOINT);

      assertThat(response.status()).isEqualTo(200);
      assertThat(response.header("Content-Type")).isEqualTo("text/plain; charset=utf-8");
      SignedCheckpoint signed = SignedCheckpoint.parse(response.body()).orElseThrow();
      assertThat(signed.checkpoint().size()).isGreaterThanOrEqualTo(sequence);
      assertThat(signed.isSignedBy(cluster(store).logPublicKey())).isTrue();
      assertThat(signed.checkpoint().root()).isEqualTo(store.log().tree().root(signed.checkpoint().size()));
      assertThat(cluster.client(node, TestCluster.OUTSIDER).get(KEY).body())
          .matches(signed.checkpoint().origin() + "\\+[0-9a-f]{8}\\+[A-Za-z0-9+/]{44}\n");
    }
  }

  @Test
  void signedCheckpointsAreWrittenAtMostOncePerSecond(TestCluster cluster) throws Exception {
    EventStore store = cluster.node(cluster.leader()).store();
    for (int i = 0; i < 5; i++) {
      long sequence = put(cluster, "proof/rate");
      TestCluster.await("the log is signed", () -> store.log().checkpointState().treeSize() >= sequence);
    }
    List<Long> times = new ArrayList<>();
    for (long at = 1; at <= store.state().sequence(); at++) {
      if (store.log().entry(at).orElseThrow().event() instanceof LogEvent.Checkpointed) {
        times.add(store.log().entry(at).orElseThrow().header().logTime());
      }
    }
    assertThat(times).hasSizeGreaterThanOrEqualTo(5);
    for (int i = 1; i < times.size(); i++) {
      assertThat(times.get(i) - times.get(i - 1)).isGreaterThanOrEqualTo(1_000_000_000L);
    }
  }

  @Test
  void inclusionProofRevealsActorAndPathButNoSecretValue(TestCluster cluster) throws Exception {
    long sequence = put(cluster, "tenants/proof/db/creds");
    EventStore store = cluster.node(cluster.leader()).store();
    Response response = cluster.client(cluster.follower(), TestCluster.SUPERUSER).post(PROVE,
        "{\"sequence\":" + sequence + "}");

    assertThat(response.status()).isEqualTo(200);
    assertThat(response.header("Content-Type")).isEqualTo("application/json");
    AuditBundle bundle = Codecs.of(AuditBundle.class).decode(response.body().getBytes(UTF_8));
    SignedCheckpoint signed = SignedCheckpoint.parse(bundle.checkpoint()).orElseThrow();
    assertThat(bundle.entry()).isEqualTo(store.log().entryBytes(sequence).orElseThrow());
    assertThat(Proofs.verifyInclusion(signed.checkpoint().root(), signed.checkpoint().size(), sequence - 1,
        TreeHash.leaf(bundle.entry()), bundle.inclusion())).isTrue();
    assertThat(bundle.record().actor()).isEqualTo(TestCluster.SUPERUSER);
    assertThat(bundle.record().path()).isEqualTo("db/creds");
    assertThat(bundle.record().kind()).isEqualTo("SecretWritten");
    assertThat(bundle.record().version()).isEqualTo(1);
    assertThat(bundle.record().tenant()).isPositive();
    assertThat(bundle.parts()).hasSize(1);
    assertThat(new String(bundle.parts().getFirst().content(), UTF_8)).contains("db/creds")
        .doesNotContain("canary-value");
  }

  @Test
  void tenantAuditorGetsRangeProofsOnlyForOwnTenant(TestCluster cluster) throws Exception {
    long own = put(cluster, "tenants/proof/span");
    long foreign = put(cluster, "tenants/otherproof/span");
    RawHttps auditor = cluster.client(cluster.follower(), TENANT_AUDITOR);
    String request = "{\"first\":%d,\"last\":%d,\"support\":true}";

    assertThat(auditor.post("/v1/audit/span", request.formatted(own, own)).status()).isEqualTo(200);
    assertThat(auditor.post("/v1/audit/span", request.formatted(own, foreign)).status()).isEqualTo(401);
    assertThat(auditor.post("/v1/audit/span", request.formatted(foreign, foreign)).status()).isEqualTo(401);
    assertThat(cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/proof/db")
        .post("/v1/audit/span", request.formatted(own, own)).status()).isEqualTo(401);
  }

  @Test
  void proofsOfSealedTenantRevealNoNames(TestCluster cluster) throws Exception {
    long sequence = put(cluster, "tenants/closedproof/db");
    RawHttps superuser = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    String tenant = "{\"name\":\"closedproof\"}";
    assertThat(superuser.post("/v1/tenants?action=suspend", tenant).status()).isEqualTo(200);
    assertThat(superuser.post("/v1/tenants?action=seal", tenant).status()).isEqualTo(200);

    String span = "{\"first\":" + sequence + ",\"last\":" + sequence + "}";
    Response refused = superuser.post("/v1/audit/span", span);
    assertThat(refused.status()).isEqualTo(423);
    assertThat(refused.body()).contains("tenant_sealed");
    assertThat(refused.header("X-Spike-Message")).isEqualTo("entry " + sequence
        + " belongs to tenant closedproof, which is sealed; unseal the tenant to create this proof");
    Response one = superuser.post(PROVE, "{\"sequence\":" + sequence + "}");
    assertThat(one.status()).isEqualTo(200);
    assertThat(Codecs.of(AuditBundle.class).decode(one.body().getBytes(UTF_8)).parts()).isEmpty();
    String pilot = "spiffe://spike.ist/spike/pilot/scope/tenants/closedproof";
    assertThat(cluster.client(0, pilot).post("/v1/audit/query", "{}").body()).contains("tenant_sealed");
    RawHttps scopePilot = cluster.client(0, pilot + "/part");
    for (String route : List.of("/v1/audit/log", PROVE)) {
      assertThat(scopePilot.post(route, "{\"sequence\":" + sequence + "}").body()).as(route).contains("tenant_sealed");
    }

    assertThat(superuser.post("/v1/tenants?action=unseal", tenant).status()).isEqualTo(200);
    assertThat(superuser.post("/v1/audit/span", span).status()).isEqualTo(200);
  }

  @Test
  void consistencyProofExtendsOlderCheckpoint(TestCluster cluster) throws Exception {
    EventStore store = cluster.node(cluster.follower()).store();
    long kept = put(cluster, "proof/kept");
    TestCluster.await("the log is signed", () -> store.log().checkpointState().treeSize() >= kept);
    Response head = cluster.client(cluster.leader(), TestCluster.OUTSIDER).get(CHECKPOINT);
    Checkpoint older = SignedCheckpoint.parse(head.body()).orElseThrow().checkpoint();
    long later = put(cluster, "proof/later");
    TestCluster.await("the log is signed again", () -> store.log().checkpointState().treeSize() >= later);

    for (String auditor : List.of(AUDITOR, TENANT_AUDITOR)) {
      Response response = cluster.client(cluster.follower(), auditor).post(CONSISTENCY,
          "{\"size\":" + older.size() + "}");
      assertThat(response.status()).isEqualTo(200);
      ConsistencyProof proof = Codecs.of(ConsistencyProof.class).decode(response.body().getBytes(UTF_8));
      SignedCheckpoint newest = SignedCheckpoint.parse(proof.checkpoint()).orElseThrow();
      assertThat(newest.isSignedBy(cluster(store).logPublicKey())).isTrue();
      assertThat(newest.checkpoint().size()).isGreaterThanOrEqualTo(later);
      assertThat(
          Proofs.verifyConsistency(older.root(), older.size(), newest.checkpoint().root(), newest.checkpoint().size(),
              proof.consistency()))
          .isTrue();
    }
  }

  @Test
  void consistencyRequestBeyondLogEndReturnsLatestCheckpointWithoutProof(TestCluster cluster) throws Exception {
    long sequence = put(cluster, "proof/cut");
    EventStore store = cluster.node(cluster.follower()).store();
    TestCluster.await("the log is signed", () -> store.log().checkpointState().treeSize() >= sequence);
    RawHttps superuser = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    ConsistencyProof proof = Codecs.of(ConsistencyProof.class)
        .decode(superuser.post(CONSISTENCY, "{\"size\":123456789}").body().getBytes(UTF_8));
    assertThat(SignedCheckpoint.parse(proof.checkpoint()).orElseThrow().checkpoint().size()).isLessThan(123456789);
    assertThat(proof.consistency()).isEmpty();

    Response none = superuser.post(CONSISTENCY, "{}");
    assertThat(none.status()).isEqualTo(400);
    assertThat(none.header("X-Spike-Message")).isEqualTo("size must be 1 or greater");
    assertThat(cluster.client(cluster.follower(), TestCluster.OUTSIDER).post(CONSISTENCY, "{\"size\":1}").status())
        .isEqualTo(401);
  }

  @Test
  void inclusionProofRequestRejectsUnknownOrMissingSequenceNumber(TestCluster cluster) throws Exception {
    RawHttps superuser = cluster.client(cluster.follower(), TestCluster.SUPERUSER);

    Response unknown = superuser.post(PROVE, "{\"sequence\":123456789}");
    assertThat(unknown.status()).isEqualTo(404);
    assertThat(unknown.body()).isEqualTo("{\"err\":\"api_not_found\"}");
    Response none = superuser.post(PROVE, "{}");
    assertThat(none.status()).isEqualTo(400);
    assertThat(none.header("X-Spike-Message")).isEqualTo("sequence must be 1 or greater");
  }
}
