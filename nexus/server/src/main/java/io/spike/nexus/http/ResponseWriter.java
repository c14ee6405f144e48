package io.spike.nexus.http;

import io.spike.api.Headers;
import io.spike.store.crypto.Crypto;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Sends a response with headers that prevent caching, and wipes it afterwards. */
final class ResponseWriter {

  private static final int CHUNK_BYTES = 32 * 1024;
  /**
   * The total time that a response may wait for the client to read {@link #MIN_PROGRESS_BYTES} more bytes; it holds resources that
   * others need.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final int MIN_PROGRESS_BYTES = 16 << 20;

  /** Sent with every response, so encoded once. */
  private static final HttpField CACHE_CONTROL_NO_STORE = new PreEncodedHttpField(HttpHeader.CACHE_CONTROL,
      "no-store, no-cache, must-revalidate, private");
  private static final HttpField PRAGMA_NO_CACHE = new PreEncodedHttpField(HttpHeader.PRAGMA, "no-cache");
  private static final HttpField EXPIRES_NOW = new PreEncodedHttpField(HttpHeader.EXPIRES, "0");

  private final Response response;
  private final HttpResponse result;

  ResponseWriter(Response response, HttpResponse result) {
    this.response = response;
    this.result = result;
  }

  /** Adds a header; anything but printable ASCII in the value becomes a question mark. */
  void addHeader(String name, String value) {
    response.getHeaders().put(name, Headers.printable(value));
  }

  void write(Callback callback) {
    response.setStatus(result.status());
    if (!result.contentType().isEmpty()) {
      addHeader(HttpHeader.CONTENT_TYPE.asString(), result.contentType());
    }
    if (result.contentType().startsWith("text/")) {
      addHeader("X-Content-Type-Options", "nosniff");
    }
    response.getHeaders().put(CACHE_CONTROL_NO_STORE).put(PRAGMA_NO_CACHE).put(EXPIRES_NOW);
    HttpResponse.StreamedBody streamed = result.streamed();
    if (streamed != null && streamed.length() < 0) {
      // Streaming can block for minutes, and there are few request threads.
      Thread.ofVirtual().name("streamed response").start(() -> stream(streamed, callback));
      return;
    }
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, result.length());
    if (streamed == null) {
      response.write(true, ByteBuffer.wrap(result.body()), Callback.from(callback, () -> Crypto.wipe(result.body())));
    } else {
      stream(streamed, callback);
    }
  }

  /** Blocks. On failure, the client sees a truncated body. */
  private void stream(HttpResponse.StreamedBody streamed, Callback callback) {
    try (InputStream in = streamed.bytes(); OutputStream out = Content.Sink.asOutputStream(response)) {
      copy(in, out, InstantSource.system());
    } catch (Throwable e) {
      callback.failed(e);
      return;
    }
    callback.succeeded();
  }

  /** Sends all of {@code in}, of any length; fails if the client stops reading. */
  static void copy(InputStream in, OutputStream out, InstantSource clock) throws IOException {
    byte[] chunk = new byte[CHUNK_BYTES];
    Duration waited = Duration.ZERO;
    int bytesSinceReset = 0;
    try {
      for (int n; (n = in.read(chunk)) >= 0;) {
        Instant from = clock.instant();
        out.write(chunk, 0, n);
        waited = waited.plus(Duration.between(from, clock.instant()));
        bytesSinceReset += n;
        if (bytesSinceReset >= MIN_PROGRESS_BYTES) {
          waited = Duration.ZERO;
          bytesSinceReset = 0;
        } else if (waited.compareTo(TIMEOUT) > 0) {
          throw new IOException("the client is reading the response too slowly");
        }
      }
    } finally {
      Crypto.wipe(chunk);
    }
  }
}
