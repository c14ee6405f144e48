package io.spike.nexus.api.spike;

import io.spike.api.AppRoleLoginRequest;
import io.spike.api.AuthorizeRequest;
import io.spike.api.AuthorizeResponse;
import io.spike.api.CodeLoginRequest;
import io.spike.api.EmptyAnswer;
import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.LoginAnswer;
import io.spike.api.LoginOptionsAnswer;
import io.spike.api.LoginRequest;
import io.spike.api.RenewTokenResponse;
import io.spike.api.RevokeTokenRequest;
import io.spike.api.RevokeTokenResponse;
import io.spike.api.WhoAmIAnswer;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Principal;
import io.spike.nexus.auth.AuthenticatorChain;
import io.spike.nexus.auth.Logins;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.issuer.ClientSecrets;
import io.spike.nexus.issuer.OidcCodeFlow;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.TokenAccessors;
import io.spike.nexus.token.Tokens;
import io.spike.store.policy.GroupGrantee;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * HTTP routes for logging in with a JWT, a secret ID or an OIDC authorization code, renewing or revoking a token, and showing the caller's identity.
 */
public final class SessionRoutes {

  private final Logins logins;
  private final Tokens tokens;
  private final OidcCodeFlow codeFlow;

  private SessionRoutes(Logins logins, Tokens tokens, OidcCodeFlow codeFlow) {
    this.codeFlow = codeFlow;
    this.logins = logins;
    this.tokens = tokens;
  }

  public static List<SpikeRoute<?>> of(Logins logins, Tokens tokens, TokenAccessors accessors, OidcCodeFlow codeFlow) {
    SessionRoutes routes = new SessionRoutes(logins, tokens, codeFlow);
    return List.of(
        SpikeRoute.httpRequestRoute(AuthEndpoints.LOGIN, routes::verify, routes::login)
            .authorizedOn(Logins.VerifiedLogin::resource).authenticatedBy(login -> Optional.of(login.credential())),
        SpikeRoute.httpRequestRoute(AuthEndpoints.APP_ROLE_LOGIN, routes::verifySecretId, routes::login)
            .authorizedOn(Logins.VerifiedLogin::resource).authenticatedBy(login -> Optional.of(login.credential())),
        SpikeRoute.rawRoute(AuthEndpoints.LOGIN_OPTIONS,
            (_, request) -> routes.loginOptions(request))
            .authenticatedBy(_ -> Optional.empty()),
        SpikeRoute.rawRoute(AuthEndpoints.AUTHORIZE, (_, request) -> routes.authorize(request))
            .authenticatedBy(_ -> Optional.empty()),
        SpikeRoute
            .httpRequestRoute(AuthEndpoints.CODE_LOGIN, routes::redeemAuthorizationCode,
                routes::login)
            .authorizedOn(Logins.VerifiedLogin::resource).authenticatedBy(login -> Optional.of(login.credential())),
        SpikeRoute.httpRequestRoute(AuthEndpoints.LOGOUT, SessionRoutes::readEmptyBody, routes::logout),
        SpikeRoute.httpRequestRoute(AuthEndpoints.RENEW_TOKEN, SessionRoutes::readEmptyBody, routes::renew),
        SpikeRoute.rawRoute(AuthEndpoints.REVOKE_TOKEN, (call, request) -> revoke(call, accessors, request)),
        SpikeRoute.httpRequestRoute(AuthEndpoints.WHOAMI, (request, _) -> request, routes::whoami));
  }

  private static HttpRequest readEmptyBody(HttpRequest request, Map<String, String> variables) throws Exception {
    var _ = Route.bodyReader(AuthEndpoints.LOGOUT.requestCodec()::decode).read(request, variables);
    return request;
  }

  private TrustedIssuer issuer(String tenant, String name) throws Exception {
    return logins.issuer(tenant, name).orElseThrow(() -> Logins.UNKNOWN_ISSUER);
  }

  private Logins.VerifiedLogin verify(HttpRequest request, Map<String, String> variables) throws Exception {
    LoginRequest login = Route.bodyReader(AuthEndpoints.LOGIN.requestCodec()::decode).read(request, variables);
    if (login.jwt().isBlank()) {
      throw Failure.badRequest("jwt is required");
    }
    return logins.verify(request, issuer(login.tenant(), login.issuer()), login.role(), login.jwt());
  }

  private Logins.VerifiedLogin verifySecretId(HttpRequest request, Map<String, String> variables) throws Exception {
    AppRoleLoginRequest login = Route.bodyReader(AuthEndpoints.APP_ROLE_LOGIN.requestCodec()::decode).read(request,
        variables);
    return logins.verifySecretId(request, issuer(login.tenant(), login.issuer()), login.roleId(), login.secretId());
  }

  private HttpResponse authorize(AuthorizeRequest request) throws Exception {
    if (request.state().isEmpty() || request.codeChallenge().isEmpty()) {
      throw Failure.badRequest("state and codeChallenge are required");
    }
    Issuer issuer = issuer(request.tenant(), request.issuer()).definition();
    return json(AuthEndpoints.AUTHORIZE, new AuthorizeResponse(
        codeFlow.authorizationUrl(issuer, logins.needsMixUpDefense(issuer), request.state(), request.codeChallenge()),
        issuer.issuer(), null));
  }

  private Logins.VerifiedLogin redeemAuthorizationCode(HttpRequest request, Map<String, String> variables)
      throws Exception {
    CodeLoginRequest login = Route.bodyReader(AuthEndpoints.CODE_LOGIN.requestCodec()::decode).read(request, variables);
    if (login.code().isEmpty() || login.codeVerifier().isEmpty()) {
      throw Failure.badRequest("code and codeVerifier are required");
    }
    TrustedIssuer issuer = issuer(login.tenant(), login.issuer());
    return logins.verify(request, issuer, login.role(),
        codeFlow.redeemForIdToken(issuer.definition(), logins.needsMixUpDefense(issuer.definition()), login));
  }

  private HttpResponse login(Call call, Logins.VerifiedLogin login) throws Exception {
    Tokens.IssuedToken issued = logins.issue(call, login, Token.Type.SERVICE);
    return json(AuthEndpoints.LOGIN,
        new LoginAnswer(issued.text(), issued.token().id().toString(), expiry(issued.token()), null));
  }

  private HttpResponse loginOptions(IssuerRequest request) throws Exception {
    Issuer issuer = issuer(request.tenant(), request.name()).definition();
    boolean untrusted = logins.needsMixUpDefense(issuer);
    if (untrusted && !request.mixUpDefense()) {
      throw Failure.badRequest("this client cannot safely log in at a tenant's own provider; upgrade the CLI");
    }
    return json(AuthEndpoints.LOGIN_OPTIONS,
        new LoginOptionsAnswer(issuer.issuer(), issuer.clientId(), issuer.scopes(), issuer.caBundle(), untrusted,
            null,
            issuer.clientSecretPublic() ? issuer.clientSecret() : "", ClientSecrets.isConfidential(issuer)));
  }

  private HttpResponse logout(Call call, HttpRequest request) throws Exception {
    tokens.revoke(call, token(call, request)
        .orElseThrow(() -> Failure.badRequest("this request was not authenticated by a token, so there is no token to "
            + "revoke")));
    return json(AuthEndpoints.LOGOUT, EmptyAnswer.OK);
  }

  private static HttpResponse revoke(Call call, TokenAccessors accessors, RevokeTokenRequest request) throws Exception {
    Token token = accessors.revoke(call, request.accessor())
        .orElseThrow(() -> Failure.badRequest("no token of this cluster has this accessor; copy all of it from the"
            + " incident or from 'vault token lookup'"));
    return json(AuthEndpoints.REVOKE_TOKEN, new RevokeTokenResponse(token.id().toString(),
        token.isRevocableWithChildren() ? List.of() : List.of(TokenAccessors.CHILDREN_MAY_SURVIVE), null));
  }

  private HttpResponse renew(Call call, HttpRequest request) throws Exception {
    String text = token(call, request).orElseThrow(
        () -> Failure.badRequest("this request was not authenticated by a token, so there is no token to renew"));
    Optional<Token> renewed = tokens.renew(call, text, 0);
    if (renewed.isEmpty()) {
      throw call.permissions().invalidTokenDenial(tokens.invalidReason(text));
    }
    return json(AuthEndpoints.RENEW_TOKEN, new RenewTokenResponse(expiry(renewed.get()), null));
  }

  private HttpResponse whoami(Call call, HttpRequest request) throws Exception {
    Principal principal = call.principal();
    Credential credential = principal.credential();
    Optional<String> text = token(call, request);
    Instant expires = null;
    if (text.isPresent()) {
      Optional<Token> token = tokens.find(text.get());
      if (token.isEmpty()) {
        throw call.permissions().invalidTokenDenial(tokens.invalidReason(text.get()));
      }
      expires = expiry(token.get());
    }
    List<String> roles = Stream.concat(principal.roles().stream().map(SessionRoutes::toKebabCase).sorted(),
        principal.scope().map(Object::toString).stream()).toList();
    return json(AuthEndpoints.WHOAMI, new WhoAmIAnswer(principal.toString(), toKebabCase(credential.method()), roles,
        credential.tenant(), principal.login(), expires, null,
        credential.groups().get().stream().map(GroupGrantee::qualifiedName).toList()));
  }

  private static Optional<String> token(Call call, HttpRequest request) {
    return AuthenticatorChain.bearerToken(request)
        .filter(_ -> call.principal().credential().method() == Credential.Method.TOKEN);
  }

  private static String toKebabCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static Instant expiry(Token token) {
    return Instant.EPOCH.plusNanos(token.expiresAt());
  }

  private static <R> HttpResponse json(Endpoint<?, R> endpoint, R response) {
    return Responses.json(endpoint.responseCodec().encode(response), null);
  }
}
