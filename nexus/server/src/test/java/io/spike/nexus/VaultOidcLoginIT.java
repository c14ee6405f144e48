package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.spike.api.Routes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends the requests of {@code vault login -method=oidc}, each to another node. */
@SuppressWarnings("NullAway.Init")
class VaultOidcLoginIT {

  private static final String REDIRECT = "http://localhost:8250/oidc/callback";
  private static final TestIssuer SIGNER = new TestIssuer();
  /** The parameters of each sign-in, by its unused authorization code. */
  private static final Map<String, Map<String, String>> CODES = new ConcurrentHashMap<>();

  private static TestCluster cluster;
  private static HttpServer provider;
  private static String url;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    url = "http://127.0.0.1:" + provider.getAddress().getPort();
    for (String path : List.of("", "/own")) {
      provider.createContext(path + "/.well-known/", exchange -> respond(exchange,
          "{'issuer':'%1$s','authorization_endpoint':'%1$s/auth','token_endpoint':'%1$s/token','jwks_uri':'%1$s/keys'}"
              .formatted(url + path)));
      provider.createContext(path + "/keys", exchange -> respond(exchange, SIGNER.jwks()));
    }
    provider.createContext("/token", VaultOidcLoginIT::redeem);
    provider.start();
    cluster = TestCluster.ready(data, 3);
    new AuditCaller(cluster, TestCluster.SUPERUSER).ok(Routes.TENANTS, "{'name':'acme'}");
    createIssuer("", "oidc", url);
    createIssuer("acme", "oidc", url);
    createIssuer("acme", "own", url + "/own");
  }

  @AfterAll
  static void stop() throws Exception {
    provider.stop(0);
    cluster.close();
  }

  @Test
  void loginGetsItsRoleAndWorksOnce() throws Exception {
    String redirect = signIn("acme/auth/oidc", "dev");
    String token = VaultCalls.text(callback("acme/auth/oidc", redirect, "mine"), "auth", "client_token");

    assertThat(cluster.tokenClient(2, token).get(Routes.WHOAMI).body()).contains("/tenant/acme/dev/ann");
    assertThat(callback("acme/auth/oidc", redirect, "mine").body()).contains("invalid_grant");
    assertThat(callback("auth/oidc", signIn("auth/oidc", "absent"), "mine").body()).contains("has no role");
  }

  @ParameterizedTest
  @CsvSource({"Dev,dev", "DEV,upper"})
  void roleNameFallsBackToLowerCase(String role, String segment) throws Exception {
    RawHttps.Response oidc = callback("auth/oidc", signIn("auth/oidc", role), "mine");
    RawHttps.Response jwt = new AuditCaller(cluster, cluster.tokenClient(0, "")).post("/v1/auth/oidc/login",
        "{'role':'%s','jwt':'%s'}".formatted(role, SIGNER.sign(
            TestIssuer.claims("ann").issuer(url).expirationTime(Date.from(Instant.now().plus(Duration.ofHours(1)))))));
    assertThat(List.of(oidc, jwt)).allSatisfy(login -> {
      assertThat(login.status()).as(login.body()).isEqualTo(200);
      assertThat(cluster.tokenClient(2, VaultCalls.text(login, "auth", "client_token")).get(Routes.WHOAMI).body())
          .contains("/tenant/acme/" + segment + "/ann");
    });
  }

  @Test
  void stateIsBoundToIssuerClientNonceAndItsFields() throws Exception {
    String redirect = signIn("auth/oidc", "");
    assertThat(callback("acme/auth/oidc", redirect, "mine").body()).contains("does not belong");
    assertThat(callback("auth/oidc", redirect, "other").body()).contains("does not belong");
    for (int field = 0; field < 5; field++) {
      String[] fields = redirect.split("\\.", -1);
      fields[field] += "0";
      assertThat(callback("auth/oidc", String.join(".", fields), "mine").body()).contains("does not belong");
    }
    assertThat(callback("auth/oidc", redirect + "&iss=other", "mine").body()).contains("another provider");

    assertThat(callback("auth/oidc", redirect, "mine").body()).contains("client_token", "\"warnings\":null");
  }

  @Test
  void codeOfAnotherLoginIsRejected() throws Exception {
    String mixed = signIn("auth/oidc", "").split("&", 2)[0] + "&" + signIn("auth/oidc", "").split("&", 2)[1];
    assertThat(callback("auth/oidc", mixed, "mine").body()).contains("invalid_grant");
  }

  @Test
  void stateExpires() throws Exception {
    String redirect = signIn("auth/oidc", "");
    cluster.advanceLoginClock(Duration.ofMinutes(10));
    try {
      assertThat(callback("auth/oidc", redirect, "mine").body()).contains("has expired");
    } finally {
      // The last node to stop waits for a leader until a deadline from this clock.
      cluster.advanceLoginClock(Duration.ofMinutes(-10));
    }
  }

  @Test
  void startNeedsLoopbackRedirectAndClientNonce() throws Exception {
    for (String redirect : List.of("", "https://a.invalid/", "http://localhost.a.invalid/",
        "http://localhost:80@a.invalid/", REDIRECT + "?next=a", REDIRECT + "#a")) {
      assertThat(authUrl("auth/oidc", "", redirect, "mine").body()).contains("redirect_uri must be");
    }
    assertThat(authUrl("auth/oidc", "", REDIRECT, "").body()).contains("missing client_nonce");
  }

  @Test
  void providerThatNeedsMixUpDefenseIsRefused() throws Exception {
    assertThat(authUrl("acme/auth/own", "", REDIRECT, "mine").body()).contains("cannot safely log in");
    assertThat(callback("acme/auth/own", signIn("auth/oidc", ""), "mine").body()).contains("cannot safely log in");
  }

  private static void createIssuer(String tenant, String name, String issuer) throws Exception {
    new AuditCaller(cluster, TestCluster.SUPERUSER).ok(Routes.ISSUERS,
        TestIssuer.definition(tenant, name, "'clientId':'spike','discoveryUrl':'" + issuer + "'",
            "{'name':'default','spiffeId':'/tenant/acme/all/{sub}'},{'name':'dev','spiffeId':'/tenant/acme/dev/{sub}'},{'name':'DEV','spiffeId':'/tenant/acme/upper/{sub}'}")
            .replace(TestIssuer.ISSUER, issuer));
  }

  private static RawHttps.Response authUrl(String mount, String role, String redirect, String nonce) throws Exception {
    return new AuditCaller(cluster, cluster.tokenClient(0, "")).post("/v1/" + mount + "/oidc/auth_url",
        "{'role':'%s','redirect_uri':'%s','client_nonce':'%s'}".formatted(role, redirect, nonce));
  }

  /** Returns the query of the provider's redirect. */
  private static String signIn(String mount, String role) throws Exception {
    Map<String, String> parameters = parse(
        URI.create(VaultCalls.text(authUrl(mount, role, REDIRECT, "mine"), "data", "auth_url")).getRawQuery());
    String code = UUID.randomUUID().toString();
    CODES.put(code, parameters);
    return "code=" + code + "&state=" + parameters.get("state");
  }

  private static RawHttps.Response callback(String mount, String query, String nonce) throws Exception {
    return cluster.tokenClient(1, "")
        .get("/v1/" + mount + "/oidc/callback?id_token=&" + query + "&client_nonce=" + nonce);
  }

  private static void redeem(HttpExchange exchange) throws IOException {
    Map<String, String> form = parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    Map<String, String> signIn = CODES.remove(form.getOrDefault("code", ""));
    if (signIn == null || !REDIRECT.equals(form.get("redirect_uri"))
        || !CodeChallenge.compute(CodeChallengeMethod.S256, new CodeVerifier(form.get("code_verifier"))).getValue()
            .equals(signIn.get("code_challenge"))) {
      respond(exchange, "{'error':'invalid_grant'}");
      return;
    }
    try {
      respond(exchange, "{'id_token':'" + SIGNER.sign(TestIssuer.claims("ann").issuer(url)
          .expirationTime(Date.from(Instant.now().plus(Duration.ofHours(1)))).claim("nonce", signIn.get("nonce")))
          + "'}");
    } catch (JOSEException e) {
      throw new IOException(e);
    }
  }

  private static Map<String, String> parse(String form) {
    return Stream.of(form.split("&", -1)).map(pair -> pair.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], UTF_8)));
  }

  private static void respond(HttpExchange exchange, String json) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
    }
  }
}
