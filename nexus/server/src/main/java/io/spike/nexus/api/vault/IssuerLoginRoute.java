package io.spike.nexus.api.vault;

import io.spike.api.ErrorCause;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.auth.JwtSvids;
import io.spike.nexus.auth.Logins;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.Authenticator;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code auth/NAME/login}, as Vault's Kubernetes, JWT and AppRole auth methods call it. The name selects a trusted issuer. {@code
 * auth/jwt/login} also accepts JWT-SVIDs, and a name that no issuer has is a certificate login, because Vault's
 * certificate method can be mounted anywhere.
 */
final class IssuerLoginRoute {

  private static final String PREFIX = "auth/";
  private static final String SUFFIX = "/login";
  private static final String JWT = "jwt";

  private final Logins logins;
  private final JwtSvids svids;
  private final Tokens tokens;
  private final Route<Login> route;

  /** An authenticated login; {@code verified} is null for an SVID. */
  private record Login(VaultRequest request, Credential credential, Logins.@Nullable VerifiedLogin verified)
      implements
        AutoCloseable {

    String resource() {
      return verified == null ? credential.id().toString() : verified.resource();
    }

    @Override
    public void close() {
      request.close();
    }
  }

  IssuerLoginRoute(Logins logins, JwtSvids svids, Tokens tokens) {
    this.logins = logins;
    this.svids = svids;
    this.tokens = tokens;
    this.route = new Route<>(Operation.LOGIN, this::read, Login::resource, this::issue)
        .authenticatedBy(login -> Optional.ofNullable(login.verified).map(Logins.VerifiedLogin::credential))
        .withFailureRenderer(IssuerLoginRoute::renderFailure);
  }

  /** Matches a POST to {@code path} if it could name an issuer. */
  Optional<RouteMatch<?>> find(String namespace, String path) {
    String name = path.startsWith(PREFIX) && path.endsWith(SUFFIX) && path.length() > (PREFIX + SUFFIX).length()
        ? path.substring(PREFIX.length(), path.length() - SUFFIX.length())
        : "";
    return IssuerNames.isValidIssuerName(name)
        ? Optional.of(new RouteMatch<>(route, Map.of(VaultRequest.NAMESPACE, namespace, VaultRequest.PATH, name)))
        : Optional.empty();
  }

  private Login read(HttpRequest in, Map<String, String> variables) throws Exception {
    VaultRequest request = VaultRequest.read(in, variables);
    try {
      return authenticate(request);
    } catch (Exception e) {
      request.close();
      throw e;
    }
  }

  private Login authenticate(VaultRequest request) throws Exception {
    boolean isJwtPath = request.path().equals(JWT);
    if (isJwtPath && svids.isEnabled() && request.text(JWT).filter(JwtSvids::isJwtSvid).isPresent()) {
      return new Login(request, svids.verify(jwt(request)), null);
    }
    Optional<TrustedIssuer> issuer = logins.issuer(request.namespace(), request.path());
    if (issuer.isPresent()) {
      Logins.VerifiedLogin verified = issuer.get().definition().isAppRole()
          ? logins.verifySecretId(request.http(), issuer.get(), request.text("role_id").orElse(""),
              request.text("secret_id").orElse(""))
          : logins.verify(request.http(), issuer.get(), issuer.get().resolveVaultRole(request.text("role").orElse("")),
              jwt(request));
      return new Login(request, verified.credential(), verified);
    }
    if (!isJwtPath) {
      // A client that sends another credential must not get its certificate's identity instead.
      return new Login(request, Authenticator.certificate(request.http())
          .filter(_ -> Set.of("name").containsAll(request.fields().keySet())).orElseThrow(() -> Logins.UNKNOWN_ISSUER),
          null);
    }
    return new Login(request, svids.verify(jwt(request)), null);
  }

  private static String jwt(VaultRequest request) throws Failure {
    return request.text(JWT).orElseThrow(() -> Failure.badRequest("missing token"));
  }

  /**
   * For JWTs, batch tokens are the default because clients renew and revoke others, and each of those adds a log entry. A
   * secret ID may not allow a second login, so its token is renewable.
   */
  private HttpResponse issue(Call call, Login login) throws Exception {
    Logins.VerifiedLogin verified = login.verified;
    if (verified == null) {
      return TokenResponses.login(call, login.request,
          tokens.logInWithSvid(call, login.credential, TokenParameters.loginLifetime(login.request)), Map.of());
    }
    if (verified.secretId() != null) {
      Map<String, String> metadata = new HashMap<>(verified.secretId().details().metadata());
      metadata.put("role_name", verified.role().name());
      return TokenResponses.login(call, login.request,
          logins.issue(call, verified, TokenParameters.loginTokenType(login.request, Token.Type.SERVICE)), metadata);
    }
    return TokenResponses.login(call, login.request,
        logins.issue(call, verified, TokenParameters.loginTokenType(login.request, Token.Type.BATCH)),
        Map.of("role", verified.role().name()));
  }

  /** Unlike other denials, a rejected login says why. */
  static HttpResponse renderFailure(Failure failure) {
    String message = String.valueOf(failure.message());
    if (failure.errorCause() == ErrorCause.SECRET_ID_REJECTED) {
      // As Vault's AppRole method responds.
      return VaultFailures.errors(400, message.substring(Logins.REJECTED_PREFIX.length()));
    }
    if (failure == Logins.UNKNOWN_ISSUER) {
      return VaultFailures.errors(403, VaultFailures.multiError("permission denied", UnsupportedRoutes.LOGIN_HELP));
    }
    return failure.errorCause() == ErrorCause.JWT_REJECTED
        ? VaultFailures.errors(403, VaultFailures.multiError("permission denied", message))
        : VaultFailures.render(failure);
  }
}
