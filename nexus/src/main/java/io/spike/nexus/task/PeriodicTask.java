package io.spike.nexus.task;

import java.time.Duration;

/**
 * A task that a node runs periodically. {@link #start()} runs it.
 *
 * @param name the name of its thread, also used in log messages
 * @param interval the pause while the run condition is false or keys are missing
 * @param turn the condition under which this node runs it
 * @param first the pause before the first run
 * @param afterFailure the pause after a failed run
 * @param heavy whether a run keeps a processor or the disk busy for long, and so needs a platform thread
 */
public record PeriodicTask(String name, Duration interval, Look look, RunCondition turn, Duration first,
    Duration afterFailure,
    boolean heavy) {

  /** A pause that only {@link RunningTask#wake()} ends. */
  public static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

  /** One run, which decides when the next is due. */
  @FunctionalInterface
  public interface Look {

    /** Does what is due and returns the pause until the next run. If it throws, the next run retries. */
    Duration look() throws Exception;
  }

  /** One run of a task with a fixed interval. */
  @FunctionalInterface
  public interface Work {

    /** If it throws, the next run retries. */
    void run() throws Exception;
  }

  /** A task that runs immediately and then schedules itself. Runs on every node unless restricted by {@link #when}. */
  public static PeriodicTask of(String name, Duration interval, Look look) {
    return new PeriodicTask(name, interval, look, RunCondition.ALWAYS, Duration.ZERO, interval, false);
  }

  /**
   * A task that runs after each interval, including the first. Runs on every node unless restricted by {@link #when}.
   */
  public static PeriodicTask every(String name, Duration interval, Work work) {
    return new PeriodicTask(name, interval, () -> {
      work.run();
      return interval;
    }, RunCondition.ALWAYS, interval, interval, false);
  }

  public PeriodicTask when(RunCondition mine) {
    return new PeriodicTask(name, interval, look, mine, first, afterFailure, heavy);
  }

  public PeriodicTask afterFailure(Duration pause) {
    return new PeriodicTask(name, interval, look, turn, first, pause, heavy);
  }

  public PeriodicTask asHeavy() {
    return new PeriodicTask(name, interval, look, turn, first, afterFailure, true);
  }

  public RunningTask start() {
    return RunningTask.start(this);
  }
}
