package io.spike.store.projection;

import io.spike.store.crypto.SealedException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Loads each tenant into one projection on first use, on the thread that needs it. Only readers of the same tenant wait
 * for a load. The apply thread does not: its changes are queued and replayed before any reader continues.
 *
 * <p>One thread calls {@link #defer}, {@link #reset} and {@link #update}; any thread may load.
 */
final class TenantLoader {

  /** Reads a tenant's stored state. */
  @FunctionalInterface
  interface Reader {

    /** May be slow, and changes nothing. Returns the quick action that adds the result to the projection. */
    Runnable read(int tenant);
  }

  /** A tenant that is not loaded. The thread that loads it holds its monitor. */
  private static final class Deferred {
    /** The changes since the load began; null while none is running. Guarded by the {@link TenantLoader}. */
    private @Nullable Queue<Runnable> changes;
  }

  private final String projection;
  private final TenantAvailability availability;
  private final Reader reader;
  /** Changed under this object's lock. No row is read under it, because replacing the store waits for its readers. */
  private final Map<Integer, Deferred> deferred = new ConcurrentHashMap<>();

  TenantLoader(String projection, TenantAvailability availability, Reader reader) {
    this.projection = projection;
    this.availability = availability;
    this.reader = reader;
  }

  /** Marks a tenant as not loaded. Other tenants count as loaded, such as those created since. */
  synchronized void defer(int tenant) {
    deferred.put(tenant, new Deferred());
  }

  /** Discards a load in progress, and then runs {@code clear} to remove the tenant from the projection. */
  synchronized void reset(int tenant, boolean hasKeys, Runnable clear) {
    if (hasKeys) {
      defer(tenant);
    } else {
      deferred.remove(tenant);
    }
    clear.run();
  }

  boolean isDeferred(int tenant) {
    return deferred.containsKey(tenant);
  }

  List<Integer> deferredTenants() {
    // An emptied table keeps its capacity, and copying would visit all of it.
    return deferred.isEmpty() ? List.of() : List.copyOf(deferred.keySet());
  }

  /**
   * Applies the change of an entry whose rows are already written, unless a later load will find it in them.
   *
   * @param change must be quick, read no rows, and be harmless if the load has found it too
   */
  synchronized void update(int tenant, Runnable change) {
    Deferred waiting = deferred.get(tenant);
    if (waiting == null) {
      change.run();
    } else if (waiting.changes != null) {
      waiting.changes.add(change);
    }
  }

  /**
   * Returns once the tenant is loaded and current, or unavailable.
   *
   * @throws SealedException if it cannot be loaded; the next call tries again
   */
  void load(int tenant) {
    for (Deferred waiting = deferred.get(tenant); waiting != null
        && !availability.isUnavailable(tenant); waiting = deferred.get(tenant)) {
      synchronized (waiting) {
        if (deferred.get(tenant) == waiting) {
          load(tenant, waiting);
        }
      }
    }
  }

  private void load(int tenant, Deferred waiting) {
    Queue<Runnable> changes = new ArrayDeque<>();
    setChanges(waiting, changes);
    try {
      Runnable next = availability.load(projection, tenant, () -> reader.read(tenant)).orElse(null);
      while (next != null) {
        next = run(tenant, waiting, next, changes);
      }
    } finally {
      setChanges(waiting, null);
    }
  }

  private synchronized void setChanges(Deferred waiting, @Nullable Queue<Runnable> changes) {
    waiting.changes = changes;
  }

  /** Runs one step and returns the next; null once the tenant is loaded, or if it was reset. */
  private synchronized @Nullable Runnable run(int tenant, Deferred waiting, Runnable step, Queue<Runnable> changes) {
    if (deferred.get(tenant) != waiting) {
      return null;
    }
    step.run();
    if (changes.isEmpty()) {
      deferred.remove(tenant);
    }
    return changes.poll();
  }
}
