package io.spike.api;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The responses to a batch. Closing it wipes their bodies.
 *
 * @param responses in the order of the requests
 * @param err null on success, even if all requests have failed
 */
@Json
public record BatchResponse(List<Item> responses, @Nullable ErrorCode err) implements AutoCloseable {

  /**
   * One response, as the request alone would have got it.
   *
   * @param status the HTTP status
   * @param headers on success, only the log position
   * @param body its JSON
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json
  public record Item(long status, Map<String, String> headers, byte[] body) {}

  @Override
  public void close() {
    responses.forEach(item -> Arrays.fill(item.body, (byte) 0));
  }
}
