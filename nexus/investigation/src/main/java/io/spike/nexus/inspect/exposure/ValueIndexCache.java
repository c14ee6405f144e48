package io.spike.nexus.inspect.exposure;

import io.spike.api.ScanProgress;
import io.spike.store.EventStore;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps each {@link ValueIndex} briefly, so that the pages of a report share it. Thread-safe. */
final class ValueIndexCache {

  /** Also bounds how long fingerprints outlast a removed value or a sealed tenant. */
  private static final long LIFETIME_SECONDS = 60;
  /** Less than a client's timeout for one attempt. */
  private static final long WAIT_SECONDS = 3;

  /** For the indexes of single tenants together. */
  private static final long MAX_TENANT_BYTES = Runtime.getRuntime().maxMemory() / 8;

  private final Semaphore tenantBuilds = new Semaphore(2, true);
  private final EventStore store;
  private final ValueSplitter splitter;
  private final Map<Optional<Integer>, Slot> slots = new ConcurrentHashMap<>();

  /** The index is still being built. */
  static final class PendingException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  ValueIndexCache(EventStore store, ValueSplitter splitter) {
    this.store = store;
    this.splitter = splitter;
  }

  /** An up-to-date index of one tenant or, for null, of all whose keys this node has. Throws {@link PendingException}. */
  ValueIndex get(@Nullable Integer tenant, boolean isFirstPage) {
    Set<Integer> tenants = tenant != null
        ? Set.of(tenant)
        : store.state().tenants().keySet().stream().filter(store.keys()::isTenantLoaded).collect(Collectors.toSet());
    return slots.computeIfAbsent(Optional.ofNullable(tenant), scope -> new Slot(scope.isPresent())).get(tenants,
        isFirstPage);
  }

  /** Like {@link #get}, but waits until the index is built or the thread is interrupted. */
  ValueIndex await(@Nullable Integer tenant) {
    for (boolean isFirstAttempt = true;; isFirstAttempt = false) {
      try {
        return get(tenant, isFirstAttempt);
      } catch (PendingException _) {
        if (Thread.currentThread().isInterrupted()) {
          throw new CancellationException("interrupted while waiting for the index of values");
        }
      }
    }
  }

  /** Null unless that index is being built. */
  @Nullable
  ScanProgress progress(@Nullable Integer tenant) {
    Slot slot = slots.get(Optional.ofNullable(tenant));
    return slot == null ? null : slot.progress;
  }

  private ValueIndex buildForTenant(Set<Integer> tenants, Consumer<ScanProgress> progress) {
    tenantBuilds.acquireUninterruptibly();
    try {
      long room = MAX_TENANT_BYTES;
      for (Slot slot : slots.values()) {
        room -= slot.isOfOneTenant ? slot.keepWithin(room) : 0;
      }
      return new ValueIndex(store, splitter, tenants, progress);
    } finally {
      tenantBuilds.release();
    }
  }

  /** Concurrent queries and retries wait for one build. */
  private final class Slot {

    final boolean isOfOneTenant;
    volatile @Nullable ScanProgress progress;
    private @Nullable CompletableFuture<ValueIndex> current;

    Slot(boolean isOfOneTenant) {
      this.isOfOneTenant = isOfOneTenant;
    }

    /** Discards a finished index that is larger, and returns the bytes that it keeps. */
    synchronized long keepWithin(long maxBytes) {
      long bytes = current != null && current.state() == Future.State.SUCCESS ? current.resultNow().memoryBytes() : 0;
      if (bytes <= maxBytes) {
        return bytes;
      }
      current = null;
      return 0;
    }

    ValueIndex get(Set<Integer> tenants, boolean isFirstPage) {
      for (boolean mayDiscard = isFirstPage;; mayDiscard = false) {
        CompletableFuture<ValueIndex> build = start(tenants);
        ValueIndex index = await(build);
        if (index.isFor(tenants)) {
          index.catchUp();
          if (!mayDiscard || !index.hasDestroyedValues()) {
            return index;
          }
        }
        discard(build);
      }
    }

    private synchronized CompletableFuture<ValueIndex> start(Set<Integer> tenants) {
      if (current != null) {
        return current;
      }
      CompletableFuture<ValueIndex> build = CompletableFuture.supplyAsync(() -> build(tenants),
          Thread.ofPlatform().daemon().name("value-index")::start);
      current = build;
      // The timer must not keep a discarded index in memory.
      WeakReference<CompletableFuture<ValueIndex>> expiring = new WeakReference<>(build);
      var _ = build.handle((_, _) -> true).thenRunAsync(() -> discard(expiring.get()),
          CompletableFuture.delayedExecutor(LIFETIME_SECONDS, TimeUnit.SECONDS));
      return build;
    }

    private ValueIndex build(Set<Integer> tenants) {
      try {
        return isOfOneTenant
            ? buildForTenant(tenants, latest -> progress = latest)
            : new ValueIndex(store, splitter, tenants, latest -> progress = latest);
      } finally {
        progress = null;
      }
    }

    private ValueIndex await(CompletableFuture<ValueIndex> build) {
      try {
        return build.copy().orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).join();
      } catch (CompletionException e) {
        if (e.getCause() instanceof TimeoutException) {
          throw new PendingException();
        }
        discard(build);
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    }

    private synchronized void discard(@Nullable CompletableFuture<ValueIndex> build) {
      if (Objects.equals(current, build)) {
        current = null;
      }
    }
  }
}
