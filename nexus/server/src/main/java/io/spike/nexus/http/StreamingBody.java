package io.spike.nexus.http;

import io.spike.nexus.call.BulkInputStream;
import io.spike.store.crypto.Crypto;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;

/**
 * A streamed request body, for a virtual thread. Reads block, but never past {@link #deadline} or for longer than
 * {@link #IDLE_TIMEOUT}. Not thread-safe. Needs no closing.
 */
public final class StreamingBody extends BulkInputStream {

  /** The idle timeout. */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(9);
  private static final int INITIAL_BUFFER_BYTES = 1024;

  private final Content.Source source;
  private final long length;
  private Instant deadline;
  private long remainingBytes = Long.MAX_VALUE;
  private String limitMessage = "";
  private Content.@Nullable Chunk chunk;
  private boolean readStarted;
  private boolean ended;

  /** Reads nothing yet; {@code length} is the declared length, -1 if unknown. */
  StreamingBody(Content.Source source, long length, Instant deadline) {
    this.source = source;
    this.length = length;
    this.deadline = deadline;
  }

  /** The declared length; -1 if unknown. */
  public long length() {
    return length;
  }

  /** Sets the deadline for receiving the whole body. */
  public void setDeadline(Instant end) {
    deadline = end;
  }

  /**
   * Limits the rest of the body to {@code bytes}. A read beyond that fails, and the caller gets a 400 with {@code
   * message}.
   */
  public void setLimit(long bytes, String message) {
    remainingBytes = bytes;
    limitMessage = message;
  }

  boolean hasReadStarted() {
    return readStarted;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    readStarted = true;
    if (length == 0) {
      return 0;
    }
    while (!ended) {
      Content.Chunk currentChunk = nextChunk();
      ByteBuffer bytes = currentChunk.getByteBuffer();
      int n = Math.min(length, bytes.remaining());
      bytes.get(into, offset, n);
      if (!bytes.hasRemaining()) {
        release(currentChunk);
      }
      if (n > 0) {
        remainingBytes -= n;
        if (remainingBytes < 0) {
          throw new LimitException(limitMessage);
        }
        return n;
      }
    }
    return -1;
  }

  private void release(Content.Chunk read) {
    ended = read.isLast();
    chunk = null;
    read.release();
  }

  /** Discards the rest of the body, up to {@code maxBytes} bytes. */
  void discard(long maxBytes) throws IOException {
    readStarted = true;
    for (long remainingBytes = maxBytes; !ended && remainingBytes > 0;) {
      Content.Chunk currentChunk = nextChunk();
      remainingBytes -= currentChunk.remaining();
      release(currentChunk);
    }
  }

  /** Unlike the JDK's version, leaves no copies in memory, because the data may be plaintext. */
  @Override
  public byte[] readNBytes(int maxBytes) throws IOException {
    byte[] bytes = new byte[Math.min(maxBytes, INITIAL_BUFFER_BYTES)];
    int size = 0;
    boolean succeeded = false;
    try {
      while (true) {
        int n = read(bytes, size, bytes.length - size);
        size += Math.max(n, 0);
        if (n < 0 || size == maxBytes) {
          succeeded = true;
          return size == bytes.length ? bytes : resizeAndWipe(bytes, size);
        }
        if (size == bytes.length) {
          bytes = resizeAndWipe(bytes, Math.min(maxBytes, 4 * size));
        }
      }
    } finally {
      if (!succeeded) {
        Crypto.wipe(bytes);
      }
    }
  }

  private static byte[] resizeAndWipe(byte[] bytes, int length) {
    byte[] copy = Arrays.copyOf(bytes, length);
    Crypto.wipe(bytes);
    return copy;
  }

  private Content.Chunk nextChunk() throws IOException {
    while (chunk == null) {
      chunk = source.read();
      if (chunk == null) {
        awaitContent();
      }
    }
    if (Content.Chunk.isFailure(chunk)) {
      throw new UnreadBodyException("the client disconnected", chunk.getFailure(), source);
    }
    return chunk;
  }

  private void awaitContent() throws IOException {
    CompletableFuture<@Nullable Void> contentAvailable = new CompletableFuture<>();
    source.demand(() -> contentAvailable.complete(null));
    long nanos = Math.min(Duration.between(Instant.now(), deadline).toNanos(), IDLE_TIMEOUT.toNanos());
    try {
      contentAvailable.get(Math.max(nanos, 0), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new UnreadBodyException("timed out reading the request body", e, source);
    } catch (ExecutionException e) {
      throw new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** The body exceeded its limit; the message is for the caller. */
  static final class LimitException extends IOException {

    private static final long serialVersionUID = 1L;

    private LimitException(String message) {
      super(message);
    }
  }
}
