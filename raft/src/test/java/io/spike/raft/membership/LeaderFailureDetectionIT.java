package io.spike.raft.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.dev.HeldPorts;
import io.spike.raft.TestCluster;
import io.spike.raft.model.Member;
import io.spike.raft.model.RaftStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class LeaderFailureDetectionIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration AWAIT_LIMIT = Duration.ofSeconds(30);
  private static final int ROUNDS = 4;

  private static TestCluster startWithLongTimeout(Path directory) throws IOException {
    return startWithLongTimeout(directory, TIMEOUT);
  }

  private static TestCluster startWithLongTimeout(Path directory, Duration timeout) throws IOException {
    TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withElection(timeout, timeout.multipliedBy(2)));
    // A leader is ready once a majority follows it, but a node watches only a leader that it has heard from.
    String leader = cluster.leader();
    TestCluster.await("all nodes know the leader",
        () -> cluster.running().stream().allMatch(name -> leader.equals(cluster.node(name).status().leader())));
    return cluster;
  }

  private static int elections(TestCluster cluster) {
    return elections(cluster, cluster.running());
  }

  private static int elections(TestCluster cluster, List<String> names) {
    return names.stream().mapToInt(name -> cluster.node(name).deadLeaderDetector().electionCount()).sum();
  }

  private static void awaitSuspicions(TestCluster cluster, String name, int count) {
    Awaitility.await().atMost(AWAIT_LIMIT)
        .until(() -> cluster.node(name).deadLeaderDetector().suspicionCount() >= count);
  }

  private static List<String> followers(TestCluster cluster, String leader) {
    return cluster.running().stream().filter(name -> !name.equals(leader)).toList();
  }

  /** Both followers detect the crash, and one election is enough. */
  @Test
  @Tag("nightly")
  void crashedLeaderIsReplacedBeforeElectionTimeout(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = startWithLongTimeout(directory)) {
      for (int round = 0; round < ROUNDS; round++) {
        String leader = cluster.leader();
        cluster.write(leader, "before-" + round);
        long term = cluster.node(leader).status().term();
        List<String> others = followers(cluster, leader);
        int before = elections(cluster, others);
        cluster.crash(leader);
        String successor = cluster.leader();
        assertThat(cluster.write(successor, "after-" + round)).isEqualTo(2 * round + 2);
        assertThat(cluster.node(successor).status().term()).isEqualTo(term + 1);
        assertThat(elections(cluster, others)).isEqualTo(before + 1);
        cluster.heal();
        cluster.start(leader);
        Awaitility.await().atMost(AWAIT_LIMIT).until(() -> successor.equals(cluster.node(leader).status().leader()));
      }
    }
  }

  @Test
  void connectionResetsDoNotDeposeLiveLeader(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = startWithLongTimeout(directory)) {
      String leader = cluster.leader();
      long term = cluster.node(leader).status().term();
      for (int round = 0; round < ROUNDS; round++) {
        for (String follower : followers(cluster, leader)) {
          int before = cluster.node(follower).deadLeaderDetector().suspicionCount();
          // Resetting an idle connection goes unnoticed, so repeat it.
          Awaitility.await().atMost(AWAIT_LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(300))
              .until(() -> {
                cluster.link(follower, leader).reset();
                cluster.link(leader, follower).reset();
                return cluster.node(follower).deadLeaderDetector().suspicionCount() > before;
              });
        }
        cluster.write(leader, "after-" + round);
      }
      assertThat(elections(cluster)).isZero();
      assertThat(cluster.node(leader).status()).returns(term, RaftStatus::term).returns(true, RaftStatus::readyLeader);
    }
  }

  @Test
  void oneFollowerUnableToConnectDoesNotDeposeLeader(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = startWithLongTimeout(directory)) {
      String leader = cluster.leader();
      long term = cluster.node(leader).status().term();
      String follower = followers(cluster, leader).getFirst();
      cluster.link(follower, leader).refuse();
      awaitSuspicions(cluster, follower, 3);
      cluster.write(leader, "still");
      assertThat(elections(cluster)).isZero();
      assertThat(cluster.node(leader).status()).returns(term, RaftStatus::term).returns(true, RaftStatus::readyLeader);
    }
  }

  @Test
  void immediateLeaderRestartStartsNewTermWithoutDataLoss(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = startWithLongTimeout(directory)) {
      String leader = cluster.leader();
      cluster.write(leader, "before");
      long term = cluster.node(leader).status().term();
      // The links keep accepting connections, so none is refused.
      cluster.kill(leader);
      cluster.start(leader);
      String successor = cluster.leader();
      assertThat(cluster.write(successor, "after")).isEqualTo(2);
      assertThat(cluster.node(successor).status().term()).isGreaterThan(term);
      assertThat(elections(cluster)).as("no connection was refused").isZero();
    }
  }

  @Test
  void unresponsiveLeaderIsNotReplacedBeforeElectionTimeout(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = startWithLongTimeout(directory, TIMEOUT.multipliedBy(2))) {
      String leader = cluster.leader();
      long term = cluster.node(leader).status().term();
      cluster.isolate(leader);
      for (String follower : followers(cluster, leader)) {
        awaitSuspicions(cluster, follower, 1);
      }
      assertThat(elections(cluster)).isZero();
      cluster.heal();
      assertThat(cluster.write(leader, "after")).isEqualTo(1);
      assertThat(cluster.node(leader).status().term()).isEqualTo(term);
    }
  }

  @Test
  void leaderCountsAsDeadOnlyIfItRefusesConnections() throws IOException {
    List<Socket> waiting = new ArrayList<>();
    try (HeldPorts ports = new HeldPorts()) {
      int port = ports.next();
      Member member = new Member("node-2", "127.0.0.1:" + port);
      assertThat(DeadLeaderDetector.refusesConnections(member)).isTrue();
      try (ServerSocket full = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(DeadLeaderDetector.refusesConnections(member)).as("accepts").isFalse();
        // Fill the accept backlog until the kernel stops responding, like an unreachable host.
        boolean silent = false;
        while (!silent) {
          Socket socket = new Socket();
          waiting.add(socket);
          try {
            socket.connect(full.getLocalSocketAddress(), 200);
          } catch (SocketTimeoutException _) {
            silent = true;
          }
        }
        assertThat(DeadLeaderDetector.refusesConnections(member)).as("is silent").isFalse();
      }
    } finally {
      for (Socket socket : waiting) {
        socket.close();
      }
    }
  }
}
