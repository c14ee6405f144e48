package io.spike.client;

import java.io.IOException;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;
import org.jspecify.annotations.Nullable;

/** Buffers a response body, and fails if it exceeds a limit. Java 21 lacks {@code BodyHandlers.limiting}. */
final class BoundedBody implements BodySubscriber<byte[]> {

  private final BodySubscriber<byte[]> buffer = BodySubscribers.ofByteArray();
  private final long maxBytes;
  private @Nullable Subscription subscription;
  private long receivedBytes;

  BoundedBody(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  static BodyHandler<byte[]> handler(long maxBytes) {
    return info -> new BoundedBody(maxBytes);
  }

  @Override
  public void onSubscribe(Subscription upstream) {
    subscription = upstream;
    buffer.onSubscribe(upstream);
  }

  @Override
  public void onNext(List<ByteBuffer> chunks) {
    if (receivedBytes > maxBytes)
      return;
    for (ByteBuffer chunk : chunks) {
      receivedBytes += chunk.remaining();
    }
    if (receivedBytes <= maxBytes) {
      buffer.onNext(chunks);
      return;
    }
    buffer.onError(new IOException("the response is larger than " + maxBytes + " bytes"));
    Objects.requireNonNull(subscription).cancel();
  }

  @Override
  public void onError(Throwable failure) {
    if (receivedBytes <= maxBytes)
      buffer.onError(failure);
  }

  @Override
  public void onComplete() {
    if (receivedBytes <= maxBytes)
      buffer.onComplete();
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return buffer.getBody();
  }
}
