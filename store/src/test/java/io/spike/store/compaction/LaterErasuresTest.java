package io.spike.store.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.EventStore;
import io.spike.store.PrunableValues;
import io.spike.store.StoredTransitKeys;
import io.spike.store.backup.BackupFile;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogStore;
import io.spike.store.log.RestoreMode;
import io.spike.store.proposal.Mutation;
import io.spike.store.restore.LaterErasures;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.Rollback;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.transit.TransitKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LaterErasuresTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void olderBackupRevivesNoErasedKeyOrTenant(boolean compacts, @TempDir Path directory) throws Exception {
    try (CompactedStore c = new CompactedStore(directory);
        LogStore older = LogStore.open(directory.resolve("older"));
        EventStore earlier = EventStore.open(directory.resolve("earlier"));
        TransitKey key = TransitKey.generate(1, 0, false);
        TransitKey rotated = key.rotated(2);
        TransitKey trimmed = rotated.with(new TransitKey.Settings(2, 0, false, 0)).trimmed(2)) {
      StoredTransitKeys keys = new StoredTransitKeys(c.store.metadata());
      Consumer<Mutation> write = mutation -> c.fixture.accept(c.fixture.encrypt(c.acme, mutation));
      for (String name : List.of("deleted", "trimmed", "kept")) {
        keys.list(c.acme).add(keys.find(c.acme, name), key, "").forEach(write);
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
      c.write(0, "globex", new TenantEvent.TenantErased(c.globex));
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
      writer.unseal(c.store.keys().rootKey().duplicate());
      writer.seal();
      writer.unseal(c.store.keys().rootKey().duplicate());
      new LaterErasures(rollback, writer).repeat();

      StoredTransitKeys restored = new StoredTransitKeys(earlier.metadata());
      assertThat(restored.list(c.acme).names()).containsExactly("kept", "trimmed");
      assertThat(Objects.requireNonNull(restored.find(c.acme, "trimmed").key()).hasVersion(1)).isFalse();
      assertThat(earlier.log().hasPayload(erasedKey, PayloadType.VALUE)).isFalse();
      Tenant globex = Rollback.tenant(earlier, c.globex);
      assertThat(globex.state()).isEqualTo(Tenant.State.ERASED);
      assertThat(earlier.log().hasPayload(globex.firstSequence(), PayloadType.KEYS)).isFalse();
      assertThat(EventLogReplay.reproducesState(earlier.log(), directory.resolve("check"))).isTrue();
    }
  }
}
