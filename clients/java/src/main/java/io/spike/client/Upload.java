package io.spike.client;

import java.io.IOException;
import java.io.InputStream;

/**
 * A streamed request body that is never held in memory in full.
 *
 * @param source opens the stream, which is closed after sending
 * @param length the length in bytes; -1 if unknown
 * @param repeatable whether {@code source} can be reopened, which allows a retry on another node
 */
public record Upload(Source source, long length, boolean repeatable) {

  /** Supplies the body. */
  @FunctionalInterface
  public interface Source {
    /** Opens a stream positioned at the first byte. */
    InputStream open() throws IOException;
  }
}
