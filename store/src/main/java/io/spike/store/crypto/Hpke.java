package io.spike.store.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.KEM;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Single-shot public-key encryption: HPKE (RFC 9180), base mode, DHKEM(X25519, HKDF-SHA256), HKDF-SHA256, AES-256-GCM,
 * no AAD. Built from JDK primitives. Stateless and thread-safe.
 */
public final class Hpke {

  /** Bytes of a raw public key, and of the encapsulated key that a message begins with. */
  public static final int PUBLIC_KEY_BYTES = 32;

  private static final String CURVE = "X25519";
  private static final String AES = "AES/GCM/NoPadding";
  /** SubjectPublicKeyInfo of RFC 8410 up to the raw key. */
  private static final byte[] SPKI = HexFormat.of().parseHex("302a300506032b656e032100");
  /** "HPKE", then the numbers of KEM, KDF and AEAD. */
  private static final byte[] SUITE = {'H', 'P', 'K', 'E', 0, 0x20, 0, 1, 0, 2};
  private static final byte[] VERSION = "HPKE-v1".getBytes(US_ASCII);
  private static final byte[] NONE = {};
  private static final byte BASE_MODE = 0;

  private Hpke() {}

  /**
   * Encrypts to a public key.
   *
   * @param publicKey raw X25519
   * @param info context that must be identical for decryption
   * @return encapsulated key, ciphertext, tag
   */
  public static byte[] encrypt(byte[] publicKey, byte[] info, byte[] plaintext) {
    try {
      PublicKey key = KeyFactory.getInstance(CURVE).generatePublic(new X509EncodedKeySpec(concat(SPKI, publicKey)));
      KEM.Encapsulated shared = KEM.getInstance("DHKEM").newEncapsulator(key).encapsulate();
      return concat(shared.encapsulation(), cipher(Cipher.ENCRYPT_MODE, shared.key(), info).doFinal(plaintext));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot encrypt to this X25519 public key", e);
    }
  }

  /** Reverses {@link #encrypt}; the caller keeps ownership of the private key {@code pkcs8}. */
  public static byte[] decrypt(SecretBytes pkcs8, byte[] info, byte[] encrypted) throws DecryptionException {
    if (encrypted.length < PUBLIC_KEY_BYTES + Crypto.TAG_BYTES) {
      throw new DecryptionException("ciphertext is shorter than key and tag");
    }
    byte[] encoded = pkcs8.copy();
    try {
      PrivateKey key = KeyFactory.getInstance(CURVE).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      SecretKey shared = KEM.getInstance("DHKEM").newDecapsulator(key)
          .decapsulate(Arrays.copyOf(encrypted, PUBLIC_KEY_BYTES));
      return cipher(Cipher.DECRYPT_MODE, shared, info).doFinal(encrypted, PUBLIC_KEY_BYTES,
          encrypted.length - PUBLIC_KEY_BYTES);
    } catch (AEADBadTagException _) {
      throw new DecryptionException("ciphertext cannot be decrypted with this key");
    } catch (GeneralSecurityException e) {
      throw new DecryptionException("ciphertext does not start with a valid public key: " + e.getMessage());
    } finally {
      Crypto.wipe(encoded);
    }
  }

  /** The key schedule of section 5.1; the first message's nonce is the base nonce. */
  private static Cipher cipher(int mode, SecretKey shared, byte[] info) throws GeneralSecurityException {
    byte[] context = concat(new byte[]{BASE_MODE}, extract(NONE, "psk_id_hash", NONE),
        extract(NONE, "info_hash", info));
    byte[] sharedBytes = shared.getEncoded();
    byte[] secret = extract(sharedBytes, "secret", NONE);
    byte[] key = expand(secret, "key", context, Crypto.KEY_BYTES);
    try {
      Cipher cipher = Cipher.getInstance(AES);
      cipher.init(mode, new SecretKeySpec(key, "AES"),
          new GCMParameterSpec(Crypto.TAG_BYTES * 8, expand(secret, "base_nonce", context, Crypto.NONCE_BYTES)));
      return cipher;
    } finally {
      Crypto.wipe(sharedBytes);
      Crypto.wipe(secret);
      Crypto.wipe(key);
    }
  }

  private static byte[] extract(byte[] salt, String label, byte[] input) throws GeneralSecurityException {
    return KDF.getInstance("HKDF-SHA256").deriveData(HKDFParameterSpec.ofExtract().addSalt(salt)
        .addIKM(concat(VERSION, SUITE, label.getBytes(US_ASCII), input)).extractOnly());
  }

  private static byte[] expand(byte[] secret, String label, byte[] context, int length)
      throws GeneralSecurityException {
    byte[] size = ByteBuffer.allocate(2).putShort((short) length).array();
    return KDF.getInstance("HKDF-SHA256").deriveData(HKDFParameterSpec.expandOnly(new SecretKeySpec(secret, "HKDF"),
        concat(size, VERSION, SUITE, label.getBytes(US_ASCII), context), length));
  }

  private static byte[] concat(byte[]... parts) {
    ByteBuffer all = ByteBuffer.allocate(Arrays.stream(parts).mapToInt(part -> part.length).sum());
    for (byte[] part : parts) {
      all.put(part);
    }
    return all.array();
  }
}
