package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecentHistoriesTest {

  private static final long SECOND = 1_000_000_000;

  @Test
  void keeperIsSharedUntilOtherHistoryHasStopped() {
    RecentHistories histories = new RecentHistories();
    assertThat(histories.isSharedAfterRequest("original", 0)).isFalse();
    assertThat(histories.isSharedAfterRequest("original", 10 * SECOND)).isFalse();
    assertThat(histories.isSharedAfterRequest("copy", 11 * SECOND)).isTrue();
    assertThat(histories.isSharedAfterRequest("copy", 39 * SECOND)).isTrue();
    assertThat(histories.isSharedAfterRequest("copy", 41 * SECOND)).isFalse();
  }
}
