package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.Readers.Mode;
import io.spike.raft.model.Voters;
import io.spike.raft.peer.PeerName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The leader loses leadership during a node replacement while all nodes serve reads, repeated {@code
 * spike.reads.rounds} times.
 */
@Tag("faults")
@Tag("nightly")
class ReadsDuringNodeReplacementIT {

  private static final int ROUNDS = Integer.getInteger("spike.reads.rounds", 2);
  private static final int WRITES = 30;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** When and how the leader loses leadership. */
  enum Loss {
    /** It attempts a transfer from the start of joint consensus. Ratis allows it once the change has ended. */
    TRANSFERRED,
    /** It is partitioned as soon as all nodes know the new voters. */
    PARTITIONED,
    /** It is partitioned, and its replica is paused until the partition ends. */
    PAUSED
  }

  @ParameterizedTest
  @EnumSource
  void linearizableReadsAreNeverStale(Loss loss, @TempDir Path directory) throws Exception {
    int joint = 0;
    try (TestCluster cluster = TestCluster.started(directory);
        ExecutorService background = Executors.newVirtualThreadPerTaskExecutor()) {
      Readers readers = new Readers(cluster);
      try (readers) {
        for (int round = 0; round < ROUNDS; round++) {
          joint += loseLeadership(cluster, readers, background, loss, round) ? 1 : 0;
        }
      }
      for (Mode mode : Mode.values()) {
        System.out.println("a replacement, the leader " + loss + ", " + ROUNDS + " rounds, " + joint
            + " of them with two sets of voters, " + mode + ": " + readers.of(mode));
      }
      assertThat(readers.of(Mode.CONFIRMED).stale.sum()).as("stale quorum-confirmed reads").isZero();
      assertThat(readers.of(Mode.AT_LEAST).stale.sum()).as("stale at-least reads").isZero();
      assertThat(readers.of(Mode.CONFIRMED).served.sum()).isGreaterThan(10L * ROUNDS);
      assertThat(readers.of(Mode.LOCAL).stale.sum()).as("stale local reads").isPositive();
      assertThat(cluster.halts()).hasSize(ROUNDS).allMatch(halt -> halt.contains("is fenced"));
    }
  }

  /** Returns whether leadership was lost during joint consensus. */
  private static boolean loseLeadership(TestCluster cluster, Readers readers, ExecutorService background, Loss loss,
      int round)
      throws Exception {
    String old = cluster.leader();
    List<String> others = cluster.names().stream().filter(name -> !name.equals(old)).toList();
    String replaced = others.get(round % 2);
    String third = others.get((round + 1) % 2);
    String before = voter(cluster, old, replaced);
    readers.write(old, "before-" + round);
    cluster.node(replaced).fence("it is replaced for the sake of this test");
    cluster.kill(replaced);
    Future<RaftNode> start = background.submit(() -> cluster.startHealing(replaced));
    boolean joint = awaitChange(cluster, old, before, start);
    switch (loss) {
      // On a busy machine it may already have lost leadership.
      case TRANSFERRED -> Awaitility.await().atMost(TIMEOUT)
          .until(() -> !cluster.node(old).status().readyLeader()
              || cluster.node(old).transferLeadership(third, Duration.ofSeconds(5))
                  .handle((_, failure) -> failure == null).join());
      case PARTITIONED, PAUSED -> {
        start.get();
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5))
            .until(() -> others.stream().allMatch(name -> isReplaced(cluster, name, before)));
        cluster.block(old);
      }
    }
    start.get();
    // Always unfreeze: readers block on the replica, and closing the readers waits for them.
    try (FileReplica.Frozen _ = loss == Loss.PAUSED ? cluster.replica(old).freeze() : () -> {}) {
      String successor = cluster.leaderAmong(others);
      for (int i = 0; i < WRITES; i++) {
        readers.write(successor, round + "-" + i);
      }
      cluster.block("");
    }
    Awaitility.await().atMost(TIMEOUT).until(() -> cluster.names().stream()
        .allMatch(name -> cluster.replica(name).size() == readers.floor().size() && isReplaced(cluster, name, before)));
    readers.awaitReads(Mode.CONFIRMED);
    for (String name : cluster.names()) {
      assertThat(cluster.read(name)).isEqualTo(readers.floor().size());
    }
    return joint;
  }

  /** Returns whether joint consensus was observed. Polls rapidly, because that state is brief. */
  private static boolean awaitChange(TestCluster cluster, String leader, String before, Future<RaftNode> start)
      throws Exception {
    long limit = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      Voters voters = cluster.node(leader).voters();
      if (!voters.previous().isEmpty() || !voters.current().contains(before)) {
        return !voters.previous().isEmpty();
      }
      if (start.isDone()) {
        // Propagate a startup failure.
        start.get();
      }
      assertThat(System.nanoTime()).as(() -> "the replacement of " + before + ", " + describe(cluster))
          .isLessThan(limit);
      LockSupport.parkNanos(100_000);
    }
  }

  private static String describe(TestCluster cluster) {
    return cluster.running().stream().map(name -> cluster.node(name).status() + " waits "
        + cluster.node(name).collectPeerReports(Duration.ofSeconds(1)).join()).toList().toString();
  }

  private static boolean isReplaced(TestCluster cluster, String observer, String before) {
    Voters voters = cluster.node(observer).voters();
    return voters.previous().isEmpty() && !voters.current().isEmpty() && !voters.current().contains(before);
  }

  private static String voter(TestCluster cluster, String observer, String name) {
    return cluster.node(observer).voters().current().stream().filter(id -> PeerName.parse(id).name().equals(name))
        .findFirst().orElse("");
  }
}
