package io.spike.nexus.log;

import io.spike.store.proposal.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Allocates numbers for tenants being created. The log accepts only consecutive numbers, and many creations may be in
 * flight, so each is submitted before the next gets its number. Thread-safe.
 */
final class TenantNumberAllocator {

  private final IntSupplier largestTaken;
  /** The largest number allocated in this {@link #generation}, or one already taken. Guarded by this. */
  private int largestAllocated;
  /** Incremented when a creation in flight fails: the numbers after it leave a gap and are rejected. */
  private long generation;

  private record PendingCreation(long generation, CompletableFuture<byte[]> response) {}

  /** @param largestTaken the largest number taken, as far as this node knows */
  TenantNumberAllocator(IntSupplier largestTaken) {
    this.largestTaken = largestTaken;
  }

  /**
   * Creates a tenant under the next number.
   *
   * @param submission submits the proposal without waiting for its outcome
   * @return the outcome; may be retried after {@link io.spike.store.proposal.Refusal.TenantNumberTaken}
   */
  Outcome createWithNextNumber(IntFunction<CompletableFuture<byte[]>> submission) throws Exception {
    PendingCreation creation = send(submission);
    @Nullable
    Outcome outcome = null;
    try {
      outcome = Outcome.decode(Await.on(creation.response));
      return outcome;
    } finally {
      if (!(outcome instanceof Outcome.Accepted)) {
        restart(creation.generation);
      }
    }
  }

  private synchronized PendingCreation send(IntFunction<CompletableFuture<byte[]>> submission) {
    int number = Math.max(largestAllocated, largestTaken.getAsInt()) + 1;
    PendingCreation creation = new PendingCreation(generation, submission.apply(number));
    largestAllocated = number;
    return creation;
  }

  private synchronized void restart(long failedGeneration) {
    if (failedGeneration == generation) {
      generation++;
      largestAllocated = 0;
    }
  }
}
