package io.spike.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.EntryKind;
import io.spike.store.testing.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup restores wherever the limit of a chunk falls among its rows. */
class BackupSizesTest {

  private static final int CHUNK_BYTES = 1 << 20;

  @Test
  @Tag("slow")
  void valuesAroundChunkLimitAreRestored(@TempDir Path directory) throws Exception {
    Random random = new Random(Long.getLong("spike.seed", 1));
    try (StoreFixture live = StoreFixture.initialized(directory.resolve("live"));
        EventStore restored = EventStore.open(directory.resolve("restored"))) {
      while (live.store.state().requireCluster().featureLevel() < EntryKind.EPOCH_STARTED.minFeatureLevel()) {
        live.accept(live.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
      }
      // A row is somewhat larger than its value, so these are above, near and below the limit.
      List<String> values = IntStream.range(0, 20).map(bits -> CHUNK_BYTES - random.nextInt(1 << bits))
          .mapToObj(size -> "{\"k\":\"" + "v".repeat(size - 8) + "\"}").toList();
      for (int i = 0; i < values.size(); i++) {
        live.put(0, "s" + i, values.get(i));
      }
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      live.store.backups().write(file);

      Backups.restore(restored.replica(), new ByteArrayInputStream(file.toByteArray()));

      live.unseal(restored);
      for (int i = 0; i < values.size(); i++) {
        assertThat(restored.secrets().find(0, "s" + i).flatMap(secret -> secret.live(0))
            .flatMap(SecretValueAccess.of(restored)::value).orElseThrow())
            .isEqualTo(values.get(i).getBytes(UTF_8));
      }
    }
  }
}
