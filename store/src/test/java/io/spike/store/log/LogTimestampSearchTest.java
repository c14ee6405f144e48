package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogTimestampSearchTest {

  private static final int LONG = 1_000_000;

  private final EntryTimeIndex entryTimes = new EntryTimeIndex();
  private int lookups;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void findsLatestEntryAtOrBeforeTimestampAtAnyWriteRate(long seed) {
    Random random = new Random(seed);
    long[] times = new long[1 + random.nextInt(5000)];
    for (int i = 1; i < times.length; i++) {
      times[i] = times[i - 1] + 1 + (random.nextInt(40) == 0 ? random.nextLong(1L << random.nextInt(50)) : 0);
    }
    for (int i = 0; i < times.length; i++) {
      long next = i + 1 < times.length ? times[i + 1] - 1 : Long.MAX_VALUE;
      assertThat(find(times, times[i])).isEqualTo(i);
      assertThat(find(times, next)).isEqualTo(i);
    }
    assertThat(find(times, -1)).isZero();
  }

  @Test
  void cacheStaysValidAsLogGrows() {
    Random random = new Random(1);
    for (int newest = 1; newest < LONG; newest += 1 + newest / 8) {
      for (int i = 0; i < 1000; i++) {
        long expected = random.nextLong(newest + 1L);
        assertThat(find(1000 * expected + 999, newest)).isEqualTo(expected);
      }
    }
  }

  /** A plain binary search needs twenty lookups in a million entries. */
  @Test
  void warmCacheNeedsFewLookupsForNewTimestamp() {
    Random random = new Random(1);
    for (int i = 0; i < 100_000; i++) {
      find(random.nextLong(1000L * LONG), LONG);
    }
    lookups = 0;
    for (int i = 0; i < 1000; i++) {
      find(random.nextLong(1000L * LONG), LONG);
    }
    assertThat(lookups / 1000.0).isLessThan(5);
  }

  @Test
  void repeatedTimestampIsServedFromCacheAsLogGrows() {
    for (int newest = 500_000; newest < 500_010; newest++) {
      lookups = 0;
      assertThat(find(499_000_500, newest)).isEqualTo(499_000);
      assertThat(lookups).isLessThan(newest == 500_000 ? 20 : 2);
    }
  }

  private long find(long[] times, long instant) {
    return entryTimes.find(instant, times.length - 1, at -> times[Math.toIntExact(at)]);
  }

  /** Searches a log that has one entry per microsecond. */
  private long find(long instant, int newest) {
    return entryTimes.find(instant, newest, at -> {
      lookups++;
      return 1000 * at;
    });
  }
}
