package io.spike.bench.growth;

import io.spike.store.log.LogStore;
import io.spike.store.rocks.Family;
import java.nio.ByteBuffer;

/**
 * The bytes that packed ranges leave behind. Unlike file sizes, they have no noise.
 *
 * @param nodeBytes the Merkle nodes above the tiles, and the leaves of remaining entries
 * @param entryBytes the remaining entries and their payloads
 */
record PermanentRows(long tileBytes, long nodeBytes, long entryBytes) {

  static PermanentRows of(LogStore log) {
    return new PermanentRows(log.storage().tileBytes(), packedBytes(log, Family.MERKLE),
        packedBytes(log, Family.ENTRIES) + packedBytes(log, Family.PAYLOADS));
  }

  private static long packedBytes(LogStore log, Family family) {
    long packedUpTo = log.storage().packedUpTo();
    long[] bytes = {0};
    // The keys of compaction's own rows start with 0xFF, and all others with a sequence.
    log.segments().rows().scan(family, new byte[]{0}, new byte[]{0}, (key, value) -> {
      boolean isPacked = ByteBuffer.wrap(key).getLong() <= packedUpTo;
      bytes[0] += isPacked ? key.length + value.length : 0;
      return isPacked;
    });
    return bytes[0];
  }
}
