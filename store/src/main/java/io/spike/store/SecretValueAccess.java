package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogReads.StoredValue;
import io.spike.store.move.TenantChunk;
import io.spike.store.projection.UnsealedState;
import io.spike.store.secret.Secret;
import java.util.Optional;

/**
 * Decrypts the values of secrets. It does not authorize or audit: its users must.
 *
 * <p>Only the classes in {@code config/key-access.txt} may use this. Thread-safe; throws {@link SealedException}
 * while the keys are unavailable.
 */
public final class SecretValueAccess {

  private final EventStore store;

  private SecretValueAccess(EventStore store) {
    this.store = store;
  }

  public static SecretValueAccess of(EventStore store) {
    return new SecretValueAccess(store);
  }

  /** A version's value as JSON text (null or an object), which the caller wipes; empty if it was removed. */
  public Optional<byte[]> value(Secret.Version version) {
    UnsealedState unsealedState = store.sealManager().requireUnsealed();
    return store.log().cachedValue(version.sequence()).map(stored -> decrypt(unsealedState, stored));
  }

  /** The same for a scan, which must not displace the cached values that applications read. */
  public Optional<byte[]> uncachedValue(Secret.Version version) {
    return store.log().payload(version.sequence(), PayloadType.VALUE)
        .map(ciphertext -> decrypt(new StoredValue(store.log().requireEntry(version.sequence()).header(), ciphertext)));
  }

  /** The same for a value that was already read. */
  public byte[] decrypt(StoredValue stored) {
    return decrypt(store.sealManager().requireUnsealed(), stored);
  }

  private static byte[] decrypt(UnsealedState unsealedState, StoredValue stored) {
    if (stored.header().kind().subject() != Subject.SECRET) {
      throw new IllegalArgumentException("entry " + stored.header().sequence() + " is not a version of a secret");
    }
    try {
      return unsealedState.decryptor().value(stored.header(), stored.ciphertext());
    } catch (DecryptionException e) {
      // The keys may have been wiped meanwhile.
      SealManager.requireKeys(unsealedState, stored.header().tenant());
      throw new IllegalStateException(
          "cannot decrypt the value in entry " + stored.header().sequence() + ": " + e.getMessage(), e);
    }
  }

  /** Decrypts and verifies a chunk of a tenant export; see {@link TenantChunks#decrypt}. */
  public TenantChunk decryptChunk(byte[] encrypted) throws DecryptionException {
    return store.tenantChunks().decrypt(encrypted);
  }
}
