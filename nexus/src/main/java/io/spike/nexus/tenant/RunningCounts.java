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
final class RunningCounts implements AutoCloseable {

  private final Function<TenantScopes.ScopeId, Optional<Mutation>> count;
  private final Map<TenantScopes.ScopeId, CompletableFuture<Optional<Mutation>>> running = new ConcurrentHashMap<>();
  /** Counting is CPU-bound and must not starve requests. */
  private final ExecutorService counters = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors(),
      Thread.ofPlatform().daemon().name("part-counter").factory());

  RunningCounts(Function<TenantScopes.ScopeId, Optional<Mutation>> count) {
    this.count = count;
  }

  /** The result of this scope's running count, starting one if needed. */
  CompletableFuture<Optional<Mutation>> of(TenantScopes.ScopeId scope) {
    CompletableFuture<Optional<Mutation>> found = running.computeIfAbsent(scope,
        _ -> CompletableFuture.supplyAsync(() -> count.apply(scope), counters));
    return found.whenComplete((_, _) -> running.remove(scope, found));
  }

  @Override
  public void close() {
    counters.shutdownNow();
  }
}
