package io.spike.store.index;

import io.spike.store.entry.BlindedName;
import io.spike.store.rocks.IndexDatabase;
import io.spike.store.segment.Section;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Indexes the records of a busy tenant by request ID, many per row. A row per ID would be a third of the work of
 * indexing a read, on every node, for a query that is rare. In exchange, that query scans one of the tenant's 16
 * partitions. The first records of each entry keep rows of their own, so light traffic adds nothing to scan.
 *
 * <p>{@code u8 table ‖ u32 tenant ‖ u8 partition ‖ ~u64 time bucket ‖ ~u64 sequence} holds {@code u32 tenant ‖ (u32
 * fingerprint of the ID ‖ u32 nanoseconds ‖ u32 ordinal)*}.
 */
final class SharedRequestRows {

  static final byte TABLE = 'Q';

  private static final int RECORDS_WITH_OWN_ROW = 32;
  private static final int PARTITIONS = 16;
  /** A time bucket lasts 2^30 nanoseconds, about as long as an entry's records. */
  private static final int TIME_BUCKET_BITS = 30;
  private static final int PREFIX_BYTES = 1 + 4 + 1;

  /** A record's position, with its blinded request ID. */
  record Item(BlindedName request, IndexedRecord.Position position) {}

  private SharedRequestRows() {}

  /** Whether the record is indexed here instead of in a {@link SecondaryIndex#REQUEST} row. */
  static boolean holds(IndexedRecord record) {
    return record.position().ordinal() % Section.ORDINALS >= RECORDS_WITH_OWN_ROW;
  }

  static byte[] key(int tenant, Item item) {
    return ByteBuffer.allocate(PREFIX_BYTES + 8 + 8).put(prefix(tenant, item.request))
        .putLong(~timeBucket(item.position.time())).putLong(~item.position.sequence()).array();
  }

  private static byte[] prefix(int tenant, BlindedName request) {
    return ByteBuffer.allocate(PREFIX_BYTES).put(TABLE).putInt(tenant)
        .put((byte) Math.floorMod(request.low(), PARTITIONS)).array();
  }

  private static long timeBucket(long time) {
    return time >> TIME_BUCKET_BITS;
  }

  static byte[] row(int tenant, List<Item> items) {
    ByteBuffer out = ByteBuffer.allocate(4 + items.size() * (4 + 4 + 4)).putInt(tenant);
    for (Item item : items) {
      out.putInt((int) item.request.high()).putInt((int) item.position.time() & (1 << TIME_BUCKET_BITS) - 1)
          .putInt(item.position.ordinal());
    }
    return out.array();
  }

  /**
   * The positions that may have this request ID and pass {@code selected}, newest first: all of them, or at least the
   * first {@code limit}.
   *
   * @param newest with {@code oldest}, the times that {@code selected} can accept
   */
  static List<IndexedRecord.Position> find(IndexDatabase rows, int tenant, BlindedName request, long newest,
      long oldest, Predicate<IndexedRecord.Position> selected, int limit) {
    byte[] prefix = prefix(tenant, request);
    List<IndexedRecord.Position> found = new ArrayList<>();
    byte[] start = ByteBuffer.allocate(PREFIX_BYTES + 8).put(prefix).putLong(~timeBucket(newest)).array();
    rows.scan(prefix, start, (key, row) -> {
      long bucket = ~ByteBuffer.wrap(key).getLong(PREFIX_BYTES);
      // Rows of one time bucket are not ordered by time, so a scan ends only between buckets.
      if (bucket < timeBucket(oldest) || found.size() >= limit && bucket < timeBucket(found.getLast().time())) {
        return false;
      }
      long sequence = ~ByteBuffer.wrap(key).getLong(PREFIX_BYTES + 8);
      for (ByteBuffer in = ByteBuffer.wrap(row, 4, row.length - 4); in.hasRemaining();) {
        boolean matches = in.getInt() == (int) request.high();
        IndexedRecord.Position position = new IndexedRecord.Position(bucket << TIME_BUCKET_BITS | in.getInt(), sequence,
            in.getInt());
        if (matches && selected.test(position)) {
          found.add(position);
        }
      }
      return true;
    });
    found.sort(IndexedRecord.Position.NEWEST_FIRST);
    return found;
  }
}
