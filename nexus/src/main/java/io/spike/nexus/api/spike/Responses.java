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

/** The forms that SPIKE's answers have. */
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

  /** Success, and nothing to tell. */
  static HttpResponse done(LogPosition position) {
    return json(EmptyCodecs.ANSWER.encode(EmptyAnswer.OK), position);
  }

  static HttpResponse octets(byte[] body, LogPosition position) {
    return new HttpResponse(OK, OCTETS, body, position);
  }

  static HttpResponse octets(HttpResponse.Streamed body, LogPosition position) {
    return new HttpResponse(OK, OCTETS, body, position);
  }

  /** JSON objects, a line each, for as long as there are any. */
  static HttpResponse lines(Lines<?> lines, LogPosition position) {
    return new HttpResponse(OK, JSON_LINES, new HttpResponse.Streamed(-1, lines), position);
  }

  /**
   * 400 in one line of plain text, as Go's {@code http.Error} writes it.
   *
   * @param sentence for people, printable ASCII
   */
  static HttpResponse refusal(String line, String sentence) {
    return new HttpResponse(BAD_REQUEST, TEXT, (line + "\n").getBytes(UTF_8), null).because(line, sentence);
  }

  /** The body of a failure that has a code alone. */
  private static byte[] empty(ErrorCode code) {
    return EmptyCodecs.ANSWER.encode(new EmptyAnswer(code));
  }

  /** Failures of a route whose answers have a form of their own, by the body that goes with a code. */
  static Function<Failure, HttpResponse> failing(Function<ErrorCode, byte[]> body) {
    // SPIKE answers this before it looks for a route, so that it has one form from all of them.
    return failure -> failure.code() == ErrorCode.STATE_NOT_READY
        ? failed(failure)
        : json(failure.code().status(), body.apply(failure.code()), null);
  }

  /** A failure as it is told where no route has a say: its code alone. */
  static HttpResponse failed(Failure failure) {
    return json(failure.code().status(), empty(failure.code()), null);
  }
}
