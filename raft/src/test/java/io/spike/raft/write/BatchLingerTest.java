package io.spike.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchLingerTest {

  private final BatchLinger returning = new BatchLinger();

  @Test
  void expectsMostAcknowledgedWritersToReturn() {
    assertThat(returning.expected(1, 0)).isEqualTo(1);
    assertThat(returning.expected(1, 1)).isEqualTo(2);
    assertThat(returning.expected(40, 24)).isEqualTo(60);
    assertThat(returning.expected(0, 5)).isEqualTo(5);
  }

  @Test
  void absentWritersReduceWaitsToOneIn64() {
    int waits = 0;
    for (int entry = 0; entry < 6400; entry++) {
      if (returning.expected(8, 8) > 8) {
        waits++;
        returning.waited(false);
      }
    }
    assertThat(waits).isBetween(100, 110);
  }

  @Test
  void returningWritersRestoreWaiting() {
    for (int i = 0; i < 10; i++) {
      waitOnce(false);
    }
    int entries = 0;
    for (int i = 0; i < 8; i++) {
      entries += waitOnce(true);
    }
    assertThat(entries).as("63, 31, 15 and so on without a wait, and eight with one")
        .isEqualTo(63 + 31 + 15 + 7 + 3 + 1 + 8);
    assertThat(waitOnce(true)).isEqualTo(1);
  }

  /** Advances until an entry waits, and returns the number of entries. */
  private int waitOnce(boolean came) {
    int entries = 1;
    while (returning.expected(8, 8) == 8) {
      entries++;
    }
    returning.waited(came);
    return entries;
  }
}
