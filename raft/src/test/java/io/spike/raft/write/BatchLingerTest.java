package io.spike.raft.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchLingerTest {

  private final BatchLinger linger = new BatchLinger();

  @Test
  void expectedBatchSizeAssumesMostAcknowledgedClientsWriteAgain() {
    assertThat(linger.targetQueueSize(1, 0)).isEqualTo(1);
    assertThat(linger.targetQueueSize(1, 1)).isEqualTo(2);
    assertThat(linger.targetQueueSize(40, 24)).isEqualTo(60);
    assertThat(linger.targetQueueSize(0, 5)).isEqualTo(5);
  }

  @Test
  void lingersOnlyOnceIn64BatchesIfClientsDoNotWriteAgain() {
    int waits = 0;
    for (int entry = 0; entry < 6400; entry++) {
      if (linger.targetQueueSize(8, 8) > 8) {
        waits++;
        linger.recordWait(false);
      }
    }
    assertThat(waits).isBetween(100, 110);
  }

  @Test
  void lingeringResumesWhenClientsWriteAgain() {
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
  private int waitOnce(boolean returned) {
    int entries = 1;
    while (linger.targetQueueSize(8, 8) == 8) {
      entries++;
    }
    linger.recordWait(returned);
    return entries;
  }
}
