package io.spike.raft.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.TestCluster;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.model.Role;
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.model.Voters;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests large clock skew on real nodes. */
@Tag("faults")
class ClockSkewTransferIT {

  private static final String SKEWED = "node-2";
  private static final Duration SLACK = Duration.ofSeconds(5);

  private static final long OWN = ClockGuard.toEpochNanos(Instant.EPOCH.plus(Duration.ofDays(2)));
  private static final long OTHERS = ClockGuard.toEpochNanos(Instant.EPOCH.plus(Duration.ofDays(1)));
  private static final List<PeerReport> PEERS = List.of(
      new PeerReport("a", true, 0, Role.LEADER, 1, 9, OWN, 0, new byte[0], ""),
      new PeerReport("b", true, 0, Role.FOLLOWER, 1, 7, OTHERS, 0, new byte[0], ""),
      new PeerReport("c", true, 0, Role.FOLLOWER, 1, 8, OTHERS, 0, new byte[0], ""));

  /** The clocks as seen by node "a", whose own clock is a day ahead. */
  private static ClockGuard dayAhead() {
    ClockGuard clocks = new ClockGuard("a", () -> Instant.ofEpochSecond(0, OWN), () -> 0,
        () -> new Voters(Set.of("a", "b", "c"), Set.of()));
    clocks.recordClock("b", OTHERS, 0);
    clocks.recordClock("c", OTHERS, 0);
    return clocks;
  }

  private static RaftSettings shifted(RaftSettings settings, Duration by) {
    return settings.withClock(InstantSource.offset(InstantSource.system(), by));
  }

  private static Instant newest(TestCluster cluster, String node) {
    return Instant.ofEpochSecond(0, cluster.replica(node).newestStamp());
  }

  /** Tries to make the skewed node the leader. Another election may interfere. */
  private static boolean tryMakeSkewedLeader(TestCluster cluster) {
    String leader = cluster.leader();
    if (!leader.equals(SKEWED)) {
      cluster.write(leader, "before");
      cluster.node(leader).transferLeadership(SKEWED, Duration.ofSeconds(5)).exceptionally(_ -> null).join();
    }
    return cluster.node(SKEWED).status().readyLeader();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, -1})
  void skewedLeaderWritesNoFutureTimestampsAndTransfersLeadership(long days, @TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.self().equals(SKEWED) ? shifted(settings, Duration.ofDays(days)) : settings)) {
      Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> tryMakeSkewedLeader(cluster));
      for (int i = 0; i < 50; i++) {
        cluster.write(SKEWED, "under-" + i);
      }
      assertThat(newest(cluster, SKEWED)).isBefore(Instant.now().plus(SLACK));
      Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> !cluster.leader().equals(SKEWED));
      // If the new leader samples the skewed clock first, it follows that clock until it has sampled the third.
      AtomicInteger writes = new AtomicInteger();
      Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> {
        String next = cluster.leader();
        cluster.write(next, "after-" + writes.incrementAndGet());
        return newest(cluster, next).isAfter(Instant.now().minus(SLACK));
      });
      assertThat(newest(cluster, cluster.leader())).isBefore(Instant.now().plus(SLACK));
      assertThat(cluster.halts()).isEmpty();
    }
  }

  @Test
  void skewedLeaderTransfersLeadershipOncePerTermWhenCandidateIsEligible() {
    AtomicBoolean eligible = new AtomicBoolean();
    ClockSkewTransfer guard = new ClockSkewTransfer(dayAhead(), new TransferCandidates(_ -> eligible.get() ? 1 : 0),
        "a");
    List<String> candidates = new ArrayList<>();
    for (long term : new long[]{1, 1, 1, 2, 2}) {
      guard.check(term, () -> CompletableFuture.completedFuture(PEERS), candidate -> {
        candidates.add(term + candidate);
        return CompletableFuture.completedFuture(null);
      });
      eligible.set(true);
    }
    assertThat(candidates).as("the candidate with the highest applied index").containsExactly("1c", "2c");
  }

  @Test
  void failedTransferIsRetriedInSameTerm() {
    AtomicInteger attempts = new AtomicInteger();
    ClockSkewTransfer guard = new ClockSkewTransfer(dayAhead(), new TransferCandidates(_ -> 1), "a");
    for (int check = 0; check <= 3 * ClockSkewTransfer.RETRY_AFTER_CHECKS; check++) {
      guard.check(1, () -> CompletableFuture.completedFuture(PEERS), _ -> attempts.incrementAndGet() == 1
          ? CompletableFuture.failedFuture(new IllegalStateException("the members are being changed"))
          : CompletableFuture.completedFuture(null));
    }
    assertThat(attempts).as("until one succeeds").hasValue(2);
  }

  @Test
  void writesContinueWhenAllClocksDisagree(@TempDir Path directory) throws Exception {
    AtomicReference<Duration> shift = new AtomicReference<>(Duration.ZERO);
    try (TestCluster cluster = TestCluster.started(directory, settings -> settings.withClock(
        () -> Instant.now().plus(shift.get().multipliedBy(settings.self().charAt("node-".length()) - '1'))))) {
      cluster.write(cluster.leader(), "before");
      // No two clocks agree any more.
      shift.set(Duration.ofHours(1));
      long end = System.nanoTime() + Duration.ofSeconds(5).toNanos();
      for (int i = 0; System.nanoTime() < end; i++) {
        cluster.write(cluster.names().get(i % 3), "during-" + i);
      }
      assertThat(newest(cluster, cluster.leader())).isBefore(Instant.now().plus(Duration.ofHours(1)).plus(SLACK));
      assertThat(cluster.halts()).isEmpty();
    }
  }
}
