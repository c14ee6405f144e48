package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.ErrorCode;
import io.spike.api.Limits;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.TenantGrantRequest;
import io.spike.api.TenantGrantsAnswer;
import io.spike.api.wire.TenantGrantCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.store.log.LogPosition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Our routes of how superusers get into tenants that are closed to them. */
final class TenantGrantRoutes {

  private TenantGrantRoutes() {}

  static List<SpikeRoute> of(OperatorGrants grants) {
    return List.of(
        post(Routes.TENANT_GRANTS,
            json(Operation.TENANT_BREAK_GLASS, TenantGrantCodecs.REQUEST::decode, _ -> Routes.TENANTS,
                (call, asked) -> answer(
                    grants.give(call, asked.name(), asked.reason().strip(), Duration.ofSeconds(asked.seconds()))),
                TenantGrantRoutes::failed).checked(TenantGrantRoutes::fault).about(TenantGrantRequest::name)),
        post(Routes.TENANT_GRANTS, Routes.ACTION_LIST,
            json(Operation.TENANT_GRANTS, TenantGrantCodecs.REQUEST::decode, _ -> Routes.TENANTS,
                (call, asked) -> answer(grants.all(call, asked.name())), TenantGrantRoutes::failed)
                .about(TenantGrantRequest::name)));
  }

  private static @Nullable String fault(TenantGrantRequest asked) {
    if (asked.reason().isBlank() || asked.reason().getBytes(StandardCharsets.UTF_8).length > Limits.MAX_PATH_BYTES) {
      return "reason must be said, in at most " + Limits.MAX_PATH_BYTES + " bytes";
    }
    return asked.seconds() < 0 || asked.seconds() > OperatorGrants.LONGEST.toSeconds()
        ? "seconds must be 0 to " + OperatorGrants.LONGEST.toSeconds() + ", not " + asked.seconds()
        : null;
  }

  private static byte[] failed(ErrorCode code) {
    return TenantGrantCodecs.ANSWER.encode(new TenantGrantsAnswer(List.of(), code));
  }

  private static HttpResponse answer(Result<List<OperatorGrants.Grant>> grants) {
    return Responses.json(TenantGrantCodecs.ANSWER.encode(new TenantGrantsAnswer(grants.value().stream()
        .map(grant -> new TenantGrantsAnswer.Grant(position(grant.position()), grant.time(), grant.until(),
            grant.actor(),
            grant.reason()))
        .toList(), null)), grants.position());
  }

  private static Position position(LogPosition position) {
    return new Position(position.clusterEpoch(), position.sequence());
  }
}
