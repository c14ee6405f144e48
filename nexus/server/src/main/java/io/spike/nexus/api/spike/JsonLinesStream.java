package io.spike.nexus.api.spike;

import io.spike.api.wire.Codec;
import io.spike.nexus.call.BulkInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;

/** A JSON Lines body that is generated as it is sent. Not thread-safe. */
abstract class JsonLinesStream<T> extends BulkInputStream {

  private final AutoCloseable source;
  private final Codec<T> codec;
  private byte[] buffer = {};
  private int bufferOffset;

  /** @param source closed with this */
  JsonLinesStream(AutoCloseable source, Codec<T> codec) {
    this.source = source;
    this.codec = codec;
  }

  /** Waits for the next items; returns none at the end. */
  abstract List<T> nextItems() throws Exception;

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (bufferOffset == buffer.length && !refill()) {
      return -1;
    }
    int count = Math.min(length, buffer.length - bufferOffset);
    System.arraycopy(buffer, bufferOffset, into, offset, count);
    bufferOffset += count;
    return count;
  }

  private boolean refill() throws IOException {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    try {
      for (T each : nextItems()) {
        lines.writeBytes(codec.encode(each));
        lines.write('\n');
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the response stream was aborted");
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException("the response stream was aborted", e);
    }
    buffer = lines.toByteArray();
    bufferOffset = 0;
    return buffer.length > 0;
  }

  @Override
  public void close() throws IOException {
    try {
      source.close();
    } catch (IOException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException("cannot close the source of the response stream", e);
    }
  }
}
