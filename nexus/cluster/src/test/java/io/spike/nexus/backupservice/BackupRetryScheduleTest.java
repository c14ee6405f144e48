package io.spike.nexus.backupservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupRetryScheduleTest {

  private Duration now = Duration.ZERO;

  @Test
  void failuresBackOffUpToMaxDelay() throws Exception {
    RetrySchedule schedule = new RetrySchedule(Duration.ofMinutes(1), Duration.ofMinutes(5), () -> now.toNanos());
    List<Long> attempts = new ArrayList<>();
    for (long minute = 0; minute < 20; minute++) {
      now = Duration.ofMinutes(minute);
      assertThatThrownBy(() -> schedule.run(() -> {
        attempts.add(now.toMinutes());
        throw new IOException("no");
      })).hasMessage("no");
    }
    assertThat(attempts).containsExactly(0L, 1L, 3L, 7L, 12L, 17L);

    now = now.plus(Duration.ofMinutes(5));
    schedule.run(() -> attempts.add(-1L));
    schedule.run(() -> attempts.add(-2L));
    assertThat(attempts).endsWith(-1L, -2L);
  }
}
