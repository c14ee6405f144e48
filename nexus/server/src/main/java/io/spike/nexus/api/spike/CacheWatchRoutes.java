package io.spike.nexus.api.spike;

import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.Limits;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.watch.CacheWatch;
import io.spike.nexus.watch.Watches;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The HTTP route that keeps a client's cache current, in one long JSON Lines response. */
public final class CacheWatchRoutes {

  private record Parsed(CacheWatchRequest request, int bytes) {}

  private CacheWatchRoutes() {}

  public static List<SpikeRoute<?>> of(Watches watches) {
    return List.of(SpikeRoute.parsedRoute(SecretEndpoints.WATCH_CACHE,
        body -> new Parsed(SecretEndpoints.WATCH_CACHE.requestCodec().decode(body), body.length),
        (call, parsed) -> watch(watches, call, parsed.request)).validatedBy(CacheWatchRoutes::validationError));
  }

  private static @Nullable String validationError(Parsed parsed) {
    CacheWatchRequest request = parsed.request;
    if (parsed.bytes > CacheWatchRequest.MAX_BYTES) {
      return "the request must have at most " + CacheWatchRequest.MAX_BYTES + " bytes; watch fewer secrets";
    }
    if (request.id().isEmpty() || request.id().length() > Limits.MAX_REQUEST_ID) {
      return "id must have 1 to " + Limits.MAX_REQUEST_ID + " characters";
    }
    if (request.intervalMillis() < CacheWatchRequest.MIN_INTERVAL_MILLIS
        || request.intervalMillis() > CacheWatchRequest.MAX_INTERVAL_MILLIS) {
      return "intervalMillis must be from " + CacheWatchRequest.MIN_INTERVAL_MILLIS + " to "
          + CacheWatchRequest.MAX_INTERVAL_MILLIS;
    }
    return null;
  }

  private static HttpResponse watch(Watches watches, Call call, CacheWatchRequest request) throws Exception {
    Result<CacheWatch> watch = watches.watchCache(call, request.id(), ReadPositions.parse(request.secrets()),
        Duration.ofMillis(request.intervalMillis()));
    return Responses.jsonLines(new JsonLinesStream<>(watch.value(), SecretEndpoints.WATCH_CACHE.responseCodec()) {
      @Override
      List<CacheWatchLine> nextItems() throws Exception {
        return watch.value().next().stream().toList();
      }
    }, watch.position());
  }
}
