package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.BlindedName;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RequestIdBloomFilterTest {

  private static final int RECORDS = 1024;
  private static final int FILTERS = 4;

  private RequestBloomFilter requests = new RequestBloomFilter(0, RECORDS, FILTERS);

  /** A deterministic pseudo-random request key for an entry. */
  private static byte[] key(long sequence) {
    SplittableRandom random = new SplittableRandom(sequence);
    return RowKeys.request(1, new BlindedName(1, 2), new BlindedName(random.nextLong(), random.nextLong()));
  }

  private void write(long first, long last, long removed) {
    LongStream.rangeClosed(first, last).forEach(sequence -> requests.onWritten(
        Change.put(Family.REQUESTS, RowKeys.requestByAge(1000 + sequence, sequence), key(sequence)), removed));
  }

  private long countNew(long first, long last, long removed) {
    return LongStream.rangeClosed(first, last).filter(sequence -> requests.isDefinitelyNew(key(sequence), removed))
        .count();
  }

  @Test
  void filterHasNoFalseNegativesAndFewFalsePositives() {
    write(1, FILTERS * RECORDS, 0);
    assertThat(countNew(1, FILTERS * RECORDS, 0)).isZero();
    assertThat(countNew(100_001, 110_000, 0)).isGreaterThan(9_500);
  }

  @Test
  void everyIdCountsAsSeenUntilRecordsFromBeforeStartupExpire() {
    requests = new RequestBloomFilter(50, RECORDS, FILTERS);
    write(51, 60, 0);
    assertThat(countNew(1, 60, 0)).isZero();
    assertThat(countNew(1, 60, 49)).isZero();
    assertThat(countNew(1, 60, 50)).isEqualTo(50);
  }

  @Test
  void fullFilterReportsEveryIdAsSeenUntilOldRecordsExpire() {
    write(1, FILTERS * RECORDS + 1, 0);
    assertThat(countNew(1, FILTERS * RECORDS + 1, 0)).isZero();
    assertThat(countNew(100_001, 100_100, 0)).isZero();
    assertThat(countNew(RECORDS + 1, FILTERS * RECORDS + 1, RECORDS)).isZero();
    assertThat(countNew(100_001, 100_100, RECORDS)).isPositive();
  }

  @Test
  void idsAreForgottenWhenTheirDeduplicationRecordsExpire() {
    write(1, FILTERS * RECORDS, 0);
    write(FILTERS * RECORDS + 1, FILTERS * RECORDS + 1, FILTERS * RECORDS);
    assertThat(countNew(1, FILTERS * RECORDS, FILTERS * RECORDS)).isGreaterThan(FILTERS * RECORDS - 10);
    assertThat(countNew(FILTERS * RECORDS + 1, FILTERS * RECORDS + 1, FILTERS * RECORDS)).isZero();
  }
}
