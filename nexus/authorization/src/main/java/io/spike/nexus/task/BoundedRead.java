package io.spike.nexus.task;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the disk for a caller that must respond even if the disk hangs. Only one read runs at a time, and
 * concurrent callers share it, so a hanging disk blocks one thread. Thread-safe.
 */
public final class BoundedRead<T> {

  private static final Duration TIMEOUT = Duration.ofMillis(1500);
  /** Platform threads, because a virtual thread that hangs in native code blocks its carrier. */
  private static final Executor THREADS = Executors
      .newCachedThreadPool(Thread.ofPlatform().daemon().name("bounded-read").factory());

  private volatile T last;
  private @Nullable Attempt<T> attempt;

  private record Attempt<T>(CompletableFuture<T> result, long deadlineNanos) {}

  /** @param initial the value of {@link #last()} until a read has finished */
  public BoundedRead(T initial) {
    this.last = initial;
  }

  /** Returns empty if the read is overdue. Rethrows its exception. */
  public Optional<T> read(Supplier<T> source) {
    Attempt<T> current = startOrJoin(source);
    try {
      return Optional.of(current.result.get(current.deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
    }
  }

  /** The result of the last read that has finished, even if it was late. */
  public T last() {
    return last;
  }

  private synchronized Attempt<T> startOrJoin(Supplier<T> source) {
    if (attempt == null || attempt.result.isDone()) {
      attempt = new Attempt<>(CompletableFuture.supplyAsync(() -> {
        T value = source.get();
        last = value;
        return value;
      }, THREADS), System.nanoTime() + TIMEOUT.toNanos());
    }
    return attempt;
  }
}
