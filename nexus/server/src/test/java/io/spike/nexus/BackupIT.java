package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.RecoverAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.RotationRule;
import io.spike.api.Routes;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.keeper.KeeperClient;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.backup.SurvivorBackup;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.backup.SurvivingLog;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores a backup of one cluster into another that has different nodes and shards. */
@ExtendWith(SharedCluster.class)
@Tag("faults")
class BackupIT {

  private static final String RECOVERER = "spiffe://spike.ist/spike/pilot/role/recover";
  private static final String RESTORER = "spiffe://spike.ist/spike/pilot/role/restore";
  private static final String SECRETS = "/v1/store/secrets";
  private static final String RULE_PATH = "{\"path\":\"backup/db\"}";

  @TempDir
  Path data;

  @Test
  void emptyClusterRestoresBackupAndReshardsRootKey(TestCluster old)
      throws Exception {
    write(old, "backup/db", "before");
    Response saved = old.client(old.follower(), TestCluster.SUPERUSER).octets(Routes.BACKUP_SAVE, new byte[0]);
    assertThat(saved.status()).isEqualTo(200);
    List<byte[]> chunks = new ArrayList<>();
    Backup backup = BackupFile.read(new ByteArrayInputStream(saved.bytes()), (_, chunk) -> chunks.add(chunk));
    assertThat(backup.signed()).isTrue();
    write(old, "backup/db", "behind the backup");
    List<byte[]> shards = shards(old);
    Response full = old.client(0, RESTORER).octets(Routes.BACKUP_RESTORE, chunks.getFirst());
    assertThat(full.status()).isEqualTo(409);
    assertThat(full.header("X-Spike-Message")).contains("the cluster is not empty");

    try (TestCluster fresh = TestCluster.uninitialized(data, 2, Map.of("SPIKE_NEXUS_SHAMIR_THRESHOLD", "3"))) {
      fresh.leader();
      assertThat(fresh.client(0, TestCluster.SUPERUSER).octets(Routes.BACKUP_RESTORE, chunks.getFirst()).status())
          .isEqualTo(401);
      assertThat(fresh.client(0, RESTORER).octets(Routes.BACKUP_RESTORE, new byte[]{1}).status()).isEqualTo(400);
      for (int i = 0; i < chunks.size(); i++) {
        Response response = fresh.client(i % 2, RESTORER).octets(Routes.BACKUP_RESTORE, chunks.get(i));
        assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
      }
      // The old cluster's threshold is two of three.
      assertThat(submitShard(fresh, 1, shards.get(0)).body()).contains("\"remaining\":1");
      assertThat(submitShard(fresh, 3, shards.get(2)).body()).contains("\"restored\":true");
      fresh.awaitServing();

      Response read = fresh.client(1, TestCluster.SUPERUSER).post(SECRETS + "?action=get", "{\"path\":\"backup/db\"}");
      assertThat(read.body()).isEqualTo("{\"data\":{\"v\":\"before\"}}");
      assertThat(read.header("X-Spike-Position")).startsWith("2.");
      assertThat(asOf(fresh, backup.position().toString()).body()).isEqualTo("{\"data\":{\"v\":\"before\"}}");
      assertThat(asOf(fresh, "1." + (backup.position().sequence() + 1)).status()).isEqualTo(410);
      TestCluster.await("the threshold is that of the new cluster", () -> fresh.node(0).store().state()
          .requireCluster().threshold() == 3);
      write(fresh, "backup/db", "after");
      TestCluster.await("both nodes have the same state", () -> {
        Set<String> roots = new HashSet<>();
        for (int i = 0; i < 2; i++) {
          roots.add(fresh.node(i).store().state().sequence() + " "
              + java.util.HexFormat.of().formatHex(fresh.node(i).store().state().root()));
        }
        return roots.size() == 1;
      });
    }
  }

  @Test
  void scheduledBackupsAreVerifiedAndFailuresReported() throws Exception {
    Path target = Files.createDirectory(data.resolve("target"));
    try (TestCluster cluster = TestCluster.ready(data.resolve("cluster"), 1,
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_NEXUS_BACKUP_INTERVAL", "1s",
            "SPIKE_NEXUS_BACKUP_KEEP", "2"))) {
      TestCluster.await("a backup is verified", () -> status(cluster).contains("\"backup\":\"verified 2"));
      TestCluster.await("older backups are deleted", () -> {
        String[] names = Objects.requireNonNull(target.toFile().list());
        return names.length == 4 && Arrays.stream(names).filter(name -> name.endsWith(".proven")).count() == 2;
      });
      Path aside = data.resolve("aside");
      Files.move(target, aside);
      TestCluster.await("the status reports the missing target",
          () -> status(cluster).contains(target + " does not exist"));
      write(cluster, "backup/refused", "goes on");
      Files.move(aside, target);
      TestCluster.await("backups succeed again", () -> !status(cluster).contains("backup-failing"));
    }
  }

  @Test
  @Tag("nightly")
  void rootKeyRotationCausesWarningUntilNextBackup() throws Exception {
    Path target = Files.createDirectory(data.resolve("target"));
    try (TestCluster cluster = TestCluster.ready(data.resolve("cluster"), 1,
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_NEXUS_BACKUP_INTERVAL", "24h"))) {
      TestCluster.await("a backup is verified", () -> status(cluster).contains("\"backup\":\"verified 2"));
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/operator/rotate", "{\"key\":\"root\"}").status())
          .isEqualTo(200);
      assertThat(status(cluster)).contains("keep the old recovery shards");
      shards(cluster);
      TestCluster.await("a new backup is verified", () -> status(cluster).contains("1 older backup needs"));
      assertThat(status(cluster)).contains("\"backup\":\"verified 2").doesNotContain("WARNING");
      try (Stream<Path> files = Files.list(target);
          InputStream newest = Files.newInputStream(
              files.filter(file -> file.toString().endsWith(".backup")).max(Comparator.naturalOrder()).orElseThrow())) {
        assertThat(BackupFile.read(newest, (_, _) -> {}).position().sequence())
            .isGreaterThan(cluster.node(0).store().state().requireCluster().root().startSequence());
      }
    }
  }

  @Test
  void restoredCopyOfOldBackupIsIsolated() throws Exception {
    Path target = Files.createDirectory(data.resolve("target"));
    try (TestCluster old = TestCluster.atFeatureLevel(data.resolve("old"), 1, 5);
        TestCluster copy = TestCluster.uninitialized(data.resolve("copy"), 1, Map.of("SPIKE_UPGRADE_HOLD", "true",
            "SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_NEXUS_BACKUP_INTERVAL", "1s",
            "SPIKE_NEXUS_BACKUP_KEEP", "100"))) {
      List<byte[]> chunks = backUpWithRule(old);
      String cluster = HexFormat.of().formatHex(old.leaderStore().state().requireCluster().clusterId(), 0, 4);
      Path predecessor = Files.createFile(target.resolve(cluster + "-20200101T000000Z-1.5.backup"));
      Path sibling = Files.createFile(target.resolve(cluster + ".0123456789abcdef-29990101T000000Z-2.50.backup"));
      copy.stopKeeper(0);
      copy.stopKeeper(1);
      assertThat(restore(copy, Routes.BACKUP_RESTORE, chunks, shards(old))).contains("\"needsKeepers\":true");

      TestCluster.await("a backup is verified", () -> status(copy).contains("\"backup\":\"verified 2"));
      assertThat(status(copy)).contains("epoch-1", "WARNING: another copy", "0123456789abcdef");
      assertThat(deleteBackups(copy, copy.leaderStore().log().shortHistoryId().orElseThrow(), true)).isEqualTo(400);
      assertThat(deleteBackups(copy, "0123456789abcdef", false)).isEqualTo(409);
      assertThat(deleteBackups(copy, "epoch-1", false)).as("its next backup may not be due yet").isEqualTo(409);
      assertThat(status(copy)).doesNotContain("backup delete");
      assertThat(deleteBackups(copy, "epoch-1", true)).isEqualTo(200);
      assertThat(deleteBackups(copy, "epoch-1", false)).isEqualTo(404);
      assertThat(predecessor).doesNotExist();
      assertThat(sibling).exists();
      assertThat(deleteBackups(copy, "0123456789abcdef", true)).isEqualTo(200);
      assertThat(status(copy)).doesNotContain("WARNING: another copy");
      try (Stream<Path> files = Files.list(target)) {
        Files.delete(files.min(Comparator.naturalOrder()).orElseThrow());
      }
      TestCluster.await("the loss is reported", () -> status(copy).contains("have disappeared"));

      assertSharedKeepersPreventRootRotation(copy);
      assertThat(rotation(copy, "list", "{}").body()).contains("\"waiting\":true").doesNotContain("nextAttempt");
      assertThat(rotation(copy, "resume", RULE_PATH).body()).contains("nextAttempt").doesNotContain("waiting");
      assertThat(copy.leaderStore().state().requireCluster().featureLevel()).isEqualTo(FeatureLevel.FLOOR);
    }
  }

  @Test
  @Tag("nightly")
  void rehearsalNeedsNewNodesAndSurvivesRestart() throws Exception {
    Path target = Files.createDirectory(data.resolve("target"));
    try (TestCluster old = TestCluster.atFeatureLevel(data.resolve("old"), 1, 5);
        TestCluster copy = TestCluster.uninitialized(data.resolve("copy"), 2, Map.of("SPIKE_UPGRADE_HOLD", "true",
            "SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_NEXUS_AUDIT_ARCHIVE", target.toString()))) {
      List<byte[]> chunks = backUpWithRule(old);
      restartAndUpload(copy, FeatureLevel.FLOOR, chunks.getFirst(), "503 node nexus-2 runs an earlier release");
      restartAndUpload(copy, FeatureLevel.NEWEST, chunks.getFirst(), "200");
      assertThat(copy.client(0, RESTORER).octets(Routes.BACKUP_RESTORE, chunks.get(1)).status())
          .as("resumed without the flag").isEqualTo(409);
      assertThat(restore(copy, Routes.BACKUP_REHEARSE, chunks, shards(old))).doesNotContain("needsKeepers");
      copy.awaitFeatureLevel(FeatureLevel.FLOOR);

      copy.stop(0);
      copy.restart(0);
      copy.awaitServing();

      assertThat(copy.node(1).store().log().origin().isRehearsal()).isTrue();
      assertThat(status(copy)).contains("\"rehearsal\":true");
      assertThat(rotation(copy, "resume", RULE_PATH).header("X-Spike-Message")).contains("rehearsal");
      assertThat(
          copy.client(0, TestCluster.SUPERUSER).post(AuditEndpoints.SET_AUDIT_STORAGE.target(), "{\"archive\":true}")
              .header("X-Spike-Message"))
          .contains("rehearsal");
      assertThat(deleteBackups(copy, "epoch-1", true)).isEqualTo(400);
      assertThat(target).isEmptyDirectory();
    }
  }

  private static void assertSharedKeepersPreventRootRotation(TestCluster copy) throws Exception {
    try (
        KeeperClient original = new KeeperClient(copy.identity("spiffe://spike.ist/spike/nexus/1"), copy.roles,
            copy.keeperUrls());
        SecretBytes laterShard = SecretBytes.copyOf(Crypto.random(32))) {
      original.identifyHistory(() -> Optional.of("0123456789abcdef"));
      assertThat(original.countAccepting(1)).isOne();
      assertThat(copy.client(0, TestCluster.SUPERUSER).post("/v1/operator/rotate", "{\"key\":\"root\"}")
          .header("X-Spike-Message")).contains("its own Keepers");

      original.contribute(3, laterShard, 2, 0);
      assertThat(original.countAccepting(1)).isZero();
    }
  }

  /** Repeats the upload until the nodes have found each other. */
  private static void restartAndUpload(TestCluster cluster, int maxFeatureLevel, byte[] chunk, String expected)
      throws IOException {
    cluster.setMaxFeatureLevel(maxFeatureLevel);
    cluster.stop(1);
    cluster.restart(1);
    Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(
        () -> {
          Response response = cluster.client(0, RESTORER).octets(Routes.BACKUP_REHEARSE, chunk);
          assertThat(response.status() + " " + response.header("X-Spike-Message")).startsWith(expected);
        });
  }

  private static List<byte[]> backUpWithRule(TestCluster cluster) throws Exception {
    write(cluster, "backup/db", "before");
    RotationRule rule = new RotationRule("db", List.of("v"), "username", 32, 60, 60);
    assertThat(cluster.client(0, TestCluster.SUPERUSER).post(Routes.SECRETS_ROTATION, new String(
        RotationEndpoints.SET_ROTATION.requestCodec().encode(new SetRotationRequest("backup/db", rule, false)), UTF_8))
        .status()).isEqualTo(200);
    List<byte[]> chunks = new ArrayList<>();
    BackupFile.read(
        new ByteArrayInputStream(
            cluster.client(0, TestCluster.SUPERUSER).octets(Routes.BACKUP_SAVE, new byte[0]).bytes()),
        (_, chunk) -> chunks.add(chunk));
    return chunks;
  }

  /** Returns the response to the last shard. */
  static String restore(TestCluster empty, String route, List<byte[]> chunks, List<byte[]> shards)
      throws Exception {
    for (byte[] chunk : chunks) {
      assertThat(empty.client(0, RESTORER).octets(route, chunk).status()).isEqualTo(200);
    }
    submitShard(empty, 1, shards.get(0));
    String response = submitShard(empty, 2, shards.get(1)).body();
    empty.awaitServing();
    return response;
  }

  private static Response rotation(TestCluster cluster, String action, String body) throws IOException {
    return cluster.client(0, TestCluster.SUPERUSER).post(Routes.withAction(Routes.SECRETS_ROTATION, action), body);
  }

  private static int deleteBackups(TestCluster cluster, String history, boolean force) throws IOException {
    return cluster.client(0, TestCluster.SUPERUSER)
        .post(Routes.BACKUP_DELETE, "{\"history\":\"" + history + "\",\"force\":" + force + "}").status();
  }

  @Test
  void localDiskFailureReturns503() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      Files.delete(data.resolve("nexus-1/backup"));
      Response response = cluster.client(0, TestCluster.SUPERUSER).octets(Routes.BACKUP_SAVE, new byte[0]);
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.header("X-Spike-Message"))
          .isEqualTo("cannot write the backup to this node's disk; check the disk, or use another node");
    }
  }

  @Test
  @Tag("nightly")
  void newClusterRestoresFromRaftLogOfSurvivingNode() throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    Path survivor = data.resolve("nexus-2");
    try (TestCluster cluster = TestCluster.ready(data, 2)) {
      write(cluster, "backup/last", "acknowledged");
      assertThatThrownBy(() -> SurvivorBackup.write(survivor, file)).hasMessageContaining("stop it first");
      List<byte[]> shards = shards(cluster);
      long end = cluster.leaderStore().state().sequence();
      cluster.stop(0);
      cluster.stop(1);
      SurvivingLog log = SurvivorBackup.write(survivor, file);
      assertThat(log.term()).isPositive();
      assertThat(log.index()).isGreaterThanOrEqualTo(log.unappliedEntries());
      List<byte[]> chunks = new ArrayList<>();
      Backup backup = BackupFile.read(new ByteArrayInputStream(file.toByteArray()), (_, chunk) -> chunks.add(chunk));
      assertThat(backup.signed()).isFalse();
      assertThat(backup.position().sequence()).isGreaterThanOrEqualTo(end);
      try (TestCluster fresh = TestCluster.uninitialized(data.resolve("fresh"), 1)) {
        fresh.leader();
        for (byte[] chunk : chunks) {
          assertThat(fresh.client(0, RESTORER).octets(Routes.BACKUP_RESTORE, chunk).status()).isEqualTo(200);
        }
        submitShard(fresh, 1, shards.get(0));
        submitShard(fresh, 2, shards.get(1));
        fresh.awaitServing();
        assertThat(
            fresh.client(0, TestCluster.SUPERUSER).post(SECRETS + "?action=get", "{\"path\":\"backup/last\"}").body())
            .isEqualTo("{\"data\":{\"v\":\"acknowledged\"}}");
      }
      cluster.start(0);
      cluster.start(1);
      cluster.awaitServing();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {Routes.BACKUP_RESTORE, Routes.BACKUP_REHEARSE})
  @Tag("nightly")
  void restoreWorksWhileZoneIsDown(String route) throws Exception {
    List<byte[]> shards;
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      write(cluster, "backup/last", "acknowledged");
      shards = shards(cluster);
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SurvivorBackup.write(data.resolve("nexus-1"), file);
    List<byte[]> chunks = new ArrayList<>();
    BackupFile.read(new ByteArrayInputStream(file.toByteArray()), (_, chunk) -> chunks.add(chunk));

    try (TestCluster fresh = TestCluster.withZoneDown(data.resolve("fresh"))) {
      for (byte[] chunk : chunks) {
        Awaitility.await().atMost(TestCluster.TIMEOUT)
            .until(() -> fresh.client(0, RESTORER).octets(route, chunk).status() == 200);
      }
      submitShard(fresh, 1, shards.get(0));
      submitShard(fresh, 2, shards.get(1));
      fresh.awaitServing();
      write(fresh, "backup/next", "written");
      TestCluster.await("two Keepers hold their shards", () -> status(fresh).split("holds-shard", -1).length == 3);

      fresh.start(2);
      fresh.awaitServing();
      assertThat(
          fresh.client(2, TestCluster.SUPERUSER).post(SECRETS + "?action=get", "{\"path\":\"backup/last\"}").body())
          .contains("acknowledged");
    }
  }

  @Test
  void partialBackupIsDeletedBeforeDiskSpaceCheck() throws Exception {
    try (TestCluster cluster = TestCluster.uninitialized(data, 1)) {
      cluster.stop(0);
      Path leftover = Files.writeString(data.resolve("nexus-1/backup/left.backup"), "half of it");
      cluster.requireFreeSpace(1L << 60);
      assertThatThrownBy(() -> cluster.restart(0)).hasStackTraceContaining("NO_SPACE");
      assertThat(leftover).doesNotExist();
    }
  }

  private static String status(TestCluster cluster) {
    try {
      return cluster.client(0, TestCluster.SUPERUSER).get("/v1/cluster").body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Response asOf(TestCluster cluster, String position) throws Exception {
    return cluster.client(0, TestCluster.SUPERUSER).post(SECRETS + "?action=get", "{\"path\":\"backup/db\"}",
        "X-Spike-As-Of: " + position);
  }

  private static void write(TestCluster cluster, String path, String value) throws Exception {
    assertThat(cluster.client(0, TestCluster.SUPERUSER)
        .post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}").status()).isEqualTo(200);
  }

  static List<byte[]> shards(TestCluster cluster) throws Exception {
    return List.copyOf(Objects.requireNonNull(Codecs.of(RecoverAnswer.class)
        .decode(cluster.client(0, RECOVERER).post(Routes.OPERATOR_RECOVER, "{}").body().getBytes(UTF_8)).shards())
        .values());
  }

  private static Response submitShard(TestCluster cluster, int index, byte[] shard) throws Exception {
    try (RestoreRequest request = new RestoreRequest(index, shard.clone(), "")) {
      return cluster.client(0, RESTORER).post(Routes.OPERATOR_RESTORE,
          new String(Codecs.of(RestoreRequest.class).encode(request), UTF_8));
    }
  }
}
