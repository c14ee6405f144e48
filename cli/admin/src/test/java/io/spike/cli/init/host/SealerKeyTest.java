package io.spike.cli.init.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.init.spec.BackupLocation;
import io.spike.cli.init.spec.ClusterSpec;
import io.spike.cli.init.spec.Host;
import io.spike.cli.init.spec.Sealer;
import io.spike.cli.line.CommandException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealerKeyTest {

  @Test
  void defaultSealerWritesNoKeyFileWithoutTpm(@TempDir Path directory) {
    ClusterSpec spec = new ClusterSpec(UUID.randomUUID(), List.of(), "a", "a", List.of(new Host(1, "a", "", 0)),
        new BackupLocation("/backups", ""), Sealer.AUTO, "", "kim", List.of());
    assertThatThrownBy(() -> new SealerKey(directory, directory.resolve("shards"), new ComposeMachine()).update(spec,
        directory.resolve("restart")))
        .isInstanceOf(CommandException.class).hasMessageContaining("--sealer key-file");
    assertThat(directory).isEmptyDirectory();
  }
}
