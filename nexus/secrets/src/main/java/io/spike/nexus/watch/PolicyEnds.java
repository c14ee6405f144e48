package io.spike.nexus.watch;

import io.spike.store.EventStore;

/** Tells one watch when a policy's end passes, which no entry signals. Not thread-safe. */
final class PolicyEnds {

  private static final long OUTDATED = -1;

  private final EventStore store;
  private long checkedUpTo;
  private long nextEnd;
  /** The permissions for which {@link #nextEnd} was found. */
  private long lastPermissionChange = OUTDATED;

  PolicyEnds(EventStore store) {
    this.store = store;
    this.checkedUpTo = store.policies().now();
  }

  /** Whether one has passed since this last returned true. */
  boolean hasPassed() {
    if (nanosUntilNext() > 0) {
      return false;
    }
    checkedUpTo = nextEnd;
    refresh();
    return true;
  }

  /** Includes the policies of the tenants that have been loaded meanwhile. */
  void refresh() {
    lastPermissionChange = OUTDATED;
  }

  /** {@link Long#MAX_VALUE} if no policy has an end to come. */
  long nanosUntilNext() {
    long change = store.state().lastPermissionChange();
    if (change != lastPermissionChange) {
      nextEnd = store.policies().nextEndAfter(checkedUpTo);
      lastPermissionChange = change;
    }
    return nextEnd == Long.MAX_VALUE ? Long.MAX_VALUE : nextEnd - store.policies().now();
  }
}
