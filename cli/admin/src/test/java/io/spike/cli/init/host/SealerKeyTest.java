package io.spike.cli.init.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.init.spec.Sealer;
import io.spike.cli.line.CommandException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SealerKeyTest {

  @Test
  void defaultSealerWritesNoKeyFileWithoutTpm(@TempDir Path directory) {
    assertThatThrownBy(() -> SealerKey.create(Sealer.AUTO, new ComposeMachine(), directory.resolve(Sealer.KEY)))
        .isInstanceOf(CommandException.class).hasMessageContaining("--sealer key-file");
    assertThat(directory).isEmptyDirectory();
  }
}
