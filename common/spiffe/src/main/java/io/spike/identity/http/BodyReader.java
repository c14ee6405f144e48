package io.spike.identity.http;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.io.Content;

/**
 * Collects a request body up to a limit without blocking, and wipes whatever it does not return, because it may hold a
 * secret. Jetty's helper fails the request once it exceeds the limit, possibly after the handler has responded; this
 * class stops buffering and keeps reading.
 *
 * <p>Responding while a request is still being sent resets the HTTP/2 stream, and the client may see the reset first.
 * Over HTTP/1.1, a client that reads only after it has sent everything gets a broken connection. So a body that is too
 * large is read to its end, unless it is huge.
 */
final class BodyReader implements Runnable {

  /** How much beyond the limit is drained, so that the client can read the rejection. */
  static final int MAX_DISCARDED_BYTES = 256 << 20;
  private static final int INITIAL_CAPACITY = 512;

  private final Content.Source source;
  private final int limitBytes;
  private final CompletableFuture<byte[]> result = new CompletableFuture<>();
  private byte[] body = new byte[INITIAL_CAPACITY];
  private int length;
  private int discarded;

  private BodyReader(Content.Source source, int limitBytes) {
    this.source = source;
    this.limitBytes = limitBytes;
  }

  static CompletableFuture<byte[]> read(Content.Source source, int limitBytes) {
    BodyReader reader = new BodyReader(source, limitBytes);
    reader.run();
    return reader.result;
  }

  @Override
  public void run() {
    while (true) {
      Content.Chunk chunk = source.read();
      if (chunk == null) {
        source.demand(this);
        return;
      }
      if (Content.Chunk.isFailure(chunk)) {
        Arrays.fill(body, (byte) 0);
        result.completeExceptionally(chunk.getFailure());
        return;
      }
      append(chunk.getByteBuffer());
      boolean last = chunk.isLast();
      chunk.release();
      if (discarded > 0 && (last || discarded > MAX_DISCARDED_BYTES)) {
        Arrays.fill(body, (byte) 0);
        result.completeExceptionally(new BodyTooLargeException(limitBytes));
        return;
      }
      if (last) {
        if (length < body.length) {
          resize(length);
        }
        result.complete(body);
        return;
      }
    }
  }

  private void append(ByteBuffer bytes) {
    int chunkBytes = bytes.remaining();
    if (discarded > 0 || chunkBytes > limitBytes - length) {
      discarded += chunkBytes;
      return;
    }
    if (length + chunkBytes > body.length) {
      resize(Math.min(limitBytes, Math.max(length + chunkBytes, body.length * 2)));
    }
    bytes.get(body, length, chunkBytes);
    length += chunkBytes;
  }

  private void resize(int size) {
    byte[] old = body;
    body = Arrays.copyOf(old, size);
    Arrays.fill(old, (byte) 0);
  }
}
