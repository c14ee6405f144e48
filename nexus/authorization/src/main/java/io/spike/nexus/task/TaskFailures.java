package io.spike.nexus.task;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The periodic tasks of one node whose runs keep failing. Thread-safe. */
public final class TaskFailures {

  /** Longer than the failures that an election or a restart causes. */
  private static final Duration MIN_DURATION = Duration.ofMinutes(1);
  /** Not a parameter, so that no task can be left out. Not a global, because tests run several nodes in one JVM. */
  private static final ScopedValue<TaskFailures> CURRENT = ScopedValue.newInstance();

  private final InstantSource clock;
  private final Map<String, Streak> streaks = new ConcurrentHashMap<>();

  private record Streak(Instant first, Instant last) {}

  public TaskFailures(InstantSource clock) {
    this.clock = clock;
  }

  /** Calls {@code startup}, and tracks every task that it starts on this thread. */
  public <T, X extends Throwable> T track(ScopedValue.CallableOp<T, X> startup) throws X {
    return ScopedValue.where(CURRENT, this).call(startup);
  }

  /** Outside {@link #track}, returns an instance that nobody reads. */
  static TaskFailures current() {
    return CURRENT.orElse(new TaskFailures(InstantSource.system()));
  }

  void recordFailure(String task) {
    Instant now = clock.instant();
    streaks.merge(task, new Streak(now, now), (earlier, _) -> new Streak(earlier.first, now));
  }

  void clear(String task) {
    streaks.remove(task);
  }

  /** One clause for each task. Omits the error, which can name a tenant's data. */
  public List<String> describe() {
    return streaks.entrySet().stream()
        .filter(task -> !task.getValue().last.isBefore(task.getValue().first.plus(MIN_DURATION)))
        .map(task -> "the task '" + task.getKey() + "' has been failing since "
            + task.getValue().first.truncatedTo(ChronoUnit.SECONDS))
        .sorted().toList();
  }
}
