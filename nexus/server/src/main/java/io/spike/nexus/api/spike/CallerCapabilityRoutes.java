package io.spike.nexus.api.spike;

import io.spike.api.CapabilitiesResponse;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.nexus.access.Operation;
import io.spike.nexus.secret.CallerCapabilities;
import io.spike.nexus.secret.SecretPaths;
import java.util.List;

/** The HTTP route from which a user interface learns what to offer. */
public final class CallerCapabilityRoutes {

  private CallerCapabilityRoutes() {}

  public static List<SpikeRoute<?>> of(CallerCapabilities capabilities) {
    return List.of(SpikeRoute
        .route(AuthEndpoints.CAPABILITIES, (call, request) -> capabilities.find(call, request.path())
            .map(allowed -> new CapabilitiesResponse(allowed.stream().map(Operation::auditName).toList(),
                call.principal().isAdministrator(), null)))
        .validatedBy(request -> request.path().isEmpty() ? null : SecretPaths.validationError(request.path())));
  }
}
