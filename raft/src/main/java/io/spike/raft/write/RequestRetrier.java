package io.spike.raft.write;

import io.spike.api.Backoff;
import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Retries a request until it succeeds or its deadline passes. An attempt that failed for lack of a leader, or with an
 * unknown outcome, is retried on the current leader. Retrying a proposal is safe because the store deduplicates it.
 * Thread-safe.
 */
public final class RequestRetrier {

  private static final Backoff BACKOFF = Backoff.of(Duration.ofMillis(5), Duration.ofMillis(50)).withJitter(0.5, 1);

  private final Executor executor;
  private final ScheduledExecutorService timer;
  private final Runnable scheduleExpiry;
  private final Set<RetriedRequest<?>> running = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /**
   * @param executor completes failed futures and starts retries
   * @param timer schedules retries
   * @param scheduleExpiry arranges calls of {@link #expire} at short intervals, until that returns false
   */
  public RequestRetrier(Executor executor, ScheduledExecutorService timer, Runnable scheduleExpiry) {
    this.executor = executor;
    this.timer = timer;
    this.scheduleExpiry = scheduleExpiry;
  }

  /**
   * The result of the first successful attempt. It completes on that attempt's thread, so callbacks must not block.
   *
   * @param attempt makes one attempt with the given timeout; fails with {@link UnavailableException}
   * @param retryable which failures are retryable
   */
  public <T extends @Nullable Object> CompletableFuture<T> run(Deadline deadline,
      Function<Duration, CompletableFuture<T>> attempt,
      Function<UnavailableException, Boolean> retryable) {
    RetriedRequest<T> request = new RetriedRequest<>(deadline, attempt, retryable);
    running.add(request);
    scheduleExpiry.run();
    request.startAttempt();
    if (closed) {
      request.failAsClosed();
    }
    return request.result;
  }

  /** Completes once the requests that are running now have succeeded or failed. */
  public CompletableFuture<Void> awaitRunning() {
    return CompletableFuture.allOf(
        running.stream().map(request -> request.result.handle((_, _) -> true)).toArray(CompletableFuture<?>[]::new));
  }

  /** Fails the requests whose deadline has passed; returns whether any request was running. */
  public boolean expire() {
    // The set's isEmpty() is only an estimate during concurrent changes.
    boolean found = false;
    for (RetriedRequest<?> request : running) {
      found = true;
      if (request.deadline.hasPassed()) {
        executor.execute(request::timeOut);
      }
    }
    return found;
  }

  /** Fails all requests, since no response or retry will follow. */
  public void close() {
    closed = true;
    running.forEach(RetriedRequest::failAsClosed);
  }

  private final class RetriedRequest<T extends @Nullable Object> {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(5);
    private final Deadline deadline;
    private final Function<Duration, CompletableFuture<T>> attempt;
    private final Function<UnavailableException, Boolean> retryable;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private volatile boolean attempting;
    private volatile boolean outcomeMayBeUnknown;
    private volatile @Nullable UnavailableException lastFailure;
    private long retries;

    RetriedRequest(Deadline deadline, Function<Duration, CompletableFuture<T>> attempt,
        Function<UnavailableException, Boolean> retryable) {
      this.deadline = deadline;
      this.attempt = attempt;
      this.retryable = retryable;
    }

    void startAttempt() {
      if (result.isDone()) {
        return;
      }
      if (deadline.hasPassed()) {
        timeOut();
        return;
      }
      attempting = true;
      attempt.apply(deadline.remainingAtMost(ATTEMPT_TIMEOUT)).whenComplete(this::onAttemptEnded);
    }

    private void onAttemptEnded(T value, @Nullable Throwable error) {
      if (error == null) {
        running.remove(this);
        result.complete(value);
        return;
      }
      Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
      UnavailableException failure = cause instanceof UnavailableException expected
          ? expected
          : new UnavailableException(Reason.UNKNOWN_OUTCOME, true, String.valueOf(cause));
      outcomeMayBeUnknown |= failure.outcomeUnknown();
      lastFailure = failure;
      attempting = false;
      if (!retryable.apply(failure)) {
        fail(failure);
        return;
      }
      timer.schedule(() -> executor.execute(this::startAttempt), BACKOFF.delay(retries++).toMillis(),
          TimeUnit.MILLISECONDS);
    }

    private void timeOut() {
      if (attempting) {
        outcomeMayBeUnknown = true;
      }
      fail(lastFailure != null
          ? lastFailure
          : new UnavailableException(Reason.NO_LEADER, "no response before the deadline"));
    }

    private void failAsClosed() {
      outcomeMayBeUnknown |= attempting;
      fail(new UnavailableException(Reason.CLOSED, "this node is shutting down"));
    }

    private void fail(UnavailableException failure) {
      running.remove(this);
      Supplier<UnavailableException> reported = () -> outcomeMayBeUnknown
          ? new UnavailableException(Reason.UNKNOWN_OUTCOME, true, Optional.ofNullable(failure.getMessage()).orElse(""))
          : failure;
      executor.execute(() -> result.completeExceptionally(reported.get()));
    }
  }
}
