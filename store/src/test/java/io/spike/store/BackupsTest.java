package io.spike.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.entry.EntryKind;
import io.spike.store.files.DamagedException;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogCopy;
import io.spike.store.log.Origin;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.log.RestoreMode;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.testing.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup holds the whole log, is checked for damage, and restores into an empty log. */
class BackupsTest {

  @TempDir
  Path directory;

  private static StoreFixture ready(Path directory) {
    StoreFixture live = StoreFixture.initialized(directory);
    while (live.store.state().requireCluster().featureLevel() < EntryKind.EPOCH_STARTED.minFeatureLevel()) {
      live.accept(live.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
    return live;
  }

  private static byte[] backup(StoreFixture live) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    Backup written = live.store.backups().write(file);
    assertThat(written.position()).isEqualTo(live.store.state().position());
    return file.toByteArray();
  }

  private static List<byte[]> chunks(byte[] file) throws Exception {
    List<byte[]> chunks = new ArrayList<>();
    BackupFile.read(new ByteArrayInputStream(file), (_, proposal) -> chunks.add(proposal));
    return chunks;
  }

  @Test
  void restoreStartsNewClusterEpochWithSameStateOnAllNodes() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"));
        EventStore one = EventStore.open(directory.resolve("one"));
        EventStore two = EventStore.open(directory.resolve("two"))) {
      int pepsi = live.createTenant("pepsi");
      live.put(0, "a", "{\"k\":\"1\"}");
      live.put(pepsi, "b", "{\"k\":\"2\"}");
      live.accept(live.store.controlProposals().checkpoint(StoreFixture.ALICE));
      byte[] file = backup(live);
      long kept = live.store.state().sequence();
      live.put(0, "a", "{\"k\":\"too late\"}");

      Backups.restore(one.replica(), new ByteArrayInputStream(file));
      // A different split into Raft entries, with every chunk duplicated.
      List<byte[]> all = new ArrayList<>();
      chunks(file).forEach(chunk -> all.addAll(List.of(chunk, chunk)));
      two.replica().apply(new RaftPosition(3, 7), BatchFrame.encode(0, all));

      assertThat(one.state().root()).isEqualTo(two.state().root());
      assertThat(one.state().position().toString()).isEqualTo("2." + (kept + 1));
      assertThat(one.state().digest()).isEqualTo(two.state().digest());
      Cluster cluster = one.state().requireCluster();
      assertThat(cluster.containsPosition(1, kept)).isTrue();
      assertThat(cluster.containsPosition(1, kept + 1)).isFalse();
      assertThat(cluster.containsPosition(2, kept + 1)).isTrue();
      assertThat(cluster.containsPosition(3, 1)).isFalse();
      live.unseal(one);
      assertThat(one.secrets().paths("", one.state())).containsExactly("a", "tenants/pepsi/b");
      assertThat(one.log().tree().root(kept)).isEqualTo(live.store.log().tree().root(kept));
      assertThat(EventLogReplay.replay(one.log(), kept + 1, directory.resolve("replay")).root())
          .isEqualTo(one.state().root());
    }
  }

  @Test
  void partialRestoreResumesAfterRestart() throws Exception {
    Path path = directory.resolve("restarted");
    try (StoreFixture live = ready(directory.resolve("live"))) {
      live.put(0, "a", "{}");
      List<byte[]> chunks = chunks(backup(live));
      byte[] root;
      try (EventStore half = EventStore.open(path)) {
        half.replica().apply(new RaftPosition(1, 0), BatchFrame.encode(0, chunks.subList(0, 2)));
      }
      try (EventStore rest = EventStore.open(path)) {
        assertThat(rest.state().cluster()).isNull();
        // The first chunks are repeated and recognized.
        rest.replica().apply(new RaftPosition(1, 1), BatchFrame.encode(0, chunks));
        root = rest.state().root();
        assertThat(rest.state().position().clusterEpoch()).isEqualTo(2);
      }
      try (EventStore again = EventStore.open(path)) {
        assertThat(again.state().root()).isEqualTo(root);
        live.unseal(again);
        assertThat(again.secrets().paths("", again.state())).containsExactly("a");
      }
    }
  }

  @Test
  void restoreNeedsEmptyStoreAndBlocksInitializationAndOtherRestores() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"));
        StoreFixture empty = StoreFixture.uninitialized(directory.resolve("empty"))) {
      live.put(0, "a", "{}");
      List<byte[]> chunks = chunks(backup(live));
      List<byte[]> others = chunks(backup(live));
      live.refuse(chunks.getFirst(), new Refusal.Malformed());
      empty.refuse(chunks.get(1), new Refusal.NothingNew());
      empty.accept(chunks.getFirst());
      empty.refuse(empty.initializeProposal(), new Refusal.NotReady());
      empty.refuse(others.get(1), new Refusal.AlreadyInitialized());
      empty.refuse(chunks.getLast(), new Refusal.NothingNew());
      for (byte[] chunk : chunks) {
        empty.accept(chunk);
      }
      assertThat(empty.store.state().position().clusterEpoch()).isEqualTo(2);
      empty.refuse(empty.initializeProposal(), new Refusal.AlreadyInitialized());
    }
  }

  @Test
  void logIdentityIsStableAcrossWritesAndChangesWithEachRestore() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"));
        StoreFixture first = StoreFixture.uninitialized(directory.resolve("first"));
        StoreFixture second = StoreFixture.uninitialized(directory.resolve("second"))) {
      String original = live.store.replica().historyId().orElseThrow();
      live.put(0, "a", "{}");
      List<byte[]> chunks = chunks(backup(live));
      assertThat(first.store.replica().historyId()).isEmpty();

      chunks.forEach(first::accept);
      second.clock += Duration.ofMillis(1).toNanos();
      chunks.forEach(second::accept);

      assertThat(live.store.replica().historyId()).contains(original);
      assertThat(List.of(original, first.store.replica().historyId().orElseThrow(),
          second.store.replica().historyId().orElseThrow())).doesNotHaveDuplicates();
    }
  }

  @Test
  void restoreModeIsRecordedAndRehearsalIsInherited() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"));
        StoreFixture released = StoreFixture.uninitialized(directory.resolve("released"));
        StoreFixture rehearsal = StoreFixture.uninitialized(directory.resolve("rehearsal"));
        StoreFixture recovered = StoreFixture.uninitialized(directory.resolve("recovered"));
        StoreFixture earlier = StoreFixture.uninitialized(directory.resolve("earlier"))) {
      chunks(backup(live)).forEach(released::accept);
      assertThat(released.store.log().origin()).as("restored by 0.2.0").isEqualTo(Origin.BOOTSTRAP);
      long end = released.store.state().sequence();

      restoreUpTo(released, end, RestoreMode.REHEARSAL, rehearsal);
      assertThat(restoreUpTo(rehearsal, end + 1, RestoreMode.REPLACEMENT, recovered))
          .isEqualTo(rehearsal.store.log().origin());
      restoreUpTo(recovered, end, RestoreMode.REPLACEMENT, earlier);

      assertThat(recovered.store.log().origin())
          .isEqualTo(new Origin(end + 2, recovered.store.state().logTime(), end + 1));
      assertThat(earlier.store.log().origin()).isEqualTo(new Origin(end + 1, earlier.store.state().logTime(), 0));
      // These bytes are stored, and must never change.
      assertThat(recovered.store.log().requireEntry(end + 1).header().request().bytes())
          .startsWith("rehearse".getBytes(UTF_8));
      assertThat(recovered.store.log().requireEntry(end + 2).header().request().bytes())
          .startsWith("restored".getBytes(UTF_8));
    }
  }

  /** Returns the origin that the backup file shows. */
  private Origin restoreUpTo(StoreFixture source, long sequence, RestoreMode mode, StoreFixture empty)
      throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (LogCopy copy = LogCopy.asOf(source.store.log(), sequence, Files.createTempDirectory(directory, "replay"))) {
      BackupFile.write(copy, Optional.empty(), file);
    }
    return BackupFile
        .read(new ByteArrayInputStream(file.toByteArray()), (chunk, _) -> empty.accept(mode.mark(chunk).encode()))
        .origin();
  }

  @Test
  void corruptOrTruncatedBackupIsDetected() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"))) {
      live.put(0, "a", "{}");
      byte[] file = backup(live);
      for (int at = 0; at < file.length; at += 1 + file.length / 200) {
        byte[] changed = file.clone();
        changed[at] ^= 1;
        assertThatThrownBy(() -> chunks(changed)).as("byte %d", at).isInstanceOf(DamagedException.class);
        byte[] cut = Arrays.copyOf(file, at);
        assertThatThrownBy(() -> chunks(cut)).as("%d bytes", at).isInstanceOf(DamagedException.class);
      }
      assertThatThrownBy(() -> chunks(Arrays.copyOf(file, file.length + 1))).isInstanceOf(DamagedException.class);
    }
  }

  @Test
  void testRestoreRejectsBackupOfAnotherCluster() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live")); StoreFixture other = ready(directory.resolve("other"))) {
      live.put(0, "a", "{}");
      byte[] file = backup(live);
      assertThat(live.store.backups().testRestore(new ByteArrayInputStream(file), directory.resolve("trial")).signed())
          .isTrue();
      assertThatThrownBy(
          () -> other.store.backups().testRestore(new ByteArrayInputStream(file), directory.resolve("wrong")))
          .isInstanceOf(DamagedException.class).hasMessageContaining("root key");
    }
  }

  /** The live store has not loaded the tenant in either case, so its own count of skipped entries starts at zero. */
  @Test
  void testRestoreDecryptsEveryTenant() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"))) {
      int tenant = live.createTenant("acme");
      live.accept(live.encrypt(tenant, Mutation.of("invalid", new PolicyCommand.WritePolicy(OptionalLong.empty()),
          new PolicyText("(", "(", List.of(Permission.READ), PatternForm.INNER).encode())));
      byte[] file = backup(live);
      live.store.sealManager().seal();
      live.unseal(live.store);
      assertThat(live.store.backups().testRestore(new ByteArrayInputStream(file), directory.resolve("same")).signed())
          .isTrue();

      live.accept(live.encrypt(tenant, Mutation.of("invalid", new PolicyCommand.DeletePolicy(OptionalLong.empty()))));
      live.store.sealManager().seal();
      live.unseal(live.store);
      assertThatThrownBy(
          () -> live.store.backups().testRestore(new ByteArrayInputStream(file), directory.resolve("worse")))
          .isInstanceOf(DamagedException.class);
    }
  }

  @Test
  @Tag("slow")
  void backupCanBeRestoredToEarlierLogPosition() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"));
        EventStore whole = EventStore.open(directory.resolve("whole"));
        EventStore back = EventStore.open(directory.resolve("back"))) {
      live.put(0, "a", "{\"k\":\"1\"}");
      live.put(0, "b", "{\"k\":\"1\"}");
      long then = live.store.state().sequence();
      byte[] root = live.store.state().root();
      live.put(0, "a", "{\"k\":\"wrong\"}");
      live.put(0, "c", "{}");
      live.accept(live.encrypt(0, Mutation.of("b", new SecretCommand.DestroyVersions(List.of(1L)))));
      Backups.restore(whole.replica(), new ByteArrayInputStream(backup(live)));

      ByteArrayOutputStream earlier = new ByteArrayOutputStream();
      try (LogCopy copy = LogCopy.asOf(whole.log(), then, directory.resolve("scratch"))) {
        assertThat(copy.state().root()).isEqualTo(root);
        BackupFile.write(copy, Optional.empty(), earlier);
      }
      Backup read = Backups.restore(back.replica(), new ByteArrayInputStream(earlier.toByteArray()));

      assertThat(read.signed()).isFalse();
      assertThat(back.state().sequence()).isEqualTo(then + 1);
      live.unseal(back);
      assertThat(back.secrets().paths("", back.state())).containsExactly("a", "b");
      assertThat(back.secrets().find(0, "a").orElseThrow().live(0).orElseThrow().number()).isEqualTo(1);
      assertThat(
          back.secrets().find(0, "b").flatMap(secret -> secret.live(0)).flatMap(SecretValueAccess.of(back)::value))
          .isEmpty();
      assertThat(EventLogReplay.replay(back.log(), then + 1, directory.resolve("replay")).root())
          .isEqualTo(back.state().root());
    }
  }

  @Test
  void cannotRestoreToPointBeforeTenantKeyCustodyChangeOrErasure() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"))) {
      int held = live.createTenant("held");
      int erased = live.createTenant("erased");
      live.put(erased, "a", "{}");
      long then = live.store.state().sequence();
      try (SecretBytes key = SecretBytes.copyOf(Crypto.random(32))) {
        live.accept(live.encrypt(0, TenantHeldKeyManager.of(live.store).switchToTenantHeldKey(held, "held",
            ShareCommitments.of(live.store.state().requireCluster().clusterId(), TenantHeldKey.EPOCH, 1, List.of(key)),
            key)));
      }
      assertNotRestorable(live, then, "TenantKeysMoved");
      then = live.store.state().sequence();
      live.accept(live.encrypt(0, Mutation.of("erased", new TenantEvent.TenantErased(erased))));
      live.accept(erasure(live, erased).orElseThrow());
      assertNotRestorable(live, then, "TenantKeysErased");
      for (Optional<byte[]> step = erasure(live, erased); step.isPresent(); step = erasure(live, erased)) {
        live.accept(step.get());
      }
      assertNotRestorable(live, then, "TenantPayloadsErased");
    }
  }

  private static Optional<byte[]> erasure(StoreFixture live, int tenant) {
    return live.store.tenantErasure().proposeNextRemoval(
        Objects.requireNonNull(live.store.state().tenants().get(tenant)),
        StoreFixture.ALICE);
  }

  private void assertNotRestorable(StoreFixture live, long position, String entryKind) throws Exception {
    try (EventStore whole = EventStore.open(directory.resolve("before-" + entryKind))) {
      Backups.restore(whole.replica(), new ByteArrayInputStream(backup(live)));
      assertThatThrownBy(() -> LogCopy.asOf(whole.log(), position, directory.resolve("scratch-" + entryKind)).close())
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("entry " + live.store.state().sequence() + " (" + entryKind + ")");
    }
  }

  @Test
  void startingNewClusterEpochWithoutRestoreIsRejected() throws Exception {
    try (StoreFixture live = ready(directory.resolve("live"))) {
      Outcome outcome = live
          .apply(
              io.spike.store.proposal.ControlProposalBuilder.buildUnencrypted(1, io.spike.store.entry.BlindedName.NONE,
                  new io.spike.store.cluster.ClusterEvent.EpochStarted(2, live.store.state().sequence())))
          .getFirst();
      assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    }
  }
}
