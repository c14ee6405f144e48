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

  private static final long RESERVE = 1L << 30;

  private final AtomicLong free = new AtomicLong(RESERVE - 1);
  private final AtomicLong unflushed = new AtomicLong();
  private final AtomicInteger runs = new AtomicInteger();
  private final Rewrite counted = _ -> runs.incrementAndGet();
  private final RewriteGuard guard = new RewriteGuard(free::get, () -> RESERVE, unflushed::get, Duration.ZERO);

  @Test
  void rewriteInReserveWaitsUntilEarlierFilesAreReleased() throws Exception {
    guard.rewriteStore(counted);
    assertThat(guard.release(() -> false)).isFalse();
    assertThatIOException().isThrownBy(() -> guard.rewriteStore(counted)).withMessageContaining("old snapshots");
    assertThat(runs).hasValue(1);

    assertThat(guard.release(() -> true)).isTrue();
    guard.rewriteStore(counted);
    assertThat(runs).hasValue(2);
  }

  @Test
  void rewritesFarFromReserveDoNotWait() throws Exception {
    free.set(2 * RESERVE);
    guard.rewriteStore(counted);
    guard.rewriteStore(counted);
    assertThat(runs).hasValue(2);
    assertThat(guard.hasUnreleasedFiles()).isTrue();
  }

  @Test
  void snapshotDoesNotReleaseFilesOfRewriteThatEndedMeanwhile() throws Exception {
    guard.release(() -> {
      try {
        guard.rewriteStore(counted);
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      return true;
    });
    assertThat(guard.hasUnreleasedFiles()).isTrue();
  }

  @Test
  void rewriteIsCanceledBeforeItFillsTheDisk() throws Exception {
    assertThat(guard.rewriteStore(cancellation -> {
      free.set(RESERVE / 5);
      await().until(cancellation::isCanceled);
      throw new IOException("Manual compaction paused");
    })).isFalse();
    assertThat(guard.hasUnreleasedFiles()).isTrue();
  }

  @Test
  void storeIsNotRewrittenIfItsFlushDoesNotFit() throws Exception {
    unflushed.set(RESERVE);
    assertThat(guard.rewriteStore(counted)).isFalse();
    assertThat(runs).hasValue(0);
  }

  @Test
  void rewriteOfOtherFilesDoesNotWaitForSnapshots() throws Exception {
    guard.rewriteStore(counted);
    assertThat(guard.rewrite(counted)).isTrue();
    assertThat(runs).hasValue(2);
  }
}
