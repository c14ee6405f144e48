package io.spike.store.index;

import io.spike.store.rocks.SortedRows;
import io.spike.store.rocks.SortedRows.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.LongToIntFunction;

/**
 * Deletes an erased tenant's rows from the audit index, and purges deleted rows from its files, where RocksDB would
 * otherwise keep them until its next compaction.
 */
final class Removals {

  /** Holds a u64 that changes with each deletion. */
  private static final byte[] DELETED = {'y', 0};
  /** Holds what {@link #DELETED} held when the last complete compaction began. */
  private static final byte[] COMPACTED = {'y', 1};
  private static final Set<Byte> WITH_TENANT = Set.of(RecordBlock.TABLE, Lane.TIME, Lane.ACTOR, Lane.PATH, Lane.FOLDER,
      Lane.REQUEST, Lane.GAP, Lane.OVERFLOW);
  private static final Set<Byte> TOTALS = Set.of(Totals.USED, Totals.GRANTED);
  private static final int MAX_ROWS = 10_000;

  private final SortedRows rows;

  Removals(SortedRows rows) {
    this.rows = rows;
  }

  /** The row to write together with deletions, on the thread that feeds the index. */
  Row mark() {
    byte[] before = rows.get(DELETED);
    return new Row(DELETED, ByteBuffer.allocate(8).putLong(before == null ? 1 : ByteBuffer.wrap(before).getLong() + 1)
        .array());
  }

  /**
   * Deletes all rows of an erased tenant. Its records no longer decrypt, but the blinded names in these rows would still
   * show who used which path.
   *
   * @param tenantOfEntry gives the tenant of the entry at a sequence
   */
  void erase(int tenant, LongToIntFunction tenantOfEntry) {
    List<Row> seen = new ArrayList<>();
    byte[] prefix = Totals.seen(tenant);
    rows.scan(prefix, prefix, (key, _) -> seen.add(Row.deletion(key)));
    if (seen.isEmpty()) {
      return;
    }
    List<Row> gone = new ArrayList<>();
    rows.scan(new byte[0], new byte[0], (key, value) -> {
      if (WITH_TENANT.contains(key[0])
          ? Lane.tenant(value) == tenant
          : TOTALS.contains(key[0]) && tenantOfEntry.applyAsInt(Totals.decode(value).newest().sequence()) == tenant) {
        gone.add(Row.deletion(key));
      }
      if (gone.size() == MAX_ROWS) {
        rows.write(gone);
        gone.clear();
      }
      return true;
    });
    // Last, so that an interrupted run is repeated.
    gone.addAll(seen);
    gone.add(mark());
    rows.write(gone);
  }

  /** Compacts if rows were deleted since the last compaction, even before a restart. One thread at a time. */
  void compact() {
    byte[] deleted = rows.get(DELETED);
    if (deleted != null && !Arrays.equals(deleted, rows.get(COMPACTED))) {
      rows.compact();
      rows.write(List.of(new Row(COMPACTED, deleted)));
    }
  }
}
