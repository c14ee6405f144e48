package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import io.spike.store.entry.EntryKind;
import io.spike.store.log.LogStore;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose state differs from that of the majority fences itself, and only such a node. */
@Tag("faults")
class ReplicaDivergenceIT {

  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private static final String SECRETS = "/v1/store/secrets";
  private static final Duration LIMIT = Duration.ofSeconds(90);

  @TempDir
  private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nodeWithCorruptMemoryFencesItselfAndRecovers(boolean leads) throws Exception {
    try (TestCluster cluster = TestCluster.comparing(directory, 3)) {
      put(cluster, cluster.leader(), "before");
      int corrupted = leads ? cluster.leader() : cluster.follower();
      corrupt(cluster, corrupted, 1);
      int healthy = (corrupted + 1) % 3;
      put(cluster, healthy, "after");
      await("the corrupted node fences itself", () -> cluster.halts().containsKey(corrupted));
      assertThat(cluster.halts().get(corrupted))
          .contains("node nexus-" + (corrupted + 1) + " is fenced: its state at position 1.")
          .endsWith(" differs, while 2 of 3 members agree with each other");
      assertThat(directory.resolve("nexus-" + (corrupted + 1)).resolve("raft/fence")).isNotEmptyFile();
      assertThat(cluster.leader()).isNotEqualTo(corrupted);
      for (int i = 0; i < 5; i++) {
        put(cluster, healthy, "later-" + i);
      }
      await("the other nodes report it",
          () -> status(cluster, healthy).contains("no response; its state at position 1."));
      assertThat(status(cluster, healthy)).contains("differs from the majority, so it will fence itself");
      assertThat(cluster.halts()).containsOnlyKeys(corrupted);
      assertRecovers(cluster, corrupted, healthy);
    }
  }

  @Test
  void nodeWithCorruptDiskFencesItselfAndRecovers() throws Exception {
    try (TestCluster cluster = TestCluster.comparing(directory, 3)) {
      put(cluster, cluster.leader(), "before");
      int corrupted = cluster.follower();
      int healthy = (corrupted + 1) % 3;
      cluster.stop(corrupted);
      try (Database database = Database.open(directory.resolve("nexus-" + (corrupted + 1)).resolve("store"))) {
        List<Change> changes = new ArrayList<>();
        database.scan(Family.PAYLOADS, new byte[0], new byte[0], (key, value) -> {
          value[value.length - 1] ^= 1;
          changes.add(Change.put(Family.PAYLOADS, key, value));
          return false;
        });
        assertThat(changes).hasSize(1);
        database.write(changes);
      }
      cluster.start(corrupted);
      // Stored rows are compared even without new writes.
      await("the corrupted node fences itself", () -> cluster.halts().containsKey(corrupted));
      assertThat(cluster.halts().get(corrupted)).contains("is fenced: its rows of ", " differ, while 2 of 3 members");
      put(cluster, healthy, "after");
      assertThat(cluster.halts()).containsOnlyKeys(corrupted);

      assertRecovers(cluster, corrupted, healthy);
    }
  }

  private static void assertRecovers(TestCluster cluster, int corrupted, int healthy) throws Exception {
    cluster.restart(corrupted);
    await("the node recovers with the same state", () -> cluster.node(corrupted).state().isServing()
        && Arrays.equals(root(cluster, corrupted), root(cluster, healthy)));
    put(cluster, corrupted, "again");
    assertThat(cluster.halts()).containsOnlyKeys(corrupted);
  }

  private static byte[] root(TestCluster cluster, int node) {
    return cluster.node(node).store().state().root();
  }

  @Test
  void disagreementWithoutMajorityIsReportedWithoutFencing() throws Exception {
    try (TestCluster cluster = TestCluster.comparing(directory, 3)) {
      put(cluster, cluster.leader(), "before");
      int leader = cluster.leader();
      int follower = cluster.follower();
      int third = 3 - leader - follower;
      // Corrupt both nodes at the same log position, since a majority would agree at any position in between, and not
      // at a position that is being compared.
      AtomicBoolean flipped = new AtomicBoolean();
      while (!flipped.get()) {
        put(cluster, leader, "before");
        whileApplyPaused(cluster, leader, () -> {
          if (!isAtWrite(cluster, leader) || !catchesUp(cluster, follower, applied(cluster, leader))) {
            return;
          }
          whileApplyPaused(cluster, follower, () -> {
            if (applied(cluster, leader) == applied(cluster, follower)) {
              flip(cluster, leader, 1);
              flip(cluster, follower, 2);
              flipped.set(true);
            }
          });
        });
      }
      put(cluster, leader, "after");
      for (int i : List.of(leader, follower, third)) {
        await("node " + i + " says so", () -> status(cluster, i).contains("nodes disagree on state at position 1."));
      }
      assertThat(status(cluster, third)).contains("there is no majority: nexus-1 versus nexus-2 versus nexus-3");
      put(cluster, leader, "much-later");
      assertThat(cluster.halts()).isEmpty();
    }
  }

  /** A follower learns of a commit shortly after the leader. */
  private static boolean catchesUp(TestCluster cluster, int index, long applied) {
    long end = System.nanoTime() + CATCH_UP.toNanos();
    while (applied(cluster, index) < applied && System.nanoTime() < end) {
      LockSupport.parkNanos(100_000);
    }
    return applied(cluster, index) == applied;
  }

  private static void corrupt(TestCluster cluster, int index, int bit) {
    whileApplyPaused(cluster, index, () -> flip(cluster, index, bit));
  }

  private static void whileApplyPaused(TestCluster cluster, int index, Runnable work) {
    LogStore log = cluster.node(index).store().log();
    log.withApplyPaused(() -> {
      work.run();
      return log;
    });
  }

  private static long applied(TestCluster cluster, int index) {
    return cluster.node(index).store().state().raftPosition().index();
  }

  private static boolean isAtWrite(TestCluster cluster, int index) {
    LogStore log = cluster.node(index).store().log();
    return log.entry(log.state().sequence()).orElseThrow().header().kind() == EntryKind.SECRET_WRITTEN;
  }

  private static void flip(TestCluster cluster, int index, int bit) {
    cluster.node(index).store().state().root()[0] ^= (byte) bit;
  }

  private static void put(TestCluster cluster, int node, String path) throws Exception {
    Response response = cluster.client(node, TestCluster.SUPERUSER).post(SECRETS,
        "{\"path\":\"" + path + "\",\"values\":{\"v\":\"1\"}}");
    assertThat(response.status()).as(response.body()).isEqualTo(200);
  }

  private static String status(TestCluster cluster, int node) {
    try {
      return cluster.client(node, TestCluster.SUPERUSER).get("/v1/cluster").body();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static void await(String what, BooleanSupplier condition) {
    Awaitility.await(what).atMost(LIMIT).pollInterval(Duration.ofMillis(50)).until(condition::getAsBoolean);
  }
}
