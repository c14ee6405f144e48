package io.spike.nexus.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.spike.store.log.RewriteRunner.Rewrite;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RewriteGuardTest {

  private static final long RESERVE = 1000;

  private final AtomicLong free = new AtomicLong(RESERVE - 1);
  private final AtomicInteger runs = new AtomicInteger();
  private final Rewrite counted = _ -> runs.incrementAndGet();
  private final RewriteGuard guard = new RewriteGuard(free::get, () -> RESERVE, Duration.ZERO);

  @Test
  void rewriteInReserveWaitsUntilEarlierFilesAreReleased() throws Exception {
    guard.run(counted);
    assertThat(guard.release(() -> false)).isFalse();
    assertThatIOException().isThrownBy(() -> guard.run(counted)).withMessageContaining("old snapshots");
    assertThat(runs).hasValue(1);

    assertThat(guard.release(() -> true)).isTrue();
    guard.run(counted);
    assertThat(runs).hasValue(2);
  }

  @Test
  void rewritesOutsideReserveDoNotWait() throws Exception {
    free.set(RESERVE);
    guard.run(counted);
    guard.run(counted);
    assertThat(runs).hasValue(2);
    assertThat(guard.hasUnreleasedFiles()).isTrue();
  }

  @Test
  void snapshotDoesNotReleaseFilesOfRewriteThatEndedMeanwhile() throws Exception {
    guard.release(() -> {
      try {
        guard.run(counted);
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      return true;
    });
    assertThat(guard.hasUnreleasedFiles()).isTrue();
  }

  @Test
  void rewriteIsCanceledBeforeItFillsTheDisk() {
    assertThatIOException().isThrownBy(() -> guard.run(cancellation -> {
      free.set(RESERVE / 5);
      await().until(cancellation::isCanceled);
      throw new IOException("Manual compaction paused");
    })).withMessageContaining("canceled before it filled the disk");
    assertThat(guard.hasUnreleasedFiles()).isTrue();
  }
}
