package io.spike.store.crypto;

/**
 * A key that a tenant holds itself, split into shards that people outside the cluster keep. It wraps the tenant's keys
 * and the root key wraps the result, so both are needed to unwrap them. Kept only in memory. Thread-safe; closing wipes
 * it.
 */
public final class TenantHeldKey implements AutoCloseable {

  /** Used in place of a root epoch (those start at 1), also in shard commitments. */
  public static final int EPOCH = 0;

  /** Reuses the derivations and checks of a root key. */
  private final RootKey key;

  /** Takes ownership of {@code key}, 32 bytes. */
  public TenantHeldKey(SecretBytes key, byte[] clusterId) {
    this.key = new RootKey(key, clusterId, EPOCH);
  }

  /** The key-check value that identifies this key. */
  public static byte[] keyCheck(SecretBytes key, byte[] clusterId) {
    return RootKey.keyCheck(key, clusterId, EPOCH);
  }

  /** Whether {@code key} is the one that {@code keyCheck} was made from; constant-time. */
  public static boolean matches(SecretBytes key, byte[] clusterId, byte[] keyCheck) {
    return RootKey.matches(key, clusterId, EPOCH, keyCheck);
  }

  /** Wraps a key of the tenant under this one, and then under {@code root}. */
  public WrappedKey wrap(RootKey root, WrappedKey.Type type, int tenant, int keyEpoch, SecretBytes secret) {
    try (SecretBytes innerWrapped = SecretBytes.copyOf(key.wrap(type, tenant, keyEpoch, secret).encrypted())) {
      return root.wrap(type, tenant, keyEpoch, innerWrapped);
    }
  }

  /**
   * Reverses {@link #wrap}; the caller closes the result.
   *
   * @param innerWrapped {@code wrapped} after unwrapping with the root key; the caller keeps ownership
   */
  public SecretBytes unwrap(WrappedKey wrapped, SecretBytes innerWrapped) throws DecryptionException {
    return key.unwrap(new WrappedKey(wrapped.type(), wrapped.tenant(), wrapped.keyEpoch(), EPOCH, innerWrapped.copy()));
  }

  /** The key itself, for a node that lacks it; still owned by this object. */
  public SecretBytes key() {
    return key.key();
  }

  @Override
  public void close() {
    key.close();
  }
}
