package io.spike.store.transit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.proto.TransitKeyRecord;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DerivedKeyFormatTest {

  /** Each file has a key's record and a ciphertext, which Node.js computed for the first and Vault for the second. */
  @ParameterizedTest
  @ValueSource(strings = {"derived-key.hex", "imported-key.hex"})
  void goldenCiphertextDecrypts(String file) throws Exception {
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(file))) {
      List<byte[]> golden = new String(in.readAllBytes(), UTF_8).lines().map(HexFormat.of()::parseHex).toList();
      try (TransitKey key = TransitKey.decode(golden.getFirst())) {
        assertThat(key.decrypt(key.latestVersion(), "ann".getBytes(UTF_8), new byte[0], golden.getLast()))
            .asString(UTF_8)
            .isEqualTo("hi");
      }
    }
  }

  @Test
  void olderReleasesFindNoMaterial() throws Exception {
    try (TransitKey key = TransitKey.generate(1, 0, true);
        TransitKey rotated = key.rotated(2);
        TransitKey retired = rotated.withExhausted(2, 3)) {
      assertThat(TransitKeyRecord.parseFrom(retired.encoded()).getVersionsList()).hasSize(3)
          .allMatch(version -> version.getMaterial().isEmpty());
    }
  }
}
