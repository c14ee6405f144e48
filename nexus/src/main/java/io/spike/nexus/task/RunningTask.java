package io.spike.nexus.task;

import io.spike.store.SealedException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop of a {@link PeriodicTask}, on a thread of its own from {@link PeriodicTask#start()} to {@link #stop()}. No exception ends it; the log tells
 * of one when it comes, not each time that it comes again, and says when the duty works again. Thread-safe.
 */
public final class RunningTask {

  private static final Logger LOG = LoggerFactory.getLogger(RunningTask.class);
  /** A look that does not heed its interruption must not keep the node from closing. */
  private static final Duration STOP_WITHIN = Duration.ofSeconds(10);

  private final PeriodicTask task;
  private final Pauses pauses;
  private final Semaphore woken = new Semaphore(0);
  private final Thread thread;
  private volatile boolean stopped;
  /** What was told last; null when the last look worked. */
  private @Nullable String trouble;

  /** How it waits. */
  @FunctionalInterface
  interface Pauses {

    /** Returns when the time is over, or there is a permit. */
    void pause(Duration time, Semaphore woken) throws InterruptedException;
  }

  private RunningTask(PeriodicTask task, Pauses pauses) {
    this.task = task;
    this.pauses = pauses;
    this.thread = (task.heavy() ? Thread.ofPlatform().daemon() : Thread.ofVirtual()).name(task.name())
        .unstarted(this::run);
  }

  static RunningTask start(PeriodicTask task) {
    return start(task, (time, woken) -> {
      if (woken.tryAcquire(TimeUnit.NANOSECONDS.convert(time), TimeUnit.NANOSECONDS)) {
        woken.drainPermits();
      }
    });
  }

  static RunningTask start(PeriodicTask task, Pauses pauses) {
    RunningTask running = new RunningTask(task, pauses);
    running.thread.start();
    return running;
  }

  /** Ends the present pause, or the next one if it looks just now: something has changed. */
  public void wake() {
    woken.release();
  }

  /**
   * Interrupts the look under way and waits for its end, at most ten seconds. Idempotent.
   *
   * @return whether it has ended, so that nothing of the duty runs any more
   */
  public boolean stop() {
    stopped = true;
    thread.interrupt();
    try {
      if (thread.join(STOP_WITHIN)) {
        return true;
      }
      LOG.warn("{} did not end within {} s", task.name(), STOP_WITHIN.toSeconds());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  private void run() {
    try {
      Duration pause = task.first();
      while (!stopped) {
        pauses.pause(pause, woken);
        pause = next();
      }
    } catch (InterruptedException _) {
      LOG.debug("{}: the node closes", task.name());
    }
  }

  /** One look, if it is this node's turn; the pause until the next. */
  private Duration next() throws InterruptedException {
    try {
      if (!task.turn().isMine()) {
        return task.interval();
      }
      Duration pause = task.look().look();
      if (trouble != null) {
        LOG.info("{}: works again", task.name());
        trouble = null;
      }
      return pause;
    } catch (InterruptedException e) {
      throw e;
    } catch (SealedException e) {
      LOG.debug("{}: waits for keys", task.name(), e);
      return task.interval();
    } catch (Exception e) {
      tell(e);
      return task.afterFailure();
    }
  }

  private void tell(Exception failure) {
    String now = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    if (now.equals(trouble) || stopped) {
      LOG.debug("{}: still goes on later", task.name(), failure);
    } else if (failure instanceof RuntimeException) {
      // Perhaps a bug: where it came from matters.
      LOG.warn("{}: goes on later: {}", task.name(), now, failure);
    } else {
      LOG.warn("{}: goes on later: {}", task.name(), now);
    }
    trouble = now;
  }
}
