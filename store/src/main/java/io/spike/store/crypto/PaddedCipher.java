package io.spike.store.crypto;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * AES-256-GCM over {@code u32 length ‖ content ‖ zero padding}, padded like a payload. Not thread-safe. The key stays on
 * the heap as long as this object is reachable, so keep it short-lived.
 */
public final class PaddedCipher {

  private final Crypto.Gcm cipher;

  private PaddedCipher(byte[] key) {
    this.cipher = new Crypto.Gcm(key);
  }

  /** Wipes {@code key}. */
  public static PaddedCipher consuming(byte[] key) {
    try {
      return new PaddedCipher(key);
    } finally {
      Crypto.wipe(key);
    }
  }

  public byte[] encrypt(byte[] context, byte[] content) {
    return encrypt(Crypto.random(Crypto.NONCE_BYTES), context, content);
  }

  /** Derives the nonce from the input, so that a retry gives the same bytes. Only for content that cannot be guessed. */
  public byte[] encryptDeterministically(byte[] content) {
    return encrypt(Crypto.sha256(content), new byte[0], content);
  }

  private byte[] encrypt(byte[] nonce, byte[] context, byte[] content) {
    byte[] padded = ByteBuffer.allocate(Payload.paddedLength(4 + content.length)).putInt(content.length).put(content)
        .array();
    try {
      return cipher.encrypt(nonce, context, padded);
    } finally {
      Crypto.wipe(padded);
    }
  }

  public byte[] decrypt(byte[] context, byte[] encrypted) throws DecryptionException {
    byte[] padded = cipher.decrypt(context, encrypted, 0);
    try {
      return Arrays.copyOfRange(padded, 4, 4 + ByteBuffer.wrap(padded).getInt());
    } finally {
      Crypto.wipe(padded);
    }
  }
}
