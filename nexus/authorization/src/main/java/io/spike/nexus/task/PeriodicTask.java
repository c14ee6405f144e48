package io.spike.nexus.task;

import java.time.Duration;

/**
 * A task that a node runs periodically. {@link #start()} runs it.
 *
 * @param name the name of its thread, also used in log messages
 * @param interval the pause while the run condition is false or keys are missing
 * @param condition the condition under which this node runs it
 * @param initialDelay the pause before the first run
 * @param afterFailure the pause after a failed run
 * @param needsPlatformThread whether a run keeps a processor or the disk busy for long, and so needs a platform thread
 */
public record PeriodicTask(String name, Duration interval, Step run, RunCondition condition, Duration initialDelay,
    Duration afterFailure,
    boolean needsPlatformThread) {

  /** A pause that only {@link RunningTask#wake()} ends. */
  public static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);

  /** One run, which decides when the next is due. */
  @FunctionalInterface
  public interface Step {

    /** Does what is due and returns the pause until the next run. If it throws, the next run retries. */
    Duration run() throws Exception;
  }

  /** One run of a task with a fixed interval. */
  @FunctionalInterface
  public interface Work {

    /** If it throws, the next run retries. */
    void run() throws Exception;
  }

  /** A task that runs immediately and then schedules itself. Runs on every node unless restricted by {@link #onlyWhen}. */
  public static PeriodicTask of(String name, Duration interval, Step step) {
    return new PeriodicTask(name, interval, step, RunCondition.ALWAYS, Duration.ZERO, interval, false);
  }

  /**
   * A task that runs after each interval, including the first. Runs on every node unless restricted by {@link #onlyWhen}.
   */
  public static PeriodicTask every(String name, Duration interval, Work work) {
    return new PeriodicTask(name, interval, () -> {
      work.run();
      return interval;
    }, RunCondition.ALWAYS, interval, interval, false);
  }

  public PeriodicTask onlyWhen(RunCondition runCondition) {
    return new PeriodicTask(name, interval, run, runCondition, initialDelay, afterFailure, needsPlatformThread);
  }

  public PeriodicTask afterFailure(Duration pause) {
    return new PeriodicTask(name, interval, run, condition, initialDelay, pause, needsPlatformThread);
  }

  public PeriodicTask onPlatformThread() {
    return new PeriodicTask(name, interval, run, condition, initialDelay, afterFailure, true);
  }

  public RunningTask start() {
    return RunningTask.start(this);
  }
}
