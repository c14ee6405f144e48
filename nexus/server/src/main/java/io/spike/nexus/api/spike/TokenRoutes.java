package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.RevokeTokensRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.inspect.access.SubjectLookup;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.token.TokenRevocations;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The HTTP route for revoking all tokens of an identity. */
public final class TokenRoutes {

  private TokenRoutes() {}

  public static List<SpikeRoute<?>> of(TokenRevocations revocations, SubjectLookup subjects) {
    return List.of(route(AuthEndpoints.REVOKE_TOKENS,
        (call, request) -> request.spiffeId().isEmpty()
            ? revocations.revoke(call, requireLogin(call, request, subjects), request.refuseEarlierJwts())
            : revocations.revoke(call, SpiffeId.parse(request.spiffeId())))
        .authorizedOn(request -> parseId(request).map(revocations::resource)
            .orElseGet(() -> IssuerNames.resource(request.tenant(), request.issuer())))
        .validatedBy(TokenRoutes::validationError));
  }

  private static IssuerScopedName requireLogin(Call call, RevokeTokensRequest request, SubjectLookup subjects)
      throws Exception {
    IssuerScopedName login = new IssuerScopedName(request.tenant(), request.issuer(), request.subject());
    subjects.requireLogin(call, login);
    return login;
  }

  private static Optional<SpiffeId> parseId(RevokeTokensRequest request) {
    try {
      return Optional.of(SpiffeId.parse(request.spiffeId()));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static @Nullable String validationError(RevokeTokensRequest request) {
    boolean hasLogin = !(request.tenant() + request.issuer() + request.subject()).isEmpty();
    if (hasLogin != request.spiffeId().isEmpty()) {
      return "set either spiffeId, or issuer and subject";
    }
    if (!hasLogin && request.refuseEarlierJwts()) {
      return "earlier JWTs can be refused only for a login; name it as ISSUER:SUBJECT";
    }
    if (!hasLogin) {
      return parseId(request).isPresent() ? null : "spiffeId is not a valid SPIFFE ID";
    }
    if (!IssuerNames.isValidIssuerName(request.issuer())) {
      return "invalid issuer name; see 'spike auth issuer list'";
    }
    return IssuerNames.isValidClaimedName(request.subject())
        ? IssuerRoutes.validationError(request.tenant())
        : "the subject must be " + IssuerNames.CLAIMED_NAME_RULE;
  }
}
