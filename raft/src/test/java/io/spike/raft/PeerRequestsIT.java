package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.raft.model.UnavailableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class PeerRequestsIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Test
  void broadcastResultOmitsPeersThatFailToRespond(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String sender = cluster.leader();
      List<String> others = cluster.names().stream().filter(name -> !name.equals(sender)).toList();
      assertThat(broadcast(cluster, sender)).describedAs("no peer has a handler yet").isEmpty();
      for (String other : others) {
        cluster.node(other).setBroadcastHandler(request -> (other + " heard " + text(request)).getBytes(
            StandardCharsets.UTF_8));
      }
      assertThat(broadcast(cluster, sender)).containsExactlyInAnyOrder(others.get(0) + " heard hello",
          others.get(1) + " heard hello");
      cluster.node(others.get(0)).setBroadcastHandler(_ -> {
        throw new IllegalArgumentException("malformed request");
      });
      assertThat(broadcast(cluster, sender)).containsExactly(others.get(1) + " heard hello");
      cluster.kill(others.get(1));
      assertThat(broadcast(cluster, sender)).isEmpty();
    }
  }

  @Test
  void remoteTaskRunsOnAddressedNode(@TempDir Path directory) throws IOException {
    try (TestCluster cluster = TestCluster.started(directory)) {
      String sender = cluster.leader();
      List<String> others = cluster.names().stream().filter(name -> !name.equals(sender)).toList();
      byte[] task = "work".getBytes(StandardCharsets.UTF_8);
      assertThatThrownBy(() -> cluster.node(sender).runTask(others.get(0), task, TIMEOUT).join())
          .hasRootCauseInstanceOf(UnavailableException.class).hasMessageContaining("is still starting");
      cluster.node(others.get(0)).setTaskHandler(work -> (text(work) + " done").getBytes(StandardCharsets.UTF_8));
      assertThat(text(cluster.node(sender).runTask(others.get(0), task, TIMEOUT).join())).isEqualTo("work done");
      cluster.node(others.get(0)).setTaskHandler(_ -> {
        throw new IllegalStateException("not today");
      });
      assertThatThrownBy(() -> cluster.node(sender).runTask(others.get(0), task, TIMEOUT).join())
          .rootCause().isInstanceOfSatisfying(UnavailableException.class,
              e -> assertThat(e.outcomeUnknown()).isTrue());
      assertThatThrownBy(() -> cluster.node(sender).runTask("nobody", task, TIMEOUT))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  private static List<String> broadcast(TestCluster cluster, String sender) {
    return cluster.node(sender).broadcast("hello".getBytes(StandardCharsets.UTF_8), TIMEOUT).join().stream()
        .map(PeerRequestsIT::text).toList();
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
