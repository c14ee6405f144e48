package io.spike.nexus;

import static io.spike.nexus.TestIssuer.claims;
import static io.spike.nexus.TestIssuer.login;
import static io.spike.nexus.TestIssuer.token;
import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static io.spike.nexus.VaultCalls.tokenHeader;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.nexus.RawHttps.Response;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The limits of a cluster's trust in an issuer, its provider and its tokens. */
@ExtendWith(SharedCluster.class)
class JwtIssuerTrustIT {

  private static final String ANY_SUBJECT = "{\"name\":\"default\",\"spiffeId\":\"/trust/{sub}\"}";

  private final TestIssuer signer = new TestIssuer();
  private HttpServer providers;
  private TestCluster cluster;
  private RawHttps admin;
  private RawHttps anonymous;

  /** Each first path segment is a provider. */
  @BeforeEach
  void start(TestCluster shared) throws Exception {
    cluster = shared;
    admin = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    anonymous = cluster.tokenClient(cluster.follower(), "");
    providers = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    providers.createContext("/", exchange -> {
      String name = exchange.getRequestURI().getPath().split("/", -1)[1];
      byte[] body = (name.equals("keys")
          ? signer.jwks()
          : "{\"issuer\":\"" + url(name) + "\",\"jwks_uri\":\"" + url("keys") + "\"}").getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    providers.start();
  }

  @AfterEach
  void stop() {
    providers.stop(0);
  }

  private String url(String provider) {
    return "http://127.0.0.1:" + providers.getAddress().getPort() + "/" + provider;
  }

  private static Response expect(int status, Response response) {
    assertThat(response.status()).as("%s %s", response.header(Headers.MESSAGE), response.body()).isEqualTo(status);
    return response;
  }

  private static String message(int status, Response response) {
    return expect(status, response).header(Headers.MESSAGE);
  }

  private static String named(String tenant, String name) {
    return "{\"tenant\":\"" + tenant + "\",\"name\":\"" + name + "\"}";
  }

  private RawHttps pilotOf(String tenant) throws Exception {
    expect(200, admin.post(Routes.SECRETS, "{\"path\":\"tenants/" + tenant + "/db\",\"values\":{\"a\":\"1\"}}"));
    return cluster.client(cluster.leader(), "spiffe://spike.ist/spike/pilot/scope/tenants/" + tenant);
  }

  private static String withClient(String definition) {
    return definition.replace("\"roles\"", "\"clientId\":\"spike\",\"roles\"");
  }

  private String withStaticKeys(String tenant, String name, String provider) {
    return withClient(signer.definition(tenant, name, "")).replace(TestIssuer.ISSUER, url(provider));
  }

  private String withDiscovery(String tenant, String name, String provider) {
    return TestIssuer.definition(tenant, name, "\"discoveryUrl\":\"" + url(provider) + "\"", "")
        .replace(TestIssuer.ISSUER, url(provider));
  }

  private Response options(String tenant, String name, boolean mixUpDefense) throws Exception {
    return anonymous.post(Routes.LOGIN_OPTIONS,
        named(tenant, name).replace("}", mixUpDefense ? ",\"mixUpDefense\":true}" : "}"));
  }

  @Test
  void tenantAdminCannotChooseOidcProviderForInteractiveLogin() throws Exception {
    RawHttps pilot = pilotOf("trust-pilot");
    expect(200, admin.post(Routes.ISSUERS, withStaticKeys("", "trust-sso", "company")));

    for (String name : List.of("trust-sso", "another-name")) {
      assertThat(message(401, pilot.post(Routes.ISSUERS, withStaticKeys("", name, "pilot")))).contains("superuser");
    }
    expect(200, admin.post(Routes.ISSUERS, withDiscovery("trust-pilot", "cluster", "pilot")));
    expect(401, pilot.post(Routes.ISSUERS, withClient(withDiscovery("", "cluster", "pilot"))));
    expect(200, admin.post(Routes.ISSUERS + "?action=delete", named("trust-pilot", "cluster")));

    expect(200, pilot.post(Routes.ISSUERS, withStaticKeys("", "trust-sso", "company")));
    assertThat(expect(200, options("trust-pilot", "trust-sso", false)).body()).contains(url("company"));
    expect(401, pilot.post(Routes.ISSUERS, withStaticKeys("", "trust-sso", "pilot")));
  }

  @Test
  void storedIssuerWithUnapprovedProviderHasNoInteractiveLogin() throws Exception {
    RawHttps pilot = pilotOf("trust-stored");
    String definition = withStaticKeys("trust-stored", "sso", "own").replace("\"roles\":[",
        "\"roles\":[{\"name\":\"default\",\"spiffeId\":\"/tenant/trust-stored/{sub}\"}");
    Response created = expect(200, admin.post(Routes.ISSUERS, definition));

    assertThat(message(400, options("trust-stored", "sso", true))).contains("--discovery-url");
    expect(400, options("trust-stored", "sso", false));
    String login = "{\"tenant\":\"trust-stored\",\"issuer\":\"sso\",\"state\":\"s\",\"codeChallenge\":\"c\","
        + "\"code\":\"c\",\"codeVerifier\":\"v\"}";
    for (String action : List.of("authorize", "code")) {
      assertThat(message(400, anonymous.post(Routes.LOGIN + "?action=" + action, login))).contains("--discovery-url");
    }
    assertThat(created.body()).contains("restricted-login");
    expect(200, pilot.post(Routes.ISSUERS, definition.replace("/{sub}", "/people/{sub}")));
    expect(200, login(anonymous, "trust-stored", "sso", "", signer.sign(claims("ann").issuer(url("own")))));

    expect(200, admin.post(Routes.ISSUERS, withStaticKeys("", "trust-approval", "own")));
    expect(200, options("trust-stored", "sso", false));
  }

  @Test
  void tenantOidcProviderRequiresClientThatPreventsMixUpAttacks() throws Exception {
    pilotOf("trust-one");
    pilotOf("trust-two");
    expect(200, admin.post(Routes.ISSUERS, withClient(withDiscovery("trust-one", "sso", "one"))));
    expect(200, admin.post(Routes.ISSUERS, withClient(withDiscovery("trust-two", "sso", "two"))));

    assertThat(message(400, options("trust-one", "sso", false))).contains("upgrade");
    assertThat(expect(200, options("trust-one", "sso", true)).body()).contains("\"untrusted\":true");

    for (String tenant : List.of("trust-one", "trust-two")) {
      expect(200, admin.post(Routes.ISSUERS + "?action=delete", named(tenant, "sso")));
    }
  }

  @Test
  void tokenOfAnotherClientIsRejected() throws Exception {
    expect(200, admin.post(Routes.ISSUERS, withClient(signer.definition("", "trust-azp", ANY_SUBJECT))));
    var claims = claims("ann").audience(List.of("spike", "account"));

    assertThat(message(401, login(anonymous, "", "trust-azp", "", signer.sign(claims.claim("azp", "wiki")))))
        .contains("'azp'");
    expect(200, login(anonymous, "", "trust-azp", "", signer.sign(claims.claim("azp", "spike"))));
  }

  @Test
  void publicJwtIssuerWithoutOrganizationRestrictionIsRejected() throws Exception {
    String definition = signer.definition("", "trust-shared", ANY_SUBJECT).replace(TestIssuer.ISSUER,
        "https://app.terraform.io");

    assertThat(message(400, admin.post(Routes.ISSUERS, definition))).contains("terraform_organization_name=NAME");
    expect(400, admin.post(Routes.ISSUERS + "?action=check", definition));
  }

  @Test
  void riskyIssuerGetsWarningsOnValidateSaveAndList() throws Exception {
    String definition = signer.definition("", "trust-warned", ANY_SUBJECT.replace("{sub}", "{email|escape}"));

    assertThat(expect(200, admin.post(Routes.ISSUERS + "?action=check", definition)).body()).contains("no-bound-claim");
    expect(404, admin.post(Routes.ISSUERS + "?action=get", named("", "trust-warned")));
    assertThat(expect(200, admin.post(Routes.ISSUERS, definition)).body()).contains("no-bound-claim",
        "unverified-email");
    assertThat(expect(200, admin.post(Routes.ISSUERS + "?action=list", "{}")).body())
        .contains("{\"issuer\":\"trust-warned\",\"rule\":\"unverified-email\"");
  }

  private void putRole(String issuer, String lifetime) throws Exception {
    expect(200, admin.post(Routes.ISSUERS,
        signer.definition("", issuer,
            ANY_SUBJECT.replace("\"spiffeId\"", lifetime + ",\"tokenCreation\":\"allow\",\"spiffeId\""))));
  }

  private String loggedIn(String issuer) throws Exception {
    return "X-Vault-Token: " + token(anonymous, "", issuer, "", signer.jwt("ann"));
  }

  private long lease(String action, String body, String token) throws Exception {
    return Long.parseLong(text(call(anonymous, 200, "POST", "auth/token/" + action, body, token), "auth",
        "lease_duration"));
  }

  @Test
  void childTokensAndRenewalsAreCappedAtRoleTtl() throws Exception {
    putRole("trust-ttl", "\"ttlSeconds\":120");
    String token = loggedIn("trust-ttl");

    for (String body : List.of("{}", "{\"ttl\":\"1h\"}", "{\"period\":\"1h\"}", "{\"type\":\"batch\"}")) {
      assertThat(lease("create", body, token)).as(body).isBetween(60L, 120L);
    }
    assertThat(lease("renew-self", "{\"increment\":\"1h\"}", token)).isBetween(60L, 120L);
  }

  @Test
  void tightenedRoleLimitsExistingTokens() throws Exception {
    putRole("trust-tight", "\"tokenType\":\"periodic\"");
    String token = loggedIn("trust-tight");
    String child = tokenHeader(call(anonymous, 200, "POST", "auth/token/create", "", token));

    putRole("trust-tight", "\"tokenType\":\"service\",\"ttlSeconds\":300");
    assertThat(lease("renew-self", "", token)).isBetween(200L, 300L);
    assertThat(lease("renew-self", "", child)).isBetween(200L, 300L);
    assertThat(call(anonymous, 200, "GET", "auth/token/lookup-self", "", token).body())
        .contains("\"explicit_max_ttl\":86400");

    putRole("trust-tight", "\"tokenType\":\"batch\"");
    assertThat(lease("create", "", token)).isBetween(100L, 300L);
    call(anonymous, 400, "POST", "auth/token/renew-self", "", token);

    putRole("trust-tight", "\"tokenType\":\"service\",\"maxTtlSeconds\":1");
    await().atMost(TestCluster.TIMEOUT).pollInterval(Duration.ofMillis(200))
        .untilAsserted(() -> call(anonymous, 400, "POST", "auth/token/create", "", token));
    assertThat(call(anonymous, 400, "POST", "auth/token/renew-self", "", token).body()).contains("log in again");
    call(anonymous, 204, "POST", "auth/token/revoke-self", "", token);
  }

  @Test
  void vaultAuthListShowsOnlyVisibleIssuers() throws Exception {
    RawHttps pilot = pilotOf("trust-list");
    expect(200, admin.post(Routes.ISSUERS, signer.definition("", "trust-listed", ANY_SUBJECT)));
    expect(200, admin.post(Routes.ISSUERS, signer.definition("", "trust-hidden", ANY_SUBJECT)));
    expect(200, pilot.post(Routes.ISSUERS, signer.definition("", "k8s/own", "")));

    assertThat(call(admin, 200, "GET", "sys/auth", "").body()).contains("\"trust-listed/\"", "\"token/\"")
        .doesNotContain("k8s/own");
    assertThat(call(admin, 200, "GET", "trust-list/sys/auth", "").body()).contains("\"trust-listed/\"", "\"k8s/own/\"");
    assertThat(call(pilot, 200, "GET", "trust-list/sys/auth", "").body()).contains("\"k8s/own/\"")
        .doesNotContain("trust-listed");
    assertThat(call(pilotOf("trust-other"), 200, "GET", "trust-list/sys/auth", "").body()).doesNotContain("k8s/own");
    assertThat(call(anonymous, 200, "GET", "trust-list/sys/auth", "", loggedIn("trust-listed")).body())
        .contains("\"trust-listed/\"").doesNotContain("trust-hidden", "k8s/own");
  }
}
