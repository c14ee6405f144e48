package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.model.MembershipRequest;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.Role;
import io.spike.raft.model.TransferCandidates;
import io.spike.raft.model.UnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class LeadershipTransferIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static PeerReport peer(String name, long applied) {
    return new PeerReport(name, true, 0, Role.FOLLOWER, 1, applied, 0, 0, new byte[0], "");
  }

  @Test
  void transfersUnderLoadLoseNoWrites(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      AtomicBoolean stop = new AtomicBoolean();
      Set<String> acknowledged = ConcurrentHashMap.newKeySet();
      List<Future<?>> writers = new ArrayList<>();
      for (int w = 0; w < 16; w++) {
        int writer = w;
        writers.add(threads.submit(() -> {
          for (int i = 0; !stop.get(); i++) {
            String id = writer + "-" + i;
            cluster.submit(cluster.names().get((writer + i) % 3), id, 64).join();
            acknowledged.add(id);
          }
        }));
      }
      int moved = 0;
      for (int round = 0; round < 6; round++) {
        String from = cluster.leader();
        String to = cluster.names().get((cluster.names().indexOf(from) + 1) % 3);
        try {
          cluster.node(from).transferLeadership(round == 0 ? null : to, Duration.ofSeconds(5)).join();
          moved++;
        } catch (java.util.concurrent.CompletionException e) {
          assertThat(e).hasCauseInstanceOf(UnavailableException.class);
        }
      }
      // A graceful stop of the leader is a transfer too.
      String leader = cluster.leader();
      cluster.node(leader).close();
      String next = cluster.leaderAmong(cluster.names().stream().filter(name -> !name.equals(leader)).toList());
      cluster.write(next, "after");
      stop.set(true);
      for (Future<?> writer : writers) {
        try {
          writer.get();
        } catch (java.util.concurrent.ExecutionException e) {
          // Writes through the closed node fail with this error.
          assertThat(e).hasMessageContaining("is shutting down");
        }
      }
      cluster.read(next);
      assertThat(moved).isGreaterThanOrEqualTo(4);
      assertThat(cluster.replica(next).requests()).containsAll(acknowledged).doesNotHaveDuplicates();
    }
  }

  @Test
  void transferWithoutTargetPicksPreferredNode(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String first = cluster.leader();
      for (String candidate : cluster.names().stream().filter(name -> !name.equals(first)).toList()) {
        cluster.prefer(candidate);
        cluster.node(first).transferLeadership(null, TIMEOUT).join();
        assertThat(cluster.leader()).isEqualTo(candidate);
        cluster.node(candidate).transferLeadership(first, TIMEOUT).join();
        assertThat(cluster.leader()).isEqualTo(first);
      }
    }
  }

  @Test
  void transferToUnreachableNodeIsRejected(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String leader = cluster.leader();
      String dead = cluster.follower();
      cluster.crash(dead);
      assertThat(
          cluster.node(leader)
              .changeMembership(new MembershipRequest(MembershipRequest.Kind.LEAD, dead, false), TestCluster.soon())
              .join())
          .hasValueSatisfying(reason -> assertThat(reason).contains(dead + " is unreachable"));
    }
  }

  @Test
  void laggingNodeIsNotChosenEvenIfPreferred() {
    TransferCandidates candidates = new TransferCandidates(peer -> peer.id().startsWith("near") ? 2 : 1);
    assertThat(candidates.chooseBest(List.of(peer("far", 1000), peer("near-1", 950), peer("near-2", 960))))
        .hasValueSatisfying(peer -> assertThat(peer.id()).isEqualTo("near-2"));
    assertThat(candidates.chooseBest(List.of(peer("far", 1000), peer("near", 800))))
        .hasValueSatisfying(peer -> assertThat(peer.id()).isEqualTo("far"));
    assertThat(candidates.chooseBest(List.of())).isEmpty();
  }

  @Test
  void transferRequiresLeaderAndKnownTarget(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      assertThatThrownBy(
          () -> cluster.node(cluster.follower()).transferLeadership(null, Duration.ofSeconds(1)).join())
          .hasMessageContaining("is not the leader");
      assertThatThrownBy(
          () -> cluster.node(cluster.leader()).transferLeadership("node-9", Duration.ofSeconds(1)).join())
          .hasMessageContaining("node-9");
    }
  }
}
