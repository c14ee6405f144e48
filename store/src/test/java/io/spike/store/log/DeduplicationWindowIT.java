package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.rocks.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Expiry depends only on the stored rows, so a long-running window and a new one must agree. */
@Tag("faults")
class DeduplicationWindowIT {

  /**
   * Log time moves by single nanoseconds around the window's end, to hit every boundary case. Leaders' clocks differ,
   * so a rejected proposal may have a later time than the next accepted one.
   */
  @Test
  void prefetchingDoesNotChangeWhichRecordsExpire() {
    Random random = new Random(9);
    long taken = 0;
    for (int round = 0; round < 300; round++) {
      TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
      DeduplicationWindow running = window(rows);
      long logTime = DeduplicationWindow.LENGTH_NANOS;
      long sequence = 0;
      for (int batch = 0; batch < 60; batch++) {
        DeduplicationWindow started = window(rows);
        long stamp = logTime
            + (random.nextInt(3) == 0 ? DeduplicationWindow.LENGTH_NANOS - random.nextInt(12) : random.nextInt(4));
        running.beginBatch();
        started.beginBatch();
        List<byte[]> added = new ArrayList<>();
        List<DeduplicationWindow.RequestRecord> removed = new ArrayList<>();
        for (int proposal = random.nextInt(4); proposal >= 0; proposal--) {
          int commands = 1 + random.nextInt(3);
          boolean refused = random.nextInt(4) == 0;
          int mark = running.mark();
          int other = started.mark();
          long time = Math.max(logTime, stamp);
          for (int command = 0; command < commands; command++) {
            time++;
            List<DeduplicationWindow.RequestRecord> now = running.pollExpired(time);
            assertThat(now).usingRecursiveComparison().isEqualTo(started.pollExpired(time));
            if (!refused) {
              removed.addAll(now);
              added.add(RowKeys.requestByAge(time, ++sequence));
            }
          }
          if (refused) {
            running.rewind(mark);
            started.rewind(other);
          } else {
            logTime = time;
          }
        }
        added.forEach(key -> rows.put(key, new byte[1]));
        removed.forEach(expired -> rows.remove(expired.ageKey()));
        taken += removed.size();
      }
    }
    assertThat(taken).isGreaterThan(10_000);
  }

  private static DeduplicationWindow window(TreeMap<byte[], byte[]> rows) {
    return new DeduplicationWindow((_, _, from, row) -> {
      for (Map.Entry<byte[], byte[]> entry : new TreeMap<>(rows.tailMap(from, true)).entrySet()) {
        if (!row.visit(entry.getKey(), entry.getValue())) {
          return;
        }
      }
    });
  }
}
