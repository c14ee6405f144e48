package io.spike.cli.login;

import io.spike.api.Pkce;
import io.spike.cli.Browser;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import java.net.URI;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;

/** The OAuth authorization code grant with PKCE (RFC 7636) and a loopback redirect (RFC 8252). */
final class BrowserFlow {

  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private BrowserFlow() {}

  static String idToken(OidcProvider provider, int port, boolean openBrowser, Console console)
      throws CommandException, InterruptedException {
    URI page = provider.endpoint("authorization_endpoint");
    URI tokenEndpoint = provider.endpoint("token_endpoint");
    String state = random();
    String nonce = random();
    String verifier = random();
    try (CallbackServer callback = CallbackServer.start(port, state)) {
      String url = page + (page.getRawQuery() == null ? "?" : "&") + provider.form(Map.of("response_type", "code",
          "scope", provider.scope(), "redirect_uri", callback.uri(), "state", state, "nonce", nonce, "code_challenge",
          Pkce.challenge(verifier), "code_challenge_method", "S256"));
      console.err()
          .println("To log in, open this URL in a browser on this machine, or run 'spike login " + Login.DEVICE + "':");
      console.err().println("  " + url);
      if (openBrowser)
        Browser.open(url, console);
      OAuthResponse redirect = callback.await();
      // RFC 9207: a code from another provider must not be sent to this one.
      if (!redirect.get("iss").isEmpty() && !redirect.get("iss").equals(provider.issuer()))
        throw OidcProvider.invalid("the redirect came from another issuer, '" + redirect.get("iss") + "'");
      String idToken = provider.post(tokenEndpoint, Map.of("grant_type", "authorization_code", "code",
          redirect.successful().require("code"), "redirect_uri", callback.uri(), "code_verifier", verifier))
          .successful().require("id_token");
      if (!nonce.equals(nonceOf(idToken)))
        throw OidcProvider.invalid("its ID token does not have the nonce of this login");
      return idToken;
    }
  }

  /** Nexus verifies the signature and all other claims. */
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

  private static String random() {
    byte[] bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    return BASE64.encodeToString(bytes);
  }
}
