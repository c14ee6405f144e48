package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.Limits;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.TenantGrantRequest;
import io.spike.api.TenantGrantsAnswer;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.nexus.call.Result;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.store.log.LogPosition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for break-glass access: temporary superuser access to a tenant that has locked operators out. */
public final class TenantGrantRoutes {

  private TenantGrantRoutes() {}

  public static List<SpikeRoute<?>> of(OperatorGrants grants) {
    return List.of(
        route(TenantEndpoints.BREAK_GLASS,
            (call, request) -> response(
                grants.grantAccess(call, request.name(), request.reason().strip(),
                    Duration.ofSeconds(request.seconds()))))
            .authorizedOn(Routes.TENANTS).auditedAs(TenantGrantRequest::name)
            .validatedBy(TenantGrantRoutes::validationError),
        route(TenantEndpoints.LIST_GRANTS, (call, request) -> response(grants.list(call, request.name())))
            .authorizedOn(Routes.TENANTS).auditedAs(TenantGrantRequest::name));
  }

  private static @Nullable String validationError(TenantGrantRequest request) {
    if (request.reason().isBlank()
        || request.reason().getBytes(StandardCharsets.UTF_8).length > Limits.MAX_PATH_BYTES) {
      return "reason is required and must be at most " + Limits.MAX_PATH_BYTES + " bytes";
    }
    return request.seconds() < 0 || request.seconds() > OperatorGrants.MAX_DURATION.toSeconds()
        ? "seconds must be 0 to " + OperatorGrants.MAX_DURATION.toSeconds() + ", not " + request.seconds()
        : null;
  }

  private static Result<TenantGrantsAnswer> response(Result<List<OperatorGrants.Grant>> grants) {
    return new Result<>(new TenantGrantsAnswer(grants.value().stream()
        .map(grant -> new TenantGrantsAnswer.Grant(position(grant.position()), grant.time(), grant.until(),
            grant.actor(),
            grant.reason()))
        .toList(), null), grants.position());
  }

  private static Position position(LogPosition position) {
    return new Position(position.clusterEpoch(), position.sequence());
  }
}
