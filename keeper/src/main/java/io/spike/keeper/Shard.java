package io.spike.keeper;

import io.spike.store.crypto.SecretBytes;

/**
 * One Shamir share of a root key: a point on the polynomial that splits it. Closing it closes the value.
 *
 * @param index the x coordinate, 1..255. It is not just a label: a wrong index silently yields a wrong key
 * @param value f(index) as 32 big-endian bytes
 */
public record Shard(int index, SecretBytes value) implements AutoCloseable {

  /** The largest index; commitments hold it in one byte. */
  public static final int MAX_INDEX = 255;

  /** Checks index and length; throws {@link IllegalArgumentException} with one sentence. */
  public Shard {
    if (index < 1 || index > MAX_INDEX) {
      throw new IllegalArgumentException("shard index " + index + " must be from 1 to " + MAX_INDEX);
    }
    if (value.length() != P256Scalars.BYTES) {
      throw new IllegalArgumentException("shard " + index + " has " + value.length() + " bytes instead of "
          + P256Scalars.BYTES);
    }
  }

  /** Zeroes the value. */
  @Override
  public void close() {
    value.close();
  }

  /** Shows only the index. */
  @Override
  public String toString() {
    return "Shard[" + index + "]";
  }
}
