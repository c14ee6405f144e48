package io.spike.nexus.api.vault;

import static io.spike.nexus.api.vault.TokenParameters.seconds;

import io.spike.api.wire.JsonOutput;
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
import io.spike.nexus.token.Tokens;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Vault's routes for login with a SPIFFE certificate or JWT-SVID, and to create, look up, renew and revoke tokens. */
final class LoginRoutes {

  /** Also matches unsupported auth methods. A secret may have such a name too. */
  private static final Pattern LOGIN = Pattern.compile("auth/[^/]+/login(/.*)?");

  private final Tokens tokens;
  private final JwtSvids svids;

  private LoginRoutes(Tokens tokens, JwtSvids svids) {
    this.tokens = tokens;
    this.svids = svids;
  }

  /** An authenticated login request. */
  private record Login(VaultRequest request, Credential credential) implements AutoCloseable {
    @Override
    public void close() {
      request.close();
    }
  }

  static Map<String, Map<String, Route<?>>> of(Tokens tokens, JwtSvids svids) {
    LoginRoutes routes = new LoginRoutes(tokens, svids);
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
        (call, request) -> routes.revoke(call, request, Optional.of(requiredToken(request))));
    Route<?> revokeSelf = VaultRequest.anyCallerRoute(Operation.TOKEN_CHANGE,
        (call, request) -> routes.revoke(call, request, ownToken(request)));
    Route<?> createOrphan = VaultRequest.anyCallerRoute(Operation.LOGIN, routes::create);
    Route<?> create = VaultRequest.anyCallerRoute(Operation.LOGIN, routes::createInsteadOfChild);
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
        // All tokens are orphans: revoking a parent never revokes its children.
        Map.entry("auth/token/revoke-orphan", Map.of("POST", revoke)),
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
    return authResponse(call, login.request(),
        tokens.logInWithSvid(call, login.credential(), TokenParameters.loginLifetime(login.request())));
  }

  static HttpResponse authResponse(Call call, VaultRequest request, Tokens.IssuedToken issued) {
    return authResponse(call, request, issued, Map.of());
  }

  static HttpResponse authResponse(Call call, VaultRequest request, Tokens.IssuedToken issued,
      Map<String, String> otherMetadata) {
    Token token = issued.token();
    Map<String, String> metadata = new TreeMap<>(otherMetadata);
    metadata.put("spiffe_id", token.id().toString());
    return VaultEnvelope.auth(call, request, out -> {
      out.name("client_token").string(issued.text()).name("accessor").string("");
      writeDefaultPolicy(out, "policies");
      writeDefaultPolicy(out, "token_policies");
      out.name("identity_policies").nullValue().name("metadata").beginObject();
      metadata.forEach((name, value) -> out.name(name).string(value));
      out.endObject().name("lease_duration").number(seconds(token.expiresAt() - now()))
          .name("renewable").bool(token.renewable()).name("entity_id").string("").name("token_type").string(type(token))
          .name("orphan").bool(true).name("mfa_requirement").nullValue().name("num_uses").number(0);
    });
  }

  private static void writeDefaultPolicy(JsonOutput out, String name) {
    out.name(name).beginArray().string("default").endArray();
  }

  private static long now() {
    return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
  }

  private static String type(Token token) {
    return token.type() == Token.Type.BATCH ? "batch" : "service";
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
      // A client certificate acts as a login that never needs renewal.
      return VaultEnvelope.data(call, request, null,
          out -> writeLookup(out, "", call.principal().toString(), "batch", 3600, 3600, "", false)
              .name("path").string(loginPath(null))
              .name("explicit_max_ttl").number(0));
    }
    Optional<Token> found = tokens.find(tokenText.get());
    if (found.isEmpty()) {
      denyIfOwnToken(call, request, tokenText.get());
      return VaultFailures.error(403, "access_unauthorized", "bad token");
    }
    Token token = found.get();
    long creationTtl = seconds(tokens.creationTtl(tokenText.get()));
    return VaultEnvelope.data(call, request, null, out -> {
      writeLookup(out, tokenText.get(), token.id().toString(), type(token), seconds(token.expiresAt() - now()),
          creationTtl,
          SecretRoutes.formatTime(token.expiresAt()), token.renewable());
      out.name("path").string(loginPath(token.login()));
      out.name("explicit_max_ttl")
          .number(token.maxExpiresAt() == Token.UNLIMITED ? 0 : seconds(token.maxExpiresAt() - token.issuedAt()));
      out.name("creation_time").number(token.issuedAt() / TimeUnit.SECONDS.toNanos(1)).name("issue_time")
          .string(SecretRoutes.formatTime(token.issuedAt()));
      if (token.type() == Token.Type.PERIODIC) {
        out.name("period").number(creationTtl);
      }
    });
  }

  private static String loginPath(Credential.@Nullable Login login) {
    return "auth/" + (login == null ? "cert" : login.issuer()) + "/login";
  }

  private static JsonOutput writeLookup(JsonOutput out, String id, String spiffeId, String type, long ttl,
      long creationTtl,
      String until, boolean renewable) {
    out.name("id").string(id).name("accessor").string("");
    writeDefaultPolicy(out, "policies");
    out.name("ttl").number(ttl).name("creation_ttl").number(creationTtl).name("expire_time");
    if (until.isEmpty()) {
      out.nullValue();
    } else {
      out.string(until);
    }
    return out.name("type").string(type).name("renewable").bool(renewable).name("num_uses").number(0)
        .name("orphan").bool(true).name("meta").beginObject().name("spiffe_id")
        .string(spiffeId).endObject().name("display_name").string(spiffeId).name("entity_id").string("");
  }

  private HttpResponse renew(Call call, VaultRequest request, String tokenText) throws Exception {
    long increment = TokenParameters.duration(request, "increment");
    long before = now();
    Optional<Token> renewed = tokens.renew(call, tokenText, increment);
    if (renewed.isEmpty()) {
      denyIfOwnToken(call, request, tokenText);
      throw Failure.badRequest("token not found");
    }
    Token token = renewed.get();
    boolean periodic = token.type() == Token.Type.PERIODIC;
    long creationTtl = tokens.creationTtl(tokenText);
    if (periodic && increment != 0 && increment != creationTtl) {
      request.warn("increment is ignored: a periodic token is renewed for its period");
    }
    TokenParameters.warnIfCapped(request, "TTL", periodic || increment == 0 ? creationTtl : increment,
        Math.min(token.expiresAt() - before, tokens.grantedTtl(0)));
    return authResponse(call, request, new Tokens.IssuedToken(tokenText, token));
  }

  private HttpResponse revoke(Call call, VaultRequest request, Optional<String> tokenText) throws Exception {
    if (tokenText.isPresent()) {
      tokens.revoke(call, tokenText.get());
    }
    return VaultEnvelope.emptySuccess(call, request, null);
  }

  /** The client of a login expects the token to end with its parent, as in Vault. */
  private HttpResponse createInsteadOfChild(Call call, VaultRequest request) throws Exception {
    if (call.principal().credential().login() != null) {
      request.warn("the token survives the revocation of its parent; 'spike auth revoke-tokens' ends both");
    }
    return create(call, request);
  }

  /** Creates another token for the same identity, with the same limits. */
  private HttpResponse create(Call call, VaultRequest request) throws Exception {
    Tokens.Lifetime requested = TokenParameters.createdTokenLifetime(request, tokens);
    Credential caller = call.principal().credential();
    Optional<String> parent = ownToken(request).filter(_ -> caller.method() == Credential.Method.TOKEN);
    Optional<Tokens.IssuedToken> issued;
    try {
      issued = tokens.createChild(caller, parent, requested);
    } catch (CreationDeniedException e) {
      throw call.permissions().explainedDenial(String.valueOf(e.getMessage()));
    }
    if (issued.isEmpty()) {
      throw call.permissions().invalidTokenDenial(tokens.invalidReason(parent.orElseThrow()));
    }
    TokenParameters.warnIfShorter(request, requested, issued.get().token());
    return authResponse(call, request, issued.get());
  }
}
