package io.spike.nexus;

import static io.spike.testkit.InProcessCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ClusterAnswer;
import io.spike.api.ClusterKeeper;
import io.spike.api.KeeperState;
import io.spike.api.wire.Codecs;
import io.spike.nexus.backup.SurvivorBackup;
import io.spike.store.backup.BackupFile;
import io.spike.store.files.FileTrees;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators see when two of three nodes lose their disks and start first. */
@Tag("faults")
class Invariant12LostDisksIT {

  private static final String ADVICE = "run 'spike bootstrap'";
  private static final int SURVIVOR = 2;

  @TempDir
  Path directory;

  private static String status(TestCluster cluster, int node) {
    try {
      return cluster.client(node, TestCluster.SUPERUSER).get("/v1/cluster").body();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static RestartingNode startAsServer(TestCluster cluster, int node) throws IOException {
    return new RestartingNode(() -> {
      cluster.restart(node);
      return cluster.node(node);
    });
  }

  @Test
  void statusDoesNotAdviseBootstrapAfterMajorityLosesDisks() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(directory, 3)) {
      await("a new cluster advises bootstrap", () -> status(cluster, 0).contains(ADVICE));
      cluster.bootstrap(false).run();
      cluster.awaitServing();
      long written = cluster.node(SURVIVOR).store().state().sequence();
      cluster.running().forEach(cluster::stop);
      FileTrees.delete(directory.resolve("nexus-1"));
      FileTrees.delete(directory.resolve("nexus-2"));

      try (var _ = startAsServer(cluster, 0); var _ = startAsServer(cluster, 1)) {
        cluster.leader();
        assertThat(status(cluster, 0)).contains("nexus-3 may hold data", "keeper-1 holds a shard")
            .doesNotContain(ADVICE);
        assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/store/secrets", "{}").header("X-Spike-Message"))
            .contains("spike status").doesNotContain(ADVICE);

        cluster.restart(SURVIVOR);
        await("the survivor reports the lost quorum",
            () -> status(cluster, SURVIVOR).contains("no quorum can form, because nexus-1, nexus-2 lost their data"));

        ClusterAnswer status = Codecs.of(ClusterAnswer.class)
            .decode(status(cluster, SURVIVOR).getBytes(StandardCharsets.UTF_8));
        assertThat(status.initialized()).isTrue();
        assertThat(status.keepers()).extracting(ClusterKeeper::state).containsOnly(KeeperState.UNKNOWN);
        assertThat(cluster.node(SURVIVOR).state().isServing()).isFalse();
      }

      cluster.stop(SURVIVOR);
      ByteArrayOutputStream export = new ByteArrayOutputStream();
      SurvivorBackup.write(directory.resolve("nexus-3"), export);
      assertThat(BackupFile.read(new ByteArrayInputStream(export.toByteArray()), (_, _) -> {}).position().sequence())
          .isGreaterThanOrEqualTo(written);

      FileTrees.delete(directory.resolve("nexus-3/store"));
      assertThatThrownBy(() -> SurvivorBackup.write(directory.resolve("nexus-3"), export))
          .hasMessageContaining("has no store");
    }
  }

  @Test
  void crashedNodeWithUnflushedStoreStaysInitialized() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      cluster.running().forEach(cluster::stop);
      // As after a crash before the first snapshot: only the Raft log has the data.
      FileTrees.delete(directory.resolve("nexus-3/store"));
      FileTrees.delete(directory.resolve("nexus-3/raft/" + cluster.config(SURVIVOR).cluster() + "/sm"));

      cluster.restart(SURVIVOR);

      assertThat(cluster.node(SURVIVOR).store().state().cluster()).isNull();
      assertThat(status(cluster, SURVIVOR)).contains("\"initialized\":true").doesNotContain(ADVICE);
      assertThat(cluster.client(SURVIVOR, TestCluster.OUTSIDER).get("/health").status()).isEqualTo(503);
      cluster.restart(0);
      cluster.awaitServing();
    }
  }
}
