package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryBackupTargetTest {

  @Test
  void putListGetAndDelete(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("made"), "backup");
    DirectoryTarget target = new DirectoryTarget(Files.createDirectory(directory.resolve("kept")));
    target.put("ab-1", file);
    target.put("cd-1", file);
    assertThat(target.list("ab-")).containsExactly("ab-1");
    try (var kept = target.get("ab-1")) {
      assertThat(kept.readAllBytes()).isEqualTo("backup".getBytes(StandardCharsets.UTF_8));
    }
    target.delete("ab-1");
    assertThat(target.list("ab-")).isEmpty();
  }

  /** Operators see this message under 'Backup' in the status. */
  @Test
  void missingDirectoryIsNamedInError(@TempDir Path directory) {
    Path away = directory.resolve("away");
    assertThatThrownBy(() -> new DirectoryTarget(away).list(""))
        .hasMessage("backup directory " + away + " does not exist");
  }
}
