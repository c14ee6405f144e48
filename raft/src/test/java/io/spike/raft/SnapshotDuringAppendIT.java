package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower is told to install a snapshot while its slow disk has yet to write entries that it has accepted. */
@Tag("faults")
class SnapshotDuringAppendIT {

  private static final String LOG_WORKER_START = "SegmentedRaftLogWorker.runWorker";
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final int WRITES = 6;
  private static final int SEGMENT_BYTES = 64 << 10;

  @Test
  void followerAppendsAgainAfterTheSnapshot(@TempDir Path directory) throws IOException {
    CompletableFuture<Boolean> disk = new CompletableFuture<>();
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> TestCluster.stableLeader(settings).withSnapshots(1 << 30, 1_000_000, 0)
            .withSegmentBytes(SEGMENT_BYTES))) {
      String leader = cluster.leader();
      String slow = cluster.follower();
      cluster.write(leader, "first");
      cluster.awaitEqual(1);
      cluster.kill(slow);
      CodeInjectionForTesting.put(LOG_WORKER_START, (_, _, _) -> disk.join());
      try {
        cluster.start(slow);
        RaftLog log = logOf(cluster.ratis(slow));
        cluster.write(leader, "unwritten");
        await().atMost(TIMEOUT).until(() -> log.getNextIndex() - 1 > log.getFlushIndex());

        cluster.link(leader, slow).cut();
        // One at a time, so that each is an entry, and fills a log file.
        IntStream.range(0, WRITES).forEach(i -> cluster.submit(leader, "r" + i, SEGMENT_BYTES).join());
        cluster.node(leader).files().triggerSnapshot().join();
        await().atMost(TIMEOUT).until(() -> cluster.node(leader).files().firstLogIndex() > log.getNextIndex());
        cluster.link(leader, slow).reset();
        cluster.heal();
        // A node whose disk hangs for too long rejects the leader's requests.
        var _ = disk.completeOnTimeout(true, 10, TimeUnit.SECONDS);
        await().atMost(TIMEOUT).until(() -> cluster.node(slow).status().installingSnapshot()
            || cluster.replica(slow).replacements() > 0);
        // Long enough for an installation that does not wait for the disk.
        disk.completeOnTimeout(true, 1, TimeUnit.SECONDS).join();
      } finally {
        disk.complete(true);
        CodeInjectionForTesting.remove(LOG_WORKER_START);
      }

      await().atMost(TIMEOUT).until(() -> cluster.replica(slow).replacements() > 0);
      cluster.write(cluster.leader(), "after");
      cluster.awaitEqual(WRITES + 3);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static RaftLog logOf(RaftServer server) throws IOException {
    return server.getDivision(server.getGroupIds().iterator().next()).getRaftLog();
  }
}
