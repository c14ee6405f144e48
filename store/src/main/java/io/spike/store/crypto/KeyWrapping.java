package io.spike.store.crypto;

/** Wraps keys so that they can be stored. */
@FunctionalInterface
public interface KeyWrapping {

  /**
   * Wraps a key; the caller keeps ownership of {@code key}.
   *
   * @param tenant the key's tenant, 0 for the system tenant and for cluster keys
   * @param keyEpoch its epoch, 0 if it has none
   */
  WrappedKey wrap(WrappedKey.Type type, int tenant, int keyEpoch, SecretBytes key);
}
