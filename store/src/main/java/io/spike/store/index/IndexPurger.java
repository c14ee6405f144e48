package io.spike.store.index;

import io.spike.store.rocks.Cancellation;
import io.spike.store.rocks.IndexDatabase;
import io.spike.store.rocks.IndexDatabase.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Deletes an erased tenant's rows from the audit index, and purges deleted rows from its files, where RocksDB would
 * otherwise keep them until its next compaction.
 */
final class IndexPurger {

  /** Holds a u64 that changes with each deletion. */
  private static final byte[] DELETION_COUNTER_KEY = {'y', 0};
  /** Holds what {@link #DELETION_COUNTER_KEY} held when the last complete compaction began. */
  private static final byte[] COMPACTED_COUNTER_KEY = {'y', 1};
  private static final Set<Byte> TABLES_WITH_TENANT = Set.of(RecordBlock.TABLE, SecondaryIndex.TIME,
      SecondaryIndex.ACTOR, SecondaryIndex.PATH, SecondaryIndex.FOLDER,
      SecondaryIndex.REQUEST, SharedRequestRows.TABLE, SecondaryIndex.GAP, SecondaryIndex.OVERFLOW);
  private static final Set<Byte> TOTALS_TABLES = Set.of(Totals.USES_TABLE, Totals.GRANTS_TABLE);
  private static final int MAX_ROWS = 10_000;

  private final IndexDatabase rows;

  IndexPurger(IndexDatabase rows) {
    this.rows = rows;
  }

  /** The row to write together with deletions, on the thread that feeds the index. */
  Row deletionMarker() {
    byte[] before = rows.get(DELETION_COUNTER_KEY);
    return new Row(DELETION_COUNTER_KEY,
        ByteBuffer.allocate(8).putLong(before == null ? 1 : ByteBuffer.wrap(before).getLong() + 1)
            .array());
  }

  /**
   * Deletes all rows of an erased tenant. Its records no longer decrypt, but the blinded names in these rows would still
   * show who used which path.
   */
  void eraseTenant(int tenant) {
    List<Row> identityDeletions = new ArrayList<>();
    byte[] prefix = Totals.identityKey(tenant);
    rows.scan(prefix, prefix, (key, _) -> identityDeletions.add(Row.deletion(key)));
    if (identityDeletions.isEmpty()) {
      // Its packed records may still be in the files.
      rows.write(List.of(deletionMarker()));
      return;
    }
    // Totals first, because only the records that they point to name their tenant.
    for (byte table : TOTALS_TABLES) {
      deleteIf(table, value -> {
        byte[] newest = rows.get(RecordBlock.key(Totals.decode(value).newestPosition()));
        return newest == null || SecondaryIndex.tenant(newest) == tenant;
      });
    }
    TABLES_WITH_TENANT.forEach(table -> deleteIf(table, value -> SecondaryIndex.tenant(value) == tenant));
    // Last, so that an interrupted run is repeated.
    identityDeletions.add(deletionMarker());
    rows.write(identityDeletions);
  }

  private void deleteIf(byte table, Predicate<byte[]> matchesValue) {
    List<Row> deletions = new ArrayList<>();
    rows.scan(new byte[]{table}, new byte[]{table}, (key, value) -> {
      if (matchesValue.test(value)) {
        deletions.add(Row.deletion(key));
      }
      if (deletions.size() == MAX_ROWS) {
        rows.write(deletions);
        deletions.clear();
      }
      return true;
    });
    rows.write(deletions);
  }

  /** Compacts if rows were deleted since the last compaction, even before a restart. One thread at a time. */
  void compact() {
    byte[] deleted = rows.get(DELETION_COUNTER_KEY);
    if (deleted != null && !Arrays.equals(deleted, rows.get(COMPACTED_COUNTER_KEY))) {
      rows.compact(new Cancellation());
      rows.write(List.of(new Row(COMPACTED_COUNTER_KEY, deleted)));
    }
  }
}
