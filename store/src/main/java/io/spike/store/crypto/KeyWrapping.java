package io.spike.store.crypto;

/**
 * Wraps (encrypts) keys with the root key, and the tenant's own key if it holds one, so that the log can store them.
 */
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
