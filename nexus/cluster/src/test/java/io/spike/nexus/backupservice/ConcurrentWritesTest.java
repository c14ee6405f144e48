package io.spike.nexus.backupservice;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.backup.BackupCatalog;
import io.spike.nexus.backup.Increments;
import io.spike.nexus.backup.TestChain;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConcurrentWritesTest {

  private static final Instant RESTORE_TIME = Instant.EPOCH.plusSeconds(60);

  @Test
  void incrementAfterRestoreIsNoticedAndRemembered(@TempDir Path directory) throws Exception {
    try (TestChain old = new TestChain(directory)) {
      ConcurrentWrites writes = new ConcurrentWrites();
      assertThat(isConcurrent(writes, old)).isFalse();

      Increments increments = old.catalog.increments();
      increments.upload(increments.nameOf(100, 100, RESTORE_TIME.plusSeconds(1)), new byte[0]);

      assertThat(isConcurrent(writes, old)).isTrue();
      assertThat(isConcurrent(writes, old)).as("at the next listing").isTrue();
      old.catalog.moveMarkers().addClaim(1);
      assertThat(isConcurrent(new ConcurrentWrites(), old)).as("an unreadable increment proves no freeze").isTrue();
    }
  }

  private static boolean isConcurrent(ConcurrentWrites writes, TestChain old) throws Exception {
    BackupCatalog successor = new BackupCatalog(old.catalog.target(), old.catalog.cluster(), "02", 2, 1);
    return writes.addTo(successor.list().others(), successor, old.store.state().requireCluster(), RESTORE_TIME)
        .getFirst().isConcurrent(RESTORE_TIME);
  }
}
