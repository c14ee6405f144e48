package io.spike.cli.login;

import io.spike.api.MixUpDefense;
import io.spike.api.Pkce;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;

/**
 * Gets an ID token for {@code spike login} through the OAuth authorization code grant with PKCE (RFC 7636) and a
 * loopback redirect (RFC 8252).
 */
final class BrowserFlow {

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private BrowserFlow() {}

  /** An authorization code that has passed the mix-up check, and what redeems it. */
  record Authorization(String code, String verifier, String iss, URI redirectUri) {

    /** Omits the code and the verifier. */
    @Override
    public String toString() {
      return "Authorization[" + redirectUri + "]";
    }
  }

  static String idToken(OidcProvider provider, int port, boolean openBrowser, Console console)
      throws CommandException, InterruptedException {
    URI tokenEndpoint = provider.endpoint("token_endpoint");
    Authorization granted = authorize(provider, port, openBrowser, console);
    String idToken = provider.post(tokenEndpoint, Map.of("grant_type", "authorization_code", "code", granted.code,
        "redirect_uri", granted.redirectUri.toString(), "code_verifier", granted.verifier)).requireSuccess()
        .require("id_token");
    if (!Pkce.challenge(granted.verifier).equals(nonceOf(idToken)))
      throw OidcProvider.providerError("its ID token does not have the nonce of this login");
    return idToken;
  }

  static Authorization authorize(OidcProvider provider, int port, boolean openBrowser, Console console)
      throws CommandException, InterruptedException {
    URI authorizationEndpoint = provider.endpoint("authorization_endpoint");
    String state = randomToken();
    String verifier = randomToken();
    // So that Nexus can check the nonce too, if it redeems the code.
    String nonce = Pkce.challenge(verifier);
    boolean needsIssuerSpecificUri = provider.isUntrusted() && !provider.supportsIssParameter();
    String path = needsIssuerSpecificUri
        ? "/" + MixUpDefense.redirectSegment(provider.issuer())
        : CallbackServer.DEFAULT_PATH;
    try (CallbackServer callback = CallbackServer.start(port, path, state)) {
      String url = authorizationEndpoint + (authorizationEndpoint.getRawQuery() == null ? "?" : "&")
          + provider.encodeForm(Map.of("response_type", "code",
              "scope", provider.scope(), "redirect_uri", callback.uri(), "state", state, "nonce", nonce,
              "code_challenge",
              Pkce.challenge(verifier), "code_challenge_method", "S256"));
      console.err().println("To log in, open this URL in a browser on this machine"
          + (provider.isUntrusted() || provider.isConfidential()
              ? ":"
              : ", or run 'spike login " + Login.DEVICE + "':"));
      console.err().println("  " + url);
      if (needsIssuerSpecificUri)
        console.err().println("The provider must allow the redirect URI " + callback.uri() + ".");
      if (openBrowser)
        Browser.open(url, console);
      CallbackServer.Redirect received = callback.await();
      OAuthResponse redirect = received.response();
      String iss = redirect.get("iss");
      if (!MixUpDefense.accepts(provider.issuer(), provider.isUntrusted(), iss, received.path()))
        throw OidcProvider.providerError((iss.isEmpty()
            ? "the redirect does not name its issuer and may be from another one"
            : "the redirect came from another issuer, '" + iss + "'")
            + ", so its code was not used; tell the cluster's administrator");
      return new Authorization(redirect.requireSuccess().require("code"), verifier, iss, URI.create(callback.uri()));
    }
  }

  /** The ID token's nonce, unverified. The server verifies the signature and all other claims. */
  private static String nonceOf(String idToken) {
    String[] parts = idToken.split("\\.", -1);
    try {
      return parts.length == 3
          ? OAuthResponse.fromJson("", 0, Base64.getUrlDecoder().decode(parts[1])).get("nonce")
          : "";
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  static String randomToken() {
    byte[] bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    return BASE64.encodeToString(bytes);
  }
}
