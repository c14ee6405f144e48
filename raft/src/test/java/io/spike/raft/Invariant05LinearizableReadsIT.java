package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.Readers.Way;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A leader loses the group while a successor writes, round after round ({@code spike.reads.rounds}), under readers on all
 * nodes. Readers that ask Ratis, or nobody, read along: the test is worth nothing where it does not see them fail. The
 * nightly run has rounds enough for both.
 */
@Tag("faults")
class Invariant05LinearizableReadsIT {

  private static final int ROUNDS = Integer.getInteger("spike.reads.rounds", 2);
  /** So many rounds show Ratis' reads failing for certain; three do so nearly always. */
  private static final int ENOUGH = 10;
  private static final int WRITES = 30;
  /** Ratis' reads fail where nothing was committed since the last of them. */
  private static final Duration IDLE = Duration.ofMillis(700);

  /** How a leader loses the group. */
  enum Loss {
    /** Its cables carry nothing; what was sent meanwhile arrives when they are back. */
    CUT_OFF,
    /** The same, and it stands still besides, in the middle of whatever it does. */
    PAUSED,
    /** Its connections end and are refused, though it lives: the others take it for dead and do not wait for the timeout. */
    REJECTED,
    /** It hands over. */
    DEPOSED,
    /** Its process is killed, and another in its place at once, so that nobody is ever refused. */
    RESTARTED,
    /** Not at all, though all connections to it and from it end: it leads on. */
    RESET
  }

  @ParameterizedTest
  @EnumSource
  void noReadThatPromisesToBeCurrentIsStale(Loss loss, @TempDir Path directory) throws Exception {
    // Where the timeout is to be anticipated, it must not come first on a busy machine.
    Duration timeout = Duration.ofMillis(loss == Loss.REJECTED || loss == Loss.RESET ? 3000 : 500);
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withElection(timeout, timeout.multipliedBy(2)))) {
      Readers readers = new Readers(cluster);
      try (readers) {
        for (int round = 0; round < ROUNDS; round++) {
          lose(cluster, readers, loss, round);
        }
      }
      for (Way way : Way.values()) {
        System.out.println("a leader " + loss + ", " + ROUNDS + " rounds, " + way + ": " + readers.of(way));
      }
      assertThat(readers.of(Way.CONFIRMED).stale.sum()).as("stale by confirmed rounds").isZero();
      assertThat(readers.of(Way.AT_LEAST).stale.sum()).as("stale at least at a position").isZero();
      int elections = cluster.names().stream().mapToInt(name -> cluster.node(name).leaderWatch().elections()).sum();
      if (loss == Loss.REJECTED) {
        assertThat(elections).as("elections that did not wait").isGreaterThanOrEqualTo(ROUNDS);
      }
      if (loss == Loss.RESET) {
        assertThat(elections).as("elections although the leader lives").isZero();
      }
      assertThat(readers.of(Way.CONFIRMED).answered.sum()).isGreaterThan(10L * ROUNDS);
      assertThat(readers.of(Way.AT_LEAST).answered.sum()).isGreaterThan(10L * ROUNDS);
      assertThat(readers.of(Way.LOCAL).stale.sum()).as("stale where nothing is promised").isPositive();
      if (loss == Loss.CUT_OFF && ROUNDS >= ENOUGH) {
        assertThat(readers.of(Way.RATIS).stale.sum()).as("stale by Ratis' own reads").isPositive();
      }
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static void lose(TestCluster cluster, Readers readers, Loss loss, int round) throws Exception {
    String old = cluster.leader();
    List<String> others = cluster.names().stream().filter(name -> !name.equals(old)).toList();
    readers.write(old, "before-" + round);
    readers.awaitAnswer(Way.RATIS);
    LockSupport.parkNanos(IDLE.toNanos());
    CompletableFuture<@Nullable Void> transfer = CompletableFuture.completedFuture(null);
    switch (loss) {
      case CUT_OFF, PAUSED -> cluster.isolate(old);
      case REJECTED -> cluster.reject(old);
      case DEPOSED -> transfer = cluster.node(old).transferLeadership(others.get(round % 2), Duration.ofSeconds(5))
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
    // Closed whatever happens: who reads there waits for it, and whoever closes the readers waits for them.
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
    readers.awaitAnswer(Way.CONFIRMED);
    assertThat(cluster.read(old)).isEqualTo(readers.floor().size());
  }
}
