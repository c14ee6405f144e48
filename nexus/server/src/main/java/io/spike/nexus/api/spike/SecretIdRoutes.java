package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.EmptyAnswer;
import io.spike.api.SecretIdsRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.SecretIds;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** HTTP routes for the secret IDs of AppRole logins. */
public final class SecretIdRoutes {

  private SecretIdRoutes() {}

  public static List<SpikeRoute<?>> of(SecretIds secretIds) {
    return List.of(
        withNameChecks(route(AuthEndpoints.CREATE_SECRET_ID, secretIds::create),
            request -> new SecretIdsRequest(request.tenant(), request.issuer(), request.role(), "")),
        withNameChecks(route(AuthEndpoints.LIST_SECRET_IDS, (call, request) -> secretIds.list(call, request, "")),
            request -> request),
        withNameChecks(route(AuthEndpoints.REVOKE_SECRET_ID, (call, request) -> {
          Result<Boolean> revoked = secretIds.revoke(call, request, "");
          if (!revoked.value()) {
            throw Failure
                .notFound("the role has no valid secret ID with this accessor; see 'spike auth secret-id list'");
          }
          return new Result<>(EmptyAnswer.OK, revoked.position());
        }), request -> request));
  }

  private static <Q> SpikeRoute<Q> withNameChecks(SpikeRoute<Q> route, Function<Q, SecretIdsRequest> roleOf) {
    return route
        .authorizedOn(roleOf.andThen(role -> IssuerNames.secretIdsResource(role.tenant(), role.issuer(), role.role())))
        .validatedBy(request -> validationError(roleOf.apply(request)));
  }

  private static @Nullable String validationError(SecretIdsRequest role) {
    return IssuerNames.isValidIssuerName(role.issuer()) && IssuerNames.isValidRoleName(role.role())
        ? IssuerRoutes.validationError(role.tenant())
        : "invalid issuer or role name; see 'spike auth issuer list'";
  }
}
