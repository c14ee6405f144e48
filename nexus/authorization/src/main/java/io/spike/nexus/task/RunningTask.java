package io.spike.nexus.task;

import io.spike.store.crypto.SealedException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop of a {@link PeriodicTask}, on its own thread from {@link PeriodicTask#start()} to {@link #stop()}. No
 * exception or error ends it. A recurring failure is logged once, and so is the recovery. Thread-safe.
 */
public final class RunningTask {

  private static final Logger LOG = LoggerFactory.getLogger(RunningTask.class);
  /** A run that ignores interruption must not keep the node from closing. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration SHARED_TICK = Duration.ofMillis(100);
  private static final Duration MAX_ALIGNED_PAUSE = Duration.ofSeconds(1);

  private final PeriodicTask task;
  private final PauseStrategy pauseStrategy;
  private final Semaphore wakeSignal = new Semaphore(0);
  private final Thread thread;
  private final TaskFailures failures = TaskFailures.current();
  private volatile boolean stopped;
  /** The last logged failure; null if the last run succeeded. */
  private @Nullable String lastFailure;

  /** Waits between runs. */
  @FunctionalInterface
  interface PauseStrategy {

    /** Returns when the time is over, or there is a permit. */
    void pause(Duration time, Semaphore wakeSignal) throws InterruptedException;
  }

  private RunningTask(PeriodicTask task, PauseStrategy pauseStrategy) {
    this.task = task;
    this.pauseStrategy = pauseStrategy;
    this.thread = (task.needsPlatformThread() ? Thread.ofPlatform().daemon() : Thread.ofVirtual()).name(task.name())
        .unstarted(this::run);
  }

  static RunningTask start(PeriodicTask task) {
    return start(task, (time, wakeSignal) -> {
      Duration pause = alignToSharedTick(task, time, System.nanoTime());
      if (wakeSignal.tryAcquire(TimeUnit.NANOSECONDS.convert(pause), TimeUnit.NANOSECONDS)) {
        wakeSignal.drainPermits();
      }
    });
  }

  static RunningTask start(PeriodicTask task, PauseStrategy pauseStrategy) {
    RunningTask running = new RunningTask(task, pauseStrategy);
    running.thread.start();
    return running;
  }

  /**
   * Moves the end of a poller's regular pause to the nearest tick that all tasks share. Waking the scheduler of virtual
   * threads costs more than a typical poll, and it then wakes once for many.
   */
  static Duration alignToSharedTick(PeriodicTask task, Duration pause, long nowNanos) {
    if (task.needsPlatformThread() || !pause.equals(task.interval()) || pause.compareTo(SHARED_TICK) < 0
        || pause.compareTo(MAX_ALIGNED_PAUSE) > 0) {
      return pause;
    }
    long tick = SHARED_TICK.toNanos();
    long latest = pause.toNanos() + tick / 2;
    return Duration.ofNanos(latest - Math.floorMod(nowNanos + latest, tick));
  }

  /** Ends the current pause, or skips the next one if a run is in progress. */
  public void wake() {
    wakeSignal.release();
  }

  /** Interrupts the run and waits up to ten seconds; returns whether the task has fully stopped. Idempotent. */
  public boolean stop() {
    stopped = true;
    thread.interrupt();
    try {
      if (thread.join(STOP_TIMEOUT)) {
        return true;
      }
      LOG.warn("{} did not stop within {} s", task.name(), STOP_TIMEOUT.toSeconds());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  private void run() {
    try {
      Duration pause = task.initialDelay();
      while (!stopped) {
        pauseStrategy.pause(pause, wakeSignal);
        pause = runOnce();
      }
    } catch (InterruptedException _) {
      LOG.debug("{}: the node is shutting down", task.name());
    }
  }

  /** Runs once if the condition holds; returns the pause until the next run. */
  private Duration runOnce() throws InterruptedException {
    try {
      if (!task.condition().isMet()) {
        failures.clear(task.name());
        return task.interval();
      }
      Duration pause = task.run().run();
      failures.clear(task.name());
      if (lastFailure != null) {
        LOG.info("{}: recovered", task.name());
        lastFailure = null;
      }
      return pause;
    } catch (InterruptedException e) {
      throw e;
    } catch (SealedException e) {
      LOG.debug("{}: waiting for unseal", task.name(), e);
      return task.interval();
    } catch (Exception | Error e) {
      failures.recordFailure(task.name());
      logFailure(e);
      return task.afterFailure();
    }
  }

  private void logFailure(Throwable failure) {
    String message = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    if (message.equals(lastFailure) || stopped) {
      LOG.debug("{}: still failing, will retry", task.name(), failure);
    } else if (failure instanceof RuntimeException || failure instanceof Error) {
      // Possibly a bug, so log the stack trace.
      LOG.warn("{}: failed, will retry: {}", task.name(), message, failure);
    } else {
      LOG.warn("{}: failed, will retry: {}", task.name(), message);
    }
    lastFailure = message;
  }
}
