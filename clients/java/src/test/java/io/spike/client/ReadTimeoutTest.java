package io.spike.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ReadTimeoutTest {

  @Test
  void timeoutIsSignaledOnlyAfterBodySubscriberIsSubscribed() {
    // The second timeout is processed after any work that the first has already started.
    StrictSubscriber first = new StrictSubscriber(() -> assertTimesOut(new StrictSubscriber(() -> {})));
    assertTimesOut(first);
  }

  private static void assertTimesOut(StrictSubscriber subscriber) {
    BodySubscriber<byte[]> limited = ReadTimeout.of(unused -> subscriber, 0).apply(null);
    limited.onSubscribe(new Subscription() {
      @Override
      public void request(long pieces) {}

      @Override
      public void cancel() {}
    });
    assertThatThrownBy(() -> limited.getBody().toCompletableFuture().get())
        .hasCauseInstanceOf(HttpTimeoutException.class);
  }

  /** Ignores signals that arrive before its subscription, as the JDK's subscribers do. */
  private static final class StrictSubscriber implements BodySubscriber<byte[]> {

    private final Runnable before;
    private final CompletableFuture<byte[]> body = new CompletableFuture<>();
    private volatile boolean subscribed;

    StrictSubscriber(Runnable before) {
      this.before = before;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
      before.run();
      subscribed = true;
    }

    @Override
    public void onNext(List<ByteBuffer> piece) {}

    @Override
    public void onError(Throwable failure) {
      if (subscribed)
        body.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {}

    @Override
    public CompletionStage<byte[]> getBody() {
      return body;
    }
  }
}
