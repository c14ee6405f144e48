package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.RotateRequest;
import io.spike.api.SecretValues;
import io.spike.testkit.process.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts {@code spike dev} after a clean stop and after a crash. */
@Tag("nightly")
class DevClusterRestartIT {

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
  private static final String NODE = "nexus-1";

  @TempDir
  Path directory;

  @Test
  void restartKeepsDataAndLeavesNoOrphans() throws Exception {
    try (ProcessCluster cluster = start();
        ProcessCluster.Client client = cluster.client();
        SecretValues values = SecretValues.of(Map.of("value", "kept"))) {
      client.spike().put("dev/restart", values);
      // Stop the cluster right after the old root key is retired.
      client.spike().rotate(RotateRequest.root(true));
      await("the rotation to finish").atMost(STOP_TIMEOUT)
          .until(() -> Objects.requireNonNull(client.spike().cluster().rootKey()).rotation() == null);
    }
    List<Long> children;
    try (ProcessCluster cluster = start()) {
      assertSecretIsKept(cluster);
      killNodeAndAwaitRestart(cluster);
      children = cluster.processes().entrySet().stream().filter(process -> !process.getKey().equals("dev"))
          .map(Map.Entry::getValue).toList();
      assertThat(children).hasSize(2);
      cluster.killAll();
      await("all child processes to exit").atMost(STOP_TIMEOUT)
          .until(() -> children.stream().noneMatch(pid -> ProcessHandle.of(pid).isPresent()));
    }
    try (ProcessCluster cluster = start()) {
      assertSecretIsKept(cluster);
    }
  }

  @Test
  void readyAfterRestartMeansAllNodesServe() throws Exception {
    ProcessCluster.start(directory.resolve("three"), "--keepers", "1").close();
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("three"))) {
      assertThat(cluster.spike("dev", "ps").orFail().out()).doesNotContain(" sealed ", " starting ", " candidate ");
      assertThat(cluster.environment()).containsKey("VAULT_TOKEN");
    }
  }

  @Test
  void envNamesTheStoppedNodeThatIssuesItsToken() throws Exception {
    try (ProcessCluster cluster = start()) {
      cluster.stop(NODE);
      assertThat(cluster.spike("dev", "env").err()).contains("cannot obtain a VAULT_TOKEN", "spike dev start " + NODE);
    }
  }

  private ProcessCluster start() throws Exception {
    return ProcessCluster.start(directory.resolve("cluster"), "--nodes", "1", "--keepers", "1");
  }

  /** Simulates a node that exits because its files or its replication are broken. */
  private static void killNodeAndAwaitRestart(ProcessCluster cluster) throws Exception {
    Long before = cluster.processes().get(NODE);
    cluster.signal(NODE, "KILL");
    await("the node to restart").atMost(START_TIMEOUT)
        .until(() -> !Set.of(before, 0L).contains(cluster.processes().get(NODE)));
    await("the node to serve").atMost(START_TIMEOUT).ignoreExceptions()
        .untilAsserted(() -> assertSecretIsKept(cluster));
  }

  private static void assertSecretIsKept(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client();
        SecretValues found = Objects.requireNonNull(client.spike().get("dev/restart", 0))) {
      assertThat(found.toMap()).isEqualTo(Map.of("value", "kept"));
    }
  }
}
