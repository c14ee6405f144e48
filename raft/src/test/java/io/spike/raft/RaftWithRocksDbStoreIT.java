package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevSvidSource;
import io.spike.raft.model.TransferCandidates;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The RocksDB store under Ratis: checkpoint, installation and restart. Malformed proposals suffice: each is refused. */
@Tag("faults")
class RaftWithRocksDbStoreIT {

  private record Running(RaftNode node, LogStore store, DevSvidSource identity) implements AutoCloseable {
    @Override
    public void close() {
      node.closeNow();
      identity.close();
    }
  }

  private static Running start(TestCluster cluster, Path directory, String name) throws IOException {
    LogStore store = LogStore.open(directory.resolve(name).resolve("store"));
    DevSvidSource identity = cluster.authority().svidSource(SpiffeId.parse("spiffe://spike.ist/spike/nexus/" + name));
    return new Running(RaftNode.start(cluster.settings(name), store, identity, _ -> true, () -> new byte[0],
        new TransferCandidates(_ -> 1)), store, identity);
  }

  private static void fill(RaftNode node, int count) {
    List<CompletableFuture<byte[]>> rejections = new ArrayList<>();
    byte[] noise = "no proposal ".repeat(200).getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < count; i++) {
      rejections.add(node.submit(noise, TestCluster.soon()));
    }
    assertThat(rejections).allSatisfy(rejection -> assertThat(rejection.join()).isNotNull());
  }

  @Test
  void snapshotInstallsOnEmptyNodeAndSurvivesRestart(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1),
        settings -> settings.withSnapshots(1 << 30, 1000, 0).withSegmentBytes(64 << 10))) {
      try (Running first = start(cluster, directory, "node-1"); Running second = start(cluster, directory, "node-2")) {
        try (Running third = start(cluster, directory, "node-3")) {
          // Without data of the group's history, it would yield instead of installing a snapshot. A read alone is not
          // enough if this node is the first leader: its successor then starts another history.
          fill(third.node(), 1);
          third.node().confirmRead(TestCluster.soon()).join();
        }
        fill(first.node(), 500);
        RaftNode leader = first.node().status().readyLeader() ? first.node() : second.node();
        leader.files().triggerSnapshot().join();
        fill(leader, 20);
        try (Running third = start(cluster, directory, "node-3")) {
          third.node().confirmRead(TestCluster.soon())
              .exceptionallyCompose(_ -> CompletableFuture.completedFuture(null))
              .join();
          Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !third.node().status().installingSnapshot()
              && third.store().appliedPosition().index() >= leader.status().appliedIndex() - 1);
        }
        try (Running third = start(cluster, directory, "node-3")) {
          assertThat(third.store().appliedPosition().index()).isPositive();
          fill(third.node(), 1);
          third.node().confirmRead(TestCluster.soon()).join();
          assertThat(third.store().appliedPosition().index())
              .isGreaterThanOrEqualTo(leader.status().appliedIndex() - 1);
        }
      }
      assertThat(cluster.halts()).isEmpty();
    }
  }
}
