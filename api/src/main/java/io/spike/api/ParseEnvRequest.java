package io.spike.api;

import java.util.Arrays;

/**
 * A {@code .env} file. Closing the request wipes its content.
 *
 * @param name the file's name, of at most 255 characters
 * @param content the file's bytes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record ParseEnvRequest(String name, byte[] content) implements AutoCloseable {

  @Override
  public void close() {
    Arrays.fill(content, (byte) 0);
  }
}
