package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.ErrorCode;
import io.spike.api.Routes;
import io.spike.api.TenantLimit;
import io.spike.api.TenantPartRequest;
import io.spike.api.TenantPartsAnswer;
import io.spike.api.wire.TenantPartCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.tenant.PartLimits;
import io.spike.store.StoredScopes;
import io.spike.store.log.LogPosition;
import io.spike.store.scope.ScopeEvent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Our routes of limits that parts of tenants have. */
final class TenantPartRoutes {

  private static final List<TenantLimit> LIMITS = Arrays.stream(TenantLimit.values())
      .filter(limit -> ScopeEvent.LIMITS.contains(TenantRoutes.setting(limit))).toList();

  private TenantPartRoutes() {}

  static List<SpikeRoute> of(PartLimits parts) {
    return List.of(
        post(Routes.TENANT_PARTS, Routes.ACTION_UPDATE,
            json(Operation.TENANT_PART_UPDATE, TenantPartCodecs.REQUEST::decode, _ -> Routes.TENANTS, (call, asked) -> {
              Result<StoredScopes.Scope> part = parts.change(call, asked.name(), asked.part(),
                  TenantRoutes.settings(asked.limits()));
              return answer(List.of(part.value()), part.position());
            }, TenantPartRoutes::failed).checked(TenantPartRoutes::fault).about(TenantPartRoutes::place)),
        post(Routes.TENANT_PARTS, Routes.ACTION_LIST,
            json(Operation.TENANT_PART_LIST, TenantPartCodecs.REQUEST::decode, _ -> Routes.TENANTS, (call, asked) -> {
              Result<List<StoredScopes.Scope>> all = parts.all(call, asked.name());
              return answer(all.value(), all.position());
            }, TenantPartRoutes::failed).about(TenantPartRequest::name)));
  }

  private static String place(TenantPartRequest asked) {
    return "tenants/" + asked.name() + "/" + asked.part();
  }

  private static @Nullable String fault(TenantPartRequest asked) {
    if (asked.part().isEmpty() || ("/" + asked.part() + "/").contains("//")) {
      return "part must be a folder inside the tenant, such as team-a or team-a/db, with no slash around it";
    }
    String path = SecretPaths.fault(place(asked) + "/-");
    if (path != null) {
      return "no secret can be in that part: " + path;
    }
    if (asked.limits().isEmpty()) {
      return "limits must name one at least";
    }
    String limits = TenantRoutes.fault(asked.limits());
    return limits != null || LIMITS.stream().map(TenantLimit::wire).toList().containsAll(asked.limits().keySet())
        ? limits
        : "a part of a tenant has limits of " + LIMITS.stream().map(TenantLimit::wire).collect(Collectors.joining(", "))
            + " alone";
  }

  private static byte[] failed(ErrorCode code) {
    return TenantPartCodecs.ANSWER.encode(new TenantPartsAnswer(List.of(), code));
  }

  private static HttpResponse answer(List<StoredScopes.Scope> parts, LogPosition position) {
    return Responses.json(TenantPartCodecs.ANSWER.encode(new TenantPartsAnswer(parts.stream()
        .map(part -> new TenantPartsAnswer.Part(part.folder(), TenantRoutes.limits(part.limits()),
            TenantRoutes.use(part.use(), LIMITS)))
        .toList(), null)), position);
  }
}
