package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTParser;
import io.spike.api.CodeLoginRequest;
import io.spike.api.Issuer;
import io.spike.api.MixUpDefense;
import io.spike.api.Pkce;
import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs users in to the web console, through the OAuth authorization code grant with PKCE. The node calls the provider,
 * so that the page needs no other origin. The browser keeps the state and the verifier, so any node can finish a login.
 * Thread-safe.
 */
public final class OidcCodeFlow {

  private static final Logger LOG = LoggerFactory.getLogger(OidcCodeFlow.class);
  /** Anyone who reaches the token listener can cause a request to the provider. */
  private static final int MAX_CONCURRENT = 16;

  private final @Nullable String redirectUri;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

  @FunctionalInterface
  private interface ProviderCall {
    String run(IssuerClient provider, String console) throws IOException, Failure;
  }

  /** @param redirectUri the console's URL; null if it is disabled */
  public OidcCodeFlow(@Nullable String redirectUri) {
    this.redirectUri = redirectUri;
  }

  /** The provider's sign-in page. The challenge is also the nonce, which binds the ID token to the verifier. */
  public String authorizationUrl(Issuer issuer, boolean needsMixUpDefense, String state, String challenge)
      throws Failure {
    return withProvider(issuer, (provider, console) -> {
      String redirect = redirectUri(console, issuer,
          needsMixUpDefense && !Boolean.TRUE.equals(provider.metadata().get(MixUpDefense.ISS_SUPPORTED)));
      URI page = provider.discover("authorization_endpoint");
      String scope = Stream.concat(Stream.of("openid"), issuer.scopes().stream()).distinct()
          .collect(Collectors.joining(" "));
      return page + (page.getRawQuery() == null ? "?" : "&")
          + formEncode(Map.of("response_type", "code", "client_id", issuer.clientId(), "scope", scope, "redirect_uri",
              redirect, "state", state, "nonce", challenge, "code_challenge", challenge, "code_challenge_method",
              "S256"));
    });
  }

  /** Redeems a code for an ID token, which the caller must verify. */
  public String redeemForIdToken(Issuer issuer, boolean needsMixUpDefense, CodeLoginRequest login) throws Failure {
    if (!MixUpDefense.accepts(issuer.issuer(), needsMixUpDefense, login.iss(), login.redirectPath())) {
      throw Failure.badRequest("the authorization code may be from another provider, so it was not used; reload the"
          + " console and sign in again, and if this recurs, tell the cluster's administrator");
    }
    String verifier = login.codeVerifier();
    return withProvider(issuer, (provider, console) -> {
      String redirect = redirectUri(console, issuer,
          MixUpDefense.arrivedAtOwnUri(issuer.issuer(), login.redirectPath()));
      URI endpoint = provider.discover("token_endpoint");
      HttpResponse<String> response = provider.post(endpoint, formEncode(Map.of("grant_type", "authorization_code",
          "client_id", issuer.clientId(), "code", login.code(), "redirect_uri", redirect, "code_verifier", verifier)));
      try {
        Map<String, Object> fields = JSONObjectUtils.parse(response.body());
        if (fields.get("error") instanceof String error && response.statusCode() < 500) {
          throw Failure.badRequest("the identity provider rejected the authorization code"
              + (error.matches("[a-z_]{1,40}") ? " with " + error : "")
              + "; sign in again, and check that the client is public");
        }
        if (!(fields.get("id_token") instanceof String idToken)) {
          throw new IOException(endpoint + " responded with status " + response.statusCode() + " and no ID token");
        }
        if (!Pkce.challenge(verifier).equals(JWTParser.parse(idToken).getJWTClaimsSet().getClaim("nonce"))) {
          throw Failure.badRequest("the ID token does not belong to this login; sign in again");
        }
        return idToken;
      } catch (ParseException | RuntimeException _) {
        throw new IOException(endpoint + " responded with status " + response.statusCode() + " and a malformed body");
      }
    });
  }

  private static String redirectUri(String console, Issuer issuer, boolean usesIssuerSpecificPath) {
    return usesIssuerSpecificPath ? console + MixUpDefense.redirectSegment(issuer.issuer()) : console;
  }

  private String withProvider(Issuer issuer, ProviderCall step) throws Failure {
    if (redirectUri == null) {
      throw Failure.badRequest("the console is disabled on this node; set SPIKE_NEXUS_CONSOLE_URL");
    }
    // Only a superuser can set a discovery URL, so a tenant cannot make nodes call a host of its choice.
    KeyLocation location = KeyLocation.of(issuer).filter(found -> found.jwksUrl().isEmpty()).orElse(null);
    if (location == null || issuer.clientId().isEmpty()) {
      throw Failure.badRequest("to sign in to the console, the issuer needs a client ID and OpenID Connect discovery "
          + "instead of static keys or a JWKS URL");
    }
    if (!permits.tryAcquire()) {
      throw Failure.notReady(Reason.OVERLOADED, "too many logins are in progress; retry");
    }
    try (IssuerClient provider = new IssuerClient(location)) {
      return step.run(provider, redirectUri);
    } catch (IOException e) {
      LOG.warn("a console login failed: {}", e.getMessage());
      throw Failure.notReady(Reason.TIMEOUT, "cannot reach the identity provider; this node's log has the cause");
    } finally {
      permits.release();
    }
  }

  private static String formEncode(Map<String, String> parameters) {
    return new TreeMap<>(parameters).entrySet().stream()
        .map(each -> each.getKey() + "=" + URLEncoder.encode(each.getValue(), UTF_8)).collect(Collectors.joining("&"));
  }
}
