package io.spike.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.Entry;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.StoredEntry;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsealingTest {

  @TempDir
  Path directory;

  /** An entry that throws when its payloads are read. */
  private record FailingEntry(Entry entry) implements StoredEntry {
    @Override
    public Optional<byte[]> storedPayload(PayloadType part) {
      throw new IllegalStateException("broken on purpose");
    }
  }

  /** The apply thread must continue, and no read may be served from the stale state. */
  @Test
  void failedUpdateOfDecryptedStateTriggersBackgroundRebuild() throws InterruptedException {
    try (StoreFixture f = StoreFixture.initialized(directory)) {
      f.put(0, "a", "{}");
      SealManager unsealing = new SealManager(f.store.log());
      assertThat(unsealing.unseal(SecretBytes.copyOf(f.rootKey()))).isTrue();
      long sequence = f.store.state().sequence();

      // The rebuild waits for this thread, as it would for the apply thread.
      f.store.log().withApplyPaused(() -> {
        unsealing.onApplied(List.of(new FailingEntry(f.store.log().requireEntry(sequence))));
        assertThatThrownBy(unsealing::requireUnsealed).isInstanceOf(SealedException.class);
        return true;
      });

      join("store-rebuild");
      assertThat(unsealing.requireUnsealed().secrets().find("", sequence)).containsExactly("a");
      assertThat(unsealing.requireUnsealed().position()).isEqualTo(sequence);
      unsealing.seal();
    }
  }

  /** A rotation's keys are read before any is unwrapped. Here they do not match the entry's commitment. */
  @Test
  void rootKeyIsWipedIfStoredKeysAreCorrupt() throws IOException {
    long started;
    byte[] root;
    try (StoreFixture f = StoreFixture.initialized(directory)) {
      root = f.rootKey();
      f.accept(RootKeyRotationTest.start(f, false, Crypto.random(32)));
      started = f.store.state().sequence();
    }
    try (Database database = Database.open(directory)) {
      List<Change> changes = new ArrayList<>();
      byte[] from = ByteBuffer.allocate(Long.BYTES).putLong(started).array();
      database.scan(Family.KEYS, from, from, (row, keys) -> {
        keys[keys.length / 2] ^= 1;
        changes.add(Change.put(Family.KEYS, row, keys));
        return false;
      });
      assertThat(changes).hasSize(1);
      database.write(changes);
    }
    try (EventStore store = EventStore.open(directory)) {
      SecretBytes key = SecretBytes.copyOf(root);
      assertThatThrownBy(() -> store.sealManager().unseal(key))
          .hasMessageStartingWith("keys of entry " + started + " cannot be read");
      assertThatThrownBy(key::copy).hasMessageEndingWith("was closed");
    }
  }

  private static void join(String name) throws InterruptedException {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getName().equals(name)) {
        thread.join();
      }
    }
  }
}
