package io.spike.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.dev.DevSvidSource;
import io.spike.raft.RaftNode;
import io.spike.raft.Recovery;
import io.spike.raft.TestCluster;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.ReplicaFiles;
import io.spike.raft.model.TransferCandidates;
import io.spike.store.files.DamagedException;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A damaged RocksDB store is rebuilt under the same node ID, from its own snapshot if that is intact, or else from a
 * peer's.
 */
@Tag("faults")
class StoreRebuildIT {

  /** What happens to the store while the node is down. */
  enum Damage {
    /** Snapshots share the files, so they are corrupted too. */
    BYTES_FLIPPED(true) {
      @Override
      void applyTo(Path table) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
          byte[] start = new byte[(int) Math.min(64, file.length())];
          file.readFully(start);
          for (int i = 0; i < start.length; i++) {
            start[i] ^= 0x55;
          }
          file.seek(0);
          file.write(start);
        }
      }
    },
    /** Snapshots share the file, so they are truncated too. */
    TRUNCATED(true) {
      @Override
      void applyTo(Path table) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
          file.setLength(file.length() / 2);
        }
      }
    },
    /** Snapshots keep their own hard link. */
    FILE_DELETED(false) {
      @Override
      void applyTo(Path table) throws IOException {
        Files.delete(table);
      }
    };

    private final boolean affectsSnapshots;

    Damage(boolean affectsSnapshots) {
      this.affectsSnapshots = affectsSnapshots;
    }

    abstract void applyTo(Path table) throws IOException;
  }

  private record Running(RaftNode node, LogStore store, DevSvidSource identity) implements AutoCloseable {
    @Override
    public void close() {
      node.closeNow();
      identity.close();
    }
  }

  private record StoreFiles(Path directory) implements ReplicaFiles<LogStore> {
    @Override
    public LogStore open() throws IOException {
      return LogStore.open(directory);
    }

    @Override
    public Replica replica(LogStore opened) {
      return opened;
    }

    @Override
    public void verify(Path checkpoint, Path scratch) throws IOException {
      LogStore.verify(checkpoint, scratch);
    }
  }

  private static TestCluster cluster(Path directory) throws IOException {
    return new TestCluster(directory, Duration.ofHours(1),
        settings -> settings.withSnapshots(1 << 30, 100_000, 0).withSegmentBytes(64 << 10)).withoutLinks();
  }

  private static Running start(TestCluster cluster, Path directory, String name) throws IOException {
    DevSvidSource identity = cluster.identify(name);
    LogStore store = new Recovery(cluster.settings(name), identity, TestCluster::isNode)
        .open(new StoreFiles(directory.resolve(name).resolve("store")));
    return new Running(
        RaftNode.start(cluster.settings(name), store, identity, TestCluster::isNode, () -> new byte[0],
            new TransferCandidates(_ -> 1)),
        store,
        identity);
  }

  /** Malformed proposals suffice: each rejection is recorded. */
  private static void fill(RaftNode node, int count) {
    List<CompletableFuture<byte[]>> rejections = new ArrayList<>();
    byte[] noise = "no proposal ".repeat(200).getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < count; i++) {
      rejections.add(node.submit(noise, TestCluster.soon()));
    }
    rejections.forEach(CompletableFuture::join);
  }

  private static void awaitCatchUp(Running node, RaftNode reference) {
    Awaitility.await().atMost(Duration.ofSeconds(60))
        .until(() -> node.store().appliedPosition().index() >= reference.status().appliedIndex() - 1);
    node.node().confirmRead(TestCluster.soon()).join();
  }

  private static List<Path> tables(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".sst")).toList();
    }
  }

  @ParameterizedTest
  @EnumSource
  void damagedStoreIsRebuiltUnderSameNodeId(Damage damage, @TempDir Path directory) throws IOException {
    try (TestCluster cluster = cluster(directory);
        Running first = start(cluster, directory, "node-1");
        Running second = start(cluster, directory, "node-2")) {
      Path own = directory.resolve("node-3");
      long before;
      try (Running third = start(cluster, directory, "node-3")) {
        awaitCatchUp(third, first.node());
        fill(first.node(), 300);
        awaitCatchUp(third, first.node());
        third.node().files().triggerSnapshot().join();
        fill(first.node(), 20);
        awaitCatchUp(third, first.node());
        before = third.store().appliedPosition().index();
      }
      List<Path> tables = tables(own.resolve("store"));
      assertThat(tables).isNotEmpty();
      for (Path table : tables) {
        damage.applyTo(table);
      }
      try (Running third = start(cluster, directory, "node-3")) {
        fill(first.node(), 5);
        awaitCatchUp(third, first.node());
        assertThat(third.store().appliedPosition().index()).isGreaterThan(before);
        assertThat(third.node().files().lastFileTransferId() != 0).as("inherited a peer's files")
            .isEqualTo(damage.affectsSnapshots);
        assertThat(third.node().voters().current()).containsExactlyInAnyOrder("node-1", "node-2", "node-3");
        assertThat(third.store().state().root()).isEqualTo(first.store().state().root());
      }
      assertThat(own.resolve("store.damaged")).isDirectory();
      assertThat(Files.exists(own.resolve("snapshot.damaged"))).isEqualTo(damage.affectsSnapshots);
      assertThat(own.resolve("raft.replaced")).doesNotExist();
      assertThat(second.node().status().leader()).isNotNull();
      assertThat(cluster.halts()).isEmpty();
    }
  }

  /** The peer's snapshot is then in a later term, past the end of this node's Raft log. */
  @Test
  void formerLeaderRebuildsFromSnapshotBeyondItsLog(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = cluster(directory);
        Running first = start(cluster, directory, "node-1");
        Running second = start(cluster, directory, "node-2")) {
      Path own = directory.resolve("node-3");
      try (Running third = start(cluster, directory, "node-3")) {
        awaitCatchUp(third, first.node());
        makeLeader(third, first, second);
        fill(first.node(), 300);
        third.node().files().triggerSnapshot().join();
        fill(first.node(), 20);
      }
      for (Path table : tables(own.resolve("store"))) {
        Damage.BYTES_FLIPPED.applyTo(table);
      }
      try (Running third = start(cluster, directory, "node-3")) {
        fill(third.node(), 5);
        awaitCatchUp(third, first.node());
        assertThat(third.store().state().root()).isEqualTo(first.store().state().root());
      }
      assertThat(own.resolve("raft.replaced")).doesNotExist();
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static void makeLeader(Running candidate, Running... others) {
    for (Running other : others) {
      if (other.node().status().readyLeader()) {
        other.node().transferLeadership(candidate.node().status().self(), Duration.ofSeconds(30)).join();
      }
    }
    Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> candidate.node().status().readyLeader());
  }

  @Test
  void runtimeDamageHaltsNodeAndRestartRebuilds(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = cluster(directory);
        Running first = start(cluster, directory, "node-1");
        Running second = start(cluster, directory, "node-2")) {
      RaftSettings settings = cluster.settings("node-3");
      try (Running third = start(cluster, directory, "node-3")) {
        awaitCatchUp(third, second.node());
        fill(first.node(), 30);
        awaitCatchUp(third, second.node());
        RaftNode.haltOnStoreDamage(settings,
            new DamagedException("store x cannot be read: block checksum mismatch", null));
        assertThat(cluster.halts()).singleElement().asString().contains("block checksum mismatch");
      }
      assertThat(directory.resolve("node-3/raft/rebuild-store")).content().contains("block checksum mismatch");
      try (Running third = start(cluster, directory, "node-3")) {
        awaitCatchUp(third, second.node());
      }
      assertThat(directory.resolve("node-3/store.damaged")).isDirectory();
      assertThat(directory.resolve("node-3/raft/rebuild-store")).doesNotExist();
    }
  }
}
