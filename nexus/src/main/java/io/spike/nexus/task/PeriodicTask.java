package io.spike.nexus.task;

import java.time.Duration;

/**
 * Something that a node does by itself, again and again. {@link #start()} runs it.
 *
 * @param name of its thread, and of the duty in the log
 * @param interval the pause while it is not this node's turn, or keys are missing
 * @param look one look at what there is to do
 * @param turn when it is this node's
 * @param first the pause before the first look
 * @param afterFailure the pause after a look that failed
 * @param heavy whether a look keeps a processor or the disk busy for long: it gets a thread of the operating system then
 */
public record PeriodicTask(String name, Duration interval, Look look, RunCondition turn, Duration first,
    Duration afterFailure,
    boolean heavy) {

  /** A pause that only {@link RunningTask#wake()} ends. */
  public static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

  /** One look; each decides when the next is due. */
  @FunctionalInterface
  public interface Look {

    /**
     * Does what is due.
     *
     * @return the pause until the next look
     * @throws Exception when it did not work; the next look tries again
     */
    Duration look() throws Exception;
  }

  /** One look of a duty with a fixed interval. */
  @FunctionalInterface
  public interface Work {

    /** Does what is due, or throws: the next look tries again. */
    void run() throws Exception;
  }

  /** Looks at once, and then whenever a look says. Every node's, unless {@link #when} says otherwise. */
  public static PeriodicTask of(String name, Duration interval, Look look) {
    return new PeriodicTask(name, interval, look, RunCondition.ALWAYS, Duration.ZERO, interval, false);
  }

  /** Works after each interval, the first one included. Every node's, unless {@link #when} says otherwise. */
  public static PeriodicTask every(String name, Duration interval, Work work) {
    return new PeriodicTask(name, interval, () -> {
      work.run();
      return interval;
    }, RunCondition.ALWAYS, interval, interval, false);
  }

  /** Looks only in this node's turn. */
  public PeriodicTask when(RunCondition mine) {
    return new PeriodicTask(name, interval, look, mine, first, afterFailure, heavy);
  }

  /** Looks again so long after a failure, instead of after the interval. */
  public PeriodicTask afterFailure(Duration pause) {
    return new PeriodicTask(name, interval, look, turn, first, pause, heavy);
  }

  /** Has a thread of the operating system to itself. */
  public PeriodicTask asHeavy() {
    return new PeriodicTask(name, interval, look, turn, first, afterFailure, true);
  }

  /** Runs it until {@link RunningTask#stop()}. */
  public RunningTask start() {
    return RunningTask.start(this);
  }
}
