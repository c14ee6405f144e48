package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
import io.spike.api.Issuer;
import io.spike.api.IssuerChange;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerWarning;
import io.spike.api.IssuersAnswer;
import io.spike.api.PutIssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.incident.LoginBlocks;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.Issuers;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for managing the external JWT and OIDC issuers that are trusted for login. */
public final class IssuerRoutes {

  private IssuerRoutes() {}

  public static List<SpikeRoute<?>> of(Issuers issuers, LoginBlocks blocks) {
    return List.of(
        blockRoute(AuthEndpoints.BLOCK, blocks::block),
        blockRoute(AuthEndpoints.UNBLOCK, blocks::unblock),
        withDefinitionChecks(route(AuthEndpoints.PUT_ISSUER,
            (call, request) -> put(issuers, call, request))),
        withDefinitionChecks(route(AuthEndpoints.CHECK_ISSUER,
            (call, request) -> issuers.dryRunPut(call, request.issuer(), request.cas(), request.extendedSettings())
                .map(run -> response(issuers, call, List.of(run.issuer()), run.changes())))),
        withNameChecks(route(AuthEndpoints.GET_ISSUER,
            (call, request) -> issuers.get(call, request.tenant(), request.name())
                .map(issuer -> response(issuers, call, List.of(issuer), null)))),
        withNameChecks(route(AuthEndpoints.LIST_ISSUERS, (call, request) -> issuers.list(call, request.tenant())
            .map(all -> response(issuers, call, all, null)))).validatedBy(
                request -> request.name().isEmpty() ? validationError(request.tenant()) : "a list request has no name"),
        withNameChecks(
            route(AuthEndpoints.DELETE_ISSUER, (call, request) -> new Result<>(new IssuersAnswer(List.of(), null),
                issuers.delete(call, request.tenant(), request.name())))));
  }

  private static Result<IssuersAnswer> put(Issuers issuers, Call call, PutIssuerRequest request) throws Exception {
    return issuers.put(call, request.issuer(), request.cas(), request.extendedSettings())
        .map(issuer -> response(issuers, call, List.of(issuer), null));
  }

  private static SpikeRoute<BlockLoginRequest> blockRoute(Endpoint<BlockLoginRequest, BlockLoginResponse> endpoint,
      SpikeRoute.Handler<BlockLoginRequest, BlockLoginResponse> handler) {
    return route(endpoint, handler)
        .authorizedOn(request -> IssuerNames.resource(request.tenant(), request.issuer()))
        .validatedBy(request -> IssuerNames.isValidIssuerName(request.issuer())
            ? validationError(request.tenant())
            : "invalid issuer name; see 'spike auth issuer list'");
  }

  private static SpikeRoute<PutIssuerRequest> withDefinitionChecks(SpikeRoute<PutIssuerRequest> route) {
    return route.authorizedOn(request -> IssuerNames.resource(request.issuer().tenant(), request.issuer().name()))
        .validatedBy(request -> validationError(request.issuer().tenant()));
  }

  private static SpikeRoute<IssuerRequest> withNameChecks(SpikeRoute<IssuerRequest> route) {
    return route.authorizedOn(request -> IssuerNames.resource(request.tenant(), request.name()))
        .validatedBy(request -> IssuerNames.isValidIssuerName(request.name())
            ? validationError(request.tenant())
            : "invalid issuer name: "
                + "use at most 64 characters in 1 to 3 segments separated by '/'; a segment has letters, digits, '.', '_' "
                + "and '-' and starts with a letter or digit, and the first cannot be token, cert, spiffe or tenants");
  }

  static @Nullable String validationError(String tenant) {
    return tenant.isEmpty() || TenantPath.NAME.matcher(tenant).matches()
        ? null
        : "invalid tenant name: use 1 to 63 "
            + "lowercase letters, digits and hyphens, starting with a letter or digit";
  }

  private static IssuersAnswer response(Issuers issuers, Call call, List<Issuer> found,
      @Nullable List<IssuerChange> changes) {
    List<IssuerWarning> warnings = found.stream().flatMap(issuer -> issuers.warnings(issuer).stream()).toList();
    return new IssuersAnswer(found, warnings, changes, null,
        found.stream().filter(issuer -> issuers.needsSuperuser(call, issuer)).map(Issuer::name).toList());
  }
}
