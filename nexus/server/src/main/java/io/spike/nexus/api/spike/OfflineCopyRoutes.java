package io.spike.nexus.api.spike;

import io.spike.api.OfflineCopyRequest;
import io.spike.api.OfflineCopyResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.nexus.call.Failure;
import io.spike.nexus.secret.OfflineCopies;
import java.time.Duration;
import java.util.List;

/** The HTTP route by which a client declares an offline copy. */
public final class OfflineCopyRoutes {

  private OfflineCopyRoutes() {}

  public static List<SpikeRoute<?>> of(OfflineCopies copies) {
    return List.of(SpikeRoute.route(SecretEndpoints.KEEP_OFFLINE, (call, request) -> {
      if (request.maxAgeMillis() < 1 || request.maxAgeMillis() > OfflineCopyRequest.MAX_AGE.toMillis()) {
        throw Failure.badRequest("the maximum age of an offline copy must be positive, and at most "
            + OfflineCopyRequest.MAX_AGE.toDays() + " days");
      }
      return copies.declare(call, ReadPositions.parse(request.secrets()), Duration.ofMillis(request.maxAgeMillis()))
          .map(time -> new OfflineCopyResponse(time.toMillis()));
    }));
  }
}
