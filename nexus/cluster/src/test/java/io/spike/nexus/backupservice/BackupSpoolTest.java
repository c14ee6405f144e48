package io.spike.nexus.backupservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSpoolTest {

  @Test
  void backupIsRefusedIfItWouldUseReservedSpace(@TempDir Path directory) throws Exception {
    Path spooled = directory.resolve("backup");
    try (EventStore store = EventStore.open(directory.resolve("store"))) {
      BackupSpool spool = BackupSpool.open(spooled, store, 1L << 60);
      assertThatThrownBy(() -> spool.create()).isInstanceOf(Failure.class)
          .hasMessageMatching(
              "not enough disk space: the backup needs \\d+ MiB, but this node has \\d+ MiB free and must reserve "
                  + (1L << 40) + " MiB");
    }
    assertThat(spooled).isEmptyDirectory();
  }
}
