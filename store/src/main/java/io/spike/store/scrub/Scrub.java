package io.spike.store.scrub;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.ScrubRange;
import io.spike.store.log.StoreSnapshot;
import io.spike.store.merkle.TreeHash;
import io.spike.store.rocks.Family;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and hashes one range of database rows, so that replicas can compare them to detect corruption. Not thread-safe;
 * use once.
 */
public final class Scrub {

  /** Bytes read between two rate checks, while the store is held open. */
  private static final int MAX_CHUNK_BYTES = 256 * 1024;

  private final StoreSnapshot snapshot;
  private final ScrubRange range;
  private final Throttle throttle;
  private final MessageDigest digest = Crypto.sha256();
  private long remainingBytes;
  private int chunkBytes;
  private int family;
  private byte[] from;
  private @Nullable String corruption;

  private Scrub(StoreSnapshot snapshot, ScrubRange range, Throttle throttle) {
    this.snapshot = snapshot;
    this.range = range;
    this.throttle = throttle;
    this.remainingBytes = range.limit();
    this.family = range.family();
    this.from = range.from();
  }

  /**
   * Reads and hashes the range at the rate of {@code throttle}.
   *
   * @return empty if the time ran out before the end of the range
   * @throws IllegalStateException if the snapshot was closed
   * @throws java.io.UncheckedIOException if the store cannot be read, which is also a finding
   */
  public static Optional<RowDigest> hash(StoreSnapshot snapshot, ScrubRange range, Throttle throttle)
      throws InterruptedException {
    return new Scrub(snapshot, range, throttle).run();
  }

  private Optional<RowDigest> run() throws InterruptedException {
    while (remainingBytes > 0 && family <= ScrubRange.FAMILIES) {
      chunkBytes = 0;
      boolean[] familyFinished = {true};
      snapshot.scan(Family.ofNumber(family), from, (key, value) -> {
        hashRow(key, value);
        familyFinished[0] = remainingBytes > 0 && chunkBytes < MAX_CHUNK_BYTES;
        return familyFinished[0];
      });
      if (familyFinished[0]) {
        family++;
        from = new byte[0];
      }
      if (!throttle.acquire(chunkBytes)) {
        return Optional.empty();
      }
    }
    Optional<ScrubRange> next = family > ScrubRange.FAMILIES
        ? Optional.empty()
        : Optional.of(new ScrubRange(family, from, range.limit()));
    return Optional.of(new RowDigest(digest.digest(), next, Optional.ofNullable(corruption)));
  }

  private void hashRow(byte[] key, byte[] value) {
    digest.update(ByteBuffer.allocate(5).put((byte) family).putInt(key.length).flip());
    digest.update(key);
    digest.update(ByteBuffer.allocate(4).putInt(value.length).flip());
    digest.update(value);
    if (corruption == null && family == Family.ENTRIES.number()) {
      checkLeaf(ByteBuffer.wrap(key).getLong(), value);
    }
    remainingBytes -= key.length + value.length;
    chunkBytes += key.length + value.length;
    from = Arrays.copyOf(key, key.length + 1);
  }

  private void checkLeaf(long sequence, byte[] stored) {
    byte[] leaf = snapshot.merkleLeaf(sequence);
    if (leaf == null || !Arrays.equals(leaf, TreeHash.leaf(stored))) {
      corruption = "entry " + sequence + " does not match its leaf hash in the Merkle tree";
    }
  }
}
