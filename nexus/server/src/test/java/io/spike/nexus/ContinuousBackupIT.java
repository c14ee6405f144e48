package io.spike.nexus;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ClusterAnswer;
import io.spike.api.ContinuousBackupStatus;
import io.spike.api.Routes;
import io.spike.api.wire.Codecs;
import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.BackupSettings;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.ChainReplay;
import io.spike.nexus.backup.Increments;
import io.spike.nexus.backup.TargetHistory;
import io.spike.nexus.backupservice.BackupSpool;
import io.spike.nexus.backupservice.BackupTask;
import io.spike.nexus.backupservice.Shipping;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.StoredTransitKeys;
import io.spike.store.backup.RootKeySource;
import io.spike.store.entry.PayloadType;
import io.spike.store.files.FileTrees;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.proposal.Caller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what status calls safe by replaying the files of a directory target. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class ContinuousBackupIT {

  private static final String PLAINTEXT = "{'plaintext':'AAAA'}";

  @TempDir
  Path data;
  private Path target;
  private TestCluster cluster;

  private void start(int nodes, String interval) throws Exception {
    target = Files.createDirectory(data.resolve("target"));
    cluster = TestCluster.ready(data.resolve("cluster"), nodes, Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(),
        "SPIKE_BACKUP_CONTINUOUS", "true", "SPIKE_NEXUS_BACKUP_INTERVAL", interval, "SPIKE_NEXUS_BACKUP_KEEP", "2"));
    assertThat(status().problem()).contains("spike operator shards export");
    exportShards();
    awaitSafe(put("tenants/acme/first"));
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  /** A follower, if there is one. */
  private AuditCaller caller(String id) {
    return new AuditCaller(cluster, cluster.client(cluster.running().size() == 1 ? 0 : cluster.follower(), id));
  }

  private AuditCaller admin() {
    return caller(TestCluster.SUPERUSER);
  }

  private void exportShards() throws Exception {
    caller("spiffe://spike.ist/spike/pilot/role/recover").ok(Routes.OPERATOR_RECOVER, "{}");
  }

  private long put(String path) throws Exception {
    return LogPosition.parse(admin().put(path, "{'password':'value'}")).sequence();
  }

  /** A node omits this status while its store is slow to respond. */
  private ContinuousBackupStatus status() {
    return Awaitility.await().atMost(TestCluster.TIMEOUT).pollInSameThread().dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .until(
            () -> Optional.ofNullable(
                Codecs.of(ClusterAnswer.class).decode(admin().client().get(Routes.CLUSTER).bytes()).continuousBackup()),
            Optional::isPresent)
        .orElseThrow();
  }

  private long safe() throws Exception {
    return Optional.ofNullable(status().safePosition()).map(position -> position.sequence()).orElse(0L);
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(2)).until(condition);
  }

  private void awaitSafe(long sequence) {
    await(() -> safe() >= sequence);
  }

  private TargetHistory history() throws Exception {
    return TargetHistory.list(BackupTarget.at(target.toString(), _ -> ""), _ -> {}).getFirst();
  }

  private long replay(RootKeySource keys, BackupName base) throws Exception {
    TargetHistory history = history();
    try (LogStore log = LogStore.open(data.resolve(UUID.randomUUID().toString()))) {
      ChainReplay replay = new ChainReplay(history.increments(), log, keys);
      replay.load(base, download -> download);
      replay.replay(history.chain(), history.end(), _ -> {});
      return replay.sequence();
    }
  }

  private long replay() throws Exception {
    return replay((_, _) -> Optional.empty(), history().backups().getFirst());
  }

  private void transit(String path, String body) throws Exception {
    admin().ok("/v1/acme/transit/" + path, body);
  }

  private long rotateTransitKey() throws Exception {
    transit("keys/orders/rotate", "{}");
    EventStore store = cluster.leaderStore();
    transit("keys/orders", "{}");
    try (var slot = StoredTransitKeys.of(store).find(store.tenants().number("acme").orElseThrow(),
        "orders")) {
      return slot.sequence();
    }
  }

  @Test
  void keysAreShippedBeforeUseAndOutagesLeaveNoGap() throws Exception {
    start(3, "24h");
    List<BackupName> first = history().backups();
    transit("keys/orders", "{}");
    long key = rotateTransitKey();
    transit("encrypt/orders", PLAINTEXT);
    assertThat(history().end()).isGreaterThanOrEqualTo(key);

    admin().ok("/v1/acl/policy",
        "{'name':'app','spiffeidPattern':'^spiffe://spike[.]ist/tenant/acme/app$','pathPattern':'.*','permissions':['execute']}");
    long beforeCipherKey = put("tenants/acme/db");
    admin().ok(Routes.OPERATOR_ROTATE, "{'key':'cipher','tenant':'acme'}");
    caller("spiffe://spike.ist/tenant/acme/app").ok(Routes.CIPHER_ENCRYPT, PLAINTEXT);
    assertThat(history().end()).isGreaterThan(beforeCipherKey);

    Path aside = Files.move(target, data.resolve("aside"));
    key = rotateTransitKey();
    transit("encrypt/orders", PLAINTEXT);
    assertThat(status().unsafeKeyInUse()).isTrue();
    assertThat(status().unsafeAgeMillis()).isPositive();
    assertThat(status().problem()).contains("does not exist");
    assertThat(safe()).isLessThan(key);

    // The next leader has lost its buffer, and must get the batches from a peer.
    int restarted = cluster.follower();
    cluster.stop(restarted);
    cluster.restart(restarted);
    cluster.awaitServing();
    cluster.node(cluster.leader()).raft().transferLeadership("nexus-" + (restarted + 1), Duration.ofSeconds(30)).get();
    long last = put("tenants/acme/last");
    Files.move(aside, target);

    awaitSafe(last);
    assertThat(history().backups()).isEqualTo(first);
    assertThat(replay()).isGreaterThanOrEqualTo(last);
    assertThat(status().unsafeKeyInUse()).isFalse();
  }

  @Test
  void oldRootKeyDoesNotOpenWhatFollowsItsRotation() throws Exception {
    start(1, "24h");
    BackupName base = history().backups().getFirst();
    long before = put("tenants/acme/before");
    admin().ok(Routes.OPERATOR_ROTATE, "{'key':'root'}");
    long after = put("tenants/acme/after");
    await(() -> history().end() >= after);
    EventStore store = cluster.leaderStore();
    long start = store.state().requireCluster().root().startSequence();

    assertThat(safe()).isBetween(before, start - 1);
    assertThat(replay((_, _) -> Optional.of(RootKeyAccess.of(store).copy(1)), base)).isBetween(before, start - 1);
    assertThat(filesContaining(store.log().payload(start, PayloadType.KEYS).orElseThrow())).isEmpty();

    exportShards();
    awaitSafe(after);
    assertThat(replay(RootKeyAccess.of(store).source(), base)).isGreaterThanOrEqualTo(after);

    long beforeSeal = put("tenants/acme/sealed");
    admin().ok(Routes.OPERATOR_SEAL, "{}");
    await(() -> history().end() >= beforeSeal);
  }

  @Test
  void nothingIsSafeAcrossTwoRootKeyRotations() throws Exception {
    start(1, "24h");
    // Without its spool, the node can take no full backup.
    Path spool = cluster.config(0).dataDirectory().resolve("backup");
    FileTrees.delete(spool);
    rotateRootKey();
    awaitSafe(put("tenants/acme/once"));

    rotateRootKey();
    assertThat(status().safePosition()).isNull();
    assertThat(status().problem()).contains("two root key rotations");
  }

  private void rotateRootKey() throws Exception {
    admin().ok(Routes.OPERATOR_ROTATE, "{'key':'root'}");
    await(() -> cluster.leaderStore().state().requireCluster().shardsDistributed());
    exportShards();
    await(() -> cluster.leaderStore().state().requireCluster().rotation() == null);
  }

  @Test
  void historyWithRecentIncrementsIsDeletedOnlyByForce() throws Exception {
    target = Files.createDirectory(data.resolve("target"));
    cluster = TestCluster.uninitialized(data.resolve("cluster"), 1,
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", target.toString(), "SPIKE_NEXUS_BACKUP_INTERVAL", "1s"));
    // A younger cluster deletes nothing without force.
    cluster.advanceClock(Duration.ofDays(-2));
    cluster.bootstrap(false).run();
    cluster.advanceClock(Duration.ofDays(2));
    await(() -> admin().client().get(Routes.CLUSTER).body().contains("verified 2"));
    Increments own = history().increments();
    Increments other = new Increments(own.target(), own.cluster(), "0123456789abcdef");
    Files.createFile(target.resolve(own.cluster() + ".0123456789abcdef-20200101T000000Z-1.5.backup"));
    String request = "{'history':'0123456789abcdef'";
    other.upload(other.nameOf(6, 6, Instant.now().minus(Duration.ofHours(25))), new byte[1]);
    admin().ok(Routes.BACKUP_DELETE, request + ",'dryRun':true}");

    other.upload(other.nameOf(7, 7, Instant.now()), new byte[1]);
    assertThat(admin().post(Routes.BACKUP_DELETE, request + "}").header("X-Spike-Message")).contains("the last day");
    assertThat(other.listAfter(0)).hasSize(2);

    admin().ok(Routes.BACKUP_DELETE, request + ",'force':true}");
    assertThat(other.listAfter(0)).isEmpty();
  }

  @Test
  @Tag("nightly")
  void repairBackupsBackOffIfOnlyOneIsKept() throws Exception {
    cluster = TestCluster.ready(data.resolve("cluster"), 1);
    List<BackupName> checked = new CopyOnWriteArrayList<>();
    Shipping alwaysBroken = new Shipping() {
      @Override
      public boolean isActive() {
        return false;
      }

      @Override
      public boolean isBrokenAfter(BackupName backup) {
        return checked.add(backup);
      }

      @Override
      public boolean awaitUpload(long sequence, Instant deadline) {
        return false;
      }
    };
    EventStore store = cluster.leaderStore();
    BackupSettings settings = new BackupSettings(Files.createDirectory(data.resolve("target")).toString(),
        Duration.ofDays(1), 1, "us-east-1", "", "", "auto");
    try (BackupTask _ = new BackupTask(store, cluster.node(0).raft(), BackupSpool.open(data.resolve("spool"), store, 0),
        settings, data.resolve("known"), alwaysBroken)) {
      await(() -> checked.size() >= 7);
      assertThat(Set.copyOf(checked)).hasSize(3);
    }
  }

  private List<Path> filesContaining(byte[] bytes) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(target)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(new String(bytes, ISO_8859_1))) {
          found.add(file);
        }
      }
      return found;
    } catch (NoSuchFileException | UncheckedIOException _) {
      // A node has renamed or deleted a file meanwhile.
      return filesContaining(bytes);
    }
  }

  @Test
  @Tag("nightly")
  void damagedIncrementCausesFullBackup() throws Exception {
    start(1, "24h");
    awaitSafe(put("tenants/acme/damaged"));
    Path file = target.resolve(history().chain().getLast().file());
    Files.write(file, new byte[]{1}, StandardOpenOption.APPEND);
    long last = put("tenants/acme/last");

    await(() -> history().verified().size() == 2);

    assertThat(replay()).isGreaterThanOrEqualTo(last);
    awaitSafe(put("tenants/acme/later"));
  }

  @Test
  @Tag("nightly")
  void restartContinuesChainUnlessBatchesAreLost() throws Exception {
    start(1, "24h");
    put("tenants/acme/unshipped");
    restart();
    awaitSafe(put("tenants/acme/restarted"));
    assertThat(history().backups()).hasSize(1);

    Path aside = Files.move(target, data.resolve("aside"));
    put("tenants/acme/lost");
    restart();
    long last = put("tenants/acme/last");
    assertThat(status().safePosition()).isNull();
    Files.move(aside, target);

    awaitSafe(last);
    assertThat(replay()).isGreaterThanOrEqualTo(last);
  }

  @Test
  void shutdownUploadsProposalOfStoppedTask() throws Exception {
    start(1, "24h");
    EventStore store = cluster.leaderStore();
    long written = put("tenants/acme/last");
    AtomicBoolean isFirst = new AtomicBoolean(true);
    store.log().await(written).get();
    store.log().addApplyListener(new LogStore.ApplyListener() {
      @Override
      public void onApplied(List<? extends StoredEntry> entries) {
        // Keeps the entry unapplied until the shutdown has begun.
        if (isFirst.getAndSet(false)) {
          Awaitility.await().pollDelay(Duration.ofMillis(500)).until(() -> true);
        }
      }
    });
    byte[] proposal = store.controlProposals().checkpoint(new Caller(TestCluster.SUPERUSER, "", ""), written);
    var outcome = cluster.node(0).raft().submit(proposal, Instant.now().plus(TestCluster.TIMEOUT));

    cluster.stop(0);

    assertThat(history().end()).isGreaterThan(written).isEqualTo(store.state().sequence());
    assertThat(outcome).isCompleted();
  }

  @Test
  void shutdownRetriesFailedUpload() throws Exception {
    start(1, "24h");
    Path aside = Files.move(target, data.resolve("aside"));
    long written = put("tenants/acme/last");
    await(() -> String.valueOf(status().problem()).contains("does not exist"));
    Files.move(aside, target);

    cluster.stop(0);

    assertThat(history().end()).isGreaterThanOrEqualTo(written);
  }

  private void restart() throws IOException {
    cluster.stop(0);
    cluster.restart(0);
    cluster.awaitServing();
  }

  @Test
  void destroyedValueLeavesTargetAndChainsPassTheirTest() throws Exception {
    start(1, "2s");
    long written = put("tenants/acme/gone");
    awaitSafe(written);
    byte[] ciphertext = cluster.leaderStore().log().payload(written, PayloadType.VALUE).orElseThrow();
    assertThat(filesContaining(ciphertext)).isNotEmpty();

    assertThat(admin().post("/v1/acme/secret/destroy/gone", "{'versions':[1]}").status()).isEqualTo(204);

    await(() -> {
      assertThat(admin().client().get(Routes.CLUSTER).body()).doesNotContain("previous chain");
      return filesContaining(ciphertext).isEmpty();
    });
  }
}
