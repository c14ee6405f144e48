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
import org.jspecify.annotations.Nullable;

/**
 * Fails a stalled response body with {@link HttpTimeoutException}; the JDK client's timeout only covers the headers.
 * Time spent in the consumer does not count.
 */
final class ReadTimeout<T> implements BodySubscriber<T> {

  private static final ScheduledThreadPoolExecutor CLOCK = clock();

  private final BodySubscriber<T> taker;
  private final long silence;
  private @Nullable Subscription subscription;
  private @Nullable Future<?> nextLook;
  private long heard;
  private boolean taking;
  private boolean over;

  private ReadTimeout(BodySubscriber<T> taker, long silence) {
    this.taker = taker;
    this.silence = silence;
  }

  /** The thread exits when idle, so the executor never needs closing. */
  private static ScheduledThreadPoolExecutor clock() {
    ScheduledThreadPoolExecutor clock = new ScheduledThreadPoolExecutor(1,
        Thread.ofVirtual().name("answers").factory());
    clock.setRemoveOnCancelPolicy(true);
    clock.setKeepAliveTime(Duration.ofSeconds(10).toNanos(), TimeUnit.NANOSECONDS);
    clock.allowCoreThreadTimeOut(true);
    return clock;
  }

  /**
   * Adds a read timeout to {@code handler}.
   *
   * @param silence the timeout in nanoseconds
   */
  static <T> BodyHandler<T> of(BodyHandler<T> handler, long silence) {
    return info -> new ReadTimeout<>(handler.apply(info), silence);
  }

  @Override
  public void onSubscribe(Subscription given) {
    synchronized (this) {
      subscription = given;
      heard = System.nanoTime();
    }
    // Subscribe before the first check: an unsubscribed consumer would ignore the timeout.
    taker.onSubscribe(given);
    synchronized (this) {
      if (!over)
        lookAgain(left());
    }
  }

  private long left() {
    return taking ? silence : heard + silence - System.nanoTime();
  }

  private void lookAgain(long nanos) {
    nextLook = CLOCK.schedule(this::look, nanos, TimeUnit.NANOSECONDS);
  }

  private void look() {
    synchronized (this) {
      if (over)
        return;
      long left = left();
      if (left > 0) {
        lookAgain(left);
        return;
      }
      over = true;
    }
    taker.onError(new HttpTimeoutException("timed out reading the response"));
    if (subscription != null)
      subscription.cancel();
  }

  @Override
  public void onNext(List<ByteBuffer> piece) {
    synchronized (this) {
      if (over)
        return;
      taking = true;
    }
    try {
      taker.onNext(piece);
    } finally {
      synchronized (this) {
        taking = false;
        heard = System.nanoTime();
      }
    }
  }

  @Override
  public void onError(Throwable failure) {
    if (isFirstEnd())
      taker.onError(failure);
  }

  @Override
  public void onComplete() {
    if (isFirstEnd())
      taker.onComplete();
  }

  private synchronized boolean isFirstEnd() {
    if (over)
      return false;
    over = true;
    if (nextLook != null)
      nextLook.cancel(false);
    return true;
  }

  @Override
  public CompletionStage<T> getBody() {
    return taker.getBody();
  }
}
