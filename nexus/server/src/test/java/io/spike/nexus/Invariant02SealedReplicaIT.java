package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.log.LogState;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without the root key is a full replica: it votes, applies, takes snapshots and serves proofs, and does not lead. */
@Tag("faults")
class Invariant02SealedReplicaIT {

  private static final int SEALED = 2;
  private static final String SECRETS = "/v1/store/secrets";
  private static final Duration TRANSFER = Duration.ofSeconds(10);

  @TempDir
  private Path directory = Path.of("");

  @Test
  @Tag("core")
  void sealedNodeReplicatesLogAndBuildsIndexesAfterUnseal() throws Exception {
    try (TestCluster cluster = TestCluster.withSealed(directory, 3, SEALED)) {
      for (int i = 0; i < 50; i++) {
        put(cluster, "tenants/pepsi/p" + i % 20, i);
      }
      post(cluster, "delete", "tenants/pepsi/p1");
      post(cluster, "destroy", "tenants/pepsi/p2");

      cluster.node(cluster.leader()).raft().transferLeadership("nexus-3", TRANSFER).join();
      TestCluster.await("an unsealed node leads again", () -> cluster.leader() != SEALED);
      assertThat(cluster.node(SEALED).raft().status().role()).isNotEqualTo(Role.LEADER);
      put(cluster, "after/transfer", 1);
      assertThat(cluster.node(SEALED).raft().files().triggerSnapshot().join()).isPositive();

      EventStore sealed = cluster.node(SEALED).store();
      TestCluster.await("all nodes have the same state root", () -> sameRoots(cluster));
      assertThat(sealed.sealManager().isUnsealed()).isFalse();
      RawHttps.Response refused = cluster.client(SEALED, TestCluster.SUPERUSER).post(SECRETS + "?action=get",
          "{\"path\":\"after/transfer\"}");
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.header("X-Spike-Reason")).isEqualTo("sealed");
      TestCluster.await("the log is signed", () -> sealed.log().checkpointState().treeSize() > 0);
      assertThat(SignedCheckpoint.parse(
          cluster.client(SEALED, TestCluster.OUTSIDER).get("/v1/audit/checkpoint").body())).isPresent();

      RawHttps pilot = cluster.client(SEALED, TestCluster.SUPERUSER);
      RawHttps.Response proof = pilot.post("/v1/audit/prove", "{\"sequence\":3}");
      assertThat(proof.status()).isEqualTo(200);
      assertThat(proof.body()).contains("\"sequence\":3,", "\"inclusion\":[\"", "\"parts\":[]", "\"path\":null");
      assertThat(pilot.post("/v1/audit/consistency", "{\"size\":1}").body()).startsWith("{\"checkpoint\":\"spike/")
          .contains("\"consistency\":[\"");
      RawHttps.Response log = pilot.post("/v1/audit/log", "{}");
      assertThat(log.body()).contains("\"SecretDestroyed\"").doesNotContain("pepsi", "after/transfer", "superuser");
      assertThat(cluster.client(SEALED, TestCluster.OUTSIDER).post("/v1/audit/log", "{}").status()).isEqualTo(401);

      EventStore open = cluster.node(cluster.leader()).store();
      assertThat(sealed.sealManager().unseal(RootKeyAccess.of(open).current().duplicate())).isTrue();
      assertThat(sealed.secrets().paths("", sealed.state())).hasSize(21)
          .isEqualTo(open.secrets().paths("", open.state()));
    }
  }

  @Test
  void sealedNodeInstallsSnapshotAndStaysSealed() throws Exception {
    try (TestCluster cluster = TestCluster.withSealed(directory, 3, SEALED)) {
      put(cluster, "gone", 1);
      post(cluster, "destroy", "gone");
      // Erasure truncates the Raft log, so a node cannot catch up from entries alone.
      TestCluster.await("both unsealed nodes have erased",
          () -> hasErased(cluster, "nexus-1") && hasErased(cluster, "nexus-2"));
      cluster.node(SEALED).raft().fence("a test wants it replaced");
      TestCluster.await("the node halts", () -> cluster.halts().containsKey(SEALED));
      cluster.restart(SEALED);
      TestCluster.await("the node has caught up", () -> sameRoots(cluster));
      put(cluster, "after/replacement", 1);
      TestCluster.await("the node replicates new entries", () -> sameRoots(cluster));
      assertThat(cluster.node(SEALED).store().sealManager().isUnsealed()).isFalse();
      File[] groups = Objects.requireNonNull(directory.resolve("nexus-3/raft").toFile().listFiles());
      assertThat(Stream.of(groups).flatMap(group -> Stream.ofNullable(new File(group, "current").list()))
          .flatMap(Stream::of).filter(name -> name.startsWith("log_")))
          .isNotEmpty().noneMatch(name -> name.matches("log_(inprogress_)?0(-.*)?"));
    }
  }

  private static boolean hasErased(TestCluster cluster, String name) {
    EventStore store = cluster.node(cluster.leader()).store();
    long removed = Objects.requireNonNull(store.state().cluster()).lastRemovalSequence();
    return removed > 0 && store.log().purgedSequenceByNode().getOrDefault(name, 0L) >= removed;
  }

  private static boolean sameRoots(TestCluster cluster) {
    LogState first = cluster.node(0).store().state();
    for (int i = 1; i < 3; i++) {
      LogState other = cluster.node(i).store().state();
      if (other.sequence() != first.sequence() || !Arrays.equals(other.root(), first.root())) {
        return false;
      }
    }
    return true;
  }

  private static void put(TestCluster cluster, String path, int value) throws Exception {
    assertThat(cluster.client(cluster.leader(), TestCluster.SUPERUSER).post(SECRETS,
        "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}").status()).isEqualTo(200);
  }

  private static void post(TestCluster cluster, String action, String path) throws Exception {
    assertThat(cluster.client(cluster.leader(), TestCluster.SUPERUSER)
        .post(SECRETS + "?action=" + action, "{\"path\":\"" + path + "\",\"versions\":[1]}").status()).isEqualTo(200);
  }
}
