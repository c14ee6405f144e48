package io.spike.nexus.log;

import io.spike.store.proposal.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of tenants that are being created. The log takes them one after the other, without a gap, and many may be on their way: each gets
 * the number behind those before it, and leaves before the next one gets its own. Thread-safe.
 */
final class TenantNumbers {

  private final IntSupplier largest;
  /** Guarded by this: the largest number given since {@link #round} began, or one that is taken already. */
  private int given;
  /** Grows when one that was on its way did not arrive: what was given behind it leaves a gap, and is refused. */
  private long round;

  private record Sent(long round, CompletableFuture<byte[]> answer) {}

  /** @param largest the largest number taken, as far as this node knows */
  TenantNumbers(IntSupplier largest) {
    this.largest = largest;
  }

  /**
   * Has a tenant created under the next number.
   *
   * @param submission submits it without waiting for the answer
   * @return what became of it; refused with {@link io.spike.store.proposal.Refusal.TenantNumberTaken} it may be tried again
   */
  Outcome next(IntFunction<CompletableFuture<byte[]>> submission) throws Exception {
    Sent sent = send(submission);
    @Nullable
    Outcome outcome = null;
    try {
      outcome = Outcome.decode(Await.on(sent.answer));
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
