package io.spike.store.crypto;

import java.io.IOException;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.hpke.HPKEContextWithEncapsulation;
import org.bouncycastle.crypto.params.X25519PrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.util.Arrays;

/**
 * Single-shot public-key encryption: HPKE (RFC 9180), base mode, DHKEM(X25519, HKDF-SHA256), HKDF-SHA256, AES-256-GCM,
 * no AAD. Stateless and thread-safe.
 */
public final class Hpke {

  /** Bytes of a raw public key, and of the encapsulated key that a message begins with. */
  public static final int PUBLIC_KEY_BYTES = 32;

  private static final byte[] NO_AAD = {};

  private Hpke() {}

  /**
   * Encrypts to a public key.
   *
   * @param publicKey raw X25519
   * @param info context that must be identical for decryption
   * @return encapsulated key, ciphertext, tag
   */
  public static byte[] encrypt(byte[] publicKey, byte[] info, byte[] plaintext) {
    HPKE suite = newSuite();
    try {
      HPKEContextWithEncapsulation sender = suite.setupBaseS(suite.deserializePublicKey(publicKey), info);
      return Arrays.concatenate(sender.getEncapsulation(), sender.seal(NO_AAD, plaintext));
    } catch (InvalidCipherTextException e) {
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
      X25519PrivateKeyParameters key = (X25519PrivateKeyParameters) PrivateKeyFactory.createKey(encoded);
      return newSuite()
          .setupBaseR(Arrays.copyOf(encrypted, PUBLIC_KEY_BYTES),
              new AsymmetricCipherKeyPair(key.generatePublicKey(), key), info)
          .open(NO_AAD, encrypted, PUBLIC_KEY_BYTES, encrypted.length - PUBLIC_KEY_BYTES);
    } catch (InvalidCipherTextException | IOException _) {
      throw new DecryptionException("ciphertext cannot be decrypted with this key");
    } catch (IllegalStateException | IllegalArgumentException _) {
      throw new DecryptionException("ciphertext does not start with a valid public key");
    } finally {
      Crypto.wipe(encoded);
    }
  }

  /** The library's object has state, so threads cannot share it. */
  private static HPKE newSuite() {
    return new HPKE(HPKE.mode_base, HPKE.kem_X25519_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
  }
}
