package io.spike.nexus.api.spike;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.EmptyAnswer;
import io.spike.api.ErrorCode;
import io.spike.api.wire.EmptyCodecs;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpResponse;
import io.spike.store.log.LogPosition;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the JSON, binary and error responses of the main (non-Vault) HTTP API. */
final class Responses {

  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final String JSON = "application/json";
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String JSON_LINES = "application/x-ndjson";
  private static final String OCTETS = "application/octet-stream";

  private Responses() {}

  static HttpResponse json(byte[] body, @Nullable LogPosition position) {
    return json(OK, body, position);
  }

  static HttpResponse json(int status, byte[] body, @Nullable LogPosition position) {
    return new HttpResponse(status, JSON, body, position);
  }

  static HttpResponse emptySuccess(LogPosition position) {
    return json(EmptyCodecs.ANSWER.encode(EmptyAnswer.OK), position);
  }

  static HttpResponse octets(byte[] body, LogPosition position) {
    return new HttpResponse(OK, OCTETS, body, position);
  }

  static HttpResponse octets(HttpResponse.StreamedBody body, LogPosition position) {
    return new HttpResponse(OK, OCTETS, body, position);
  }

  static HttpResponse jsonLines(JsonLinesStream<?> lines, LogPosition position) {
    return new HttpResponse(OK, JSON_LINES, new HttpResponse.StreamedBody(-1, lines), position);
  }

  /** A 400 with one line of plain text, as Go's {@code http.Error} writes it; {@code message} is printable ASCII. */
  static HttpResponse plainTextBadRequest(String line, String message) {
    return new HttpResponse(BAD_REQUEST, TEXT, (line + "\n").getBytes(UTF_8), null).withError(line, message);
  }

  /** An error body with only a code. */
  private static byte[] errorBody(ErrorCode code) {
    return EmptyCodecs.ANSWER.encode(new EmptyAnswer(code));
  }

  /** Renders failures for a route with its own response format; {@code body} maps a code to the body. */
  static Function<Failure, HttpResponse> failureRenderer(Function<ErrorCode, byte[]> body) {
    // Go SPIKE sends this before routing, so it has the same format on every route.
    return failure -> failure.code() == ErrorCode.STATE_NOT_READY
        ? renderFailure(failure)
        : json(failure.code().status(), body.apply(failure.code()), null);
  }

  /** The default rendering of a failure: only its code. */
  static HttpResponse renderFailure(Failure failure) {
    return json(failure.code().status(), errorBody(failure.code()), null);
  }
}
