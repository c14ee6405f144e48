package io.spike.nexus.api.spike;

import io.spike.api.Limits;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.WatchLine;
import io.spike.api.WatchRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.watch.Watch;
import io.spike.nexus.watch.Watches;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The HTTP route that streams changes of secrets in one long JSON Lines response. */
public final class WatchRoutes {

  private static final String FROM = "from";
  private static final String PATH = "path";

  private final Watches watches;

  private WatchRoutes(Watches watches) {
    this.watches = watches;
  }

  public static List<SpikeRoute<?>> of(Watches watches) {
    return List.of(SpikeRoute.queryRoute(SecretEndpoints.WATCH,
        (request, _) -> new WatchRequest(request.query(PATH).orElse(""), request.query(FROM).orElse(""),
            request.query("include").orElse(""), request.query("since").orElse("")),
        new WatchRoutes(watches)::watch).authorizedOn(WatchRoutes::auditSubject)
        .validatedBy(WatchRoutes::validationError));
  }

  private static String auditSubject(WatchRequest request) {
    return request.path().isEmpty() ? Routes.WATCH : request.path();
  }

  private static @Nullable String validationError(WatchRequest request) {
    if (request.path().length() > Limits.MAX_PATH_BYTES) {
      return "path must be at most " + Limits.MAX_PATH_BYTES + " characters long";
    }
    try {
      parseFrom(request);
    } catch (IllegalArgumentException _) {
      return "from must be a position such as 1.42";
    }
    try {
      parseInclude(request);
    } catch (IllegalArgumentException _) {
      return "include must be metadata, expiry, or both separated by a comma";
    }
    try {
      // Throws for a time that nanoseconds since 1970 cannot hold.
      boolean hasSince = parseSince(request).map(time -> Duration.between(Instant.EPOCH, time).toNanos()).isPresent();
      return hasSince && request.from().isEmpty() ? "since requires from" : null;
    } catch (DateTimeParseException | ArithmeticException _) {
      return "since must be a time such as 2026-01-02T03:04:05Z";
    }
  }

  private static Set<Watches.Include> parseInclude(WatchRequest query) {
    return Arrays.stream(query.include().split(",")).filter(word -> !word.isEmpty())
        .map(word -> Watches.Include.valueOf(word.toUpperCase(Locale.ROOT))).collect(Collectors.toSet());
  }

  private static Optional<Instant> parseSince(WatchRequest query) {
    return query.since().isEmpty() ? Optional.empty() : Optional.of(Instant.parse(query.since()));
  }

  private static Optional<Position> parseFrom(WatchRequest request) {
    return request.from().isEmpty() ? Optional.empty() : Optional.of(Position.parse(request.from()));
  }

  private HttpResponse watch(Call call, WatchRequest request) throws Exception {
    Result<Watch> watch = watches.watch(call, request.path(), parseFrom(request), parseInclude(request),
        parseSince(request));
    return Responses.jsonLines(new JsonLinesStream<>(watch.value(), Codecs.of(WatchLine.class)) {
      @Override
      List<WatchLine> nextItems() throws Exception {
        return watch.value().next();
      }
    }, watch.position());
  }
}
