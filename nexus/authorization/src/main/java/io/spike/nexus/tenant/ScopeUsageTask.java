package io.spike.nexus.tenant;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.LogWriter;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.projection.TenantScopes;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeoutException;

/**
 * Counts the existing storage usage of scopes (folders within a tenant) when they first get limits. The request that
 * sets the first limit counts immediately; the leader finishes counts that were interrupted. Runs from construction to
 * {@link #close()}. Thread-safe.
 */
public final class ScopeUsageTask implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);

  private final EventStore store;
  private final LogWriter writer;
  private final Caller self;
  private final RunningTask running;
  private final ScopeUsageCounter counts;

  /** Starts immediately; {@code self} is this node's SPIFFE ID. */
  public ScopeUsageTask(EventStore store, RaftNode raft, LogWriter writer, String self) {
    this.store = store;
    this.writer = writer;
    this.counts = new ScopeUsageCounter(store.scopes()::countExistingUsage);
    this.self = new Caller(self, "a part of the tenant has limits", "");
    this.running = PeriodicTask.every("part-counting", POLL_INTERVAL, this::countAll)
        .onlyWhen(RunCondition.writableLeader(store, raft)).onPlatformThread().start();
  }

  /**
   * Returns once this node knows the full usage of a scope with limits.
   *
   * @throws TimeoutException if the deadline passes first; the leader finishes the count
   */
  void count(int tenant, String folder, Instant deadline) throws Exception {
    Optional<TenantScopes.ScopeId> scope = store.scopes().id(tenant, folder)
        .filter(store.scopes().uncountedScopes()::contains);
    if (scope.isPresent()) {
      write(scope.get(), Await.on(counts.startOrJoin(scope.get()), deadline));
    }
  }

  /** A failure on one scope does not stop the others from being counted. */
  private void countAll() throws Exception {
    List<Exception> failures = new ArrayList<>();
    for (TenantScopes.ScopeId scope : store.scopes().uncountedScopes()) {
      Tenant tenant = store.state().tenants().get(scope.tenant());
      if (tenant != null && tenant.state() == Tenant.State.ACTIVE) {
        try {
          write(scope, store.scopes().countExistingUsage(scope));
        } catch (RuntimeException | RefusedException e) {
          failures.add(e);
        }
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private void write(TenantScopes.ScopeId scope, Optional<Mutation> mutation) throws Exception {
    if (mutation.isPresent()) {
      // Counting many secrets may take longer than a write.
      Instant deadline = Instant.now().plus(WRITE_TIMEOUT);
      Await.on(store.log().await(write(scope, mutation.get(), deadline)), deadline);
    }
  }

  /** Returns a sequence number at which the scope is counted. */
  private long write(TenantScopes.ScopeId scope, Mutation mutation, Instant deadline) throws Exception {
    try {
      return writer.write(UUID.randomUUID().toString(), List.of(mutation), deadline,
          _ -> new LogWriter.Authorized(scope.tenant(), self)).sequence();
    } catch (RefusedException e) {
      if (e.refusal() instanceof Refusal.NothingNew) {
        // Another node finished first.
        return e.sequence();
      }
      throw e;
    }
  }

  @Override
  public void close() {
    running.stop();
    counts.close();
  }
}
