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
final class Restarts {

  private static final Backoff BACKOFF = Backoff.of(Duration.ofSeconds(1), Duration.ofMinutes(1));
  /** A run longer than this resets the backoff. */
  private static final Duration BACKOFF_RESET = Duration.ofMinutes(2);

  /** Starts a process unless it is running or was stopped. */
  interface Starter {
    /** Does not wait until it listens. */
    void restart(Child child) throws DevException;
  }

  /** The consecutive restarts of one process, and when it was last started. */
  private record History(long restarts, long started) {}

  private final Starter starter;
  private final BiConsumer<Runnable, Duration> scheduler;
  private final LongSupplier nanos;
  private final Consumer<String> report;
  private final Map<Child, History> histories = new HashMap<>();

  /**
   * @param scheduler schedules a task on another thread
   * @param nanos a clock like {@link System#nanoTime}
   * @param report receives one line per exit and per failed start
   */
  Restarts(Starter starter, BiConsumer<Runnable, Duration> scheduler, LongSupplier nanos, Consumer<String> report) {
    this.starter = starter;
    this.scheduler = scheduler;
    this.nanos = nanos;
    this.report = report;
  }

  synchronized void started(Child child) {
    History history = histories.get(child);
    histories.put(child, new History(history == null ? 0 : history.restarts, nanos.getAsLong()));
  }

  /** Handles an unexpected exit. */
  void ended(Child child, int status) {
    scheduleRestart(child, child.plan().name() + " exited unexpectedly with status " + status, child.logTail());
  }

  private void scheduleRestart(Child child, String what, String details) {
    Duration pause = pause(child);
    report.accept(what + "; restarting in " + pause.toSeconds() + " s" + details);
    scheduler.accept(() -> start(child), pause);
  }

  private void start(Child child) {
    try {
      starter.restart(child);
    } catch (DevException e) {
      scheduleRestart(child, String.valueOf(e.getMessage()), "");
    }
  }

  private synchronized Duration pause(Child child) {
    long now = nanos.getAsLong();
    History history = histories.getOrDefault(child, new History(0, now));
    long restarts = now - history.started > BACKOFF_RESET.toNanos() ? 0 : history.restarts;
    histories.put(child, new History(restarts + 1, history.started));
    return BACKOFF.delay(restarts);
  }
}
