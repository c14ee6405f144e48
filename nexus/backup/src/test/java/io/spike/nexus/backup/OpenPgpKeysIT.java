package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.metadata.HolderKey;
import io.spike.testkit.Gpg;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys as the real GnuPG exports them, and as people then save them. */
@Tag("clients")
@SuppressWarnings("NullAway.Init")
class OpenPgpKeysIT {

  @TempDir
  Path directory;
  private Gpg gpg;

  @BeforeEach
  void createHome() throws IOException {
    gpg = new Gpg(directory.resolve("gpg"));
  }

  @AfterEach
  void stopAgent() {
    gpg.close();
  }

  private static HolderKey read(byte[] file) {
    return OpenPgpKeys.read(OpenPgpKeys.toArmored(file), Instant.now(), null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cv25519", "rsa2048", "nistp256"})
  void gnuPgDecryptsMessageForKeyInAnyForm(String algorithm) throws IOException {
    String fingerprint = gpg.generate("alice", algorithm);
    HolderKey key = read(gpg.run("--export"));
    String armored = gpg.export("alice");

    assertThat(key.fingerprint()).isEqualTo(fingerprint);
    assertThat(key.addresses()).containsExactly("alice@example.org");
    for (String text : List.of(armored, armored.strip(), armored.replace("\n", "\r\n"), "\ufeff" + armored,
        "Here is my key:\n\n" + armored.indent(2) + "\nRegards,\nAlice\n")) {
      assertThat(read(text.getBytes(UTF_8))).isEqualTo(key);
    }
    assertThatThrownBy(() -> read(("\ufeff" + armored).getBytes(StandardCharsets.UTF_16LE)))
        .hasMessageContaining("saved as UTF-8");

    byte[] message = OpenPgpMessages.encrypt(key, "text\n".getBytes(UTF_8));
    assertThat(gpg.decrypt(new String(message, UTF_8))).isEqualTo("text\n");
    assertThat(OpenPgpMessages.isIntact(message)).isTrue();
    assertThat(OpenPgpMessages.isIntact(Arrays.copyOf(message, 94))).isFalse();
    message[50] = (byte) (message[50] == 'A' ? 'B' : 'A');
    assertThat(OpenPgpMessages.isIntact(message)).isFalse();
  }

  @Test
  void unusableFilesAreRefusedWithTheirCause() {
    gpg.generate("alice");
    gpg.generate("signer", "");
    gpg.generate("weak", "rsa1024");
    byte[] binary = gpg.run("--export", "alice");
    byte[] secret = gpg.run("--export-secret-keys", "alice");

    assertRefused("a private key", secret, gpg.run("--armor", "--export-secret-subkeys", "alice"),
        ByteBuffer.allocate(binary.length + secret.length).put(binary).put(secret).array());
    assertRefused("several keys", gpg.run("--export"), (gpg.export("alice") + gpg.export("weak")).getBytes(UTF_8));
    assertRefused("not an intact", new byte[0], "ssh-ed25519 AAAA".getBytes(UTF_8), Arrays.copyOf(binary, 30));
    // The last bytes are the signature that binds the subkey.
    binary[binary.length - 5] ^= 1;
    assertRefused("no encryption key", gpg.run("--export", "signer"), gpg.run("--export", "weak"), binary);
  }

  private static void assertRefused(String cause, byte[]... files) {
    for (byte[] file : files) {
      assertThatThrownBy(() -> read(file)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(cause);
    }
  }

  @Test
  void expiryAndRevocationAreRead() throws IOException {
    String fingerprint = gpg.generate("alice");
    Instant later = Instant.now().plus(Duration.ofDays(400));
    HolderKey first = read(gpg.run("--export"));
    assertThat(first.isExpiredAt(later.getEpochSecond())).isTrue();
    assertThatThrownBy(() -> OpenPgpKeys.read(gpg.export("alice"), later, null)).hasMessageContaining("has expired");

    gpg.run("--quick-set-expire", fingerprint, "2y", "*");
    HolderKey extended = OpenPgpKeys.read(gpg.export("alice"), later, null);
    assertThat(extended.isSameAs(first)).isTrue();
    assertThat(extended.isExpiredAt(later.getEpochSecond())).isFalse();

    gpg.run("--quick-set-expire", fingerprint, "1m");
    assertThat(read(gpg.run("--export")).isExpiredAt(later.getEpochSecond())).as("the primary key's expiry counts too")
        .isTrue();

    gpg.revoke(fingerprint);
    assertThat(read(gpg.run("--export")).isRevoked()).isTrue();
  }

  /** The layout of a smart card. By its algorithm, any RSA key could encrypt. */
  @Test
  void revokedRsaEncryptionSubkeyBesideSigningSubkeyRevokesKey() {
    String fingerprint = gpg.generate("alice", "rsa2048");
    gpg.run("--quick-add-key", fingerprint, "rsa2048", "sign", "1y");
    gpg.revokeSubkey(fingerprint, 1);
    assertThat(read(gpg.run("--export-options", "export-minimal", "--export")).isRevoked()).isTrue();
  }

  @Test
  void revokedRegisteredSubkeyRevokesKeyUnlessAnotherIsValid() {
    String fingerprint = gpg.generate("alice");
    HolderKey first = read(gpg.run("--export"));
    gpg.run("--quick-add-key", fingerprint, "cv25519", "encr", "1m");
    gpg.revokeSubkey(fingerprint, 1);
    String armored = gpg.export("alice");
    HolderKey second = OpenPgpKeys.read(armored, Instant.now(), first);
    assertThat(second.isRevoked() || second.isSameAs(first)).isFalse();

    Instant afterSecond = Instant.now().plus(Duration.ofDays(60));
    assertThat(OpenPgpKeys.read(armored, afterSecond, first).isRevoked()).isTrue();
    assertThatThrownBy(() -> OpenPgpKeys.read(armored, afterSecond, second)).hasMessageContaining("has expired");
  }
}
