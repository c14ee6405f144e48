package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailurePenaltiesTest {
  private static final URI NODE = URI.create("https://node:8553");

  private long seconds;
  private final FailurePenalties penalties = new FailurePenalties(() -> Duration.ofSeconds(seconds).toNanos());

  @Test
  void silentNodeIsAvoidedForLongerAfterEachAttempt() {
    assertThat(Stream.generate(this::failAndWait).limit(6)).containsExactly(5L, 10L, 20L, 40L, 60L, 60L);
  }

  @Test
  void concurrentFailuresCountOnce() {
    penalties.recordFailure(NODE);

    assertThat(failAndWait()).isEqualTo(5);
  }

  @Test
  void responseEndsThePenaltyAndItsGrowth() {
    failAndWait();
    penalties.recordFailure(NODE);

    penalties.recordResponse(NODE);

    assertThat(penalties.isAvoided(NODE)).isFalse();
    assertThat(failAndWait()).isEqualTo(5);
  }

  private long failAndWait() {
    long start = seconds;
    penalties.recordFailure(NODE);
    while (penalties.isAvoided(NODE)) {
      seconds++;
    }
    return seconds - start;
  }
}
