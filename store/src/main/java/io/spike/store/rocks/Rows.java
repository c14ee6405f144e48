package io.spike.store.rocks;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Read access to the replicated column families. */
public interface Rows {

  byte @Nullable [] get(Family family, byte[] key);

  /** Walks the rows whose key starts with {@code prefix} in key order, from {@code from} on. */
  void scan(Family family, byte[] prefix, byte[] from, Database.RowVisitor row);

  /** Walks the rows of each prefix, in any order of the prefixes. */
  default void scanEach(Family family, List<byte[]> prefixes, Database.RowVisitor row) {
    prefixes.forEach(prefix -> scan(family, prefix, prefix, row));
  }

  /** The values of up to {@code max} entries from {@code first} to {@code last}, without those that were packed. */
  default List<byte[]> entries(long first, long last, int max) {
    List<byte[]> entries = new ArrayList<>();
    scan(Family.ENTRIES, new byte[0], RowKeys.entry(first), (key, value) -> {
      long sequence = ByteBuffer.wrap(key).getLong();
      if (sequence <= last) {
        entries.add(value);
      }
      return sequence < last && entries.size() < max;
    });
    return entries;
  }
}
