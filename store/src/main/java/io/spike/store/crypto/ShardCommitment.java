package io.spike.store.crypto;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The stored commitment to a shard: SHA-256({@code spike/v1/shard} ‖ cluster id ‖ u32 root epoch ‖ u8 index ‖ shard).
 * Any node, even a sealed one, can verify a shard with it. It reveals nothing else, since a shard has 256 unguessable
 * bits. Immutable; compared in constant time.
 */
public final class ShardCommitment {

  /** Bytes of a commitment. */
  public static final int BYTES = 32;

  private final byte[] hash;

  private ShardCommitment(byte[] hash) {
    this.hash = hash;
  }

  /**
   * The commitment to {@code shard}.
   *
   * @param clusterId the cluster's random ID
   * @param rootEpoch epoch of the share set, unsigned
   * @param index the shard's index, 1..255; otherwise {@link IllegalArgumentException} is thrown
   */
  public static ShardCommitment of(byte[] clusterId, int rootEpoch, int index, SecretBytes shard) {
    if (index < 1 || index > 255) {
      throw new IllegalArgumentException("shard index " + index + " must be from 1 to 255");
    }
    var digest = Crypto.sha256();
    digest.update(Labels.SHARD.bytes());
    digest.update(clusterId);
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(rootEpoch).flip());
    digest.update((byte) index);
    byte[] hash = shard.use(digest::digest);
    // The digest keeps the shard until it is reset.
    digest.reset();
    return new ShardCommitment(hash);
  }

  /** Wraps a stored commitment; throws {@link IllegalArgumentException} unless it has 32 bytes. */
  public static ShardCommitment ofBytes(byte[] hash) {
    if (hash.length != BYTES) {
      throw new IllegalArgumentException("a shard commitment must be " + BYTES + " bytes, not " + hash.length);
    }
    return new ShardCommitment(hash.clone());
  }

  /** A copy of the 32 bytes. */
  public byte[] bytes() {
    return hash.clone();
  }

  /** Constant-time. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ShardCommitment that && MessageDigest.isEqual(hash, that.hash);
  }

  @Override
  public int hashCode() {
    return ByteBuffer.wrap(hash).getInt();
  }

  /** The first four bytes in hex; commitments are not secret. */
  @Override
  public String toString() {
    return "ShardCommitment[" + HexFormat.of().formatHex(hash, 0, 4) + "...]";
  }
}
