package io.spike.nexus.api.spike;

import io.spike.api.Limits;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.WatchLine;
import io.spike.api.wire.WatchCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.watch.Watch;
import io.spike.nexus.watch.Watches;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ours: what changes, as it comes, in one long answer of JSON lines. */
final class WatchRoutes {

  private static final String FROM = "from";
  private static final String PATH = "path";

  private final Watches watches;

  private WatchRoutes(Watches watches) {
    this.watches = watches;
  }

  /** As sent; empty where nothing is. */
  private record VaultRequest(String path, String from) {}

  static List<SpikeRoute> of(Watches watches) {
    // As one that is streamed: it holds nothing of a body for all the time that it lasts.
    return List.of(SpikeRoute.get(Routes.WATCH, new Route<>(Operation.WATCH,
        (request, _) -> new VaultRequest(request.query(PATH).orElse(""), request.query(FROM).orElse("")),
        WatchRoutes::subject, WatchRoutes::subject, WatchRoutes::fault, new WatchRoutes(watches)::watch, null, false,
        null,
        true)));
  }

  private static String subject(VaultRequest asked) {
    return asked.path.isEmpty() ? Routes.WATCH : asked.path;
  }

  private static @Nullable String fault(VaultRequest asked) {
    if (asked.path.length() > Limits.MAX_PATH_BYTES) {
      return "path must be at most " + Limits.MAX_PATH_BYTES + " characters long";
    }
    try {
      from(asked);
      return null;
    } catch (IllegalArgumentException _) {
      return "from must be a position such as 1.42";
    }
  }

  private static Optional<Position> from(VaultRequest asked) {
    return asked.from.isEmpty() ? Optional.empty() : Optional.of(Position.parse(asked.from));
  }

  private HttpResponse watch(Call call, VaultRequest asked) throws Exception {
    Result<Watch> watch = watches.watch(call, asked.path, from(asked));
    return Responses.lines(new Lines<>(watch.value(), WatchCodecs.LINE) {
      @Override
      List<WatchLine> next() throws Exception {
        return watch.value().next();
      }
    }, watch.position());
  }
}
