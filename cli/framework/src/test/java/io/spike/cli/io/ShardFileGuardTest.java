package io.spike.cli.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.command.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardFileGuardTest {

  private static final String SHARD = "spike:1:" + "ab".repeat(32);
  private static final String MESSAGE = "-----BEGIN PGP MESSAGE-----\n\nwV4D\n-----END PGP MESSAGE-----\n";
  private static final List<String> SHARD_FILES = List.of(SHARD, (SHARD + "\r\n").repeat(255),
      (SHARD + " ").repeat(3), ("  " + SHARD + "\n").repeat(3),
      "# Alice\n" + SHARD + "\n", "spike-shards 1 transit keeper-1\nciphertext");

  @TempDir
  Path directory;

  @Test
  void exportKeepsShards() throws Exception {
    for (String text : SHARD_FILES) {
      assertKept(text, OutputTarget.forExport("out", console()));
    }
  }

  @Test
  void exportKeepsEncryptedShard() throws Exception {
    assertKept(MESSAGE, OutputTarget.forExport("out", console()));
  }

  @Test
  void valueKeepsShards() throws Exception {
    for (String text : SHARD_FILES) {
      assertKept(text, OutputTarget.of("out", console()));
    }
  }

  @Test
  void valueKeepsHoldersFile() throws Exception {
    Path file = Files.writeString(directory.resolve("shard.asc"), MESSAGE);

    assertThatThrownBy(() -> write(OutputTarget.of("shard.asc", console()), "password"))
        .hasMessageContaining("a holder's shard");
    assertThat(file).hasContent(MESSAGE);
  }

  @Test
  void encryptedValueReplacesItsPreviousVersion() throws Exception {
    Path file = Files.writeString(directory.resolve("value.asc"), MESSAGE);
    String next = MESSAGE.replace("wV4D", "hF4D");

    write(OutputTarget.of("value.asc", console()), next);

    assertThat(file).hasContent(next);
  }

  @Test
  void valueReplacesItsPreviousVersion() throws Exception {
    for (String text : List.of("", MESSAGE, "note: |\n  " + SHARD, "password", SHARD, "spike:1:" + "cd".repeat(32))) {
      write(OutputTarget.of("out", console()), text);
      assertThat(directory.resolve("out")).hasContent(text);
    }
  }

  @Test
  void onlyNamesOfShardFilesProtectUnreadableFiles() {
    assertThat(List.of("spike.recovery.1.txt", "shards.sealed", "shard.asc", "a.b-1-root1-set2-need2-0a1b2c3d-bo.asc",
        "alice-shard.asc", "shard-1.txt", "shards.txt.gpg", "dev-recovery"))
        .map(directory::resolve).allMatch(ShardFileGuard::isNamedLikeShard);
    assertThat(List.of("password", "key.asc", "db-shard-1.txt", "shard.env", "shards.d/password"))
        .map(directory::resolve)
        .noneMatch(ShardFileGuard::isNamedLikeShard);
  }

  private void assertKept(String text, OutputTarget target) throws IOException {
    Path file = Files.writeString(directory.resolve("out"), text);

    assertThatThrownBy(() -> write(target, "other")).hasMessageContaining("shard; name another file");

    assertThat(Files.readString(file)).isEqualTo(text);
    assertThat(directory).isDirectoryNotContaining(other -> !other.equals(file));
  }

  private static void write(OutputTarget target, String text) throws IOException {
    try (target) {
      target.write(text.getBytes(UTF_8));
      target.finish();
    }
  }

  private Console console() {
    return new Console(System.in, System.out, System.err, Map.of(), directory, false, (_, _) -> {
      throw new AssertionError();
    });
  }
}
