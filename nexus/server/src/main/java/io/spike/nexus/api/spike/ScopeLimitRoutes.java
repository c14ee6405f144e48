package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.Routes;
import io.spike.api.TenantPartRequest;
import io.spike.api.TenantPartsAnswer;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.secret.TenantLimit;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.tenant.ScopeLimits;
import io.spike.store.StoredScopes;
import io.spike.store.scope.ScopeEvent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** HTTP routes for the quotas of scopes, which are folders within a tenant. Requests call the folder {@code part}. */
public final class ScopeLimitRoutes {

  private static final List<TenantLimit> SUPPORTED_LIMITS = Arrays.stream(TenantLimit.values())
      .filter(limit -> ScopeEvent.LIMITS.contains(TenantRoutes.setting(limit))).toList();

  private ScopeLimitRoutes() {}

  public static List<SpikeRoute<?>> of(ScopeLimits scopeLimits) {
    return List.of(
        route(TenantEndpoints.UPDATE_SCOPE,
            (call, request) -> scopeLimits
                .change(call, request.name(), request.part(), TenantRoutes.settings(request.limits()))
                .map(scope -> response(List.of(scope))))
            .authorizedOn(Routes.TENANTS).auditedAs(ScopeLimitRoutes::scopePath)
            .validatedBy(ScopeLimitRoutes::validationError),
        route(TenantEndpoints.LIST_SCOPES,
            (call, request) -> scopeLimits.list(call, request.name()).map(ScopeLimitRoutes::response))
            .authorizedOn(Routes.TENANTS)
            .auditedAs(TenantPartRequest::name));
  }

  private static String scopePath(TenantPartRequest request) {
    return "tenants/" + request.name() + "/" + request.part();
  }

  private static @Nullable String validationError(TenantPartRequest request) {
    if (request.part().isEmpty() || ("/" + request.part() + "/").contains("//")) {
      return "part must be a folder inside the tenant, such as team-a or team-a/db, without a leading or "
          + "trailing slash";
    }
    String path = SecretPaths.validationError(scopePath(request) + "/-");
    if (path != null) {
      return "part is not a valid secret path prefix: " + path;
    }
    if (request.limits().isEmpty()) {
      return "limits must contain at least one limit";
    }
    String limits = TenantRoutes.validationError(request.limits());
    return limits != null
        || SUPPORTED_LIMITS.stream().map(TenantLimit::wire).toList().containsAll(request.limits().keySet())
            ? limits
            : "a scope supports only these limits: "
                + SUPPORTED_LIMITS.stream().map(TenantLimit::wire).collect(Collectors.joining(", "));
  }

  private static TenantPartsAnswer response(List<StoredScopes.Scope> scopes) {
    return new TenantPartsAnswer(scopes.stream().map(scope -> new TenantPartsAnswer.Part(scope.folder(),
        TenantRoutes.limits(scope.limits()), TenantRoutes.usageByLimit(scope.usage(), SUPPORTED_LIMITS))).toList(),
        null);
  }
}
