package io.spike.nexus;

import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Not among the integration tests, because a full collection would pause their shared cluster. */
@Tag("slow")
class ClosedNodeTest {

  /** A JVM of the integration tests starts over a hundred nodes, which would fill its heap. */
  @Test
  void closedNodeIsGarbageCollected(@TempDir Path data) throws Exception {
    WeakReference<NexusNode> node;
    try (TestCluster cluster = TestCluster.uninitialized(data, 1)) {
      node = new WeakReference<>(cluster.node(0));
    }

    await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofSeconds(1)).until(() -> {
      System.gc();
      return node.refersTo(null);
    });
  }
}
