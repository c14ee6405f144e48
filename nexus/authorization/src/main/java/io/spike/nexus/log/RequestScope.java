package io.spike.nexus.log;

import io.spike.nexus.access.Permissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Remembers who made a request, and that it has caught up with the quorum. One round after its arrival makes the whole request linearizable, so
 * authentication, routing and the service share it. Background tasks and streamed responses run outside any scope.
 */
public final class RequestScope {

  private static final ScopedValue<RequestScope> CURRENT = ScopedValue.newInstance();

  private boolean caughtUp;
  private Optional<Permissions> permissions = Optional.empty();
  private List<Semaphore> heldTurns = List.of();

  private RequestScope() {}

  /** Handles one request on the calling thread. */
  public static <T> T run(Supplier<T> handling) {
    RequestScope scope = new RequestScope();
    try {
      return ScopedValue.where(CURRENT, scope).call(handling::get);
    } finally {
      scope.heldTurns.forEach(Semaphore::release);
    }
  }

  /**
   * Takes a permit of each semaphore, in order, until the request has its response. Does nothing outside a request, or if it already has some.
   *
   * @return false if the deadline passed first
   */
  public static boolean awaitTurn(List<Semaphore> turns, Instant deadline) throws InterruptedException {
    if (!CURRENT.isBound() || !CURRENT.get().heldTurns.isEmpty()) {
      return true;
    }
    for (int i = 0; i < turns.size(); i++) {
      if (!turns.get(i).tryAcquire(Duration.between(Instant.now(), deadline).toMillis(), TimeUnit.MILLISECONDS)) {
        return false;
      }
      CURRENT.get().heldTurns = turns.subList(0, i + 1);
    }
    return true;
  }

  /** Attributes the writes that follow, side effects included, to this authorized request. */
  public static void setPermissions(Permissions authorized) {
    CURRENT.get().permissions = Optional.of(authorized);
  }

  /** Empty outside a request, and before it is authorized. */
  static Optional<Permissions> permissions() {
    return CURRENT.isBound() ? CURRENT.get().permissions : Optional.empty();
  }

  static boolean hasCaughtUp() {
    return CURRENT.isBound() && CURRENT.get().caughtUp;
  }

  /** A follower can learn the outcome of a write before it has applied it, so a later read must catch up again. */
  static void markWritten() {
    if (CURRENT.isBound()) {
      CURRENT.get().caughtUp = false;
    }
  }

  /** Returns false outside a request. */
  static boolean markCaughtUp() {
    if (CURRENT.isBound()) {
      CURRENT.get().caughtUp = true;
    }
    return CURRENT.isBound();
  }
}
