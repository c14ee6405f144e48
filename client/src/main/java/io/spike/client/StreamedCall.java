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

  private static final byte[] NOTHING = {};
  private static final Upload NO_BODY = new Upload(InputStream::nullInputStream, 0, true);
  private static final int OK = 200;
  /**
   * Bodies of this size or more wait for 100 Continue, so that a rejection can be read before the connection closes.
   */
  private static final long WORTH_ASKING = 64 * 1024;
  /** The read timeout. The total duration of a response is not limited. */
  static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

  private final Upload upload;
  private final OutputStream answer;
  private final Duration silence;
  private volatile Runnable connected = () -> {};
  private volatile boolean opened;
  private volatile boolean begun;
  private volatile @Nullable IOException ours;

  StreamedCall(Upload upload, OutputStream answer) {
    this(upload, answer, LONGEST_SILENCE);
  }

  private StreamedCall(Upload upload, OutputStream answer, Duration silence) {
    this.upload = upload;
    this.answer = answer;
    this.silence = silence;
  }

  /**
   * Creates a call without a request body.
   *
   * @param silence the read timeout
   */
  static StreamedCall receiving(OutputStream answer, Duration silence) {
    return new StreamedCall(NO_BODY, answer, silence);
  }

  /** Whether the request has a body, and so is a POST. */
  boolean sends() {
    return upload != NO_BODY;
  }

  /**
   * Calls {@code listener}, possibly twice, when the next attempt is connected: when its body is requested or the
   * response begins.
   */
  void onConnected(Runnable listener) {
    connected = listener;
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
    return upload.length() < 0 || upload.length() > WORTH_ASKING;
  }

  /** Streams the body of a 200 response and buffers any other. The read timeout applies to both. */
  BodyHandler<byte[]> answers(BodyHandler<byte[]> others) {
    return ReadTimeout.of(info -> {
      connected.run();
      return info.statusCode() == OK ? passing() : others.apply(info);
    }, silence.toNanos());
  }

  /** Whether a retry is possible: no output has been written and the input can be resent. */
  boolean canRepeat() {
    return ours == null && !begun && (!opened || upload.repeatable());
  }

  /** The local error from reading the input or writing the output; null if none. */
  @Nullable
  IOException failure() {
    return ours;
  }

  private InputStream open() {
    connected.run();
    opened = true;
    InputStream in;
    try {
      in = upload.source().open();
    } catch (IOException e) {
      ours = e;
      throw new UncheckedIOException(e);
    }
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        try {
          return super.read(into, offset, length);
        } catch (IOException e) {
          ours = e;
          throw e;
        }
      }
    };
  }

  private BodySubscriber<byte[]> passing() {
    return BodySubscribers.mapping(BodySubscribers.ofByteArrayConsumer(this::pass), _ -> NOTHING);
  }

  private void pass(Optional<byte[]> bytes) {
    if (bytes.isEmpty()) {
      return;
    }
    begun = true;
    try {
      answer.write(bytes.get());
    } catch (IOException e) {
      ours = e;
      throw new UncheckedIOException(e);
    }
  }
}
