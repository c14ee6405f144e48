package io.spike.cli.login;

import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import io.spike.api.access.MixUpDefense;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.net.URI;
import java.text.ParseException;

/**
 * Gets an ID token for {@code spike login} through the OAuth authorization code grant with PKCE (RFC 7636) and a
 * loopback redirect (RFC 8252).
 */
final class BrowserFlow {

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
    CodeVerifier verifier = new CodeVerifier(granted.verifier);
    AuthorizationGrant grant = new AuthorizationCodeGrant(new AuthorizationCode(granted.code), granted.redirectUri,
        verifier);
    String idToken = provider
        .post(new TokenRequest.Builder(tokenEndpoint, provider.clientId(), grant).build().toHTTPRequest()).idToken();
    if (!hasNonce(idToken, nonceFor(verifier)))
      throw OidcProvider.providerError("its ID token does not have the nonce of this login");
    return idToken;
  }

  static Authorization authorize(OidcProvider provider, int port, boolean openBrowser, Console console)
      throws CommandException, InterruptedException {
    URI authorizationEndpoint = provider.endpoint("authorization_endpoint");
    State state = new State();
    CodeVerifier verifier = new CodeVerifier();
    boolean needsIssuerSpecificUri = provider.isUntrusted() && !provider.supportsIssParameter();
    String path = needsIssuerSpecificUri
        ? "/" + MixUpDefense.redirectSegment(provider.issuer())
        : CallbackServer.DEFAULT_PATH;
    try (CallbackServer callback = CallbackServer.start(port, path, state.getValue())) {
      URI redirectUri = URI.create(callback.uri());
      String url = new AuthenticationRequest.Builder(ResponseType.CODE, provider.scope(), provider.clientId(),
          redirectUri).endpointURI(authorizationEndpoint).state(state).nonce(nonceFor(verifier))
          .codeChallenge(verifier, CodeChallengeMethod.S256).build().toURI().toString();
      console.err().println("To log in, open this URL in a browser on this machine"
          + (provider.isUntrusted() || provider.isConfidential()
              ? ":"
              : ", or run 'spike login " + Login.DEVICE + "':"));
      console.err().println("  " + url);
      if (needsIssuerSpecificUri)
        console.err().println("The provider must allow the redirect URI " + callback.uri() + ".");
      if (openBrowser)
        Browser.open(url, console);
      CallbackServer.Redirect redirect = callback.await();
      String iss = redirect.get("iss");
      if (!MixUpDefense.accepts(provider.issuer(), provider.isUntrusted(), iss, redirect.path()))
        throw OidcProvider.providerError((iss.isEmpty()
            ? "the redirect does not name its issuer and may be from another one"
            : "the redirect came from another issuer, '" + iss + "'")
            + ", so its code was not used; tell the cluster's administrator");
      OidcProvider.requireNoError("its redirect", ErrorObject.parse(redirect.parameters()));
      if (redirect.get("code").isBlank())
        throw OidcProvider.providerError("its redirect has no code");
      return new Authorization(redirect.get("code"), verifier.getValue(), iss, redirectUri);
    }
  }

  /** The challenge, so that Nexus can check the nonce too if it redeems the code. */
  private static Nonce nonceFor(CodeVerifier verifier) {
    return new Nonce(CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue());
  }

  /** The server verifies the signature and all other claims. */
  private static boolean hasNonce(String idToken, Nonce nonce) {
    try {
      return nonce.getValue().equals(SignedJWT.parse(idToken).getJWTClaimsSet().getClaim("nonce"));
    } catch (ParseException _) {
      return false;
    }
  }
}
