package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTParser;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import io.spike.api.CodeLoginRequest;
import io.spike.api.Issuer;
import io.spike.api.Reason;
import io.spike.api.access.MixUpDefense;
import io.spike.api.text.Printable;
import io.spike.nexus.call.Failure;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs users in to the web console, through the OAuth authorization code grant with PKCE. The node calls the provider,
 * so that the page needs no other origin. The browser keeps the state and the verifier, so any node can finish a login.
 * It also redeems the CLI's codes if the client secret is confidential, and those of Vault's clients.
 * Thread-safe.
 */
public final class OidcCodeFlow {

  private static final Logger LOG = LoggerFactory.getLogger(OidcCodeFlow.class);
  /** Anyone who reaches the token listener can cause a request to the provider. */
  private static final int MAX_CONCURRENT = 16;
  private static final int MAX_PORT = 65_535;
  private static final int MAX_LOGGED_CHARACTERS = 300;

  private final @Nullable String redirectUri;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

  @FunctionalInterface
  private interface ProviderCall {
    String run(IssuerClient provider) throws IOException, Failure;
  }

  /** @param redirectUri the console's URL; null if it is disabled */
  public OidcCodeFlow(@Nullable String redirectUri) {
    this.redirectUri = redirectUri;
  }

  /** The provider's sign-in page. The challenge is also the nonce, which binds the ID token to the verifier. */
  public String authorizationUrl(Issuer issuer, boolean needsMixUpDefense, String state, String challenge)
      throws Failure {
    String console = requireConsole();
    return withProvider(issuer, provider -> {
      String redirect = redirectUri(console, issuer,
          needsMixUpDefense && !Boolean.TRUE.equals(provider.metadata().get(MixUpDefense.ISS_SUPPORTED)));
      return signInPage(provider, issuer, redirect, state, challenge);
    });
  }

  /** The same for a redirect URI that the caller has checked and a verifier that it keeps, without a mix-up defense. */
  public String authorizationUrlFor(Issuer issuer, String redirect, String state, String verifier) throws Failure {
    return withProvider(issuer,
        provider -> signInPage(provider, issuer, redirect, state, challengeOf(new CodeVerifier(verifier))));
  }

  private static String signInPage(IssuerClient provider, Issuer issuer, String redirect, String state,
      String challenge) throws IOException {
    Scope scope = new Scope("openid");
    issuer.scopes().forEach(scope::add);
    // The builder's own method for PKCE needs the verifier, which only the browser has at this point.
    return new AuthenticationRequest.Builder(ResponseType.CODE, scope, new ClientID(issuer.clientId()),
        URI.create(redirect)).endpointURI(provider.discover("authorization_endpoint")).state(new State(state))
        .nonce(new Nonce(challenge)).customParameter("code_challenge", challenge)
        .customParameter("code_challenge_method", CodeChallengeMethod.S256.getValue()).build().toURI().toString();
  }

  private static String challengeOf(CodeVerifier verifier) {
    return CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue();
  }

  /** Redeems a code for an ID token, which the caller must verify. */
  public String redeemForIdToken(Issuer issuer, boolean needsMixUpDefense, CodeLoginRequest login) throws Failure {
    if (!MixUpDefense.accepts(issuer.issuer(), needsMixUpDefense, login.iss(), login.redirectPath())) {
      throw Failure.badRequest("the authorization code may be from another provider, so it was not used; reload the"
          + " console and sign in again, and if this recurs, tell the cluster's administrator");
    }
    return redeemFor(issuer, redirectUri(issuer, login), login.code(), login.codeVerifier());
  }

  /** The same for a login that {@link #authorizationUrlFor} started. */
  public String redeemFor(Issuer issuer, String redirect, String code, String verifier) throws Failure {
    return withProvider(issuer, provider -> {
      CodeVerifier proof = new CodeVerifier(verifier);
      AuthorizationGrant grant = new AuthorizationCodeGrant(new AuthorizationCode(code), URI.create(redirect), proof);
      URI endpoint = provider.discover("token_endpoint");
      HttpResponse<String> response = provider.post(tokenRequest(provider, endpoint, issuer, grant).build());
      try {
        Map<String, Object> fields = JSONObjectUtils.parse(response.body());
        if (fields.get("error") instanceof String error && response.statusCode() < 500) {
          logRejection(List.of(issuer.clientSecret(), code, verifier), fields);
          throw Failure.badRequest("the identity provider rejected the authorization code"
              + (error.matches("[a-z_]{1,40}") ? " with " + error : "")
              + "; sign in again, and check that the client is public or the issuer has its current secret");
        }
        // The library's token response would also require an access token, which Azure AD B2C omits.
        if (!(fields.get("id_token") instanceof String idToken)) {
          throw new IOException(endpoint + " responded with status " + response.statusCode() + " and no ID token");
        }
        if (!challengeOf(proof).equals(JWTParser.parse(idToken).getJWTClaimsSet().getClaim("nonce"))) {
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

  private String redirectUri(Issuer issuer, CodeLoginRequest login) throws Failure {
    boolean isOwnUri = MixUpDefense.arrivedAtOwnUri(issuer.issuer(), login.redirectPath());
    if (login.callbackPort() == 0) {
      return redirectUri(requireConsole(), issuer, isOwnUri);
    }
    if (!ClientSecrets.isConfidential(issuer) || login.callbackPort() < 0 || login.callbackPort() > MAX_PORT) {
      throw Failure.badRequest(
          "callbackPort must be 1 to " + MAX_PORT + ", and is only for an issuer with a confidential client secret");
    }
    return "http://127.0.0.1:" + login.callbackPort() + "/"
        + (isOwnUri ? MixUpDefense.redirectSegment(issuer.issuer()) : "callback");
  }

  /** Uses HTTP Basic, the default of RFC 6749, unless the provider lists only other methods. */
  private static TokenRequest.Builder tokenRequest(IssuerClient provider, URI endpoint, Issuer issuer,
      AuthorizationGrant grant) throws IOException {
    ClientID client = new ClientID(issuer.clientId());
    if (issuer.clientSecret().isEmpty()) {
      return new TokenRequest.Builder(endpoint, client, grant);
    }
    Secret secret = new Secret(issuer.clientSecret());
    boolean acceptsBasic = !(provider.metadata()
        .get("token_endpoint_auth_methods_supported") instanceof List<?> methods)
        || methods.contains("client_secret_basic");
    return new TokenRequest.Builder(endpoint,
        acceptsBasic ? new ClientSecretBasic(client, secret) : new ClientSecretPost(client, secret), grant);
  }

  /** The description names a wrong registration, but some providers repeat the request's credentials in it. */
  private static void logRejection(List<String> secrets, Map<String, Object> response) {
    if (response.get("error_description") instanceof String description) {
      String text = description;
      for (String secret : secrets) {
        text = secret.isEmpty() ? text : text.replace(secret, "***").replace(URLEncoder.encode(secret, UTF_8), "***");
      }
      LOG.warn("an identity provider rejected an authorization code: {}",
          Printable.line(text.substring(0, Math.min(text.length(), MAX_LOGGED_CHARACTERS))));
    }
  }

  private String requireConsole() throws Failure {
    if (redirectUri == null) {
      throw Failure.badRequest("the console is disabled on this node; set SPIKE_NEXUS_CONSOLE_URL");
    }
    return redirectUri;
  }

  private String withProvider(Issuer issuer, ProviderCall step) throws Failure {
    // Only a superuser can set a discovery URL, so a tenant cannot make nodes call a host of its choice.
    KeyLocation location = KeyLocation.of(issuer).filter(found -> found.jwksUrl().isEmpty()).orElse(null);
    if (location == null || issuer.clientId().isEmpty()) {
      throw Failure.badRequest("to sign in this way, the issuer needs a client ID and OpenID Connect discovery "
          + "instead of static keys or a JWKS URL");
    }
    if (!permits.tryAcquire()) {
      throw Failure.notReady(Reason.OVERLOADED, "too many logins are in progress; retry");
    }
    try (IssuerClient provider = new IssuerClient(location)) {
      return step.run(provider);
    } catch (IllegalArgumentException _) {
      throw Failure.badRequest("the state, code challenge and code must not be blank, and a code verifier needs 43 to"
          + " 128 of the characters that RFC 7636 allows; correct the request and sign in again");
    } catch (IOException e) {
      LOG.warn("an interactive login failed: {}", e.getMessage());
      throw Failure.notReady(Reason.TIMEOUT, "cannot reach the identity provider; this node's log has the cause");
    } finally {
      permits.release();
    }
  }
}
