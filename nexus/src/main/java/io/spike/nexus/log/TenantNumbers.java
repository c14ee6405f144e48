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
final class TenantNumbers {

  private final IntSupplier largest;
  /** The largest number allocated in this {@link #round}, or one already taken. Guarded by this. */
  private int given;
  /** Incremented when a creation in flight fails: the numbers after it leave a gap and are rejected. */
  private long round;

  private record Sent(long round, CompletableFuture<byte[]> response) {}

  /** @param largest the largest number taken, as far as this node knows */
  TenantNumbers(IntSupplier largest) {
    this.largest = largest;
  }

  /**
   * Creates a tenant under the next number.
   *
   * @param submission submits the proposal without waiting for its outcome
   * @return the outcome; may be retried after {@link io.spike.store.proposal.Refusal.TenantNumberTaken}
   */
  Outcome next(IntFunction<CompletableFuture<byte[]>> submission) throws Exception {
    Sent sent = send(submission);
    @Nullable
    Outcome outcome = null;
    try {
      outcome = Outcome.decode(Await.on(sent.response));
      return outcome;
    } finally {
      if (!(outcome instanceof Outcome.Accepted)) {
        restart(sent.round);
      }
    }
  }

  private synchronized Sent send(IntFunction<CompletableFuture<byte[]>> submission) {
    int number = Math.max(given, largest.getAsInt()) + 1;
    Sent sent = new Sent(round, submission.apply(number));
    given = number;
    return sent;
  }

  private synchronized void restart(long failed) {
    if (failed == round) {
      round++;
      given = 0;
    }
  }
}
