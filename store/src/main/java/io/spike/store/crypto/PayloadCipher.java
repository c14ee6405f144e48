package io.spike.store.crypto;

import java.security.MessageDigest;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Equivalent to {@link Payload#encrypt} and {@link Payload#decrypt}, but computes each key schedule once for many
 * payloads.
 *
 * <p>Not thread-safe. The keys stay on the heap as long as this object is reachable, so keep it short-lived.
 */
public final class PayloadCipher {

  private final Map<SecretBytes, Crypto.Gcm> ciphers = new IdentityHashMap<>();
  private final MessageDigest digest = Crypto.sha256();

  /** Encrypts a payload with a fresh salt and nonce. */
  public Payload encrypt(SecretBytes key, int keyEpoch, Payload.Context context, byte[] content) {
    return Payload.encrypt(cipherFor(key), keyEpoch, context, content);
  }

  /**
   * Decrypts a payload and checks it against its commitment.
   *
   * @throws DecryptionException if key, context, bytes and commitment do not match
   */
  public byte[] decrypt(SecretBytes key, Payload.Context context, byte[] commitment, byte[] stored)
      throws DecryptionException {
    return Payload.decrypt(cipherFor(key), digest, context, commitment, stored);
  }

  private Crypto.Gcm cipherFor(SecretBytes key) {
    return ciphers.computeIfAbsent(key, each -> each.use(Crypto.Gcm::new));
  }
}
