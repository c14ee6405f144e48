package io.spike.store.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.rocks.IndexDatabase;
import io.spike.store.rocks.IndexDatabase.Row;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexPurgerTest {

  private static final int ERASED = 1;
  private static final int KEPT = 2;

  @Test
  void erasesTenantWithMoreRowsThanOneBatch(@TempDir Path directory) throws IOException {
    try (IndexDatabase rows = IndexDatabase.open(directory)) {
      rows.write(IntStream.rangeClosed(0, 24_000)
          .mapToObj(i -> new Row(key(SecondaryIndex.PATH, i), valueOf(i % 8000 == 0 ? KEPT : ERASED))).toList());

      erase(rows);

      assertThat(remaining(rows, SecondaryIndex.PATH)).containsExactly(0, 8000, 16_000, 24_000);
    }
  }

  @Test
  void keepsOnlyTotalsThatBelongToAnotherTenant(@TempDir Path directory) throws IOException {
    try (IndexDatabase rows = IndexDatabase.open(directory)) {
      // The record of the third total is missing, so its tenant is unknown.
      rows.write(List.of(new Row(RecordBlock.key(position(1)), valueOf(ERASED)),
          new Row(RecordBlock.key(position(2)), valueOf(KEPT))));
      rows.write(IntStream.rangeClosed(1, 3)
          .mapToObj(i -> new Row(key(Totals.USES_TABLE, i), new Totals(1, 0, position(i), 0).encode())).toList());

      erase(rows);

      assertThat(remaining(rows, Totals.USES_TABLE)).containsExactly(2);
    }
  }

  private static void erase(IndexDatabase rows) {
    // The purger searches the tables only for a tenant that has an identity row.
    rows.write(List.of(new Row(Totals.identityKey(ERASED, 1), new Totals(1, 0, position(1), 0).encode())));
    new IndexPurger(rows).eraseTenant(ERASED);
  }

  private static IndexedRecord.Position position(long sequence) {
    return new IndexedRecord.Position(0, sequence, 0);
  }

  private static byte[] key(byte table, int number) {
    return ByteBuffer.allocate(1 + 4).put(table).putInt(number).array();
  }

  private static byte[] valueOf(int tenant) {
    return ByteBuffer.allocate(4).putInt(tenant).array();
  }

  private static List<Integer> remaining(IndexDatabase rows, byte table) {
    List<Integer> numbers = new ArrayList<>();
    rows.scan(new byte[]{table}, new byte[]{table}, (key, _) -> numbers.add(ByteBuffer.wrap(key).getInt(1)));
    return numbers;
  }
}
