package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AddHolderRequest;
import io.spike.api.ApproveHoldersRequest;
import io.spike.api.ConfirmHolderRequest;
import io.spike.api.EmptyRequest;
import io.spike.api.HolderChallengeRequest;
import io.spike.api.RemoveHoldersRequest;
import io.spike.api.Routes;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.RecoveryText;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.HolderShardFile;
import io.spike.store.backup.BackupFile;
import io.spike.testkit.Gpg;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With holders, a root key rotation needs no person, and no outage leaves a cluster that cannot be unsealed. */
@Tag("clients")
@SuppressWarnings("NullAway.Init")
class HolderRotationIT {

  private static final String RECOVERER = "spiffe://spike.ist/spike/pilot/role/recover";
  private static final String RESTORER = "spiffe://spike.ist/spike/pilot/role/restore";

  @TempDir
  Path data;
  private Path target;
  private Gpg gpg;
  private TestCluster cluster;

  @BeforeEach
  void createDirectories() throws IOException {
    gpg = new Gpg(data.resolve("gpg"));
    target = Files.createDirectory(data.resolve("target"));
  }

  @AfterEach
  void stopAgent() {
    gpg.close();
  }

  private TestCluster start(int nodes, String backupInterval) throws Exception {
    cluster = TestCluster.ready(data.resolve("original"), nodes,
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_NEXUS_BACKUP_INTERVAL", backupInterval));
    return cluster;
  }

  private void registerHolders() throws Exception {
    for (String name : List.of("alice", "bob", "carol")) {
      gpg.generate(name);
      call(RECOVERER, OperatorEndpoints.ADD_HOLDER, new AddHolderRequest(name, gpg.export(name), false, false));
      call(RECOVERER, OperatorEndpoints.CONFIRM_HOLDER, prove(name));
    }
    awaitStatus("\"epoch\":1,\"recovery\":1", "3 confirmed", " are at the backup target");
  }

  private ConfirmHolderRequest prove(String name) throws Exception {
    return new ConfirmHolderRequest(
        gpg.decrypt(call(RECOVERER, OperatorEndpoints.CHALLENGE_HOLDER, new HolderChallengeRequest(name)).message()));
  }

  @Test
  void removalOnOneNodeSurvivesOutageAtEveryStep() throws Exception {
    removeWithOutageAtEveryStep(1);
  }

  @Test
  @Tag("nightly")
  void removalSurvivesOutageAtEveryStep() throws Exception {
    removeWithOutageAtEveryStep(3);
  }

  private void removeWithOutageAtEveryStep(int nodes) throws Exception {
    try (TestCluster _ = start(nodes, "24h")) {
      registerHolders();
      // A directory in its place makes the upload of a file fail.
      String bob = newestSet(1).stream().filter(file -> file.holder().equals("bob")).findFirst().orElseThrow().name();
      Path beforeRotation = Files.createDirectory(target.resolve(bob.replace("-root1-set2", "-root1-set3")));
      Path duringRotation = Files.createDirectory(target.resolve(bob.replace("-root1-set2", "-root2-set3")));
      call(RECOVERER, OperatorEndpoints.REMOVE_HOLDERS, new RemoveHoldersRequest(List.of("carol"), false));
      awaitStatus("holder-shards-missing", "holder-rotation-pending");
      loseAllServers(1);

      awaitKeepers();
      cluster.stopKeeper(2);
      Files.delete(beforeRotation);
      awaitStatus("distributing new shards");
      loseAllServers(1);

      awaitStatus("\"epoch\":2,\"recovery\":1,\"rotation\":\"storing the holders'", "holder-shards-missing");
      loseAllServers(1);

      Files.delete(duringRotation);
      awaitStatus("\"epoch\":2,\"recovery\":2,\"holders\"");
      loseAllServers(2);
      assertThat(newestSet(2)).extracting(HolderShardFile::holder).containsExactlyInAnyOrder("alice", "bob");
    }
  }

  @Test
  @Tag("nightly")
  void scheduledRotationClosesAndLostFilesAreReplaced() throws Exception {
    try (TestCluster _ = start(1, "2s")) {
      registerHolders();
      ConfirmHolderRequest kept = prove("alice");
      cluster.setVariable("SPIKE_NEXUS_ROOT_ROTATION_INTERVAL", "720h");
      loseAllServers(1);
      cluster.advanceAllClocks(Duration.ofDays(400));
      awaitStatus("\"epoch\":2,\"recovery\":2,\"holders\"", "the key of alice is expired");
      assertThat(send(RECOVERER, OperatorEndpoints.CONFIRM_HOLDER, kept).header("X-Spike-Message"))
          .contains("older than 30 days");

      List<Path> files = newestSet(2).stream().map(file -> target.resolve(file.name())).toList();
      Files.delete(files.get(0));
      Files.copy(files.get(2), files.get(1), StandardCopyOption.REPLACE_EXISTING);
      Awaitility.await().atMost(TestCluster.TIMEOUT)
          .until(() -> Files.exists(files.get(0)) && Files.mismatch(files.get(1), files.get(2)) >= 0);
      loseAllServers(2);
    }
  }

  @Test
  @Tag("nightly")
  void restoreWithFewerKeepersRotatesAfterApproval() throws Exception {
    List<byte[]> chunks = new ArrayList<>();
    try (TestCluster _ = start(1, "24h")) {
      registerHolders();
      BackupFile.read(
          new ByteArrayInputStream(
              cluster.client(0, TestCluster.SUPERUSER).octets(Routes.BACKUP_SAVE, new byte[0]).bytes()),
          (_, chunk) -> chunks.add(chunk));
    }
    Path newTarget = Files.createDirectory(data.resolve("new-target"));
    try (TestCluster restored = TestCluster.uninitialized(data.resolve("restored"), 1)) {
      cluster = restored;
      Map.of("SPIKE_NEXUS_BACKUP_TARGET", newTarget.toString(), "SPIKE_NEXUS_SHAMIR_SHARES", "1",
          "SPIKE_NEXUS_SHAMIR_THRESHOLD", "1", "SPIKE_NEXUS_KEEPER_PEERS", cluster.keeperUrls().getFirst().toString())
          .forEach(cluster::setVariable);
      cluster.stop(0);
      cluster.restart(0);
      for (byte[] chunk : chunks) {
        assertThat(cluster.client(cluster.leader(), RESTORER).octets(Routes.BACKUP_RESTORE, chunk).status())
            .isEqualTo(200);
      }
      unseal(1);
      awaitStatus("\"epoch\":2,\"recovery\":1,\"rotation\":\"waiting", "holders-not-approved");
      target = newTarget;
      Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> newestSet(1).size() == 3);
      assertThat(newestSet(2)).isEmpty();
      loseAllServers(1);

      long revision = call(RECOVERER, OperatorEndpoints.LIST_HOLDERS, new EmptyRequest()).revision();
      assertThat(send(RECOVERER, OperatorEndpoints.APPROVE_HOLDERS, new ApproveHoldersRequest(revision - 1)).status())
          .isEqualTo(409);
      call(RECOVERER, OperatorEndpoints.APPROVE_HOLDERS, new ApproveHoldersRequest(revision));
      awaitStatus("\"epoch\":2,\"recovery\":2,\"holders\"");
      loseAllServers(2);
    }
  }

  private void loseAllServers(int rootEpoch) throws Exception {
    List<Integer> nodes = List.copyOf(cluster.running());
    nodes.forEach(cluster::stop);
    for (int keeper = 0; keeper < cluster.keeperUrls().size(); keeper++) {
      cluster.restartKeeper(keeper);
    }
    for (int node : nodes) {
      cluster.restart(node);
    }
    unseal(rootEpoch);
  }

  /** Repeats the shards, because a new leader starts over. */
  private void unseal(int rootEpoch) {
    Awaitility.await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> {
      List<String> responses = new ArrayList<>();
      for (HolderShardFile file : newestSet(rootEpoch).subList(0, 2)) {
        responses.add(send(RESTORER, OperatorEndpoints.OPERATOR_RESTORE,
            RecoveryText.parse(gpg.decrypt(Files.readString(target.resolve(file.name()))).getBytes(UTF_8))).body());
      }
      assertThat(responses).anyMatch(body -> body.contains("\"restored\":true"));
    });
    cluster.awaitServing();
  }

  private List<HolderShardFile> newestSet(int rootEpoch) throws Exception {
    return HolderShardFile.newestUsableSet(HolderShardFile.list(BackupTarget.at(target.toString(), _ -> "")).stream()
        .filter(file -> file.rootEpoch() == rootEpoch).toList());
  }

  /** Prefers a follower, which must forward shards to the leader. */
  private <Q> Response send(String caller, Endpoint<Q, ?> endpoint, Q request) throws IOException {
    return cluster.client(cluster.running().size() > 1 ? cluster.follower() : cluster.leader(), caller)
        .post(endpoint.target(), new String(endpoint.requestCodec().encode(request), UTF_8));
  }

  private <Q, R> R call(String caller, Endpoint<Q, R> endpoint, Q request) throws Exception {
    Response response = send(caller, endpoint, request);
    assertThat(response.status()).as(response.toString()).isEqualTo(200);
    return endpoint.responseCodec().decode(response.bytes());
  }

  private String status() throws IOException {
    return cluster.client(cluster.leader(), TestCluster.SUPERUSER).get(Routes.CLUSTER).body();
  }

  private void awaitKeepers() {
    Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> status().split("holds-shard", -1).length == 4);
  }

  private void awaitStatus(String... texts) {
    Awaitility.await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> assertThat(status()).contains(texts));
  }
}
