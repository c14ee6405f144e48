package io.spike.api.wire;

import io.spike.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes one message type. Stateless and thread-safe. "Go" below is the JSON of Go SPIKE, the original
 * implementation.
 */
public interface Codec<T> {

  /** Reads a whole body; throws where Go's decoder would. */
  T decode(byte[] json) throws BadMessageException;

  /** The exact bytes Go would send, without a trailing newline. */
  byte[] encode(T message);

  /** Returns the message's {@code err} field; null if it is not set or the message has no such field. */
  default @Nullable ErrorCode errorOf(T message) {
    return null;
  }
}
