package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.dev.DevSvidSource;
import io.spike.raft.membership.NodeAnnouncements;
import io.spike.raft.model.MembershipRequest;
import io.spike.raft.model.RaftSettings;
import io.spike.raft.peer.PeerBroadcast;
import io.spike.raft.peer.PeerName;
import io.spike.raft.peer.PeerRpc;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes join, move, lose their disk and leave while others write. */
@Tag("faults")
class MembershipIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static String changeMembership(TestCluster cluster, String node, MembershipRequest.Kind kind, String name) {
    return cluster.node(node).changeMembership(new MembershipRequest(kind, name, false), TestCluster.soon()).join()
        .orElse("");
  }

  /**
   * Waits until every member has logged the end of the change. Until then, a majority of the old voters is also needed.
   */
  private static void awaitMembers(TestCluster cluster, String... members) {
    Awaitility.await().atMost(TIMEOUT).until(() -> Stream.of(members).map(cluster::node)
        .allMatch(node -> node.members().equals(Set.of(members)) && node.voters().previous().isEmpty()));
  }

  private static void join(TestCluster cluster, String node, String name) throws IOException {
    cluster.startHealing(name);
    Awaitility.await().atMost(TIMEOUT)
        .until(() -> changeMembership(cluster, node, MembershipRequest.Kind.ADD, name).isEmpty());
  }

  @Test
  void clusterGrowsAndShrinksUnderLoad(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1), settings -> settings)) {
      cluster.setFounders("node-1");
      cluster.startHealing("node-1");
      cluster.write("node-1", "alone");
      AtomicBoolean stop = new AtomicBoolean();
      CompletableFuture<Integer> load = CompletableFuture.supplyAsync(() -> {
        int written = 1;
        while (!stop.get()) {
          assertThat(cluster.write("node-1", "load-" + written)).isEqualTo(++written);
        }
        return written;
      });
      assertThat(changeMembership(cluster, "node-1", MembershipRequest.Kind.ADD, "node-2")).contains("start it first");
      join(cluster, "node-1", "node-2");
      awaitMembers(cluster, "node-1", "node-2");
      join(cluster, "node-2", "node-3");
      awaitMembers(cluster, "node-1", "node-2", "node-3");
      assertThat(changeMembership(cluster, "node-3", MembershipRequest.Kind.ADD, "node-3"))
          .contains("is already a member");

      // The leader can be removed too; it transfers leadership first.
      String leader = cluster.leader();
      String removed = leader.equals("node-1") ? "node-3" : leader;
      assertThat(changeMembership(cluster, "node-1", MembershipRequest.Kind.REMOVE, removed)).isEmpty();
      Awaitility.await().atMost(TIMEOUT).until(() -> cluster.halts().stream()
          .anyMatch(halt -> halt.startsWith(removed + ": node " + removed + " was removed from the cluster")));
      stop.set(true);
      int written = load.join();
      cluster.kill(removed);
      assertThatThrownBy(() -> cluster.startHealing(removed)).hasMessageContaining("delete its data directory");
      cluster.awaitEqual(written);
      assertThat(cluster.halts()).hasSize(1);
    }
  }

  /** As when the leader purges the entries that it is sending. */
  @Test
  void nodeJoinsAlthoughItsAppenderFails(@TempDir Path directory) throws Exception {
    AtomicBoolean hasFailed = new AtomicBoolean();
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1),
        settings -> settings.withElection(Duration.ofSeconds(2), Duration.ofSeconds(3)))) {
      cluster.setFounders("node-1");
      cluster.startHealing("node-1");
      cluster.write("node-1", "alone");
      long term = cluster.node("node-1").status().term();
      CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (_, _, _) -> {
        if (Thread.currentThread().getName().contains("LogAppenderDaemon") && !hasFailed.getAndSet(true)) {
          throw new IllegalStateException("injected failure");
        }
        return false;
      });

      join(cluster, "node-1", "node-2");

      awaitMembers(cluster, "node-1", "node-2");
      assertThat(hasFailed).isTrue();
      cluster.write("node-1", "together");
      cluster.awaitEqual(2);
      assertThat(cluster.node("node-1").status().term()).as("an election would replace the appender").isEqualTo(term);
    } finally {
      CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    }
  }

  @Test
  void nodeRejoinsAfterLosingItsDataDirectory(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      cluster.write(name, "before");
      cluster.kill(name);
      FileTrees.delete(directory.resolve(name));
      cluster.write(cluster.leader(), "meanwhile");
      cluster.startHealing(name);
      cluster.awaitEqual(2);
      assertThat(cluster.read(name)).isEqualTo(2);
      Awaitility.await().atMost(TIMEOUT)
          .until(() -> cluster.node(name).voters().current().contains(name + ".1"));
    }
  }

  @Test
  @Tag("nightly")
  void peersRememberReplacedNodesNewAddressAfterRestart(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      cluster.write(name, "before");
      cluster.kill(name);
      FileTrees.delete(directory.resolve(name));
      cluster.move(name);
      cluster.startHealing(name);
      Awaitility.await().atMost(TIMEOUT)
          .until(() -> cluster.node(name).voters().current().contains(name + ".1"));
      for (String other : cluster.names()) {
        if (!other.equals(name)) {
          cluster.stop(other);
          cluster.startHealing(other);
          cluster.leader();
        }
      }
      if (cluster.leader().equals(name)) {
        cluster.node(name).transferLeadership(null, TIMEOUT).join();
      }
      cluster.write(cluster.leader(), "after");
      cluster.awaitEqual(2);
    }
  }

  /** The node's previous machine boots again with its old directory. */
  @Test
  void oldIncarnationOfNodeCannotOverrideItsReplacementsAddress(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      cluster.write(name, "before");
      cluster.kill(name);
      FileTrees.delete(directory.resolve(name));
      cluster.startHealing(name);
      RaftSettings settings = cluster.settings(name);
      List<String> others = cluster.names().stream().filter(other -> !other.equals(name)).toList();
      Optional<String> here = Optional.of(settings.localMember().raftAddress());
      Awaitility.await().atMost(TIMEOUT)
          .until(() -> others.stream().allMatch(other -> cluster.node(other).voters().current().contains(name + ".1")
              && cluster.node(other).addressOf(name).equals(here)));
      byte[] old = new NodeAnnouncements.Announcement(new PeerName(name, 0), "127.0.0.1:1", false).encode();
      try (DevSvidSource identity = cluster.identify(name);
          PeerBroadcast broadcast = new PeerBroadcast(settings, settings.members(), identity, TestCluster::isNode,
              null)) {
        assertThat(broadcast.request(PeerRpc.Kind.ANNOUNCE, old)).hasSize(2).allMatch(PeerBroadcast.Response::granted);
      }
      assertThat(others).allSatisfy(other -> assertThat(cluster.node(other).addressOf(name)).isEqualTo(here));
    }
  }

  @Test
  void nodeChangesAddressWithoutPeerReconfiguration(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String name = cluster.follower();
      cluster.kill(name);
      int first = cluster.move(name);
      cluster.write(cluster.leader(), "while it moves");
      cluster.startHealing(name);
      cluster.awaitEqual(1);
      // The node can lead, so its peers reach it too.
      cluster.node(cluster.leader()).transferLeadership(name, TIMEOUT).join();
      assertThat(cluster.write(name, "as leader")).isEqualTo(2);
      cluster.awaitEqual(2);

      // Moving back works too, although the peers no longer use the original address.
      cluster.kill(name);
      cluster.moveTo(name, first);
      cluster.startHealing(name);
      cluster.node(cluster.leader()).transferLeadership(name, TIMEOUT).join();
      assertThat(cluster.write(name, "back home")).isEqualTo(3);
      cluster.awaitEqual(3);
    }
  }

  /** The founder's settings list no peers. They appear only in its Raft files, which it discards or loses. */
  @Test
  @Tag("nightly")
  void bootstrapNodeCanBeReplacedThroughMembersAddedLater(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1), settings -> settings)) {
      cluster.setFounders("node-1");
      cluster.startHealing("node-1");
      cluster.write("node-1", "alone");
      join(cluster, "node-1", "node-2");
      awaitMembers(cluster, "node-1", "node-2");
      join(cluster, "node-1", "node-3");
      awaitMembers(cluster, "node-1", "node-2", "node-3");

      cluster.node("node-1").fence("its state differs");
      cluster.kill("node-1");
      cluster.startHealing("node-1");
      awaitVoter(cluster, "node-1.1");
      assertThat(cluster.read("node-1")).isEqualTo(1);

      cluster.kill("node-1");
      FileTrees.delete(directory.resolve("node-1"));
      cluster.write("node-2", "meanwhile");
      assertThat(cluster.startHealing("node-1").rejoinRequired()).succeedsWithin(TIMEOUT);
      cluster.kill("node-1");
      cluster.startHealing("node-1");
      awaitVoter(cluster, "node-1.2");
      assertThat(cluster.read("node-1")).isEqualTo(2);
    }
  }

  /** Simulates a restore into one node while machines of the old group boot again. */
  @Test
  @Tag("nightly")
  void restoredSingleNodeStopsServingOnlyIfOldClusterElectsLeader(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1), settings -> settings)) {
      cluster.setFounders("node-1");
      cluster.startHealing("node-1");
      cluster.write("node-1", "alone");
      join(cluster, "node-1", "node-2");
      awaitMembers(cluster, "node-1", "node-2");
      join(cluster, "node-1", "node-3");
      awaitMembers(cluster, "node-1", "node-2", "node-3");
      cluster.names().forEach(cluster::kill);
      FileTrees.delete(directory.resolve("node-1"));
      RaftNode restored = cluster.startHealing("node-1");
      assertThat(cluster.write("node-1", "restored")).isEqualTo(1);

      cluster.startHealing("node-2");
      Awaitility.await().atMost(TIMEOUT).until(() -> restored.historyStatus().problem().contains("node-2"));
      assertThat(restored.historyStatus().mustNotServe()).isFalse();
      assertThat(cluster.write("node-1", "continues")).isEqualTo(2);

      cluster.startHealing("node-3");
      Awaitility.await().atMost(TIMEOUT).until(() -> restored.historyStatus().mustNotServe());
      assertThat(cluster.replica("node-1").requests()).containsExactly("restored", "continues");
      assertThat(cluster.halts()).isEmpty();
    }
  }

  /** The others' settings name the single node, but it was down when they started. */
  @Test
  void singleNodeKeepsDataWhenPeersFormSeparateCluster(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = new TestCluster(directory, Duration.ofHours(1), settings -> settings).withoutLinks()) {
      cluster.setFounders("node-1");
      cluster.startHealing("node-1");
      cluster.write("node-1", "kept");
      cluster.kill("node-1");
      cluster.setFounders();
      cluster.startHealing("node-2");
      cluster.startHealing("node-3");
      assertThat(cluster.write("node-2", "beside")).isEqualTo(1);

      cluster.setFounders("node-1");
      RaftNode older = cluster.startHealing("node-1");
      Awaitility.await().atMost(TIMEOUT).until(() -> older.historyStatus().problem().contains("node-2, node-3"));
      // The single node leads, but does not count the others as members.
      Awaitility.await().atMost(TIMEOUT).until(() -> older.status().leader() != null);
      Awaitility.await().atMost(TIMEOUT).during(Duration.ofSeconds(2)).until(
          () -> cluster.node("node-2").historyStatus(),
          status -> status.problem().contains("node-1") && !status.mustNotServe());
      assertThat(cluster.write("node-2", "beside, too")).isEqualTo(2);
      assertThat(cluster.read("node-1")).isEqualTo(1);
      assertThat(cluster.replica("node-1").requests()).containsExactly("kept");
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static void awaitVoter(TestCluster cluster, String voter) {
    Awaitility.await().atMost(TIMEOUT).until(() -> cluster.node("node-1").voters().current().contains(voter));
  }
}
