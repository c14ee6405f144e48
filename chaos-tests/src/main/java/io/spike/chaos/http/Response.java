package io.spike.chaos.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Headers;
import io.spike.chaos.history.Outcome;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The response to one attempt, or the reason why there was none. */
public final class Response {

  private final Outcome outcome;
  private final int status;
  private final HttpHeaders headers;
  private final byte[] body;

  Response(HttpResponse<byte[]> response) {
    status = response.statusCode();
    outcome = status < 300 ? Outcome.OK : status < 500 ? Outcome.REJECTED : Outcome.UNKNOWN;
    headers = response.headers();
    body = response.body();
  }

  Response(Outcome outcome, Throwable cause) {
    this.outcome = outcome;
    status = 0;
    headers = HttpHeaders.of(Map.of(), (_, _) -> true);
    body = cause.toString().getBytes(UTF_8);
  }

  public Outcome outcome() {
    return outcome;
  }

  public boolean isOk() {
    return outcome == Outcome.OK;
  }

  /** The HTTP status, or 0 without a response. */
  public int status() {
    return status;
  }

  public byte[] body() {
    return body.clone();
  }

  public String text() {
    return new String(body, UTF_8);
  }

  public JsonNode json() {
    return JsonMapper.shared().readTree(body);
  }

  public Optional<String> header(String name) {
    return headers.firstValue(name);
  }

  /** The log position that the response reflects, such as {@code 1.42}. */
  public String position() {
    return headers.firstValue(Headers.POSITION).orElseThrow();
  }

  /** The explanation of a failure. */
  public String error() {
    return headers.firstValue(Headers.REASON).map(reason -> reason + ": ").orElse("")
        + headers.firstValue(Headers.MESSAGE).orElseGet(() -> text().strip());
  }
}
