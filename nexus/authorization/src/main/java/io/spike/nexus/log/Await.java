package io.spike.nexus.log;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Blocks a virtual thread on a future. Adding a timeout costs a timer and a wakeup of its thread. */
public final class Await {

  private Await() {}

  /** The result of a future that has its own timeout; rethrows its failure. */
  public static <T extends @Nullable Object> T on(CompletableFuture<T> future) throws Exception {
    return unwrapped(future::get);
  }

  /** The future's result; rethrows its failure, or throws {@link TimeoutException} at the deadline. */
  public static <T extends @Nullable Object> T on(CompletableFuture<T> future, Instant deadline) throws Exception {
    long nanos = Math.max(0, Duration.between(Instant.now(), deadline).toNanos());
    return unwrapped(() -> {
      try {
        return future.get(nanos, TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        // The original has no message, and callers log it.
        throw new TimeoutException("timed out");
      }
    });
  }

  private static <T extends @Nullable Object> T unwrapped(Callable<T> result) throws Exception {
    try {
      return result.call();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Exception cause) {
        throw cause;
      }
      throw e;
    }
  }
}
