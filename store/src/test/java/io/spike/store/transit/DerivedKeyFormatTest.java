package io.spike.store.transit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.proto.TransitKeyRecord;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DerivedKeyFormatTest {

  /** The file has a key's record, and a ciphertext that Node.js computed for it. */
  @Test
  void goldenCiphertextDecrypts() throws Exception {
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("derived-key.hex"))) {
      List<byte[]> golden = new String(in.readAllBytes(), UTF_8).lines().map(HexFormat.of()::parseHex).toList();
      try (TransitKey key = TransitKey.decode(golden.getFirst())) {
        assertThat(key.decrypt(1, "ann".getBytes(UTF_8), new byte[0], golden.getLast())).asString(UTF_8)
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
