package io.spike.nexus.http;

import io.spike.api.AsOf;
import io.spike.api.Consistency;
import io.spike.api.Headers;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses the main API's request headers for read consistency and point-in-time reads. */
final class ReadHeaders {

  private ReadHeaders() {}

  static ReadMode parseReadMode(Operation operation, HttpRequest request) throws Failure {
    Optional<String> consistency = request.header(Headers.CONSISTENCY);
    Optional<String> asOf = request.header(Headers.AS_OF);
    if (consistency.isEmpty() && asOf.isEmpty()) {
      return ReadMode.DEFAULT;
    }
    ReadMode mode = new ReadMode(
        consistency.isEmpty()
            ? Consistency.LINEARIZABLE
            : parseHeader(Headers.CONSISTENCY, consistency.get(), Consistency::parse),
        parseAsOf(asOf));
    if (mode.asOf() != null && !operation.supportsAsOf()) {
      throw Failure.badRequest(Headers.AS_OF + " is not supported for " + operation.auditName());
    }
    return mode;
  }

  private static @Nullable AsOf parseAsOf(Optional<String> sent) throws Failure {
    return sent.isEmpty() ? null : parseHeader(Headers.AS_OF, sent.get(), AsOf::parse);
  }

  private static <T> T parseHeader(String name, String value, Function<String, T> parse) throws Failure {
    try {
      return parse.apply(value);
    } catch (IllegalArgumentException e) {
      throw Failure.badRequest(name + ": " + e.getMessage());
    }
  }
}
