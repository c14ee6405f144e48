package io.spike.store.crypto;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.concurrent.Callable;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The storage format's cryptographic primitives over {@link SecretBytes}: HKDF, HMAC, AES-256-GCM, SHA-256.
 * Thread-safe.
 */
public final class Crypto {

  /** Bytes of a GCM nonce. */
  public static final int NONCE_BYTES = 12;
  /** Bytes of a GCM tag. */
  public static final int TAG_BYTES = 16;
  /** Bytes of every symmetric key. */
  public static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private static final String AES = "AES/GCM/NoPadding";
  private static final String SHA = "SHA-256";
  private static final String HMAC = "HmacSHA256";
  /** Cached: searching all providers costs as much as encrypting a small payload. */
  private static final Provider AES_PROVIDER = requireAlgorithm(() -> Cipher.getInstance(AES).getProvider());
  /** This and the next field are prototypes that never get a key or data: cloning them avoids the algorithm lookup. */
  private static final Mac EMPTY_HMAC = requireAlgorithm(() -> (Mac) Mac.getInstance(HMAC).clone());
  private static final MessageDigest EMPTY_SHA = requireAlgorithm(() -> MessageDigest.getInstance(SHA));

  private Crypto() {}

  /** Fresh random bytes from the platform's generator. */
  public static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  public static SecretBytes randomKey() {
    return SecretBytes.random(KEY_BYTES, RANDOM);
  }

  /** HKDF-SHA-256, extract and expand, to 32 bytes; the caller closes the result. */
  public static SecretBytes derive(SecretBytes key, byte[] salt, Labels info) {
    return derive(key, salt, info.bytes(), KEY_BYTES);
  }

  /** For the format of another system. This one's own keys use {@link Labels}. */
  public static SecretBytes derive(SecretBytes key, byte[] salt, byte[] info, int length) {
    return key.use(bytes -> {
      byte[] derived = hkdf(bytes, salt, info, length);
      try {
        return SecretBytes.copyOf(derived);
      } finally {
        Arrays.fill(derived, (byte) 0);
      }
    });
  }

  private static byte[] hkdf(byte[] key, byte[] salt, byte[] info, int length) {
    try {
      return KDF.getInstance("HKDF-SHA256")
          .deriveData(HKDFParameterSpec.ofExtract().addIKM(key).addSalt(salt).thenExpand(info, length));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HKDF-SHA256 is not available in this JVM", e);
    }
  }

  /** HMAC-SHA-256 over the parts in order. */
  public static byte[] hmac(SecretBytes key, byte[]... parts) {
    return key.use(bytes -> {
      try {
        Mac mac = (Mac) EMPTY_HMAC.clone();
        mac.init(new SecretKeySpec(bytes, HMAC));
        for (byte[] part : parts) {
          mac.update(part);
        }
        return mac.doFinal();
      } catch (GeneralSecurityException | CloneNotSupportedException e) {
        throw new IllegalStateException("HmacSHA256 is not available in this JVM", e);
      }
    });
  }

  /** AES-256-GCM under a fresh random nonce: nonce, ciphertext, tag. */
  public static byte[] encrypt(SecretBytes key, byte[] aad, byte[] plaintext) {
    return key.use(Gcm::new).encrypt(aad, plaintext);
  }

  /**
   * Decrypts the output of {@link #encrypt}, from {@code offset} to the end of {@code encrypted}.
   *
   * @throws DecryptionException if authentication fails
   */
  public static byte[] decrypt(SecretBytes key, byte[] aad, byte[] encrypted, int offset) throws DecryptionException {
    return key.use(Gcm::new).decrypt(aad, encrypted, offset);
  }

  /**
   * Reuses one key schedule for many operations. Not thread-safe; the key stays on the heap as long as this object
   * does.
   */
  static final class Gcm {

    private final Cipher cipher = gcm();
    private final SecretKeySpec key;

    /** Copies the key. */
    Gcm(byte[] key) {
      this.key = new SecretKeySpec(key, "AES");
    }

    byte[] encrypt(byte[] aad, byte[] plaintext) {
      return encrypt(random(NONCE_BYTES), aad, plaintext);
    }

    /** Uses the first {@link #NONCE_BYTES} of {@code nonce}. */
    byte[] encrypt(byte[] nonce, byte[] aad, byte[] plaintext) {
      byte[] encrypted = new byte[NONCE_BYTES + plaintext.length + TAG_BYTES];
      System.arraycopy(nonce, 0, encrypted, 0, NONCE_BYTES);
      try {
        init(cipher, Cipher.ENCRYPT_MODE, key, encrypted, 0, aad);
        cipher.doFinal(plaintext, 0, plaintext.length, encrypted, NONCE_BYTES);
        return encrypted;
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES-256-GCM is not available in this JVM", e);
      }
    }

    byte[] decrypt(byte[] aad, byte[] encrypted, int offset) throws DecryptionException {
      if (encrypted.length - offset < NONCE_BYTES + TAG_BYTES) {
        throw new DecryptionException("ciphertext is shorter than nonce and tag");
      }
      try {
        init(cipher, Cipher.DECRYPT_MODE, key, encrypted, offset, aad);
        return cipher.doFinal(encrypted, offset + NONCE_BYTES, encrypted.length - offset - NONCE_BYTES);
      } catch (AEADBadTagException _) {
        throw new DecryptionException("ciphertext cannot be decrypted with this key");
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("AES-256-GCM is not available in this JVM", e);
      }
    }
  }

  private static <T> T requireAlgorithm(Callable<T> lookup) {
    try {
      return lookup.call();
    } catch (Exception e) {
      throw new IllegalStateException("this JVM lacks an algorithm that the storage format requires: " + e.getMessage(),
          e);
    }
  }

  private static Cipher gcm() {
    try {
      return Cipher.getInstance(AES, AES_PROVIDER);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("AES-256-GCM is not available in this JVM", e);
    }
  }

  private static void init(Cipher cipher, int mode, SecretKeySpec key, byte[] nonce, int offset, byte[] aad)
      throws GeneralSecurityException {
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * 8, nonce, offset, NONCE_BYTES));
    cipher.updateAAD(aad);
  }

  public static byte[] sha256(byte[]... parts) {
    MessageDigest digest = sha256();
    for (byte[] part : parts) {
      digest.update(part);
    }
    return digest.digest();
  }

  public static MessageDigest sha256() {
    try {
      return (MessageDigest) EMPTY_SHA.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }

  /** Overwrites with zeros. */
  public static void wipe(byte[] bytes) {
    Arrays.fill(bytes, (byte) 0);
  }
}
