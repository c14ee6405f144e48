package io.spike.store.index;

import io.spike.store.rocks.IndexDatabase;
import io.spike.store.rocks.IndexDatabase.Row;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the tenants whose log entries the audit index skipped because their keys were unavailable, each with the first
 * skipped entry, so that it can catch up later. Stored in the index. One thread writes; any thread may read.
 */
final class UnindexedTenants {

  /** {@code u8 table ‖ u32 tenant}, holds a u64 sequence. */
  private static final byte TABLE = 'm';

  private final Map<Integer, Long> firstSkipped = new ConcurrentHashMap<>();

  UnindexedTenants(IndexDatabase rows) {
    byte[] all = {TABLE};
    rows.scan(all, all, (key, value) -> {
      firstSkipped.put(ByteBuffer.wrap(key, 1, 4).getInt(), ByteBuffer.wrap(value).getLong());
      return true;
    });
  }

  Set<Integer> tenants() {
    return Set.copyOf(firstSkipped.keySet());
  }

  OptionalLong firstSkipped(int tenant) {
    Long sequence = firstSkipped.get(tenant);
    return sequence == null ? OptionalLong.empty() : OptionalLong.of(sequence);
  }

  /** Marks a tenant as unindexed from this entry on; write it together with the preceding entries. */
  Row markUnindexed(int tenant, long sequence) {
    firstSkipped.put(tenant, sequence);
    return new Row(key(tenant), ByteBuffer.allocate(8).putLong(sequence).array());
  }

  /** Marks a tenant as fully indexed; write it together with its last skipped entries. */
  Row markIndexed(int tenant) {
    firstSkipped.remove(tenant);
    return Row.deletion(key(tenant));
  }

  void clear() {
    firstSkipped.clear();
  }

  private static byte[] key(int tenant) {
    return ByteBuffer.allocate(1 + 4).put(TABLE).putInt(tenant).array();
  }
}
