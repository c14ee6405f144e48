package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.Readers.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The leader repeatedly loses leadership ({@code spike.reads.rounds} times) while its successor writes and all nodes
 * serve reads. Local reads and Ratis' own reads run as controls: the test is only meaningful if it sees them return
 * stale data. The nightly run has enough rounds for both.
 */
@Tag("faults")
class Invariant05LinearizableReadsIT {

  private static final int ROUNDS = Integer.getInteger("spike.reads.rounds", 2);
  /** This many rounds reliably expose a stale Ratis read; three almost always do. */
  private static final int ROUNDS_TO_EXPOSE_RATIS = 10;
  private static final int WRITES = 30;
  /** Ratis' reads go stale only if nothing was committed since the previous one. */
  private static final Duration IDLE = Duration.ofMillis(700);

  /** How the leader loses leadership. */
  enum Loss {
    /** Its links stall. Data sent in the meantime arrives when they are restored. */
    PARTITIONED,
    /** It is partitioned, and its replica is paused as well. */
    PAUSED,
    /**
     * Its connections are closed and refused while it still runs, so its peers elect without waiting for the timeout.
     */
    REJECTED,
    /** It transfers leadership. */
    TRANSFERRED,
    /** It is killed and restarted immediately, so no connection is refused. */
    RESTARTED,
    /** All its connections are reset, but it remains the leader. */
    RESET
  }

  @Test
  @Tag("core")
  void partitionedLeaderServesNoStaleRead(@TempDir Path directory) throws Exception {
    linearizableReadsAreNeverStale(Loss.PARTITIONED, directory);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PARTITIONED")
  void linearizableReadsAreNeverStale(Loss loss, @TempDir Path directory) throws Exception {
    // Tests of early elections need a timeout that does not fire first on a busy machine.
    Duration timeout = Duration.ofMillis(loss == Loss.REJECTED || loss == Loss.RESET ? 3000 : 500);
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withElection(timeout, timeout.multipliedBy(2)))) {
      Readers readers = new Readers(cluster);
      try (readers) {
        for (int round = 0; round < ROUNDS; round++) {
          loseLeadership(cluster, readers, loss, round);
        }
      }
      for (Mode way : Mode.values()) {
        System.out.println("a leader " + loss + ", " + ROUNDS + " rounds, " + way + ": " + readers.of(way));
      }
      assertThat(readers.of(Mode.CONFIRMED).stale.sum()).as("stale quorum-confirmed reads").isZero();
      assertThat(readers.of(Mode.AT_LEAST).stale.sum()).as("stale at-least reads").isZero();
      int elections = cluster.names().stream().mapToInt(name -> cluster.node(name).deadLeaderDetector().electionCount())
          .sum();
      if (loss == Loss.REJECTED) {
        assertThat(elections).as("early elections").isGreaterThanOrEqualTo(ROUNDS);
      }
      if (loss == Loss.RESET) {
        assertThat(elections).as("early elections while the leader is alive").isZero();
      }
      assertThat(readers.of(Mode.CONFIRMED).served.sum()).isGreaterThan(10L * ROUNDS);
      assertThat(readers.of(Mode.AT_LEAST).served.sum()).isGreaterThan(10L * ROUNDS);
      assertThat(readers.of(Mode.LOCAL).stale.sum()).as("stale local reads").isPositive();
      if (loss == Loss.PARTITIONED && ROUNDS >= ROUNDS_TO_EXPOSE_RATIS) {
        assertThat(readers.of(Mode.RATIS).stale.sum()).as("stale Ratis reads").isPositive();
      }
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static void loseLeadership(TestCluster cluster, Readers readers, Loss loss, int round) throws Exception {
    String old = cluster.leader();
    List<String> others = cluster.names().stream().filter(name -> !name.equals(old)).toList();
    readers.write(old, "before-" + round);
    readers.awaitReads(Mode.RATIS);
    LockSupport.parkNanos(IDLE.toNanos());
    CompletableFuture<@Nullable Void> transfer = CompletableFuture.completedFuture(null);
    switch (loss) {
      case PARTITIONED, PAUSED -> cluster.isolate(old);
      case REJECTED -> cluster.reject(old);
      case TRANSFERRED -> transfer = cluster.node(old).transferLeadership(others.get(round % 2), Duration.ofSeconds(5))
          .exceptionally(_ -> null);
      case RESTARTED -> {
        cluster.kill(old);
        cluster.start(old);
      }
      case RESET -> others.forEach(other -> {
        cluster.link(other, old).reset();
        cluster.link(old, other).reset();
      });
    }
    // Always unfreeze: readers block on the replica, and closing the readers waits for them.
    try (FileReplica.Frozen _ = loss == Loss.PAUSED ? cluster.replica(old).freeze() : () -> {}) {
      String successor = loss == Loss.RESTARTED || loss == Loss.RESET ? cluster.leader() : cluster.leaderAmong(others);
      for (int i = 0; i < WRITES; i++) {
        readers.write(successor, round + "-" + i);
      }
      transfer.join();
      cluster.heal();
    }
    Awaitility.await().atMost(Duration.ofSeconds(30))
        .until(() -> cluster.replica(old).size() == readers.floor().size());
    readers.awaitReads(Mode.CONFIRMED);
    assertThat(cluster.read(old)).isEqualTo(readers.floor().size());
  }
}
