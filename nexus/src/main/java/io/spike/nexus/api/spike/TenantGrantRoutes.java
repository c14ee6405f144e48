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

/** Native routes for break-glass access to closed tenants. */
public final class TenantGrantRoutes {

  private TenantGrantRoutes() {}

  public static List<SpikeRoute<?>> of(OperatorGrants grants) {
    return List.of(
        route(TenantEndpoints.BREAK_GLASS,
            (call, request) -> answer(
                grants.give(call, request.name(), request.reason().strip(), Duration.ofSeconds(request.seconds()))))
            .on(Routes.TENANTS).about(TenantGrantRequest::name).checked(TenantGrantRoutes::fault),
        route(TenantEndpoints.LIST_GRANTS, (call, request) -> answer(grants.all(call, request.name())))
            .on(Routes.TENANTS).about(TenantGrantRequest::name));
  }

  private static @Nullable String fault(TenantGrantRequest asked) {
    if (asked.reason().isBlank() || asked.reason().getBytes(StandardCharsets.UTF_8).length > Limits.MAX_PATH_BYTES) {
      return "reason is required and must be at most " + Limits.MAX_PATH_BYTES + " bytes";
    }
    return asked.seconds() < 0 || asked.seconds() > OperatorGrants.LONGEST.toSeconds()
        ? "seconds must be 0 to " + OperatorGrants.LONGEST.toSeconds() + ", not " + asked.seconds()
        : null;
  }

  private static Result<TenantGrantsAnswer> answer(Result<List<OperatorGrants.Grant>> grants) {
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
