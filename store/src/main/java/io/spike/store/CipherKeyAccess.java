package io.spike.store;

import io.spike.store.crypto.CipherKeys;
import io.spike.store.crypto.SealedException;

/**
 * Gives the keys of the cipher API.
 *
 * <p>Only the classes in {@code config/key-access.txt} may use this. Thread-safe; throws {@link SealedException}
 * while the keys are unavailable.
 */
public final class CipherKeyAccess {

  private final EventStore store;

  private CipherKeyAccess(EventStore store) {
    this.store = store;
  }

  public static CipherKeyAccess of(EventStore store) {
    return new CipherKeyAccess(store);
  }

  /** The cipher keys of an existing tenant; still owned by the store. */
  public CipherKeys keys(int tenant) {
    return store.keys().cipherKeys(tenant);
  }
}
