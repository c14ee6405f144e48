package io.spike.nexus.erasure;

import io.spike.api.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * When the leader fills the Raft log, so that nodes can purge from theirs what was removed. A node that a filling may have
 * helped is waited for, longer each time; one that could not be reached then is not. Not thread-safe.
 */
final class LogPaddingSchedule {

  /** What fills the log for others reaches a node that comes back as it catches up, so it mostly needs no more. */
  static final Duration SETTLING = Duration.ofSeconds(5);
  /** A node that has not recorded its erasure by then may have missed what filled the log: it began later. */
  static final Duration FIRST_PAUSE = Duration.ofSeconds(20);
  static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);
  private static final Backoff BACKOFF = Backoff.of(FIRST_PAUSE, LONGEST_PAUSE);

  /** @param at as {@link System#nanoTime} counts, as every {@code now} here */
  private record Next(long at, long retries) {}

  private final String self;
  private final Map<String, Next> next = new HashMap<>();
  private long target;

  /** Of the leader of this name, which waits for nobody when it is late itself. */
  LogPaddingSchedule(String self) {
    this.self = self;
  }

  /** Forgets who was helped: another node leads. */
  void clear() {
    next.clear();
  }

  /**
   * Whether to fill now.
   *
   * @param upTo what is to be erased; nobody was helped with another one
   * @param late who has not erased it and can be reached
   */
  boolean isDue(long upTo, Set<String> late, long now) {
    if (upTo != target) {
      next.clear();
      target = upTo;
    }
    for (String node : late) {
      next.putIfAbsent(node, new Next(node.equals(self) ? now : now + SETTLING.toNanos(), 0));
    }
    return late.stream().anyMatch(node -> now - Objects.requireNonNull(next.get(node)).at >= 0);
  }

  /** The log was filled while these nodes, of which {@link #isDue} heard, were late and could be reached. */
  void filled(Set<String> late, long now) {
    for (String node : late) {
      next.computeIfPresent(node,
          (_, before) -> new Next(now + BACKOFF.delay(before.retries).toNanos(), before.retries + 1));
    }
  }
}
