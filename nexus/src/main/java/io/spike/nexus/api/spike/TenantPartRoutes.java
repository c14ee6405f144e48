package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.Routes;
import io.spike.api.TenantLimit;
import io.spike.api.TenantPartRequest;
import io.spike.api.TenantPartsAnswer;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.tenant.PartLimits;
import io.spike.store.StoredScopes;
import io.spike.store.scope.ScopeEvent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Native routes for scope limits. */
public final class TenantPartRoutes {

  private static final List<TenantLimit> LIMITS = Arrays.stream(TenantLimit.values())
      .filter(limit -> ScopeEvent.LIMITS.contains(TenantRoutes.setting(limit))).toList();

  private TenantPartRoutes() {}

  public static List<SpikeRoute<?>> of(PartLimits parts) {
    return List.of(
        route(TenantEndpoints.UPDATE_SCOPE,
            (call, request) -> parts
                .change(call, request.name(), request.part(), TenantRoutes.settings(request.limits()))
                .map(part -> answer(List.of(part))))
            .on(Routes.TENANTS).about(TenantPartRoutes::place).checked(TenantPartRoutes::fault),
        route(TenantEndpoints.LIST_SCOPES,
            (call, request) -> parts.all(call, request.name()).map(TenantPartRoutes::answer)).on(Routes.TENANTS)
            .about(TenantPartRequest::name));
  }

  private static String place(TenantPartRequest asked) {
    return "tenants/" + asked.name() + "/" + asked.part();
  }

  private static @Nullable String fault(TenantPartRequest asked) {
    if (asked.part().isEmpty() || ("/" + asked.part() + "/").contains("//")) {
      return "part must be a folder inside the tenant, such as team-a or team-a/db, without a leading or "
          + "trailing slash";
    }
    String path = SecretPaths.fault(place(asked) + "/-");
    if (path != null) {
      return "part is not a valid secret path prefix: " + path;
    }
    if (asked.limits().isEmpty()) {
      return "limits must contain at least one limit";
    }
    String limits = TenantRoutes.fault(asked.limits());
    return limits != null || LIMITS.stream().map(TenantLimit::wire).toList().containsAll(asked.limits().keySet())
        ? limits
        : "a scope supports only these limits: "
            + LIMITS.stream().map(TenantLimit::wire).collect(Collectors.joining(", "));
  }

  private static TenantPartsAnswer answer(List<StoredScopes.Scope> parts) {
    return new TenantPartsAnswer(parts.stream().map(part -> new TenantPartsAnswer.Part(part.folder(),
        TenantRoutes.limits(part.limits()), TenantRoutes.use(part.usage(), LIMITS))).toList(), null);
  }
}
