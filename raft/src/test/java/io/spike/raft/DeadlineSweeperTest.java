package io.spike.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeadlineSweeperTest {

  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final Semaphore sweeps = new Semaphore(0);

  @AfterEach
  void stopTimer() {
    timer.shutdownNow();
  }

  @Test
  void sweepsOnlyWhileRequestsArePending() throws Exception {
    AtomicInteger pending = new AtomicInteger(3);
    new DeadlineSweeper(timer, () -> {
      sweeps.release();
      return pending.decrementAndGet() > 0;
    }).schedule();

    assertThat(sweeps.tryAcquire(3, 1, TimeUnit.MINUTES)).isTrue();
    assertThat(timer.submit(() -> timer.getQueue().size()).get()).isZero();
  }

  @Test
  void requestDuringLastSweepGetsAnother() throws Exception {
    Semaphore finish = new Semaphore(0);
    DeadlineSweeper sweeper = new DeadlineSweeper(timer, () -> {
      sweeps.release();
      finish.acquireUninterruptibly();
      return false;
    });
    sweeper.schedule();
    assertThat(sweeps.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

    sweeper.schedule();
    finish.release(2);

    assertThat(sweeps.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
  }
}
