package io.spike.store.crypto;

import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * The root key of one epoch and the keys derived from it for one cluster. Owns the key bytes and wipes them on close.
 *
 * <p>The root key itself is never hashed: the hash would be the first coefficient of Go SPIKE's deterministic Shamir
 * polynomial, and a single shard would then reveal the key.
 */
public final class RootKey implements AutoCloseable {

  private final byte[] clusterId;
  private final int epoch;
  private final SecretBytes key;
  private final SecretBytes wrappingKey;
  private final SecretBytes shareSetKey;

  /** Takes ownership of {@code key}, 32 bytes. */
  public RootKey(SecretBytes key, byte[] clusterId, int epoch) {
    this.key = key;
    this.clusterId = clusterId.clone();
    this.epoch = epoch;
    this.wrappingKey = Crypto.derive(key, clusterId, Labels.WRAP);
    this.shareSetKey = Crypto.derive(key, clusterId, Labels.SHARE_SET);
  }

  /** The root epoch, from 1. */
  public int epoch() {
    return epoch;
  }

  /** The 16-byte cluster id this key belongs to. */
  public byte[] clusterId() {
    return clusterId.clone();
  }

  /** The raw key, for {@code /v1/bootstrap/verify} and for recomputing shards; still owned by this object. */
  public SecretBytes key() {
    return key;
  }

  /** The key-check value that identifies a root key: HMAC(HKDF(root, kcv), cluster id ‖ u32 epoch). */
  public static byte[] keyCheck(SecretBytes key, byte[] clusterId, int epoch) {
    try (SecretBytes check = Crypto.derive(key, clusterId, Labels.KEY_CHECK)) {
      return Crypto.hmac(check, clusterId, ByteBuffer.allocate(4).putInt(epoch).array());
    }
  }

  /** Whether {@code key} is the root key that {@code keyCheck} was made from; constant-time. */
  public static boolean matches(SecretBytes key, byte[] clusterId, int epoch, byte[] keyCheck) {
    return MessageDigest.isEqual(keyCheck, keyCheck(key, clusterId, epoch));
  }

  public WrappedKey wrap(WrappedKey.Type type, int tenant, int keyEpoch, SecretBytes secret) {
    return WrappedKey.wrap(wrappingKeyFor(type), clusterId, type, tenant, keyEpoch, epoch, secret);
  }

  /** Wraps another root key of the same cluster under this one. */
  public WrappedKey wrapRootKey(RootKey other) {
    return wrap(WrappedKey.Type.ROOT, 0, other.epoch, other.key);
  }

  /** Unwraps a key that this root key wrapped; the caller closes it. */
  public SecretBytes unwrap(WrappedKey wrapped) throws DecryptionException {
    return wrapped.unwrap(wrappingKeyFor(wrapped.type()), clusterId);
  }

  private SecretBytes wrappingKeyFor(WrappedKey.Type type) {
    return type == WrappedKey.Type.SHARE_SET ? shareSetKey : wrappingKey;
  }

  @Override
  public void close() {
    key.close();
    wrappingKey.close();
    shareSetKey.close();
  }
}
