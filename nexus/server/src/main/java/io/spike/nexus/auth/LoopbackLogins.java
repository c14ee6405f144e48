package io.spike.nexus.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Issuer;
import io.spike.api.access.MixUpDefense;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.OidcCodeFlow;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.store.EventStore;
import io.spike.store.TokenKeyAccess;
import io.spike.store.crypto.Crypto;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * OIDC logins of clients that receive the redirect on a loopback address and keep only a nonce, as Vault's do. Nothing
 * is stored, so any node can finish a login: the state has a MAC, and the PKCE verifier is derived from it. Both depend
 * on the client's nonce, which the browser and the provider never see. Thread-safe.
 */
public final class LoopbackLogins {

  private static final Duration VALIDITY = Duration.ofMinutes(10);
  private static final Pattern LOOPBACK_URI = Pattern
      .compile("https?://(?:localhost|127\\.0\\.0\\.1|\\[::1])(?::\\d{1,5})?(?:/[\\w./~-]{0,200})?");
  private static final Pattern STATE = Pattern.compile(
      "(?<claims>(?<expiry>\\d{1,18})\\.[\\w-]+\\.(?<role>[\\w-]*)\\.(?<redirect>[\\w-]+))\\.(?<mac>[\\w-]+)");
  private static final int RANDOM_BYTES = 16;

  private enum Purpose {
    STATE, VERIFIER
  }

  private final Logins logins;
  private final OidcCodeFlow codeFlow;
  private final EventStore store;
  private final InstantSource clock;

  public LoopbackLogins(Logins logins, OidcCodeFlow codeFlow, EventStore store, InstantSource clock) {
    this.logins = logins;
    this.codeFlow = codeFlow;
    this.store = store;
    this.clock = clock;
  }

  /**
   * Returns the provider's sign-in page. Does not check that the role exists, so that outsiders cannot probe for names.
   *
   * @param role empty for the default role
   */
  public String start(TrustedIssuer trusted, String role, String redirectUri, String clientNonce) throws Failure {
    Issuer issuer = requireTrustedProvider(trusted);
    if (!LOOPBACK_URI.matcher(redirectUri).matches()) {
      throw Failure.badRequest("redirect_uri must be on localhost, 127.0.0.1 or [::1] and have no query, such as "
          + "http://localhost:8250/oidc/callback");
    }
    if (clientNonce.isEmpty()) {
      throw Failure.badRequest("missing client_nonce; send a random value, and the same one with the callback");
    }
    if (!role.isEmpty() && !IssuerNames.isValidRoleName(role)) {
      throw Failure.badRequest("the role name is invalid; check it with 'spike auth issuer get'");
    }
    String claims = clock.instant().plus(VALIDITY).getEpochSecond() + "." + encode(Crypto.random(RANDOM_BYTES)) + "."
        + encode(role.getBytes(UTF_8)) + "." + encode(redirectUri.getBytes(UTF_8));
    return codeFlow.authorizationUrlFor(issuer, redirectUri,
        claims + "." + mac(Purpose.STATE, issuer, claims, clientNonce),
        mac(Purpose.VERIFIER, issuer, claims, clientNonce));
  }

  /** @param iss the redirect's parameter; empty if the client does not pass it on */
  public Logins.VerifiedLogin finish(HttpRequest request, TrustedIssuer trusted, String state, String code, String iss,
      String clientNonce) throws Exception {
    Issuer issuer = requireTrustedProvider(trusted);
    Matcher fields = STATE.matcher(state);
    if (!fields.matches() || !MessageDigest.isEqual(fields.group("mac").getBytes(UTF_8),
        mac(Purpose.STATE, issuer, fields.group("claims"), clientNonce).getBytes(UTF_8))) {
      throw Failure.badRequest("the state does not belong to this issuer and client_nonce; sign in again");
    }
    if (clock.instant().getEpochSecond() >= Long.parseLong(fields.group("expiry"))) {
      throw Failure.badRequest("the login has expired after " + VALIDITY.toMinutes() + " minutes; sign in again");
    }
    if (code.isEmpty()) {
      throw Failure
          .badRequest("the identity provider sent no authorization code; see the error in the browser's address");
    }
    if (!MixUpDefense.accepts(issuer.issuer(), /* untrusted= */ false, iss, "")) {
      throw Failure.badRequest("the authorization code is from another provider; tell the cluster's administrator");
    }
    return logins.verify(request, trusted, trusted.resolveVaultRole(decode(fields.group("role"))),
        codeFlow.redeemFor(issuer,
            decode(fields.group("redirect")), code,
            mac(Purpose.VERIFIER, issuer, fields.group("claims"), clientNonce)));
  }

  /** Vault's CLI reports neither {@code iss} nor the path at which the redirect arrived. */
  private Issuer requireTrustedProvider(TrustedIssuer issuer) throws Failure {
    if (logins.needsMixUpDefense(issuer.definition())) {
      throw Failure.badRequest("this client cannot safely log in at a tenant's own provider; use 'spike login'");
    }
    return issuer.definition();
  }

  private String mac(Purpose purpose, Issuer issuer, String claims, String clientNonce) {
    String text = Stream
        .of(purpose.name(), issuer.tenant(), issuer.name(), issuer.issuer(), issuer.clientId(), claims, clientNonce)
        .map(field -> encode(field.getBytes(UTF_8))).collect(Collectors.joining("."));
    return encode(TokenKeyAccess.of(store).oidcLoginMac(text.getBytes(UTF_8)));
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static String decode(String text) {
    return new String(Base64.getUrlDecoder().decode(text), UTF_8);
  }
}
