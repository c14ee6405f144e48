package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.spike.api.CodeLoginRequest;
import io.spike.api.Issuer;
import io.spike.api.access.MixUpDefense;
import io.spike.nexus.call.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Responses that a real provider does not give on request. ConsoleIT logs in at a real one. */
class OidcCodeFlowTest {

  /** The example of RFC 7636, appendix B. */
  private static final String VERIFIER = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
  private static final String CHALLENGE = "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM";

  private final OidcCodeFlow flow = new OidcCodeFlow("https://spike.example.org/ui/");
  private final HttpServer provider;
  private final String url;
  private final List<String> tokenRequests = new CopyOnWriteArrayList<>();
  private volatile boolean sendsIss;
  private volatile int tokenStatus = 200;
  private volatile String tokenResponse = "";

  OidcCodeFlowTest() throws IOException {
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    url = "http://127.0.0.1:" + provider.getAddress().getPort();
    provider.createContext("/.well-known/", exchange -> respond(exchange, 200, """
        {"issuer":"%1$s","authorization_endpoint":"%1$s/auth?a=b","token_endpoint":"%1$s/token",
         "token_endpoint_auth_methods_supported":["client_secret_post"],
        "authorization_response_iss_parameter_supported":%2$s}""".formatted(url, sendsIss)));
    provider.createContext("/token", exchange -> {
      tokenRequests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      respond(exchange, tokenStatus, tokenResponse);
    });
    provider.start();
  }

  @AfterEach
  void stop() {
    provider.stop(0);
  }

  @Test
  void callerCannotInjectAuthorizationUrlParameters() throws Failure {
    assertThat(flow.authorizationUrl(issuer(url, ""), false, "x&redirect_uri=y", "c")).startsWith(url + "/auth?")
        .contains("a=b", "code_challenge=c", "code_challenge_method=S256", "nonce=c").containsOnlyOnce("redirect_uri=")
        .contains("redirect_uri=https%3A%2F%2Fspike.example.org%2Fui%2F");
  }

  @Test
  void idTokenNonceMustMatchPkceVerifier() throws Failure {
    String idToken = new PlainJWT(new JWTClaimsSet.Builder().claim("nonce", CHALLENGE).build())
        .serialize();
    tokenResponse = "{\"id_token\":\"" + idToken + "\"}";

    assertThat(
        flow.redeemForIdToken(issuer(url, ""), false, new CodeLoginRequest("", "sso", "", "code", VERIFIER, "", "", 0)))
        .isEqualTo(idToken);
    assertThatThrownBy(
        () -> flow.redeemForIdToken(issuer(url, ""), false,
            new CodeLoginRequest("", "sso", "", "code", "x".repeat(43), "", "", 0)))
        .hasMessageContaining("does not belong");
  }

  @Test
  void shortVerifierIsRejectedWithoutTokenRequest() {
    assertThatThrownBy(() -> flow.redeemFor(issuer(url, ""), "http://localhost/", "code", "hunter2"))
        .isInstanceOfSatisfying(Failure.class, failure -> assertThat(failure.code().status()).isEqualTo(400))
        .hasMessageNotContaining("hunter2");
    assertThat(tokenRequests).isEmpty();
  }

  @Test
  void untrustedProviderWithoutIssuerParameterGetsDedicatedRedirectUri() throws Failure {
    String segment = MixUpDefense.redirectSegment(url);
    assertThat(flow.authorizationUrl(issuer(url, ""), true, "s", "c")).containsPattern("%2Fui%2F" + segment + "(&|$)");

    sendsIss = true;
    assertThat(flow.authorizationUrl(issuer(url, ""), true, "s", "c")).containsPattern("%2Fui%2F(&|$)");
  }

  @Test
  void authorizationCodeOfAnotherProviderIsNotSentToUntrustedProvider() throws Failure {
    tokenResponse = "{\"id_token\":\""
        + new PlainJWT(new JWTClaimsSet.Builder().claim("nonce", CHALLENGE).build()).serialize() + "\"}";
    String own = MixUpDefense.redirectSegment(url);
    String other = "https://sso.example.org";

    for (List<String> redirect : List.of(List.of("", ""), List.of("", "/ui/"), List.of(other, "/ui/" + own),
        List.of("", "/ui/" + MixUpDefense.redirectSegment(other)))) {
      assertThatThrownBy(() -> redeemUntrusted(redirect.get(0), redirect.get(1)))
          .hasMessageContaining("another provider");
    }
    assertThat(tokenRequests).isEmpty();

    redeemUntrusted(url, "/ui/");
    redeemUntrusted("", "/ui/" + own);
    assertThat(tokenRequests).satisfiesExactly(first -> assertThat(first).containsPattern("%2Fui%2F(&|$)"),
        second -> assertThat(second).containsPattern("%2Fui%2F" + own + "(&|$)"));
  }

  @Test
  void nodeRedeemsLoopbackCodeOnlyForConfidentialClient() throws Failure {
    tokenResponse = "{\"id_token\":\""
        + new PlainJWT(new JWTClaimsSet.Builder().claim("nonce", CHALLENGE).build()).serialize() + "\"}";
    OidcCodeFlow withoutConsole = new OidcCodeFlow(null);
    CodeLoginRequest login = new CodeLoginRequest("", "sso", "", "code", VERIFIER, "", "/callback", 8250);
    assertThatThrownBy(() -> withoutConsole.redeemForIdToken(issuer(url, ""), false, login))
        .hasMessageContaining("confidential");
    withoutConsole.redeemForIdToken(issuer(url, "").withClientSecret("s3cret"), false, login);
    assertThat(tokenRequests).singleElement().asString().contains("client_secret=s3cret",
        "127.0.0.1%3A8250%2Fcallback");
  }

  private void redeemUntrusted(String iss, String path) throws Failure {
    flow.redeemForIdToken(issuer(url, ""), true,
        new CodeLoginRequest("acme", "sso", "", "code", VERIFIER, iss, path, 0));
  }

  @Test
  void rejectedAuthorizationCodeIsDistinguishedFromProviderOutage() {
    tokenStatus = 400;
    tokenResponse = "{\"error\":\"invalid_grant\",\"error_description\":\"private\"}";
    assertThatThrownBy(
        () -> flow.redeemForIdToken(issuer(url, ""), false,
            new CodeLoginRequest("", "sso", "", "code", VERIFIER, "", "", 0)))
        .hasMessageContaining("invalid_grant")
        .hasMessageNotContaining("private");

    tokenStatus = 502;
    tokenResponse = "<html>";
    assertThatThrownBy(
        () -> flow.redeemForIdToken(issuer(url, ""), false,
            new CodeLoginRequest("", "sso", "", "code", VERIFIER, "", "", 0)))
        .isInstanceOfSatisfying(Failure.class,
            failure -> assertThat(failure.code().status()).isEqualTo(503));
  }

  @Test
  void loginRequiresEnabledWebConsoleAndDiscoveryUrl() {
    assertThatThrownBy(() -> flow.authorizationUrl(issuer("", "static keys"), false, "s", "c"))
        .hasMessageContaining("discovery");
    assertThatThrownBy(() -> new OidcCodeFlow(null).authorizationUrl(issuer(url, ""), false, "s", "c"))
        .hasMessageContaining("disabled");
  }

  private Issuer issuer(String discoveryUrl, String keys) {
    return new Issuer("sso", "", url, List.of("console"), discoveryUrl, "", keys, "", Map.of(), "", "console",
        List.of(),
        List.of(), 1);
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
