package io.spike.store.rocks;

import org.jspecify.annotations.Nullable;

/**
 * One RocksDB put or delete, with its input to the state root, the hash that replicas compare. Arrays are not copied.
 *
 * @param value null to delete
 * @param hashedBytes the bytes that the state root hashes for the value: the value itself for heads and requests, epoch and
 *     commitment for payloads and keys; empty if it hashes nothing
 */
public record Change(Family family, byte[] key, byte @Nullable [] value, byte[] hashedBytes) {

  private static final byte[] NOTHING = {};

  /** A put whose value the state root hashes as it is. */
  public static Change put(Family family, byte[] key, byte[] value) {
    return new Change(family, key, value, value);
  }

  /** A put for which the state root hashes {@code hashedBytes}. */
  public static Change put(Family family, byte[] key, byte[] value, byte[] hashedBytes) {
    return new Change(family, key, value, hashedBytes);
  }

  public boolean isDelete() {
    return value == null;
  }

  public static Change delete(Family family, byte[] key) {
    return new Change(family, key, null, NOTHING);
  }
}
