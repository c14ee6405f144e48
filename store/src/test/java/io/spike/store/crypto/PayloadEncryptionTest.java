package io.spike.store.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.PayloadType;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadEncryptionTest {

  private static final byte[] CLUSTER = new byte[16];
  private static final BlindedName STREAM = new BlindedName(1, 2);
  private static final BlindedName REQUEST = new BlindedName(3, 4);
  private static final Payload.Context CONTEXT = new Payload.Context(CLUSTER, 1, STREAM, EntryKind.SECRET_WRITTEN,
      PayloadType.VALUE, REQUEST, 0);
  private final SecretBytes key = Crypto.randomKey();
  private final byte[] content = "{\"k\":\"v\"}".getBytes(UTF_8);

  @AfterEach
  void wipe() {
    key.close();
  }

  @Test
  void payloadDecryptsWithMatchingAssociatedData() throws DecryptionException {
    Payload payload = Payload.encrypt(key, 1, CONTEXT, content);
    assertThat(Payload.decrypt(key, CONTEXT, payload.commitment(), payload.stored())).isEqualTo(content);
    assertThat(Payload.isWellFormed(payload.stored(), payload.size())).isTrue();
  }

  /** Tries another cluster, tenant, stream, kind, part, request and ordinal. */
  @Test
  void decryptionFailsWithDifferentAssociatedData() {
    Payload payload = Payload.encrypt(key, 1, CONTEXT, content);
    byte[] otherCluster = new byte[16];
    otherCluster[15] = 1;
    List<Payload.Context> others = List.of(
        new Payload.Context(otherCluster, 1, STREAM, EntryKind.SECRET_WRITTEN, PayloadType.VALUE, REQUEST, 0),
        new Payload.Context(CLUSTER, 2, STREAM, EntryKind.SECRET_WRITTEN, PayloadType.VALUE, REQUEST, 0),
        new Payload.Context(CLUSTER, 1, new BlindedName(1, 3), EntryKind.SECRET_WRITTEN, PayloadType.VALUE, REQUEST, 0),
        new Payload.Context(CLUSTER, 1, STREAM, EntryKind.SECRET_DELETED, PayloadType.VALUE, REQUEST, 0),
        new Payload.Context(CLUSTER, 1, STREAM, EntryKind.SECRET_WRITTEN, PayloadType.DESCRIPTOR, REQUEST, 0),
        new Payload.Context(CLUSTER, 1, STREAM, EntryKind.SECRET_WRITTEN, PayloadType.VALUE, new BlindedName(3, 5), 0),
        new Payload.Context(CLUSTER, 1, STREAM, EntryKind.SECRET_WRITTEN, PayloadType.VALUE, REQUEST, 1));
    for (Payload.Context other : others) {
      assertThatThrownBy(() -> Payload.decrypt(key, other, payload.commitment(), payload.stored()))
          .isInstanceOf(DecryptionException.class);
    }
  }

  @Test
  void cipherIsReusableAcrossKeysAndFailures() throws DecryptionException {
    PayloadCipher cipher = new PayloadCipher();
    try (SecretBytes other = Crypto.randomKey()) {
      for (SecretBytes encrypting : List.of(key, other, key)) {
        Payload payload = Payload.encrypt(encrypting, 1, CONTEXT, content);
        assertThat(cipher.decrypt(encrypting, CONTEXT, payload.commitment(), payload.stored())).isEqualTo(content);
        assertThatThrownBy(
            () -> cipher.decrypt(encrypting == key ? other : key, CONTEXT, payload.commitment(), payload.stored()))
            .isInstanceOf(DecryptionException.class);
        assertThatThrownBy(() -> cipher.decrypt(encrypting, CONTEXT, new byte[32], payload.stored()))
            .isInstanceOf(DecryptionException.class);
      }
    }
  }

  @Test
  void payloadNotMatchingItsHashCommitmentIsRejected() {
    Payload honest = Payload.encrypt(key, 1, CONTEXT, content);
    Payload forged = Payload.encrypt(key, 1, CONTEXT, content);
    assertThatThrownBy(() -> Payload.decrypt(key, CONTEXT, honest.commitment(), forged.stored()))
        .isInstanceOf(DecryptionException.class).hasMessageContaining("commitment");
    Payload clear = Payload.unencrypted(PayloadType.KEYS, content);
    assertThatThrownBy(() -> Payload.readUnencrypted(PayloadType.REQUEST, clear.commitment(), clear.stored()))
        .isInstanceOf(DecryptionException.class).hasMessageContaining("commitment");
  }

  @Test
  void encryptionIsRandomized() {
    Payload one = Payload.encrypt(key, 1, CONTEXT, content);
    Payload two = Payload.encrypt(key, 1, CONTEXT, content);
    assertThat(one.commitment()).isNotEqualTo(two.commitment());
    assertThat(one.stored()).isNotEqualTo(two.stored());
  }

  /** Multiples of 64 up to 1 KiB, and Padmé above. The Padmé values were derived without the code under test. */
  @ParameterizedTest
  @CsvSource({"1,64", "64,64", "65,128", "1024,1024", "1025,1088", "1088,1088", "1089,1152", "9000,9216",
      "1048576,1048576", "1048577,1081344"})
  void paddingHidesLength(int length, int padded) {
    assertThat(Payload.paddedLength(length)).isEqualTo(padded);
  }

  @Test
  void truncatedPayloadIsMalformed() {
    Payload payload = Payload.encrypt(key, 1, CONTEXT, content);
    assertThat(Payload.isWellFormed(new byte[0], 0)).isFalse();
    assertThat(Payload.isWellFormed(payload.stored(), payload.size() + 64)).isFalse();
  }
}
