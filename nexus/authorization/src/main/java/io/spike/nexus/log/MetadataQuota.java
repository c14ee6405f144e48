package io.spike.nexus.log;

import io.spike.store.EventStore;
import io.spike.store.MetadataLimits;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Rejects writes that exceed {@link MetadataLimits}. The check runs before the write is proposed to Raft, so a node
 * serializes the metadata writes of a tenant with limits; otherwise concurrent writes could all claim the same free
 * space. Thread-safe.
 */
final class MetadataQuota {

  private final EventStore store;
  private final LogWriter.CatchUp catchUp;
  private final Map<Integer, Lock> locks = new ConcurrentHashMap<>();

  MetadataQuota(EventStore store, LogWriter.CatchUp catchUp) {
    this.store = store;
    this.catchUp = catchUp;
  }

  /** The outcome of {@code submit}, or a refusal without calling it. */
  Outcome submit(int tenant, List<Mutation> mutations, byte[] proposal, Instant deadline, Callable<Outcome> submit)
      throws Exception {
    if (!store.metadataLimits().canExceedLimit(tenant, mutations)) {
      return submit.call();
    }
    if (mutations.stream().noneMatch(MetadataLimits::isMetadata)) {
      return checkAndSubmit(tenant, mutations, proposal, deadline, submit);
    }
    Lock lock = locks.computeIfAbsent(tenant, _ -> new ReentrantLock(true));
    if (!lock.tryLock(Duration.between(Instant.now(), deadline).toNanos(), TimeUnit.NANOSECONDS)) {
      throw new TimeoutException("timed out waiting for other metadata writes in this tenant");
    }
    try {
      Outcome outcome = checkAndSubmit(tenant, mutations, proposal, deadline, submit);
      if (outcome instanceof Outcome.Accepted accepted) {
        Await.on(store.log().await(accepted.sequence() + mutations.size() - 1), deadline);
      }
      return outcome;
    } finally {
      lock.unlock();
    }
  }

  private Outcome checkAndSubmit(int tenant, List<Mutation> mutations, byte[] proposal, Instant deadline,
      Callable<Outcome> submit)
      throws Exception {
    // This node may not yet have applied the previous write, which used or freed space.
    catchUp.await(deadline);
    Optional<Refusal> refusal = store.metadataLimits().findExceededLimit(tenant, mutations, proposal);
    LogState state = store.state();
    return refusal.isEmpty() ? submit.call() : new Outcome.Refused(refusal.get(), state.sequence(), state.logTime());
  }
}
