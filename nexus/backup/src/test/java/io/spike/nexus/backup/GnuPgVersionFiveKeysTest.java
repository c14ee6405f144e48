package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.metadata.HolderKey;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Public keys from GnuPG 2.5.18. They are files, because the GnuPG 2.2 of Debian 12 cannot create or use them. */
class GnuPgVersionFiveKeysTest {

  private static final Instant AFTER_CREATION = Instant.parse("2027-02-01T00:00:00Z");

  private static byte[] file(String name) throws IOException {
    try (InputStream in = Objects.requireNonNull(GnuPgVersionFiveKeysTest.class.getResourceAsStream(name + ".asc"))) {
      return in.readAllBytes();
    }
  }

  private static HolderKey read(byte[] file) {
    return OpenPgpKeys.read(OpenPgpKeys.toArmored(file), AFTER_CREATION, null);
  }

  @ParameterizedTest
  @CsvSource({"ed448-cv448, F577B1E3F2DA427A", "ed25519-cv448, 69647103B62D763E", "ed448-cv25519, 24B2618831DDDAB8"})
  void curve448KeyIsAcceptedOnlyWithValidBinding(String name, String subkey) throws IOException {
    assertThat(OpenPgpKeys.encryptionFingerprint(read(file(name)))).startsWith(subkey);

    try (InputStream in = new ArmoredInputStream(new ByteArrayInputStream(file(name)))) {
      byte[] binary = in.readAllBytes();
      // The last bytes are the signature that binds the subkey.
      binary[binary.length - 5] ^= 1;
      assertThatThrownBy(() -> read(binary)).hasMessageContaining("no encryption key");
    }
  }

  /** Recorded from the code whose messages GnuPG 2.4.5 and 2.5.18 decrypted. After a change, try that again. */
  @Test
  void sessionKeyForCurve448IsWrappedAsGnuPgExpects() throws Exception {
    PGPPublicKey key = OpenPgpKeys.encryptionKeyOf(read(file("ed25519-cv448")));
    SecureRandom fixed = new SecureRandom() {
      @Override
      public void nextBytes(byte[] bytes) {
        Arrays.fill(bytes, (byte) 7);
      }
    };
    assertThat(HexFormat.of().formatHex(new Curve448Encryption(key, fixed).encryptSessionInfo(key,
        "0123456789abcdef".repeat(2).getBytes(US_ASCII), (byte) SymmetricKeyAlgorithmTags.AES_256, true)))
        .isEqualTo("01ba02e0e2f24768d9c5f3db3b49bb260404611ab670c112974cefb817c4c832ea5594e77752bd084eca35df7b"
            + "4716421418713821c5fe3c955e3077ba7dd424fdbc758dd8aeab69616afcf895d231b56bc606bd7a83f1f7a432"
            + "64ce0adb3d9dabb5efa3f529a1d9300464");
  }

  @Test
  void kyberKeyIsRefusedWithItsCause() {
    assertThatThrownBy(() -> read(file("ed25519-kyber"))).hasMessageContaining("Kyber")
        .hasMessageNotContaining("expired");
  }
}
