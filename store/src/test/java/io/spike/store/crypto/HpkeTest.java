package io.spike.store.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HpkeTest {

  private static final byte[] INFO = "info".getBytes(UTF_8);
  private static final byte[] TEXT = "only for the sealed".getBytes(UTF_8);

  private static SecretBytes privateKey() {
    return SecretBytes.copyAndWipe(HexFormat.of().parseHex("302e020100300506032b656e04220420"
        + "0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20"));
  }

  private static final byte[] PUBLIC_KEY = HexFormat.of()
      .parseHex("07a37cbc142093c8b755dc1b10e86cb426374ad16aa853ed0bdfc0b2b86d1c7c");

  @Test
  void decryptsGoTestVector() throws Exception {
    // Made by crypto/hpke of Go 1.26: Seal(key, HKDFSHA256(), AES256GCM(), "info", text).
    byte[] encrypted = HexFormat.of().parseHex("273db3d01770c2321dc26709ebd6cb426f271bdf4ed6664e809b3e8a13322523"
        + "ff5dc00548a613b57798e7267e67ec2d0b909dd50b69c5b598f93b24d0baa10c2b0311");
    try (SecretBytes key = privateKey()) {
      assertThat(Hpke.decrypt(key, INFO, encrypted)).isEqualTo(TEXT);
    }
  }

  @Test
  void roundTripsAndRejectsTampering() throws Exception {
    byte[] encrypted = Hpke.encrypt(PUBLIC_KEY, INFO, TEXT);
    assertThat(encrypted).hasSize(32 + TEXT.length + 16).isNotEqualTo(Hpke.encrypt(PUBLIC_KEY, INFO, TEXT));
    try (SecretBytes key = privateKey()) {
      assertThat(Hpke.decrypt(key, INFO, encrypted)).isEqualTo(TEXT);
      assertThatThrownBy(() -> Hpke.decrypt(key, TEXT, encrypted)).isInstanceOf(DecryptionException.class);
      for (int at : new int[]{0, 31, 32, encrypted.length - 1}) {
        byte[] changed = encrypted.clone();
        changed[at] ^= 1;
        assertThatThrownBy(() -> Hpke.decrypt(key, INFO, changed)).as("byte " + at)
            .isInstanceOf(DecryptionException.class);
      }
      assertThatThrownBy(() -> Hpke.decrypt(key, INFO, new byte[47])).isInstanceOf(DecryptionException.class);
      assertThatThrownBy(() -> Hpke.decrypt(key, INFO, new byte[48])).as("a key of zeros")
          .isInstanceOf(DecryptionException.class);
    }
  }
}
