package io.spike.raft;

import static io.spike.testkit.InProcessCluster.TIMEOUT;
import static io.spike.testkit.InProcessCluster.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.raft.history.HistoryFile;
import io.spike.raft.model.HistoryStatus;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that lost their disks start before the nodes that did not. */
@Tag("faults")
class Invariant12LostDisksIT {

  private static final List<String> WRITTEN = List.of("first", "second");

  @TempDir
  Path directory;
  private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
  private TestCluster cluster;

  @BeforeEach
  void startAndWrite() throws IOException {
    cluster = new TestCluster(directory, Duration.ofHours(1), settings -> settings).withoutLinks().startAll();
    WRITTEN.forEach(id -> cluster.write(cluster.leader(), id));
    cluster.awaitEqual(WRITTEN.size());
  }

  @AfterEach
  void stop() {
    background.shutdownNow();
    background.close();
    cluster.close();
  }

  private void loseDisks(String... names) throws IOException {
    cluster.running().forEach(cluster::kill);
    for (String name : names) {
      FileTrees.delete(directory.resolve(name));
    }
  }

  /** Two elections give the second group a higher term than the survivor's. */
  private void formSecondGroup() throws IOException {
    for (int start = 0; start < 2; start++) {
      cluster.running().forEach(cluster::kill);
      cluster.startHealing("node-1");
      cluster.startHealing("node-2");
      cluster.leader();
    }
  }

  /** Restarts the node, as a server does when its node yields to another history. */
  private Future<RaftNode> restartAfterYielding(String name) throws Exception {
    assertThat(cluster.node(name).rejoinRequired().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
        .contains("holds the cluster's data");
    cluster.kill(name);
    return background.submit(() -> cluster.startHealing(name));
  }

  private List<String> exported(String name) throws IOException {
    try (SurvivingNodeLog survivor = SurvivingNodeLog.open(directory.resolve(name).resolve("raft"));
        FileReplica copy = new FileReplica(directory.resolve("export"))) {
      survivor.replayInto(copy);
      return copy.requests();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void wipedMajorityDoesNotOverwriteSurvivingNodesData(boolean survivorFromOlderVersion) throws Exception {
    loseDisks("node-1", "node-2");
    if (survivorFromOlderVersion) {
      // An older version has no history file, and its store can be empty after a crash.
      new HistoryFile(requireNonNull(cluster.log("node-3").getParent())).delete();
      FileTrees.delete(directory.resolve("node-3/live"));
    }
    formSecondGroup();

    RaftNode survivor = cluster.startHealing("node-3");
    List<Future<RaftNode>> waiting = List.of(restartAfterYielding("node-1"), restartAfterYielding("node-2"));

    await("the survivor reports the lost quorum",
        () -> survivor.historyStatus().problem().contains("node-1, node-2 lost their data"));
    assertThat(survivor.status().leader()).isNull();
    assertThat(waiting).noneMatch(Future::isDone);
    cluster.kill("node-3");
    assertThat(exported("node-3")).isEqualTo(WRITTEN);
    assertThat(cluster.halts()).isEmpty();

    // The operator empties the survivor too, in order to restore its export.
    FileTrees.delete(directory.resolve("node-3"));
    cluster.startHealing("node-3");
    await("the waiting nodes have started", () -> waiting.stream().allMatch(Future::isDone));
    assertThat(cluster.write(cluster.leader(), "restored")).isEqualTo(1);
  }

  @Test
  @Tag("core")
  void wipedNodeDoesNotElectLaggingMember() throws Exception {
    cluster.kill("node-3");
    cluster.write(cluster.leader(), "without node-3");
    loseDisks("node-1");

    cluster.startHealing("node-1");
    RaftNode lagging = cluster.startHealing("node-3");
    Future<RaftNode> rejoined = restartAfterYielding("node-1");
    assertThat(lagging.status().leader()).isNull();
    cluster.startHealing("node-2");
    rejoined.get();

    cluster.awaitEqual(WRITTEN.size() + 1);
    await("node-1 votes again", () -> lagging.voters().current().contains("node-1.1"));
    assertThat(cluster.halts()).isEmpty();
  }

  @Test
  void replacedNodeRejoinsAfterSecondDiskLoss() throws Exception {
    cluster.kill("node-1");
    FileTrees.delete(directory.resolve("node-1"));
    cluster.startHealing("node-1");
    awaitVoter("node-1.1");
    loseDisks("node-1");

    cluster.startHealing("node-1");
    cluster.startHealing("node-2");
    cluster.startHealing("node-3");
    restartAfterYielding("node-1").get();

    awaitVoter("node-1.2");
    assertThat(cluster.read("node-1")).isEqualTo(WRITTEN.size());
    assertThat(cluster.halts()).isEmpty();
  }

  private void awaitVoter(String voter) {
    await(voter + " is a voter", () -> cluster.running().stream().map(name -> cluster.node(name).voters())
        .allMatch(voters -> voters.current().contains(voter) && voters.previous().isEmpty()));
  }

  @Test
  void nodesWithDivergedLogsReportConflictAndKeepTheirData() throws Exception {
    loseDisks("node-1", "node-2");
    formSecondGroup();
    cluster.write(cluster.leader(), "in the second group");

    RaftNode survivor = cluster.startHealing("node-3");
    await("the survivor reports the conflict", () -> survivor.historyStatus().mustNotServe());
    String leader = cluster.leader();
    await("the leader reports the conflict", () -> !cluster.node(leader).historyStatus().problem().isEmpty());

    HistoryStatus majority = cluster.node(leader).historyStatus();
    assertThat(majority.problem()).contains("another cluster history than that of node-3");
    assertThat(majority.mustNotServe()).isFalse();
    assertThat(cluster.write(leader, "continues")).isEqualTo(2);
    assertThat(cluster.node(leader).collectPeerReports(TIMEOUT).join()).filteredOn(peer -> !peer.reachable())
        .singleElement()
        .satisfies(peer -> assertThat(peer.waitReason()).contains("another cluster history"));
    assertThat(survivor.status().leader()).isNull();

    // Nor may the other history's leader approve replacing the survivor's data.
    survivor.fence("its state differs");
    cluster.kill("node-3");
    Future<RaftNode> replaced = background.submit(() -> cluster.startHealing("node-3"));
    assertThat(replaced).failsWithin(Duration.ofSeconds(3));
    background.shutdownNow();
    background.close();
    assertThat(Files.exists(directory.resolve("node-3/raft.replaced"))).isFalse();
    assertThat(exported("node-3")).isEqualTo(WRITTEN);
  }
}
