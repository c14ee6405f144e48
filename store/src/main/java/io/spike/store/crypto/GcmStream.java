package io.spike.store.crypto;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Streaming AES-256-GCM without AAD for messages of any size, using a few kilobytes of memory. Byte-compatible with
 * {@link Crypto}. Stateless.
 *
 * <p>Decryption takes two passes, one to verify the tag and one for the plaintext, so no unauthenticated plaintext is
 * released. The JDK's cipher would buffer the whole message instead. Both passes follow NIST SP 800-38D: the plaintext
 * is the ciphertext in counter mode from block 2, and the tag is obtained by encrypting it again.
 */
final class GcmStream {

  private static final int CHUNK_BYTES = 16 * 1024;
  private static final int FIRST_BLOCK = 2;
  private static final int YIELD_MASK = (1 << 20) - 1;

  private GcmStream() {}

  /** Writes a fresh random nonce, the ciphertext and the tag; closes neither stream. */
  static void encrypt(SecretBytes key, InputStream plaintext, OutputStream encrypted) throws IOException {
    byte[] nonce = Crypto.random(Crypto.NONCE_BYTES);
    Cipher gcm = gcm(key, nonce);
    encrypted.write(nonce);
    byte[] chunk = new byte[CHUNK_BYTES];
    try {
      for (int n; (n = plaintext.read(chunk)) >= 0;) {
        write(gcm.update(chunk, 0, n), encrypted);
      }
      encrypted.write(gcm.doFinal());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-256-GCM is not available in this JVM", e);
    } finally {
      Crypto.wipe(chunk);
    }
  }

  private static void write(byte @Nullable [] bytes, OutputStream out) throws IOException {
    if (bytes != null) {
      out.write(bytes);
    }
  }

  /** Whether {@code encrypted}, nonce to tag of {@code length} bytes, was encrypted under this key. */
  static boolean isAuthentic(SecretBytes key, InputStream encrypted, long length) throws IOException {
    byte[] nonce = nonce(encrypted);
    Cipher counter = counter(key, nonce);
    Cipher gcm = gcm(key, nonce);
    byte[] chunk = new byte[CHUNK_BYTES];
    byte[] plain = new byte[CHUNK_BYTES];
    try {
      for (long remaining = textLength(length); remaining > 0;) {
        int n = encrypted.read(chunk, 0, (int) Math.min(CHUNK_BYTES, remaining));
        if (n < 0) {
          throw new EOFException("the ciphertext was truncated while being read");
        }
        if ((remaining & YIELD_MASK) < n) {
          // This can take seconds; on a virtual thread it would otherwise block others throughout.
          Thread.yield();
        }
        int decrypted = counter.update(chunk, 0, n, plain);
        gcm.update(plain, 0, decrypted);
        remaining -= n;
      }
      byte[] end = gcm.doFinal();
      byte[] tag = new byte[Crypto.TAG_BYTES];
      System.arraycopy(end, end.length - Crypto.TAG_BYTES, tag, 0, Crypto.TAG_BYTES);
      return MessageDigest.isEqual(tag, encrypted.readNBytes(Crypto.TAG_BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-256 is not available in this JVM", e);
    } finally {
      Crypto.wipe(plain);
    }
  }

  /** The plaintext of a message verified by {@link #isAuthentic}. Closing the result closes {@code encrypted}. */
  static InputStream decrypt(SecretBytes key, InputStream encrypted, long length) throws IOException {
    return new Plaintext(encrypted, counter(key, nonce(encrypted)), textLength(length));
  }

  private static long textLength(long encryptedLength) {
    return encryptedLength - Crypto.NONCE_BYTES - Crypto.TAG_BYTES;
  }

  private static byte[] nonce(InputStream encrypted) throws IOException {
    byte[] nonce = encrypted.readNBytes(Crypto.NONCE_BYTES);
    if (nonce.length < Crypto.NONCE_BYTES) {
      throw new EOFException("the ciphertext is shorter than its nonce");
    }
    return nonce;
  }

  private static Cipher gcm(SecretBytes key, byte[] nonce) {
    return key.use(bytes -> {
      try {
        Cipher gcm = Cipher.getInstance("AES/GCM/NoPadding");
        gcm.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(bytes, "AES"),
            new GCMParameterSpec(Crypto.TAG_BYTES * 8, nonce));
        return gcm;
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES-256-GCM is not available in this JVM", e);
      }
    });
  }

  private static Cipher counter(SecretBytes key, byte[] nonce) {
    byte[] start = ByteBuffer.allocate(Crypto.NONCE_BYTES + 4).put(nonce).putInt(FIRST_BLOCK).array();
    return key.use(bytes -> {
      try {
        Cipher counter = Cipher.getInstance("AES/CTR/NoPadding");
        counter.init(Cipher.DECRYPT_MODE, new SecretKeySpec(bytes, "AES"), new IvParameterSpec(start));
        return counter;
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES-256-CTR is not available in this JVM", e);
      }
    });
  }

  /** Used by one thread. */
  private static final class Plaintext extends InputStream {

    private final InputStream encrypted;
    private final Cipher counter;
    private long remaining;

    Plaintext(InputStream encrypted, Cipher counter, long remaining) {
      this.encrypted = encrypted;
      this.counter = counter;
      this.remaining = remaining;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (remaining == 0) {
        return -1;
      }
      int n = encrypted.read(into, offset, (int) Math.min(length, remaining));
      if (n < 0) {
        throw new EOFException("the ciphertext was truncated while being read");
      }
      try {
        counter.update(into, offset, n, into, offset);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES-256-CTR is not available in this JVM", e);
      }
      remaining -= n;
      return n;
    }

    @Override
    public void close() throws IOException {
      encrypted.close();
    }
  }
}
