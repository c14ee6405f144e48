package io.spike.dev;

import io.spike.api.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Restarts crashed processes with exponential backoff, unless they are stopped or killed through {@code spike dev} in
 * the meantime. Thread-safe.
 */
final class RestartScheduler {

  private static final Backoff BACKOFF = Backoff.of(Duration.ofSeconds(1), Duration.ofMinutes(1));
  /** A run longer than this resets the backoff. */
  private static final Duration BACKOFF_RESET = Duration.ofMinutes(2);

  /** Starts a process unless it is running or was stopped. */
  interface Starter {
    /** Does not wait until it listens. */
    void restart(ChildProcess child) throws DevException;
  }

  /** The consecutive restarts of one process, and when it was last started. */
  private record RestartState(long restarts, long started) {}

  private final Starter starter;
  private final BiConsumer<Runnable, Duration> scheduler;
  private final LongSupplier nanoTime;
  private final Consumer<String> report;
  private final Map<ChildProcess, RestartState> states = new HashMap<>();

  /**
   * @param scheduler schedules a task on another thread
   * @param nanoTime a clock like {@link System#nanoTime}
   * @param report receives one line per exit and per failed start
   */
  RestartScheduler(Starter starter, BiConsumer<Runnable, Duration> scheduler, LongSupplier nanoTime,
      Consumer<String> report) {
    this.starter = starter;
    this.scheduler = scheduler;
    this.nanoTime = nanoTime;
    this.report = report;
  }

  synchronized void started(ChildProcess child) {
    RestartState state = states.get(child);
    states.put(child, new RestartState(state == null ? 0 : state.restarts, nanoTime.getAsLong()));
  }

  /** Handles an unexpected exit. */
  void onCrashed(ChildProcess child, int status) {
    scheduleRestart(child, child.spec().name() + " exited unexpectedly with status " + status, child.logTail());
  }

  private void scheduleRestart(ChildProcess child, String problem, String details) {
    Duration delay = nextBackoff(child);
    report.accept(problem + "; restarting in " + delay.toSeconds() + " s" + details);
    scheduler.accept(() -> start(child), delay);
  }

  private void start(ChildProcess child) {
    try {
      starter.restart(child);
    } catch (DevException e) {
      scheduleRestart(child, String.valueOf(e.getMessage()), "");
    }
  }

  private synchronized Duration nextBackoff(ChildProcess child) {
    long now = nanoTime.getAsLong();
    RestartState state = states.getOrDefault(child, new RestartState(0, now));
    long restarts = now - state.started > BACKOFF_RESET.toNanos() ? 0 : state.restarts;
    states.put(child, new RestartState(restarts + 1, state.started));
    return BACKOFF.delay(restarts);
  }
}
