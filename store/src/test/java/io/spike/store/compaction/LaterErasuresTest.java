package io.spike.store.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.spike.store.EventStore;
import io.spike.store.PrunableValues;
import io.spike.store.RootKeyAccess;
import io.spike.store.StoredTransitKeys;
import io.spike.store.UndoneKeyChanges;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.RotationMode;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogStore;
import io.spike.store.log.RestoreMode;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.proposal.Mutation;
import io.spike.store.restore.LaterErasures;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.Rollback;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.transit.TransitKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaterErasuresTest {

  @ParameterizedTest
  @CsvSource({"false,true", "true,true", "false,false"})
  void olderBackupRevivesNoErasedKeyOrTenant(boolean compacts, boolean erasesTenant, @TempDir Path directory)
      throws Exception {
    try (CompactedStore c = new CompactedStore(directory);
        LogStore older = LogStore.open(directory.resolve("older"));
        EventStore earlier = EventStore.open(directory.resolve("earlier"));
        TransitKey key = TransitKey.generate(1, 0, false);
        TransitKey rotated = key.rotated(2);
        TransitKey trimmed = rotated.with(new TransitKey.Settings(2, 0, false, 0)).trimmed(2)) {
      StoredTransitKeys keys = StoredTransitKeys.of(c.store);
      Consumer<Mutation> write = mutation -> c.fixture.accept(c.fixture.encrypt(c.acme, mutation));
      for (String name : List.of("deleted", "trimmed", "kept")) {
        c.fixture.accept(c.fixture.encrypt(c.acme, name,
            keys.list(c.acme).add(keys.find(c.acme, name), key, "").toArray(Mutation[]::new)));
      }
      long erasedKey = keys.find(c.acme, "deleted").sequence();
      if (compacts) {
        c.configure(0, false);
        c.read("spiffe://spike.ist/web");
        c.compact();
      }
      long point = c.store.state().sequence();
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      c.store.backups().write(file);
      BackupFile.read(new ByteArrayInputStream(file.toByteArray()), (_, chunk) -> older.load(chunk));

      keys.list(c.acme).remove(keys.find(c.acme, "deleted")).forEach(write);
      write.accept(keys.find(c.acme, "trimmed").replace(trimmed, ""));
      c.advance(Duration.ofDays(31));
      keys.list(c.acme).remove(keys.find(c.acme, "trimmed")).forEach(write);
      if (erasesTenant) {
        c.write(0, "globex", new TenantEvent.TenantErased(c.globex));
      }
      PrunableValues prunable = c.store.prunableValues();
      c.fixture.accept(prunable
          .proposeErasure(prunable.scan(0, prunable.newestPrunableSequence(c.store.state()), 1000).replacingEntries()));
      if (compacts) {
        c.compact();
      }

      file.reset();
      LocalWriter writer = new LocalWriter(earlier, InstantSource.fixed(Instant.ofEpochSecond(0, c.fixture.clock)));
      Rollback rollback;
      try (LogCopy copy = LogCopy.asOf(older, c.store.log(), point, directory.resolve("replay"))) {
        BackupFile.write(copy, Optional.empty(), file);
        rollback = new Rollback(c.store, earlier, copy.state().sequence());
      }
      writer.restore(new ByteArrayInputStream(file.toByteArray()), RestoreMode.REPLACEMENT);
      assertThatThrownBy(new LaterErasures(rollback, writer)::repeat).hasMessageContaining("shards of root epoch 1");
      writer.unseal(RootKeyAccess.of(c.store).current().duplicate());
      writer.seal();
      writer.unseal(RootKeyAccess.of(c.store).current().duplicate());
      new LaterErasures(rollback, writer).repeat();

      StoredTransitKeys restored = StoredTransitKeys.of(earlier);
      assertAll(() -> assertThat(restored.list(c.acme).names()).containsExactly("kept", "trimmed"),
          () -> assertThat(UndoneKeyChanges.describe(c.store, point))
              .anyMatch(line -> line.contains("was deleted, and returns with version 2")),
          () -> assertThatThrownBy(() -> LogCopy.asOf(earlier.log(), point, directory.resolve("again")).close())
              .hasMessageContaining(erasesTenant ? "permanently changed" : "transit keys or secret IDs"));
      assertThat(Objects.requireNonNull(restored.find(c.acme, "trimmed").key()).hasVersion(1)).isFalse();
      assertThat(earlier.log().hasPayload(erasedKey, PayloadType.VALUE)).isFalse();
      Tenant globex = Rollback.tenant(earlier, c.globex);
      assertThat(globex.state()).isEqualTo(erasesTenant ? Tenant.State.ERASED : Tenant.State.ACTIVE);
      assertThat(earlier.log().hasPayload(globex.firstSequence(), PayloadType.KEYS)).isEqualTo(!erasesTenant);
      assertThat(EventLogReplay.reproducesState(earlier.log(), directory.resolve("check"))).isTrue();
    }
  }

  /** Of these settings, only the first leaves the restored tenant writable. */
  @ParameterizedTest
  @CsvSource({"CLOSED_TO_OPERATOR, db, true", "SUSPENDED, db, false", "SEALED, (name encrypted), false"})
  void olderBackupRevivesNoDestroyedOrPrunedVersion(TenantSetting setting, String shownPath, boolean isMarked,
      @TempDir Path directory) throws Exception {
    try (CompactedStore c = new CompactedStore(directory);
        EventStore earlier = EventStore.open(directory.resolve("earlier"))) {
      List.of("destroyed", "pruned", "kept", "destroyed before").forEach(value -> c.fixture.put(c.acme, "db", value));
      c.write(c.acme, "db", new SecretCommand.DestroyVersions(List.of(4L)));
      BlindedName secret = lastHeader(c).stream();
      c.write(0, "acme", new TenantEvent.TenantChanged(c.acme, TenantSettings.of(setting, 1)));

      List<String> effects = rollBack(c, earlier, directory, () -> {
        c.write(0, "acme", new TenantEvent.TenantChanged(c.acme, TenantSettings.of(setting, 0)));
        c.fixture.put(c.acme, "newer", "{}");
        c.write(c.acme, "newer", new SecretCommand.DestroyVersions(List.of(1L)));
        c.write(c.acme, "db", new SecretCommand.DeleteVersions(List.of(2L)));
        c.advance(Duration.ofDays(31));
        c.write(c.acme, "db", new SecretCommand.DestroyVersions(List.of(1L)));
        c.fixture.prune();
      });

      assertThat(effects).containsExactly("secret " + shownPath + " of tenant acme: version 1, 2 destroyed at "
          + UndoneKeyChanges.when(lastHeader(c)) + (isMarked ? "" : "; its metadata will not say so"));
      List<Secret.Version> versions = earlier.log().secret(c.acme, secret).orElseThrow().versions();
      assertThat(versions).filteredOn(version -> earlier.log().hasPayload(version.sequence(), PayloadType.VALUE))
          .map(Secret.Version::number).containsExactly(3L);
      assertThat(versions).filteredOn(Secret.Version::hasValue).map(Secret.Version::number)
          .isEqualTo(isMarked ? List.of(3L) : List.of(1L, 2L, 3L));
    }
  }

  @Test
  void olderBackupLosesOnlyRecordsThatWereErased(@TempDir Path directory) throws Exception {
    try (CompactedStore c = new CompactedStore(directory);
        EventStore earlier = EventStore.open(directory.resolve("earlier"))) {
      c.write(0, "globex", new TenantEvent.TenantErased(c.globex));
      long erased = writeSecretIds(c, "erased");
      long replacedRecently = writeSecretIds(c, "recent");
      long permanent = c.writeMetadata(RecordKind.TOKEN.name("a"));

      List<String> effects = rollBack(c, earlier, directory, () -> {
        c.writeMetadata(RecordKind.TOKEN.name("a"));
        writeSecretIds(c, "newer");
        long replacement = writeSecretIds(c, "erased");
        c.advance(Duration.ofDays(31));
        writeSecretIds(c, "recent");
        c.fixture.accept(c.store.prunableValues().proposeErasure(List.of(replacement)));
      });

      assertThat(effects).singleElement().asString()
          .startsWith("some secret IDs of role approle/erased of tenant acme: erased after its change at ");
      assertThat(List.of(erased, replacedRecently, permanent))
          .filteredOn(entry -> earlier.log().hasPayload(entry, PayloadType.VALUE))
          .containsExactly(replacedRecently, permanent);
    }
  }

  @Test
  void tenantStaysErasedInBackupFromRootKeyRotation(@TempDir Path directory) throws Exception {
    try (CompactedStore c = new CompactedStore(directory);
        EventStore earlier = EventStore.open(directory.resolve("earlier"));
        SecretBytes nextKey = Crypto.randomKey();
        SecretBytes coefficients = Crypto.randomKey()) {
      c.fixture.accept(c.store.rootRotation().proposeStart(2, nextKey, 2,
          List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)), coefficients, CompactedStore.NODE,
          RotationMode.ROUTINE,
          "start"));

      List<String> effects = rollBack(c, earlier, directory,
          () -> c.write(0, "acme", new TenantEvent.TenantErased(c.acme)));

      assertThat(effects).containsExactly("tenant acme: erased at " + UndoneKeyChanges.when(lastHeader(c)));
      assertThat(Rollback.tenant(earlier, c.acme).state()).isEqualTo(Tenant.State.ERASED);
    }
  }

  @Test
  void secondRestoreRevivesNoKeyThatFirstOneReplaced(@TempDir Path directory) throws Exception {
    try (CompactedStore c = new CompactedStore(directory);
        EventStore first = EventStore.open(directory.resolve("first"));
        EventStore second = EventStore.open(directory.resolve("second"));
        TransitKey key = TransitKey.generate(1, 0, false)) {
      StoredTransitKeys keys = StoredTransitKeys.of(c.store);
      Consumer<Mutation> write = mutation -> c.fixture.accept(c.fixture.encrypt(c.acme, mutation));
      keys.list(c.acme).add(keys.find(c.acme, "deleted"), key, "").forEach(write);
      byte[] backup = backUp(c);
      keys.list(c.acme).remove(keys.find(c.acme, "deleted")).forEach(write);
      c.advance(Duration.ofDays(31));
      c.fixture.accept(c.store.prunableValues().proposeErasure(List.of(keys.find(c.acme, "deleted").sequence())));
      restore(backup, c.store, first, directory);

      assertThat(restore(backup, first, second, directory)).singleElement().asString()
          .startsWith("transit key deleted of tenant acme: erased");
      StoredTransitKeys restored = StoredTransitKeys.of(second);
      assertThat(restored.list(c.acme).names()).isEmpty();
      assertThat(restored.find(c.acme, "deleted").key()).isNull();
    }
  }

  /** Takes a backup, makes the changes, restores the backup into {@code earlier}, and returns the repeated erasures. */
  private static List<String> rollBack(CompactedStore c, EventStore earlier, Path directory, Runnable changes)
      throws Exception {
    byte[] backup = backUp(c);
    changes.run();
    return restore(backup, c.store, earlier, directory);
  }

  private static byte[] backUp(CompactedStore c) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    c.store.backups().write(file);
    return file.toByteArray();
  }

  private static List<String> restore(byte[] backup, EventStore latest, EventStore earlier, Path directory)
      throws Exception {
    Path scratch = Files.createTempDirectory(directory, "restore");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    long point;
    try (LogStore older = LogStore.open(scratch.resolve("older"))) {
      BackupFile.read(new ByteArrayInputStream(backup), (_, chunk) -> older.load(chunk));
      point = older.state().sequence();
      try (LogCopy copy = LogCopy.asOf(older, latest.log(), point, scratch.resolve("replay"))) {
        BackupFile.write(copy, Optional.empty(), file);
      }
    }
    LocalWriter writer = new LocalWriter(earlier, () -> Instant.ofEpochSecond(0, latest.state().logTime()));
    writer.restore(new ByteArrayInputStream(file.toByteArray()), RestoreMode.REPLACEMENT);
    writer.unseal(RootKeyAccess.of(latest).current().duplicate());
    return new LaterErasures(new Rollback(latest, earlier, point), writer).repeat();
  }

  private static long writeSecretIds(CompactedStore c, String role) {
    return c.writeRecord(c.acme, RecordKind.SECRET_IDS.name(StoredSecretId.bucketKey("approle", role, 1, 0)),
        EntryLifetime.PERMANENT, new byte[]{1});
  }

  private static Header lastHeader(CompactedStore c) {
    return c.store.log().requireEntry(c.store.state().sequence()).header();
  }
}
