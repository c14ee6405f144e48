package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.files.FileTrees;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node must redo after a crash or an absence, and what status says meanwhile. */
@Tag("faults")
class CatchUpIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @TempDir
  private Path directory = Path.of("");

  @Test
  void smallWritesReachTheStoreFilesLongBeforeTheyFillItsMemory() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 1)) {
      try (ExecutorService writers = Executors.newFixedThreadPool(32)) {
        for (Future<Integer> status : writers
            .invokeAll(IntStream.range(0, 2100).<Callable<Integer>>mapToObj(i -> () -> put(cluster, i)).toList())) {
          assertThat(status.get()).isEqualTo(200);
        }
      }

      Awaitility.await().atMost(LIMIT).ignoreExceptions().until(() -> {
        Path crashImage = directory.resolve("crashed");
        FileTrees.delete(crashImage);
        FileTrees.copy(directory.resolve("nexus-1/store"), crashImage, _ -> false);
        try (LogStore restarted = LogStore.open(crashImage)) {
          return restarted.state().sequence() >= 2048;
        }
      });
    }
  }

  @Test
  void statusShowsProgressOfANodeThatIsBehind() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      NexusNode follower = cluster.node(cluster.follower());

      follower.store().log().withApplyPaused(() -> {
        Awaitility.await().atMost(LIMIT).until(() -> put(cluster, 0) == 200);
        follower.store().sealManager().seal();
        Awaitility.await().atMost(LIMIT).untilAsserted(() -> assertThat(follower.state().status().problems())
            .containsPattern("replaying the Raft log: 0 of \\d+ entries \\(0%\\)"));
        return true;
      });

      cluster.awaitServing();
      assertThat(follower.state().status().problems()).doesNotContain("replaying");
    }
  }

  private static int put(TestCluster cluster, int number) throws IOException {
    return cluster.client(cluster.leader(), TestCluster.SUPERUSER)
        .post("/v1/store/secrets", "{\"path\":\"apps/" + number + "\",\"values\":{\"k\":\"v\"}}").status();
  }
}
