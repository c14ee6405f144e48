package io.spike.nexus.api.vault;

import io.spike.nexus.access.Operation;
import io.spike.nexus.auth.Logins;
import io.spike.nexus.auth.LoopbackLogins;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.token.Token;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code auth/NAME/oidc/auth_url} and {@code auth/NAME/oidc/callback}, which {@code vault login -method=oidc} calls. */
final class OidcLoginRoutes {

  private static final Pattern PATH = Pattern.compile("auth/(.+)/oidc/(auth_url|callback)");
  private static final String CLIENT_NONCE = "client_nonce";

  private final Logins logins;
  private final LoopbackLogins flow;
  private final Map<String, Route<?>> routes;

  /** The request is a GET, so it has no body to close. */
  private record Callback(VaultRequest request, Logins.VerifiedLogin login) {}

  OidcLoginRoutes(Logins logins, LoopbackLogins flow) {
    this.logins = logins;
    this.flow = flow;
    this.routes = Map.of("POST auth_url",
        new Route<>(Operation.LOGIN_OPTIONS, VaultRequest::read, _ -> Operation.LOGIN_OPTIONS.auditName(), this::start)
            .authenticatedBy(_ -> Optional.empty()),
        "GET callback",
        new Route<>(Operation.LOGIN, this::verify, callback -> callback.login.resource(), this::issue)
            .authenticatedBy(callback -> Optional.of(callback.login.credential()))
            .withFailureRenderer(IssuerLoginRoute::renderFailure));
  }

  Optional<RouteMatch<?>> find(String method, String namespace, String path) {
    Matcher parts = PATH.matcher(path);
    Route<?> route = parts.matches() ? routes.get(method + " " + parts.group(2)) : null;
    return route == null
        ? Optional.empty()
        : Optional.of(
            new RouteMatch<>(route, Map.of(VaultRequest.NAMESPACE, namespace, VaultRequest.PATH, parts.group(1))));
  }

  private HttpResponse start(Call call, VaultRequest request) throws Exception {
    String url = flow.start(issuer(request), request.text("role").orElse(""), request.text("redirect_uri").orElse(""),
        request.text(CLIENT_NONCE).orElse(""));
    return VaultEnvelope.data(call, request, null, out -> out.name("auth_url").string(url));
  }

  private Callback verify(HttpRequest http, Map<String, String> variables) throws Exception {
    VaultRequest request = VaultRequest.read(http, variables);
    if (!request.queryText("id_token").isEmpty()) {
      throw Failure.badRequest("the implicit flow is not supported; send the authorization code without id_token");
    }
    return new Callback(request, flow.finish(http, issuer(request), request.queryText("state"),
        request.queryText("code"), request.queryText("iss"), request.queryText(CLIENT_NONCE)));
  }

  private HttpResponse issue(Call call, Callback callback) throws Exception {
    return TokenResponses.login(call, callback.request, logins.issue(call, callback.login, Token.Type.SERVICE),
        Map.of("role", callback.login.role().name()));
  }

  private TrustedIssuer issuer(VaultRequest request) throws Exception {
    return logins.issuer(request.namespace(), request.path()).orElseThrow(() -> Logins.UNKNOWN_ISSUER);
  }
}
