package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class LogGrowthIT {

  private static final long EVERY_BYTES = 256 << 10;
  private static final long SEGMENT_BYTES = 64 << 10;
  /**
   * Allows for the entries after the latest snapshot, a partial segment before it, and the preallocated open segment.
   */
  private static final long BOUND = EVERY_BYTES + 4 * SEGMENT_BYTES;
  private static final int SHORT = 2_000;
  private static final int LONG = 8_000;
  private static final int BYTES = 1_000;
  /** Concurrent writes share one Raft entry. It must fit a segment, or Ratis enlarges the segment beyond what the bound allows for. */
  private static final int IN_FLIGHT = (int) (SEGMENT_BYTES / BYTES / 2);

  @Test
  void raftLogSizeStaysBounded(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory,
        settings -> settings.withSnapshots(EVERY_BYTES, 1_000_000, 0).withSegmentBytes(SEGMENT_BYTES))) {
      write(cluster, 0, SHORT);
      awaitBounded(cluster, directory, SHORT);
      write(cluster, SHORT, LONG);
      awaitBounded(cluster, directory, LONG);
      assertThat(cluster.halts()).isEmpty();
    }
  }

  private static void write(TestCluster cluster, int from, int to) {
    String leader = cluster.leader();
    Deque<CompletableFuture<byte[]>> inFlight = new ArrayDeque<>();
    for (int i = from; i < to; i++) {
      if (inFlight.size() == IN_FLIGHT) {
        inFlight.remove().join();
      }
      inFlight.add(cluster.submit(leader, "r" + i, BYTES));
    }
    inFlight.forEach(CompletableFuture::join);
  }

  /** The snapshot check runs once a second, so the bound holds only shortly after the last write. */
  private static void awaitBounded(TestCluster cluster, Path directory, int written) {
    cluster.awaitEqual(written);
    for (String name : cluster.names()) {
      Path group = directory.resolve(name).resolve("raft").resolve(cluster.settings(name).groupId().toString());
      Awaitility.await("node " + name + " after " + written).atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
        assertThat(totalBytes(group.resolve("current"))).isLessThan(BOUND);
        assertThat(count(group.resolve("sm"))).isLessThanOrEqualTo(2);
        assertThat(count(group.resolve("tmp"))).isZero();
      });
    }
  }

  private static long totalBytes(Path directory) throws IOException {
    while (true) {
      try (Stream<Path> files = Files.list(directory)) {
        long sum = 0;
        for (Path file : (Iterable<Path>) files::iterator) {
          sum += Files.size(file);
        }
        return sum;
      } catch (NoSuchFileException _) {
        // Ratis purges and renames segments in the background, so list the directory again.
      }
    }
  }

  private static long count(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.count();
    }
  }
}
