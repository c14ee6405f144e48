package io.spike.store;

import io.spike.store.backup.RootKeySource;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import java.util.Optional;

/**
 * Gives the root keys and their share sets.
 *
 * <p>Only the classes in {@code config/key-access.txt} may use this. Thread-safe; throws {@link SealedException}
 * while the keys are unavailable.
 */
public final class RootKeyAccess {

  private final EventStore store;

  private RootKeyAccess(EventStore store) {
    this.store = store;
  }

  public static RootKeyAccess of(EventStore store) {
    return new RootKeyAccess(store);
  }

  /** The root key while unsealed; still owned by the store. */
  public SecretBytes current() {
    return store.sealManager().requireUnsealed().keys().root().key();
  }

  /** The root key of an epoch, which the caller closes; {@link IllegalStateException} unless the epoch is open. */
  public SecretBytes copy(int rootEpoch) {
    try {
      return store.sealManager().requireUnsealed().keys().roots().of(rootEpoch).key().duplicate();
    } catch (DecryptionException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /** The coefficients of an open epoch's share set, which the caller closes. */
  public SecretBytes coefficients(int rootEpoch) {
    return store.rootRotation().coefficients(rootEpoch);
  }

  /** The root keys that this store still has. */
  public RootKeySource source() {
    return (_, epoch) -> {
      try {
        return Optional.of(store.sealManager().requireUnsealed().keys().roots().of(epoch.number()).key().duplicate());
      } catch (DecryptionException _) {
        return Optional.empty();
      }
    };
  }
}
