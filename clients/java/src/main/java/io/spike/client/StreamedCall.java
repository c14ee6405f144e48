package io.spike.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call that streams its request and response bodies. Used for one call, whose attempts are sequential. */
final class StreamedCall {

  private static final byte[] EMPTY = {};
  private static final Upload NO_BODY = new Upload(InputStream::nullInputStream, 0, true);
  private static final int OK = 200;
  /**
   * Bodies of this size or more wait for 100 Continue, so that a rejection can be read before the connection closes.
   */
  private static final long EXPECT_CONTINUE_BYTES = 64 * 1024;
  /** The read timeout. The total duration of a response is not limited. */
  static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

  private final Upload upload;
  private final OutputStream output;
  private final Duration readTimeout;
  private volatile Runnable attemptListener = () -> {};
  private volatile Runnable connectListener = () -> {};
  private volatile boolean inputOpened;
  private volatile boolean outputStarted;
  private volatile @Nullable IOException localFailure;

  StreamedCall(Upload upload, OutputStream output) {
    this(upload, output, READ_TIMEOUT);
  }

  private StreamedCall(Upload upload, OutputStream output, Duration readTimeout) {
    this.upload = upload;
    this.output = output;
    this.readTimeout = readTimeout;
  }

  /**
   * Creates a call that streams only its response.
   *
   * @param readTimeout the read timeout
   */
  static StreamedCall receiving(OutputStream output, Duration readTimeout) {
    return new StreamedCall(NO_BODY, output, readTimeout);
  }

  /** Whether the request has a streamed body. */
  boolean hasBody() {
    return upload != NO_BODY;
  }

  /**
   * Calls {@code listener}, possibly twice, when the next attempt is connected: when its body is requested or the
   * response begins.
   */
  void onConnected(Runnable listener) {
    connectListener = listener;
  }

  /** Calls {@code listener} before each attempt sends anything. */
  void beforeAttempt(Runnable listener) {
    attemptListener = listener;
  }

  /** The body of the next attempt. */
  BodyPublisher body() {
    if (upload.length() == 0) {
      return BodyPublishers.noBody();
    }
    BodyPublisher publisher = BodyPublishers.ofInputStream(this::open);
    return upload.length() < 0 ? publisher : BodyPublishers.fromPublisher(publisher, upload.length());
  }

  /** Whether the body is large enough to wait for 100 Continue. */
  boolean isLarge() {
    return upload.length() < 0 || upload.length() > EXPECT_CONTINUE_BYTES;
  }

  /** The handler of the next attempt, which streams the body of a 200 response and buffers any other. The read timeout applies to both. */
  BodyHandler<byte[]> responseHandler(BodyHandler<byte[]> errorHandler) {
    attemptListener.run();
    return ReadTimeout.of(info -> {
      connectListener.run();
      return info.statusCode() == OK ? streamingSubscriber() : errorHandler.apply(info);
    }, readTimeout.toNanos());
  }

  /** Whether a retry is possible: no output has been written and the input can be resent. */
  boolean canRetry() {
    return localFailure == null && !outputStarted && (!inputOpened || upload.repeatable());
  }

  /** The local error from reading the input or writing the output; null if none. */
  @Nullable
  IOException failure() {
    return localFailure;
  }

  private InputStream open() {
    connectListener.run();
    inputOpened = true;
    InputStream in;
    try {
      in = upload.source().open();
    } catch (IOException e) {
      localFailure = e;
      throw new UncheckedIOException(e);
    }
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        try {
          return super.read(into, offset, length);
        } catch (IOException e) {
          localFailure = e;
          throw e;
        }
      }
    };
  }

  private BodySubscriber<byte[]> streamingSubscriber() {
    return BodySubscribers.mapping(BodySubscribers.ofByteArrayConsumer(this::writeChunk), unused -> EMPTY);
  }

  private void writeChunk(Optional<byte[]> bytes) {
    if (bytes.isEmpty()) {
      return;
    }
    outputStarted = true;
    try {
      output.write(bytes.get());
    } catch (IOException e) {
      localFailure = e;
      throw new UncheckedIOException(e);
    }
  }
}
