package io.spike.nexus.tenant;

import io.spike.store.projection.TenantScopes;
import io.spike.store.proposal.Mutation;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Counts the storage usage of scopes (folders with quotas) in the background. A count may outlast its request, so later
 * requests for the same scope share it. Thread-safe.
 */
final class ScopeUsageCounter implements AutoCloseable {

  private final Function<TenantScopes.ScopeId, Optional<Mutation>> countUsage;
  private final Map<TenantScopes.ScopeId, CompletableFuture<Optional<Mutation>>> countsInProgress = new ConcurrentHashMap<>();
  /** Counting is CPU-bound and must not starve requests. */
  private final ExecutorService executor = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors(),
      Thread.ofPlatform().daemon().name("part-counter").factory());

  ScopeUsageCounter(Function<TenantScopes.ScopeId, Optional<Mutation>> countUsage) {
    this.countUsage = countUsage;
  }

  /** The result of this scope's running count, starting one if needed. */
  CompletableFuture<Optional<Mutation>> startOrJoin(TenantScopes.ScopeId scope) {
    CompletableFuture<Optional<Mutation>> found = countsInProgress.computeIfAbsent(scope,
        _ -> CompletableFuture.supplyAsync(() -> countUsage.apply(scope), executor));
    return found.whenComplete((_, _) -> countsInProgress.remove(scope, found));
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
