package io.spike.store.codec;

import static io.spike.store.codec.GoldenFilesTest.golden;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.EventStore;
import io.spike.store.backup.BackupFile;
import io.spike.store.backup.Increment;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.testing.StoreFixture;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup and two increments under throwaway keys. The second increment starts a root key rotation. */
class IncrementGoldenFilesTest {

  @Test
  void incrementsReplayAndKeepTheirBytes(@TempDir Path directory) throws Exception {
    try (StoreFixture fixture = StoreFixture.uninitialized(directory)) {
      EventStore store = fixture.store;
      Cluster cluster = BackupFile
          .read(new ByteArrayInputStream(golden("increment-base")), (_, chunk) -> store.log().load(chunk)).cluster();
      byte[] newKey = golden("increment-root-key");

      List<AppliedBatch> plain = Increment.read("plain", golden("increment-plain"), cluster)
          .batches((_, _) -> Optional.empty()).orElseThrow();
      List<AppliedBatch> encrypted = Increment.read("encrypted", golden("increment-encrypted"), cluster)
          .batches((id, epoch) -> Optional.of(SecretBytes.copyOf(newKey))
              .filter(key -> RootKey.matches(key, id, epoch.number(), epoch.keyCheck())))
          .orElseThrow();
      for (AppliedBatch batch : Stream.concat(plain.stream(), encrypted.stream()).toList()) {
        store.log().replay(batch);
      }

      assertThat(store.sealManager().unseal(SecretBytes.copyOf(newKey))).isTrue();
      assertThat(fixture.value(0, "db", 1)).isEqualTo("{\"v\":1}");
      assertThat(fixture.value(0, "db", 2)).isEqualTo("{\"v\":2}");
      assertThat(store.backups().writeIncrement("plain", plain)).isEqualTo(golden("increment-plain"));
    }
  }
}
