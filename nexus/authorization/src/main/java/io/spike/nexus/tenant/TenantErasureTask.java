package io.spike.nexus.tenant;

import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.task.RunCondition;
import io.spike.nexus.log.LogWriter;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * On an unsealed leader, removes erased tenants' keys and then their payloads in small steps, and records in the log
 * when no node's files contain them. Runs from construction to {@link #close()}.
 */
public final class TenantErasureTask implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

  private final EventStore store;
  private final LogWriter writer;
  private final Supplier<Collection<String>> members;
  private final Caller self;
  private final RunningTask running;

  /** Starts immediately; {@code members} names all nodes, and {@code self} is this node's SPIFFE ID. */
  public TenantErasureTask(EventStore store, RaftNode raft, LogWriter writer, Supplier<Collection<String>> members,
      String self) {
    this.store = store;
    this.writer = writer;
    this.members = members;
    this.self = new Caller(self, "the tenant was erased", "");
    this.running = PeriodicTask.every("tenant-erasure", POLL_INTERVAL, this::tick)
        .onlyWhen(RunCondition.writableLeader(store, raft)).start();
  }

  private void tick() throws Exception {
    for (Tenant tenant : store.tenantErasure().uncertifiedTenants()) {
      while (commit(store.tenantErasure().proposeNextRemoval(current(tenant), self))) {
        // The next step depends on this one's result.
        Thread.onSpinWait();
      }
      commit(store.tenantErasure().proposeCertificate(current(tenant), self, members.get()));
    }
  }

  private Tenant current(Tenant tenant) {
    return Objects.requireNonNull(store.state().tenants().get(tenant.number()));
  }

  /** Whether there was a step, and it was taken. */
  private boolean commit(Optional<byte[]> step) throws Exception {
    if (step.isEmpty()) {
      return false;
    }
    Outcome outcome = writer.submitControlEntry(step::get, Instant.now().plus(STEP_TIMEOUT));
    if (outcome instanceof Outcome.Refused refused) {
      throw new IOException("a tenant erasure step was rejected: " + refused.refusal());
    }
    return true;
  }

  @Override
  public void close() {
    running.stop();
  }
}
