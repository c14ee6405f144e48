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
  private static final Duration SOON = Duration.ofMinutes(2);

  /** Starts a process unless it is running or was stopped. */
  interface Starter {
    /** Does not wait until it listens. */
    void startAgain(Child child) throws DevException;
  }

  /** The consecutive restarts of one process, and when it was last started. */
  private record Past(long restarts, long started) {}

  private final Starter starter;
  private final BiConsumer<Runnable, Duration> later;
  private final LongSupplier nanos;
  private final Consumer<String> tell;
  private final Map<Child, Past> pasts = new HashMap<>();

  /**
   * @param later schedules a task on another thread
   * @param nanos a clock like {@link System#nanoTime}
   * @param tell receives one line per exit and per failed start
   */
  Restarts(Starter starter, BiConsumer<Runnable, Duration> later, LongSupplier nanos, Consumer<String> tell) {
    this.starter = starter;
    this.later = later;
    this.nanos = nanos;
    this.tell = tell;
  }

  synchronized void started(Child child) {
    Past past = pasts.get(child);
    pasts.put(child, new Past(past == null ? 0 : past.restarts, nanos.getAsLong()));
  }

  /** Handles an unexpected exit. */
  void ended(Child child, int status) {
    again(child, child.plan().name() + " exited unexpectedly with status " + status, child.lastWords());
  }

  private void again(Child child, String what, String more) {
    Duration pause = pause(child);
    tell.accept(what + "; restarting in " + pause.toSeconds() + " s" + more);
    later.accept(() -> start(child), pause);
  }

  private void start(Child child) {
    try {
      starter.startAgain(child);
    } catch (DevException e) {
      again(child, String.valueOf(e.getMessage()), "");
    }
  }

  private synchronized Duration pause(Child child) {
    long now = nanos.getAsLong();
    Past past = pasts.getOrDefault(child, new Past(0, now));
    long restarts = now - past.started > SOON.toNanos() ? 0 : past.restarts;
    pasts.put(child, new Past(restarts + 1, past.started));
    return BACKOFF.delay(restarts);
  }
}
