package io.spike.nexus.api.vault;

import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.auth.AuthenticatorChain;
import io.spike.nexus.auth.JwtSvids;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.Authenticator;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.token.CreationDeniedException;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.TokenAccessors;
import io.spike.nexus.token.TokenDetails;
import io.spike.nexus.token.Tokens;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Vault's routes for login with a SPIFFE certificate or JWT-SVID, and to create, look up, renew and revoke tokens. */
final class LoginRoutes {

  /** Also matches unsupported auth methods. A secret may have such a name too. */
  private static final Pattern LOGIN = Pattern.compile("auth/[^/]+/login(/.*)?");

  private final Tokens tokens;
  private final TokenAccessors accessors;
  private final JwtSvids svids;

  private LoginRoutes(Tokens tokens, TokenAccessors accessors, JwtSvids svids) {
    this.tokens = tokens;
    this.accessors = accessors;
    this.svids = svids;
  }

  /** An authenticated login request. */
  private record Login(VaultRequest request, Credential credential) implements AutoCloseable {
    @Override
    public void close() {
      request.close();
    }
  }

  static Map<String, Map<String, Route<?>>> of(Tokens tokens, TokenAccessors accessors, JwtSvids svids) {
    LoginRoutes routes = new LoginRoutes(tokens, accessors, svids);
    Route<?> byCertificate = new Route<>(Operation.LOGIN, routes::read, login -> login.credential().id().toString(),
        routes::login);
    Route<?> lookup = VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ,
        (call, request) -> routes.lookup(call, request, tokenInBody(request).or(() -> ownToken(request))));
    Route<?> lookupSelf = VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ,
        (call, request) -> routes.lookup(call, request, ownToken(request)));
    Route<?> renew = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE,
        (call, request) -> routes.renew(call, request, requiredToken(request)));
    Route<?> renewSelf = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE,
        (call, request) -> routes.renew(call, request,
            ownToken(request).orElseThrow(() -> Failure.badRequest("lease is not renewable"))));
    Route<?> revoke = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE,
        (call, request) -> routes.revoke(call, request, requiredToken(request)));
    Route<?> revokeSelf = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE, routes::revokeSelf);
    Route<?> revokeOrphan = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE, routes::revokeInsteadOfOrphaning);
    Route<?> lookupAccessor = VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, routes::lookupByAccessor);
    Route<?> renewAccessor = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE, routes::renewByAccessor);
    Route<?> revokeAccessor = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE, routes::revokeByAccessor);
    Route<?> createOrphan = VaultRequest.anyCallerRoute(Operation.LOGIN,
        (call, request) -> routes.create(call, request, /* isOrphanRoute= */ true));
    Route<?> create = VaultRequest.anyCallerRoute(Operation.LOGIN,
        (call, request) -> routes.create(call, request, /* isOrphanRoute= */ false));
    return Map.ofEntries(
        Map.entry("auth/cert/login", Map.of("POST", byCertificate)),
        Map.entry("auth/spiffe/login", Map.of("POST", byCertificate)),
        // For other methods than POST, which IssuerLoginRoute serves.
        Map.entry("auth/jwt/login", Map.of()),
        Map.entry("auth/token/lookup-self", Map.of("GET", lookupSelf, "POST", lookupSelf)),
        Map.entry("auth/token/lookup", Map.of("GET", lookup, "POST", lookup)),
        Map.entry("auth/token/renew-self", Map.of("POST", renewSelf)),
        Map.entry("auth/token/renew", Map.of("POST", renew)),
        Map.entry("auth/token/revoke-self", Map.of("POST", revokeSelf)),
        Map.entry("auth/token/revoke", Map.of("POST", revoke)),
        Map.entry("auth/token/revoke-orphan", Map.of("POST", revokeOrphan)),
        Map.entry("auth/token/lookup-accessor", Map.of("POST", lookupAccessor)),
        Map.entry("auth/token/renew-accessor", Map.of("POST", renewAccessor)),
        Map.entry("auth/token/revoke-accessor", Map.of("POST", revokeAccessor)),
        Map.entry("auth/token/create-orphan", Map.of("POST", createOrphan)),
        Map.entry("auth/token/create", Map.of("POST", create)));
  }

  /** Whether the path is a login, which needs no prior authentication. */
  static boolean isLogin(String path) {
    return LOGIN.matcher(path).matches();
  }

  private Login read(HttpRequest in, Map<String, String> variables) throws Exception {
    VaultRequest request = VaultRequest.read(in, variables);
    try {
      Optional<Credential> certificate = Authenticator.certificate(in);
      return new Login(request, certificate.isPresent()
          ? certificate.get()
          : svids.verify(
              AuthenticatorChain.bearerToken(in).orElseThrow(() -> Failure.badRequest("no client certificate found"))));
    } catch (Failure e) {
      request.close();
      throw e;
    }
  }

  private HttpResponse login(Call call, Login login) throws Exception {
    return TokenResponses.login(call, login.request(),
        tokens.logInWithSvid(call, login.credential(), TokenParameters.loginLifetime(login.request())), Map.of());
  }

  private static String requiredAccessor(VaultRequest request) throws Failure {
    return request.text("accessor").orElseThrow(() -> Failure.badRequest("missing accessor"));
  }

  private static Failure invalidAccessor() {
    return Failure.badRequest("invalid accessor");
  }

  private static Optional<String> tokenInBody(VaultRequest request) {
    return request.text("token");
  }

  private static String requiredToken(VaultRequest request) throws Failure {
    return tokenInBody(request).orElseThrow(() -> Failure.badRequest("missing token ID"));
  }

  /** The token that authenticates the request; empty if the caller needs none. */
  private static Optional<String> ownToken(VaultRequest request) {
    return AuthenticatorChain.bearerToken(request.http()).filter(Tokens::isToken);
  }

  /** An invalid token may be the caller's own, just revoked through another node. */
  private void denyIfOwnToken(Call call, VaultRequest request, String tokenText)
      throws DeniedException, TenantClosedException {
    if (ownToken(request).filter(tokenText::equals).isPresent()) {
      throw call.permissions().invalidTokenDenial(tokens.invalidReason(tokenText));
    }
  }

  private HttpResponse lookup(Call call, VaultRequest request, Optional<String> tokenText) throws Exception {
    if (tokenText.isEmpty()) {
      return TokenResponses.lookupOfSvid(call, request);
    }
    Optional<Token> found = tokens.find(tokenText.get());
    if (found.isEmpty()) {
      denyIfOwnToken(call, request, tokenText.get());
      return VaultFailures.error(403, "access_unauthorized", "bad token");
    }
    return TokenResponses.lookup(call, request, tokenText.get(), tokens.describe(tokenText.get(), found.get()));
  }

  private HttpResponse lookupByAccessor(Call call, VaultRequest request) throws Exception {
    return TokenResponses.lookup(call, request, "",
        accessors.lookUp(call, requiredAccessor(request)).orElseThrow(LoginRoutes::invalidAccessor));
  }

  private HttpResponse renew(Call call, VaultRequest request, String tokenText) throws Exception {
    long increment = TokenParameters.duration(request, "increment");
    long before = TokenResponses.now();
    Optional<Token> renewed = tokens.renew(call, tokenText, increment);
    if (renewed.isEmpty()) {
      denyIfOwnToken(call, request, tokenText);
      throw Failure.badRequest("token not found");
    }
    TokenDetails details = tokens.describe(tokenText, renewed.get());
    warnAboutRenewal(request, details, increment, before);
    return TokenResponses.renewal(call, request, tokenText, details);
  }

  private HttpResponse renewByAccessor(Call call, VaultRequest request) throws Exception {
    long increment = TokenParameters.duration(request, "increment");
    long before = TokenResponses.now();
    TokenDetails details = accessors.renew(call, requiredAccessor(request), increment)
        .orElseThrow(LoginRoutes::invalidAccessor);
    warnAboutRenewal(request, details, increment, before);
    return TokenResponses.renewal(call, request, "", details);
  }

  private void warnAboutRenewal(VaultRequest request, TokenDetails renewed, long increment, long requestedAt) {
    boolean periodic = renewed.token().type() == Token.Type.PERIODIC;
    if (periodic && increment != 0 && increment != renewed.creationTtl()) {
      request.warn("increment is ignored: a periodic token is renewed for its period");
    }
    TokenParameters.warnIfCapped(request, "TTL", periodic || increment == 0 ? renewed.creationTtl() : increment,
        Math.min(renewed.token().expiresAt() - requestedAt, tokens.grantedTtl(0)));
  }

  private HttpResponse revoke(Call call, VaultRequest request, String tokenText) throws Exception {
    tokens.revoke(call, tokenText);
    if (mayLeaveChildren(tokenText)) {
      request.warn(TokenAccessors.CHILDREN_MAY_SURVIVE);
    }
    return VaultEnvelope.emptySuccess(call, request, null);
  }

  /** Warns in a header, because a warning in the body would change the status of every routine logout from 204. */
  private HttpResponse revokeSelf(Call call, VaultRequest request) throws Exception {
    Optional<String> text = ownToken(request);
    if (text.isPresent()) {
      tokens.revoke(call, text.get());
    }
    HttpResponse response = VaultEnvelope.emptySuccess(call, request, null);
    return text.filter(this::mayLeaveChildren).isPresent()
        ? response.withWarning(TokenAccessors.CHILDREN_MAY_SURVIVE)
        : response;
  }

  private boolean mayLeaveChildren(String tokenText) {
    return tokens.parse(tokenText).filter(token -> !token.ancestry().isTracked()).isPresent();
  }

  /** A child names its ancestors, so it cannot be detached from them. */
  private HttpResponse revokeInsteadOfOrphaning(Call call, VaultRequest request) throws Exception {
    String text = requiredToken(request);
    if (tokens.parse(text).filter(Token::isRevocableWithChildren).isPresent()) {
      request.warn("any children of the token are revoked with it, and do not become orphans");
    }
    return revoke(call, request, text);
  }

  private HttpResponse revokeByAccessor(Call call, VaultRequest request) throws Exception {
    Optional<Token> revoked = accessors.revoke(call, requiredAccessor(request));
    if (revoked.isEmpty()) {
      request.warn("No token found with this accessor");
    } else if (!revoked.get().isRevocableWithChildren()) {
      request.warn(TokenAccessors.CHILDREN_MAY_SURVIVE);
    }
    return VaultEnvelope.emptySuccess(call, request, null);
  }

  /** Creates another token for the same identity, with the same limits. */
  private HttpResponse create(Call call, VaultRequest request, boolean isOrphanRoute) throws Exception {
    Tokens.Lifetime requested = TokenParameters.createdTokenLifetime(request, tokens);
    boolean isOrphanRequested = request.booleanField("no_parent").orElse(false) || isOrphanRoute;
    Credential caller = call.principal().credential();
    Optional<String> parent = ownToken(request).filter(_ -> caller.method() == Credential.Method.TOKEN);
    Optional<Tokens.IssuedToken> issued;
    try {
      issued = tokens.createChild(caller, parent, requested, isOrphanRequested);
    } catch (CreationDeniedException e) {
      throw call.permissions().explainedDenial(String.valueOf(e.getMessage()));
    }
    if (issued.isEmpty()) {
      throw call.permissions().invalidTokenDenial(tokens.invalidReason(parent.orElseThrow()));
    }
    TokenParameters.warnIfShorter(request, requested, issued.get().token());
    return TokenResponses.creation(call, request, issued.get());
  }
}
