package io.spike.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {

  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(100), Duration.ofSeconds(1));

  @Test
  void delayDoublesUpToMaximumWithoutOverflow() {
    assertThat(LongStream.of(0, 1, 2, 3, 4, 63, 64, Long.MAX_VALUE).mapToObj(retry -> BACKOFF.delay(retry).toMillis()))
        .containsExactly(100L, 200L, 400L, 800L, 1000L, 1000L, 1000L, 1000L);
  }

  @Test
  void seededJitterIsRepeatableAndCoversRange() {
    List<Long> delays = jittered(7);

    assertThat(delays).allMatch(millis -> millis >= 500 && millis <= 1250).anyMatch(millis -> millis < 520)
        .anyMatch(millis -> millis > 1230).isEqualTo(jittered(7));
  }

  @Test
  void invalidSettingsAreRejected() {
    assertThatIllegalArgumentException().isThrownBy(() -> Backoff.of(Duration.ofMillis(-1), Duration.ZERO));
    assertThatIllegalArgumentException().isThrownBy(() -> BACKOFF.withJitter(1, 0.5));
    assertThatIllegalArgumentException().isThrownBy(() -> BACKOFF.withJitter(Double.NaN, 1));
  }

  private static List<Long> jittered(long seed) {
    Random random = new Random(seed);
    return Stream.generate(() -> BACKOFF.withJitter(0.5, 1.25).delay(10, random).toMillis()).limit(1000).toList();
  }
}
