package io.spike.nexus.inspect;

import io.spike.store.EventStore;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps each {@link ValueIndex} briefly, so that the pages of a report share it. Thread-safe. */
final class ValueIndexCache {

  /** Also bounds how long fingerprints outlast a removed value or a sealed tenant. */
  private static final long LIFETIME_SECONDS = 60;

  private final EventStore store;
  private final SecretUsageReport.ValueSplitter splitter;
  private final Map<Optional<Integer>, Slot> slots = new ConcurrentHashMap<>();

  ValueIndexCache(EventStore store, SecretUsageReport.ValueSplitter splitter) {
    this.store = store;
    this.splitter = splitter;
  }

  /** An up-to-date index of one tenant or, for null, of all whose keys this node has. */
  ValueIndex get(@Nullable Integer tenant, boolean isFirstPage) {
    Set<Integer> tenants = tenant != null
        ? Set.of(tenant)
        : store.state().tenants().keySet().stream().filter(store.keys()::isTenantLoaded).collect(Collectors.toSet());
    return slots.computeIfAbsent(Optional.ofNullable(tenant), _ -> new Slot()).get(tenants, isFirstPage);
  }

  /** Concurrent queries and retries wait for one build. */
  private final class Slot {

    private AtomicReference<@Nullable ValueIndex> current = new AtomicReference<>();

    synchronized ValueIndex get(Set<Integer> tenants, boolean isFirstPage) {
      ValueIndex index = current.get();
      if (index != null && index.isFor(tenants)) {
        index.catchUp();
        if (!isFirstPage || !index.hasDestroyedValues()) {
          return index;
        }
      }
      current.set(null);
      index = new ValueIndex(store, splitter, tenants);
      AtomicReference<@Nullable ValueIndex> expiring = new AtomicReference<>(index);
      current = expiring;
      CompletableFuture.delayedExecutor(LIFETIME_SECONDS, TimeUnit.SECONDS).execute(() -> expiring.set(null));
      index.catchUp();
      return index;
    }
  }
}
