package io.spike.store.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the streaming cipher with {@link Crypto}, which processes whole messages. */
class GcmStreamTest {

  private static final byte[] NO_AAD = {};
  private static final int[] LENGTHS = {0, 1, 15, 16, 17, 16_383, 16_384, 16_385, 100_000, 1 << 20};

  private final SecretBytes key = Crypto.randomKey();
  private final Random random = new Random(11);

  @AfterEach
  void close() {
    key.close();
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  /** Returns a few bytes per read, as a network does. */
  private InputStream trickle(byte[] bytes) {
    return new ByteArrayInputStream(bytes) {
      @Override
      public synchronized int read(byte[] into, int offset, int length) {
        return super.read(into, offset, Math.min(length, 1 + random.nextInt(5000)));
      }
    };
  }

  private byte[] encrypted(byte[] plain) throws IOException {
    ByteArrayOutputStream encrypted = new ByteArrayOutputStream();
    GcmStream.encrypt(key, trickle(plain), encrypted);
    return encrypted.toByteArray();
  }

  private boolean verifies(byte[] encrypted) throws IOException {
    return GcmStream.isAuthentic(key, trickle(encrypted), encrypted.length);
  }

  @Test
  void streamingAndOneShotCiphersInteroperate() throws Exception {
    for (int length : LENGTHS) {
      byte[] plain = bytes(length);
      byte[] streamed = encrypted(plain);
      assertThat(streamed).hasSize(12 + length + 16);
      assertThat(Crypto.decrypt(key, NO_AAD, streamed, 0)).as("%d bytes", length).isEqualTo(plain);
      byte[] whole = Crypto.encrypt(key, NO_AAD, plain);
      assertThat(verifies(whole)).as("%d bytes", length).isTrue();
      try (InputStream in = GcmStream.decrypt(key, trickle(whole), whole.length)) {
        assertThat(in.readAllBytes()).as("%d bytes", length).isEqualTo(plain);
      }
    }
  }

  @Test
  @Tag("slow")
  void flippedBitFailsVerification() throws Exception {
    for (int length : LENGTHS) {
      byte[] encrypted = encrypted(bytes(length));
      for (int at : new int[]{0, 11, 12, 12 + length / 2, 12 + length, encrypted.length - 1}) {
        encrypted[at] ^= 1;
        assertThat(verifies(encrypted)).as("byte %d of %d", at, encrypted.length).isFalse();
        encrypted[at] ^= 1;
      }
      assertThat(verifies(encrypted)).isTrue();
    }
    try (SecretBytes another = Crypto.randomKey()) {
      byte[] encrypted = encrypted(bytes(100));
      assertThat(GcmStream.isAuthentic(another, trickle(encrypted), encrypted.length)).isFalse();
    }
  }

  @Test
  void truncatedStreamThrowsEof() throws IOException {
    byte[] encrypted = encrypted(bytes(100));
    assertThatThrownBy(() -> GcmStream.isAuthentic(key, trickle(encrypted), encrypted.length + 20))
        .isInstanceOf(EOFException.class);
    try (InputStream in = GcmStream.decrypt(key, trickle(encrypted), encrypted.length + 20)) {
      assertThatThrownBy(in::readAllBytes).isInstanceOf(EOFException.class);
    }
  }

  @Test
  void streamEncryptsWithNewestKeyAndDecryptsWithAny() throws Exception {
    byte[] plain = bytes(50_000);
    try (CipherKeys keys = new CipherKeys(); CipherKeys otherKeys = new CipherKeys()) {
      byte[] old = Crypto.encrypt(key, NO_AAD, plain);
      keys.addOwn(2, Crypto.randomKey());
      keys.addOwn(1, key.duplicate());
      otherKeys.addOwn(1, Crypto.randomKey());
      ByteArrayOutputStream fresh = new ByteArrayOutputStream();
      keys.encrypt(trickle(plain), fresh);
      for (byte[] encrypted : new byte[][]{old, fresh.toByteArray()}) {
        Optional<InputStream> opened = keys.decrypt(() -> trickle(encrypted), encrypted.length);
        try (InputStream in = opened.orElseThrow()) {
          assertThat(in.readAllBytes()).isEqualTo(plain);
        }
        assertThat(otherKeys.decrypt(() -> trickle(encrypted), encrypted.length)).isEmpty();
      }
      assertThatThrownBy(() -> Crypto.decrypt(key, NO_AAD, fresh.toByteArray(), 0))
          .isInstanceOf(DecryptionException.class);
    }
  }
}
