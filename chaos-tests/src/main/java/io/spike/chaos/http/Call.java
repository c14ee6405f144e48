package io.spike.chaos.http;

import io.spike.api.Headers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** An HTTP request that can be sent to any node. */
public record Call(String method, String path, String body, Map<String, String> headers, Duration timeout) {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  public static Call get(String path) {
    return new Call("GET", path, "", Map.of(), TIMEOUT);
  }

  public static Call post(String path, Map<String, ?> body) {
    return of("POST", path, body);
  }

  public static Call of(String method, String path, Map<String, ?> body) {
    return new Call(method, path, JsonMapper.shared().writeValueAsString(body),
        Map.of("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json"), TIMEOUT);
  }

  public Call withHeader(String name, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(name, value);
    return new Call(method, path, body, Map.copyOf(more), timeout);
  }

  public Call withRequestId(String id) {
    return withHeader(Headers.REQUEST_ID, id);
  }

  public Call withTimeout(Duration timeout) {
    return new Call(method, path, body, headers, timeout);
  }

  /** Omits the body and the headers, which can hold shards and tokens. */
  @Override
  public String toString() {
    return method + " " + path;
  }
}
