package io.spike.nexus.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.projection.TenantScopes;
import io.spike.store.proposal.Mutation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class FolderUsageCountingTest {

  private static final TenantScopes.ScopeId SCOPE = new TenantScopes.ScopeId(1, 1);

  @Test
  void concurrentRequestsShareOneFolderUsageComputation() {
    List<TenantScopes.ScopeId> counted = new CopyOnWriteArrayList<>();
    CompletableFuture<Optional<Mutation>> end = new CompletableFuture<>();
    try (ScopeUsageCounter counts = new ScopeUsageCounter(scope -> {
      counted.add(scope);
      return end.join();
    })) {
      CompletableFuture<Optional<Mutation>> first = counts.startOrJoin(SCOPE);
      CompletableFuture<Optional<Mutation>> again = counts.startOrJoin(SCOPE);
      end.complete(Optional.empty());
      assertThat(first.join()).isEmpty();
      assertThat(again.join()).isEmpty();
      assertThat(counted).containsExactly(SCOPE);

      assertThat(counts.startOrJoin(SCOPE).join()).isEmpty();
      assertThat(counted).as("a request after completion counts again").containsExactly(SCOPE, SCOPE);
    }
  }
}
