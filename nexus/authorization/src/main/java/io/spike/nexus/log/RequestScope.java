package io.spike.nexus.log;

import io.spike.nexus.access.Permissions;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Remembers who made a request, and that it has caught up with the quorum. One round after its arrival makes the whole request linearizable, so
 * authentication, routing and the service share it. Background tasks and streamed responses run outside any scope.
 */
public final class RequestScope {

  private static final ScopedValue<RequestScope> CURRENT = ScopedValue.newInstance();

  private boolean caughtUp;
  private Optional<Permissions> permissions = Optional.empty();

  private RequestScope() {}

  /** Handles one request on the calling thread. */
  public static <T> T run(Supplier<T> handling) {
    return ScopedValue.where(CURRENT, new RequestScope()).call(handling::get);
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
