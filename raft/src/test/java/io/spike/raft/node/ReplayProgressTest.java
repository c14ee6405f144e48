package io.spike.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplayProgressTest {
  private final ReplayProgress progress = new ReplayProgress();

  @Test
  void onlyLagOfManySecondsIsFarBehind() {
    ReplayProgress replay = new ReplayProgress();
    for (int second = 3; second < 20; second++) {
      replay.check(second - 3, second);
      assertThat(replay.isFarBehind()).isFalse();
    }
    for (int second = 20; second < 26; second++) {
      replay.check(16, second);
    }
    assertThat(replay.isFarBehind()).isTrue();
    replay.check(25, 26);
    assertThat(replay.isFarBehind()).isFalse();
  }

  @Test
  void nodeThatKeepsUpWithWritesIsNotReplaying() {
    for (long applied = 0; applied < 5000; applied += 1000) {
      progress.check(applied, applied + 50);
      assertThat(progress.describe()).isEmpty();
    }
  }

  @Test
  void countsFromWhereTheNodeFellBehindUntilItHasCaughtUp() {
    progress.check(1000, 2000);
    progress.check(1250, 2000);
    assertThat(progress.describe()).contains("replaying the Raft log: 250 of 1000 entries (25%)");
    progress.check(1900, 2200);
    assertThat(progress.describe()).contains("replaying the Raft log: 900 of 1200 entries (75%)");
    progress.check(2200, 2210);
    assertThat(progress.describe()).isEmpty();
  }

  @Test
  void saysWhenTheReplayHasStalled() {
    for (int second = 0; second < 12; second++) {
      progress.check(10, 20);
    }
    assertThat(progress.describe().orElseThrow()).endsWith("(0%), with no progress for 10 s");
  }
}
