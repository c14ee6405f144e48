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
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Login by SVID, and token lifecycle routes. */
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
    Route<?> lookup = VaultRequest.anybody(Operation.OFFER_READ,
        (call, asked) -> routes.lookup(call, asked, named(asked).or(() -> own(asked))));
    Route<?> lookupSelf = VaultRequest.anybody(Operation.OFFER_READ,
        (call, asked) -> routes.lookup(call, asked, own(asked)));
    Route<?> renew = VaultRequest.anybody(Operation.TOKEN_CHANGE,
        (call, asked) -> routes.renew(call, asked, required(asked)));
    Route<?> renewSelf = VaultRequest.anybody(Operation.TOKEN_CHANGE, (call, asked) -> routes.renew(call, asked,
        own(asked).orElseThrow(() -> Failure.badRequest("lease is not renewable"))));
    Route<?> revoke = VaultRequest.anybody(Operation.TOKEN_CHANGE,
        (call, asked) -> routes.revoke(call, asked, Optional.of(required(asked))));
    Route<?> revokeSelf = VaultRequest.anybody(Operation.TOKEN_CHANGE,
        (call, asked) -> routes.revoke(call, asked, own(asked)));
    Route<?> create = VaultRequest.anybody(Operation.LOGIN, routes::create);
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
        Map.entry("auth/token/create-orphan", Map.of("POST", create)),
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
              AuthenticatorChain.bearer(in).orElseThrow(() -> Failure.badRequest("no client certificate found"))));
    } catch (Failure e) {
      request.close();
      throw e;
    }
  }

  private HttpResponse login(Call call, Login login) throws Failure {
    return auth(call, login.request(),
        tokens.issue(login.credential(), TokenParameters.ofLogin(login.request()), Token.UNLIMITED));
  }

  static HttpResponse auth(Call call, VaultRequest asked, Tokens.Issued issued) {
    Token token = issued.token();
    return Envelope.auth(call, asked, out -> {
      out.name("client_token").string(issued.text()).name("accessor").string("");
      policies(out, "policies");
      policies(out, "token_policies");
      out.name("identity_policies").nullValue().name("metadata").beginObject().name("spiffe_id")
          .string(token.id().toString()).endObject().name("lease_duration").number(seconds(token.until() - now()))
          .name("renewable").bool(token.renewable()).name("entity_id").string("").name("token_type").string(type(token))
          .name("orphan").bool(true).name("mfa_requirement").nullValue().name("num_uses").number(0);
    });
  }

  private static void policies(JsonOutput out, String name) {
    out.name(name).beginArray().string("default").endArray();
  }

  private static long now() {
    return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
  }

  private static String type(Token token) {
    return token.type() == Token.Type.BATCH ? "batch" : "service";
  }

  private static Optional<String> named(VaultRequest asked) {
    return asked.text("token");
  }

  private static String required(VaultRequest asked) throws Failure {
    return named(asked).orElseThrow(() -> Failure.badRequest("missing token ID"));
  }

  /** The token that authenticates the request; empty if the caller needs none. */
  private static Optional<String> own(VaultRequest asked) {
    return AuthenticatorChain.bearer(asked.in()).filter(Tokens::isOne);
  }

  /** An invalid token may be the caller's own, just revoked through another node. */
  private void denyIfOwn(Call call, VaultRequest asked, String text)
      throws DeniedException, TenantClosedException {
    if (own(asked).filter(text::equals).isPresent()) {
      throw call.permissions().invalidToken(tokens.whyInvalid(text));
    }
  }

  private HttpResponse lookup(Call call, VaultRequest asked, Optional<String> text) throws Exception {
    if (text.isEmpty()) {
      // A client certificate acts as a login that never needs renewal.
      return Envelope.data(call, asked, null,
          out -> lookedUp(out, "", call.principal().toString(), "batch", 3600, 3600, "", false)
              .name("path").string(path(null))
              .name("explicit_max_ttl").number(0));
    }
    Optional<Token> found = tokens.find(text.get());
    if (found.isEmpty()) {
      denyIfOwn(call, asked, text.get());
      return VaultFailures.told(403, "access_unauthorized", "bad token");
    }
    Token token = found.get();
    long creationTtl = seconds(tokens.creationTtl(text.get()));
    return Envelope.data(call, asked, null, out -> {
      lookedUp(out, text.get(), token.id().toString(), type(token), seconds(token.until() - now()), creationTtl,
          SecretRoutes.time(token.until()), token.renewable());
      out.name("path").string(path(token.login()));
      out.name("explicit_max_ttl")
          .number(token.latest() == Token.UNLIMITED ? 0 : seconds(token.latest() - token.issued()));
      out.name("creation_time").number(token.issued() / TimeUnit.SECONDS.toNanos(1)).name("issue_time")
          .string(SecretRoutes.time(token.issued()));
      if (token.type() == Token.Type.PERIODIC) {
        out.name("period").number(creationTtl);
      }
    });
  }

  private static String path(Credential.@Nullable Login login) {
    return "auth/" + (login == null ? "cert" : login.issuer()) + "/login";
  }

  private static JsonOutput lookedUp(JsonOutput out, String id, String who, String type, long left, long life,
      String until, boolean renewable) {
    out.name("id").string(id).name("accessor").string("");
    policies(out, "policies");
    out.name("ttl").number(left).name("creation_ttl").number(life).name("expire_time");
    if (until.isEmpty()) {
      out.nullValue();
    } else {
      out.string(until);
    }
    return out.name("type").string(type).name("renewable").bool(renewable).name("num_uses").number(0)
        .name("orphan").bool(true).name("meta").beginObject().name("spiffe_id")
        .string(who).endObject().name("display_name").string(who).name("entity_id").string("");
  }

  private HttpResponse renew(Call call, VaultRequest asked, String text) throws Exception {
    long increment = TokenParameters.duration(asked, "increment");
    long before = now();
    Optional<Token> renewed = tokens.renew(call, text, increment);
    if (renewed.isEmpty()) {
      denyIfOwn(call, asked, text);
      throw Failure.badRequest("token not found");
    }
    Token token = renewed.get();
    boolean periodic = token.type() == Token.Type.PERIODIC;
    long creationTtl = tokens.creationTtl(text);
    if (periodic && increment != 0 && increment != creationTtl) {
      asked.warn("increment is ignored: a periodic token is renewed for its period");
    }
    TokenParameters.warnIfCapped(asked, "TTL", periodic || increment == 0 ? creationTtl : increment,
        Math.min(token.until() - before, tokens.length(0)));
    return auth(call, asked, new Tokens.Issued(text, token));
  }

  private HttpResponse revoke(Call call, VaultRequest asked, Optional<String> text) throws Exception {
    if (text.isPresent()) {
      tokens.revoke(call, text.get());
    }
    return Envelope.done(call, asked, null);
  }

  /** Creates another token for the same identity, with the same limits. */
  private HttpResponse create(Call call, VaultRequest asked) throws Exception {
    Tokens.Lifetime wanted = TokenParameters.ofCreate(asked, tokens);
    Credential caller = call.principal().credential();
    Optional<String> parent = own(asked).filter(_ -> caller.method() == Credential.Method.TOKEN);
    Optional<Tokens.Issued> issued = tokens.create(caller, parent, wanted);
    if (issued.isEmpty()) {
      throw call.permissions().invalidToken(tokens.whyInvalid(parent.orElseThrow()));
    }
    TokenParameters.warnIfShorter(asked, wanted, issued.get().token());
    return auth(call, asked, issued.get());
  }
}
