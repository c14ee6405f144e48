package io.spike.nexus.backupservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.backup.BackupName;
import io.spike.nexus.backup.IncrementName;
import io.spike.nexus.backup.TestChain;
import io.spike.store.EventStore;
import io.spike.store.RootKeyAccess;
import io.spike.store.backup.Increment;
import io.spike.store.backup.RowHash;
import io.spike.store.entry.PayloadType;
import io.spike.store.proto.AppliedBatch;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainVerifierTest {

  @Test
  void changedCiphertextIsFoundAlthoughStateRootsMatch(@TempDir Path directory) throws Exception {
    try (TestChain chain = new TestChain(directory)) {
      EventStore store = chain.store;
      BackupName next = chain.backUp();
      byte[] rowHash;
      try (InputStream file = chain.catalog.target().get(next.file())) {
        rowHash = RowHash.ofBackup(file);
      }
      ChainVerifier verifier = new ChainVerifier(chain.catalog, chain.spool, RootKeyAccess.of(store).source());
      assertThat(verifier.findProblem(chain.base, next, rowHash)).isEmpty();

      String name = IncrementName.FOLDER + chain.increment.getFileName();
      byte[] batch = Increment.read(name, Files.readAllBytes(chain.increment), store.state().requireCluster())
          .batches(RootKeyAccess.of(store).source()).orElseThrow().getFirst().toByteArray();
      byte[] value = store.log().payload(next.position().sequence(), PayloadType.VALUE).orElseThrow();
      batch[new String(batch, StandardCharsets.ISO_8859_1)
          .indexOf(new String(value, value.length - 16, 16, StandardCharsets.ISO_8859_1))] ^= 1;
      Files.write(chain.increment, store.backups().writeIncrement(name, List.of(AppliedBatch.parseFrom(batch))));

      assertThat(verifier.findProblem(chain.base, next, rowHash))
          .contains("the increments after " + chain.base.file() + " do not reproduce " + next.file());
    }
  }
}
