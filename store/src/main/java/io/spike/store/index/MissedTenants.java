package io.spike.store.index;

import io.spike.store.rocks.SortedRows;
import io.spike.store.rocks.SortedRows.Row;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tenants whose keys were not here when the index came to their entries, each with the first entry that it lacks. Kept with the index.
 * One thread changes it, any thread reads.
 */
final class MissedTenants {

  /** {@code u8 table ‖ u32 tenant}, holds a u64 sequence. */
  private static final byte TABLE = 'm';

  private final Map<Integer, Long> first = new ConcurrentHashMap<>();

  MissedTenants(SortedRows rows) {
    byte[] all = {TABLE};
    rows.scan(all, all, (key, value) -> {
      first.put(ByteBuffer.wrap(key, 1, 4).getInt(), ByteBuffer.wrap(value).getLong());
      return true;
    });
  }

  Set<Integer> tenants() {
    return Set.copyOf(first.keySet());
  }

  OptionalLong first(int tenant) {
    Long sequence = first.get(tenant);
    return sequence == null ? OptionalLong.empty() : OptionalLong.of(sequence);
  }

  /** Everything of a tenant is missing from that entry on; to be written with what comes before it. */
  Row missing(int tenant, long sequence) {
    first.put(tenant, sequence);
    return new Row(key(tenant), ByteBuffer.allocate(8).putLong(sequence).array());
  }

  /** Nothing of a tenant is missing any more; to be written with the last of it. */
  Row whole(int tenant) {
    first.remove(tenant);
    return Row.gone(key(tenant));
  }

  void clear() {
    first.clear();
  }

  private static byte[] key(int tenant) {
    return ByteBuffer.allocate(1 + 4).put(TABLE).putInt(tenant).array();
  }
}
