package io.spike.client;

import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Fails a stalled response body with {@link HttpTimeoutException}; the JDK client's timeout only covers the headers.
 * Time spent in the consumer does not count.
 */
final class ReadTimeout<T> implements BodySubscriber<T> {

  private static final ScheduledThreadPoolExecutor TIMER = newTimer();

  private final BodySubscriber<T> downstream;
  private final long timeoutNanos;
  /** Not a monitor, which pins virtual threads on Java 21 while they wait for the timer's queue. */
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable Subscription subscription;
  private @Nullable Future<?> nextCheck;
  private long lastActivity;
  private boolean delivering;
  private boolean finished;

  private ReadTimeout(BodySubscriber<T> downstream, long timeoutNanos) {
    this.downstream = downstream;
    this.timeoutNanos = timeoutNanos;
  }

  /** The thread exits when idle, so the executor never needs closing. */
  private static ScheduledThreadPoolExecutor newTimer() {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
        Thread.ofVirtual().name("answers").factory());
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(Duration.ofSeconds(10).toNanos(), TimeUnit.NANOSECONDS);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  /**
   * Adds a read timeout to {@code handler}.
   *
   * @param timeoutNanos the timeout in nanoseconds
   */
  static <T> BodyHandler<T> of(BodyHandler<T> handler, long timeoutNanos) {
    return info -> new ReadTimeout<>(handler.apply(info), timeoutNanos);
  }

  @Override
  public void onSubscribe(Subscription upstream) {
    lock.lock();
    try {
      subscription = upstream;
      lastActivity = System.nanoTime();
    } finally {
      lock.unlock();
    }
    // Subscribe before the first check: an unsubscribed consumer would ignore the timeout.
    downstream.onSubscribe(upstream);
    lock.lock();
    try {
      if (!finished)
        scheduleCheck(remainingNanos());
    } finally {
      lock.unlock();
    }
  }

  private long remainingNanos() {
    return delivering ? timeoutNanos : lastActivity + timeoutNanos - System.nanoTime();
  }

  private void scheduleCheck(long nanos) {
    nextCheck = TIMER.schedule(this::check, nanos, TimeUnit.NANOSECONDS);
  }

  private void check() {
    lock.lock();
    try {
      if (finished)
        return;
      long remaining = remainingNanos();
      if (remaining > 0) {
        scheduleCheck(remaining);
        return;
      }
      finished = true;
    } finally {
      lock.unlock();
    }
    downstream.onError(new HttpTimeoutException("timed out reading the response"));
    if (subscription != null)
      subscription.cancel();
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    lock.lock();
    try {
      if (finished)
        return;
      delivering = true;
    } finally {
      lock.unlock();
    }
    try {
      downstream.onNext(buffers);
    } finally {
      lock.lock();
      try {
        delivering = false;
        lastActivity = System.nanoTime();
      } finally {
        lock.unlock();
      }
    }
  }

  @Override
  public void onError(Throwable failure) {
    if (tryFinish())
      downstream.onError(failure);
  }

  @Override
  public void onComplete() {
    if (tryFinish())
      downstream.onComplete();
  }

  private boolean tryFinish() {
    lock.lock();
    try {
      if (finished)
        return false;
      finished = true;
      if (nextCheck != null)
        nextCheck.cancel(false);
      return true;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public CompletionStage<T> getBody() {
    return downstream.getBody();
  }
}
