package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.entry.Event;
import io.spike.store.entry.PayloadType;
import io.spike.store.node.NodeEvent;
import io.spike.store.secret.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Destroying removes the value from the files of every node: store, snapshots and Raft log. */
@Tag("faults")
class ErasureIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final Duration LIMIT = Duration.ofSeconds(150);

  @TempDir
  private Path directory = Path.of("");

  @Test
  void destroyedCiphertextIsErasedFromAllNodes() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      RawHttps client = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
      assertThat(put(client, "gone", "first").status()).isEqualTo(200);
      assertThat(put(client, "gone", "second").status()).isEqualTo(200);
      EventStore store = cluster.leaderStore();
      byte[] destroyed = stored(store, "gone", 1);
      byte[] kept = stored(store, "gone", 2);
      long sequence = store.secrets().find(0, "gone").orElseThrow().version(1).orElseThrow().sequence();
      byte[] entry = store.log().entryBytes(sequence).orElseThrow();
      assertThat(isIn(directory, destroyed)).isTrue();
      int stopped = cluster.follower();
      cluster.stop(stopped);
      client = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
      assertThat(client.post(SECRETS + "?action=destroy", "{\"path\":\"gone\",\"versions\":[1]}").status())
          .isEqualTo(200);
      awaitErased(cluster, 2);
      for (int i = 0; i < 3; i++) {
        if (i != stopped) {
          assertThat(isIn(directory.resolve("nexus-" + (i + 1)), destroyed)).as("node %d", i + 1).isFalse();
        }
      }
      assertThat(isIn(directory.resolve("nexus-" + (stopped + 1)), destroyed)).as("the node that was stopped").isTrue();

      cluster.start(stopped);
      NexusNode restarted = cluster.node(stopped);
      // The node either replays the log padding that the others got, or the leader pads the log again.
      Awaitility.await("the node serves requests").atMost(LIMIT).until(() -> {
        boolean serves = restarted.state().isServing();
        assertThat(serves && !hasErased(cluster, "nexus-" + (stopped + 1))).as("serves requests before it has erased")
            .isFalse();
        return serves;
      });
      awaitErased(cluster, 3);
      assertThat(isIn(directory, destroyed)).isFalse();
      assertThat(isIn(directory, kept)).isTrue();
      cluster.awaitServing();
      for (int i = 0; i < 3; i++) {
        assertThat(cluster.node(i).store().log().entryBytes(sequence)).contains(entry);
        assertThat(cluster.client(i, TestCluster.SUPERUSER).post(SECRETS + "?action=get", "{\"path\":\"gone\"}").body())
            .contains("second");
      }
    }
  }

  @Test
  void nodeRebuiltFromSnapshotErasesDestroyedValuesBeforeServing() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 3)) {
      int leader = cluster.leader();
      RawHttps client = cluster.client(leader, TestCluster.SUPERUSER);
      EventStore store = cluster.node(leader).store();
      put(client, "gone", "first");
      put(client, "gone", "second");
      put(client, "gone", "third");
      // The snapshot puts the value in a file of its own, which the destroy does not rewrite.
      cluster.node(leader).raft().files().triggerSnapshot().join();
      byte[] destroyed = stored(store, "gone", 2);
      client.post(SECRETS + "?action=destroy", "{\"path\":\"gone\",\"versions\":[1]}");
      awaitErased(cluster, 3);
      // A node that has just erased does not erase again soon, unless it restarts.
      client.post(SECRETS + "?action=destroy", "{\"path\":\"gone\",\"versions\":[2]}");
      int rebuilt = cluster.follower();
      String name = "nexus-" + (rebuilt + 1);
      Path files = directory.resolve(name);
      cluster.stop(rebuilt);
      cluster.restart(rebuilt);
      Awaitility.await().atMost(LIMIT).until(() -> {
        cluster.node(leader).raft().padLog();
        return hasErased(cluster, name);
      });
      assertThat(isIn(files, destroyed)).isFalse();
      assertThat(isIn(directory.resolve("nexus-" + (leader + 1)), destroyed)).as("the leader has not erased").isTrue();

      cluster.node(rebuilt).raft().fence("a test wants it replaced");
      Awaitility.await().atMost(LIMIT).until(() -> cluster.halts().containsKey(rebuilt));
      cluster.restart(rebuilt);
      Awaitility.await().atMost(LIMIT).until(() -> cluster.node(rebuilt).state().isServing());
      assertThat(isIn(files, destroyed)).as("serves requests before it has erased").isFalse();
      assertThat(hasErased(cluster, name)).isTrue();
      assertThat(files.resolve("store.replaced")).as("kept, since it was erased before").isDirectory();
      assertThat(events(store)).contains(new NodeEvent.NodeErased(name, 0));
    }
  }

  private static Stream<Event> events(EventStore store) {
    return LongStream.rangeClosed(1, store.state().sequence()).mapToObj(at -> store.log().requireEntry(at).event());
  }

  private static RawHttps.Response put(RawHttps client, String path, String value) throws Exception {
    return client.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}");
  }

  private static void awaitErased(TestCluster cluster, int nodes) {
    Awaitility.await().atMost(LIMIT).until(() -> {
      EventStore store = cluster.node(cluster.leader()).store();
      long removed = store.state().cluster() == null ? 0 : store.state().cluster().lastRemovalSequence();
      return store.log().purgedSequenceByNode().values().stream().filter(upTo -> upTo >= removed).count() == nodes;
    });
  }

  private static boolean hasErased(TestCluster cluster, String name) {
    EventStore store = cluster.node(cluster.leader()).store();
    return store.log().purgedSequenceByNode().getOrDefault(name, 0L) >= Objects.requireNonNull(store.state().cluster())
        .lastRemovalSequence();
  }

  private static byte[] stored(EventStore store, String path, long version) {
    Secret.Version found = store.secrets().find(0, path).orElseThrow().version(version).orElseThrow();
    return store.log().payload(found.sequence(), PayloadType.VALUE).orElseThrow();
  }

  private static boolean isIn(Path root, byte[] bytes) throws IOException {
    String needle = new String(bytes, StandardCharsets.ISO_8859_1);
    while (true) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(needle)) {
            return true;
          }
        }
        return false;
      } catch (NoSuchFileException _) {
        // A file was deleted or renamed during the walk; start over.
      } catch (UncheckedIOException e) {
        if (!(e.getCause() instanceof NoSuchFileException)) {
          throw e;
        }
      }
    }
  }
}
