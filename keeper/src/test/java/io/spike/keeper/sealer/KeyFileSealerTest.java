package io.spike.keeper.sealer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyFileSealerTest {

  private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);
  private static final byte[] SHARDS = {1, 2, 3};

  @TempDir
  Path directory;

  private Sealer sealer(String key, String keeperName) throws Exception {
    return new KeyFileSealer(Files.writeString(directory.resolve("key"), key), keeperName);
  }

  @Test
  void byteOrderMarkAndLineEndsAreIgnored() throws Exception {
    Path file = directory.resolve("shards");
    sealer(KEY, "a").seal(SHARDS, file);
    assertThat(sealer("\uFEFF" + KEY + "\r\n", "a").open(file)).isEqualTo(SHARDS);
  }

  @Test
  void ciphertextIsBoundToKeeper() throws Exception {
    Path file = directory.resolve("shards");
    sealer(KEY, "a").seal(SHARDS, file);
    assertThatThrownBy(() -> sealer(KEY, "b").open(file)).hasMessageContaining("belongs to Keeper 'a'");
    Files.writeString(file, Files.readString(file, ISO_8859_1).replaceFirst(" a\n", " b\n"), ISO_8859_1);
    assertThatThrownBy(() -> sealer(KEY, "b").open(file)).hasMessageContaining("the file is damaged");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "correct horse battery staple", "c2hvcnQ="})
  void malformedKeyIsRejected(String key) {
    assertThatThrownBy(() -> sealer(key, "a").seal(SHARDS, directory.resolve("shards")))
        .hasMessageEndingWith("must hold 32 bytes in base64; create one with 'openssl rand -base64 32'");
  }
}
