package io.spike.api;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Requests that run concurrently. Closing it wipes their bodies.
 *
 * @param requests 1 to 256
 */
@Json
public record BatchRequest(List<Item> requests) implements AutoCloseable {

  public static final int MAX_REQUESTS = 256;

  /**
   * One request. It has the credentials of the batch.
   *
   * @param route such as {@code /v1/secrets/delete}
   * @param headers its request ID, consistency, point in time and condition on managed keys
   * @param body its JSON
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json(required = {"route", "body"})
  public record Item(String route, Map<String, String> headers, byte[] body) {}

  @Override
  public void close() {
    requests.forEach(item -> Arrays.fill(item.body, (byte) 0));
  }
}
