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

import com.nimbusds.jwt.PlainJWT;
import com.sun.net.httpserver.HttpServer;
import io.spike.api.AuditRecord;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.wire.AuditQueryCodecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.entry.EntryKind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Logins through trusted issuers. Issuers are managed on the leader, and tokens are used on a follower. */
@ExtendWith(SharedCluster.class)
class JwtIssuerLoginIT {

  private static final String PILOTS = "spiffe://spike.ist/spike/pilot/scope/tenants/";
  private static final String GET = Routes.SECRETS + "?action=get";
  private static final String DELETE_ISSUER = Routes.ISSUERS + "?action=delete";

  private final TestIssuer issuer = new TestIssuer();
  private TestCluster cluster;
  private RawHttps admin;
  private RawHttps anonymous;

  @BeforeEach
  void clients(TestCluster shared) throws Exception {
    cluster = shared;
    admin = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    anonymous = with("");
  }

  private RawHttps with(String token) throws Exception {
    return cluster.tokenClient(cluster.follower(), token);
  }

  private static Response expect(int status, Response response) {
    assertThat(response.status()).as("%s %s", response.header(Headers.MESSAGE), response.body()).isEqualTo(status);
    return response;
  }

  private static String message(int status, Response response) {
    return expect(status, response).header(Headers.MESSAGE);
  }

  private static String path(String path) {
    return "{\"path\":\"" + path + "\"}";
  }

  private static String named(String tenant, String name) {
    return "{\"tenant\":\"" + tenant + "\",\"name\":\"" + name + "\"}";
  }

  private static String workloads(String tenant) {
    return "{\"name\":\"default\",\"spiffeId\":\"/tenant/" + tenant + "/workload/{sub}\",\"tokenCreation\":\"allow\"}";
  }

  /** Creates a tenant with the secret {@code db}, which its workloads may read and write, and returns its pilot. */
  private RawHttps tenant(String name) throws Exception {
    expect(200, admin.post(Routes.SECRETS, "{\"path\":\"tenants/" + name + "/db\",\"values\":{\"a\":\"1\"}}"));
    RawHttps pilot = cluster.client(cluster.leader(), PILOTS + name);
    expect(200, pilot.post(Routes.POLICIES, "{\"name\":\"apps\",\"spiffeidPattern\":\"^spiffe://spike[.]ist/tenant/"
        + name + "/workload/.*$\",\"pathPattern\":\"^db$\",\"permissions\":[\"read\",\"write\"]}"));
    return pilot;
  }

  private void tenantAction(RawHttps caller, String action, String name) throws Exception {
    expect(200, caller.post(Routes.TENANTS + "?action=" + action, "{\"name\":\"" + name + "\"}"));
  }

  private List<AuditRecord> records(String path) throws Exception {
    return AuditQueryCodecs.PAGE.decode(expect(200, admin.post("/v1/audit/query", path(path))).bytes()).records();
  }

  @Test
  void tokenWorksOnNativeAndVaultApisUntilIssuerIsDeleted() throws Exception {
    RawHttps pilot = tenant("login-both");
    String definition = issuer.definition("", "k8s/prod", workloads("login-both"));
    expect(200, pilot.post(Routes.ISSUERS, definition));

    Response auth = call(anonymous, 200, "POST", "login-both/auth/k8s/prod/login",
        "{\"role\":\"default\",\"jwt\":\"" + issuer.jwt("shop") + "\"}");
    RawHttps shop = with(text(auth, "auth", "client_token"));
    assertThat(text(auth, "auth", "token_type")).isEqualTo("batch");
    assertThat(call(shop, 200, "GET", "secret/data/db", "").body()).contains("\"a\":\"1\"");
    Response read = expect(200, shop.post(GET, path("tenants/login-both/db")));
    assertThat(read.headers()).doesNotContainKeys("x-spike-leader", "x-spike-members");
    assertThat(expect(200, shop.get(Routes.WHOAMI)).body()).contains("/tenant/login-both/workload/shop",
        "\"login\":\"tenants/login-both/k8s/prod:shop\"", "\"tenant\":\"login-both\"");
    call(shop, 200, "GET", "secret/config", "");
    call(shop, 404, "GET", "secret/data/folder/", "");
    call(shop, 403, "GET", "elsewhere/secret/config", "");
    RawHttps child = with(text(call(shop, 200, "POST", "auth/token/create", ""), "auth", "client_token"));

    try (RawHttps.Lines watch = shop.lines("/v1/watch")) {
      assertThat(watch.next()).isNotNull();
      expect(200, pilot.post(DELETE_ISSUER, named("", "k8s/prod")));
      expect(200, admin.post(Routes.SECRETS, "{\"path\":\"tenants/login-both/db\",\"values\":{\"a\":\"2\"}}"));
      for (String line; (line = watch.next()) != null;) {
        assertThat(line).doesNotContain("login-both/db");
      }
    }
    expect(200, pilot.post(Routes.ISSUERS, definition));
    Response denied = shop.post(GET, path("tenants/login-both/db"));
    assertThat(message(401, denied)).isEqualTo("invalid token");
    assertThat(expect(200, admin.post("/v1/audit/why", "{\"reference\":\"" + denied.header(Headers.REQUEST_ID) + "\"}"))
        .body()).contains("issuer or role was removed").doesNotContain("\"allowedNow\":true");
    assertThat(call(child, 403, "GET", "secret/data/db", "").body()).contains("invalid token");
    assertThat(records("tenants/login-both/db")).extracting(AuditRecord::policy)
        .contains("the token's issuer or role was removed or changed");
  }

  @Test
  void nativeApiAcceptsBearerTokensOnlyOnTokenPort() throws Exception {
    String token = text(call(admin, 200, "POST", "auth/cert/login", ""), "auth", "client_token");

    expect(200, with(token).get(Routes.CLUSTER));
    assertThat(cluster.client(0, TestCluster.OUTSIDER).text("GET", Routes.CLUSTER, "", "Authorization: Bearer " + token)
        .status()).isEqualTo(401);
    assertThat(message(401, anonymous.get(Routes.CLUSTER))).startsWith("invalid token");
    expect(200, with(token).post(Routes.LOGOUT, "{}"));
    assertThat(message(401, with(token).get(Routes.WHOAMI))).isEqualTo("invalid token");
    expect(400, admin.post(Routes.LOGOUT, "{}"));
  }

  @Test
  void tokenCannotFetchRecoveryShards() throws Exception {
    RawHttps recover = cluster.client(0, "spiffe://spike.ist/spike/pilot/role/recover");
    String token = text(call(recover, 200, "POST", "auth/cert/login", ""), "auth", "client_token");

    expect(401, with(token).post(Routes.OPERATOR_RECOVER, "{}"));
  }

  @Test
  void invalidJwtsAreRejectedAndRecorded() throws Exception {
    tenant("login-bad");
    expect(200, admin.post(Routes.ISSUERS, issuer.definition("login-bad", "ci", workloads("login-bad"))));
    Map<String, String> jwts = new LinkedHashMap<>();
    jwts.put("claim 'aud' does not contain an audience of the issuer", issuer.sign(claims("a").audience("other")));
    jwts.put("claim 'iss' does not match the issuer", issuer.sign(claims("a").issuer("https://other.example.org")));
    jwts.put("the JWT must be signed with an RSA or ECDSA algorithm", new PlainJWT(claims("a").build()).serialize());
    jwts.put("the JWT has expired", issuer.sign(claims("a").expirationTime(Date.from(Instant.EPOCH))));
    jwts.put("the JWT is not signed by a key of the issuer; its static keys do not include the JWT's 'kid', so if the"
        + " provider has rotated its keys, run 'spike auth issuer update' with --discovery-url or new --keys",
        new TestIssuer().jwt("a"));
    jwts.put("claim 'sub' is not a valid SPIFFE ID segment", issuer.jwt("../../../spike/pilot/role/superuser"));

    for (Map.Entry<String, String> jwt : jwts.entrySet()) {
      assertThat(message(401, login(anonymous, "login-bad", "ci", "", jwt.getValue()))).endsWith(jwt.getKey());
    }
    assertThat(call(anonymous, 403, "POST", "login-bad/auth/ci/login",
        "{\"role\":\"none\",\"jwt\":\"" + issuer.jwt("a") + "\"}").body()).contains("no role 'none'");

    // Anonymous callers share ten immediate denials a second, and the rest follow within a second.
    await().untilAsserted(() -> assertThat(records("tenants/login-bad/auth/ci"))
        .filteredOn(record -> record.operation().equals("login"))
        .allMatch(record -> record.outcome().equals("denied")).extracting(AuditRecord::policy)
        .containsAll(jwts.keySet()).contains("the issuer has no role 'none'"));
    expect(400, login(anonymous, "login-bad", "unknown", "", issuer.jwt("a")));
    assertThat(call(anonymous, 403, "POST", "auth/unknown/login", "{}").body()).contains("spike auth issuer list");
  }

  @Test
  void loginWritesAuditRecordButStoresNoToken() throws Exception {
    tenant("login-quiet");
    expect(200, admin.post(Routes.ISSUERS, issuer.definition("login-quiet", "ci", workloads("login-quiet"))));
    long before = cluster.leaderStore().state().sequence();

    token(anonymous, "login-quiet", "ci", "", issuer.jwt("job"));

    assertThat(await().atMost(TestCluster.TIMEOUT)
        .until(() -> records("tenants/login-quiet/auth/ci/role/default"), found -> !found.isEmpty()))
        .extracting(AuditRecord::actor).containsExactly("spiffe://spike.ist/tenant/login-quiet/workload/job");
    assertThat(LongStream.rangeClosed(before + 1, cluster.leaderStore().state().sequence())
        .mapToObj(sequence -> cluster.leaderStore().log().requireEntry(sequence).header().kind()))
        .doesNotContain(EntryKind.NOTE_WRITTEN, EntryKind.ISSUER_WRITTEN).contains(EntryKind.ACCESS_RECORDED);
  }

  @Test
  void tokensSurviveIssuerKeyRotationButNotRoleChange() throws Exception {
    tenant("login-roles");
    String other = ",{\"name\":\"other\",\"spiffeId\":\"/tenant/login-roles/workload/%s/{sub}\"}";
    expect(200, admin.post(Routes.ISSUERS,
        issuer.definition("login-roles", "ci", workloads("login-roles") + other.formatted("a"))));
    RawHttps kept = with(token(anonymous, "login-roles", "ci", "", issuer.jwt("job")));
    RawHttps ended = with(token(anonymous, "login-roles", "ci", "other", issuer.jwt("job")));

    TestIssuer rotated = new TestIssuer();
    expect(200, admin.post(Routes.ISSUERS,
        rotated.definition("login-roles", "ci", workloads("login-roles") + other.formatted("b"))));

    expect(200, kept.post(GET, path("tenants/login-roles/db")));
    expect(401, ended.post(GET, path("tenants/login-roles/db")));
    expect(401, login(anonymous, "login-roles", "ci", "", issuer.jwt("job")));
    expect(200, login(anonymous, "login-roles", "ci", "", rotated.jwt("job")));
  }

  @Test
  void periodicTokenHasNoMaxTtlButChildrenDo() throws Exception {
    expect(200, admin.post(Routes.ISSUERS, issuer.definition("", "login-periodic",
        "{\"name\":\"agent\",\"spiffeId\":\"/login-periodic/{sub}\",\"tokenType\":\"periodic\",\"ttlSeconds\":120,"
            + "\"tokenCreation\":\"allow\"}")));
    // A namespace without such an issuer falls back to the system's.
    String token = tokenHeader(call(anonymous, 200, "POST", "elsewhere/auth/login-periodic/login",
        "{\"role\":\"agent\",\"jwt\":\"" + issuer.jwt("agent") + "\"}"));

    assertThat(text(call(anonymous, 200, "POST", "auth/token/renew-self", "", token), "auth", "lease_duration"))
        .satisfies(seconds -> assertThat(Long.parseLong(seconds)).isBetween(60L, 120L));
    assertThat(call(anonymous, 200, "GET", "auth/token/lookup-self", "", token).body())
        .contains("\"explicit_max_ttl\":0", "\"period\":120", "auth/login-periodic/login");
    String child = tokenHeader(call(anonymous, 200, "POST", "auth/token/create", "{\"period\":60}", token));
    assertThat(text(call(anonymous, 200, "GET", "auth/token/lookup-self", "", child), "data", "explicit_max_ttl"))
        .isEqualTo("86400");
  }

  @Test
  void onlySuperuserSetsIssuerUrlsAndMapsLoginsToBuiltInRoles() throws Exception {
    RawHttps pilot = tenant("login-pilot");
    String admins = "{\"name\":\"admins\",\"spiffeId\":\"/spike/pilot/scope/tenants/login-pilot\","
        + "\"boundClaims\":{\"groups\":[\"ops\"]}}";

    assertThat(message(401, pilot.post(Routes.ISSUERS,
        TestIssuer.definition("", "sso", "\"jwksUrl\":\"https://issuer.invalid/keys\"", "")))).contains("URLs");
    assertThat(message(401, pilot.post(Routes.ISSUERS, issuer.definition("", "sso", admins)))).contains("superuser");
    expect(401, pilot.post(Routes.ISSUERS, issuer.definition("login-both", "sso", "")));
    expect(401, cluster.client(0, PILOTS + "login-pilot/part").post(Routes.ISSUERS, issuer.definition("", "sso", "")));

    expect(200, admin.post(Routes.ISSUERS, issuer.definition("login-pilot", "sso", admins)));
    expect(200, pilot.post(Routes.ISSUERS, issuer.definition("", "sso", admins + "," + workloads("login-pilot"))));
    expect(401, pilot.post(Routes.ISSUERS, new TestIssuer().definition("", "sso", admins)));
    expect(401, login(anonymous, "login-pilot", "sso", "admins", issuer.jwt("bob")));
    RawHttps alice = with(token(anonymous, "login-pilot", "sso", "admins",
        issuer.sign(claims("alice").claim("groups", List.of("dev", "ops")))));
    assertThat(expect(200, alice.post(Routes.ISSUERS + "?action=list", "{}")).body()).contains("\"name\":\"sso\"");
    assertThat(message(400, alice.post(TenantEndpoints.RETURN_TENANT_KEY.target(), "{\"name\":\"login-pilot\"}")))
        .contains("needs the pilot's SVID");
  }

  @Test
  void issuerPutIsValidatedAndIdempotent() throws Exception {
    String create = issuer.definition("", "login-cas", "").replaceFirst("}$", ",\"cas\":0}");
    String first = expect(200, admin.post(Routes.ISSUERS, create)).body();

    assertThat(expect(200, admin.post(Routes.ISSUERS, create)).body()).isEqualTo(first);
    expect(409, admin.post(Routes.ISSUERS, create.replace("[\"spike\"]", "[\"other\"]")));
    assertThat(message(400, admin.post(Routes.ISSUERS, create.replace("\"roles\"", "\"boundClaim\":{},\"roles\""))))
        .contains("boundClaim");
    expect(200, admin.post(DELETE_ISSUER, named("", "login-cas")));
    expect(404, admin.post(DELETE_ISSUER, named("", "login-cas")));
    expect(404, admin.post(Routes.ISSUERS + "?action=get", named("", "login-cas")));
  }

  @Test
  void operatorCannotUseIssuerToAccessTenantClosedToOperators() throws Exception {
    RawHttps pilot = tenant("login-closed");
    expect(200, admin.post(Routes.ISSUERS, issuer.definition("", "login-closed", workloads("login-closed"))));
    expect(200, pilot.post(Routes.ISSUERS, issuer.definition("", "own", workloads("login-closed"))));
    RawHttps system = with(token(anonymous, "", "login-closed", "", issuer.jwt("app")));
    RawHttps own = with(token(anonymous, "login-closed", "own", "", issuer.jwt("app")));
    expect(200, system.post(GET, path("tenants/login-closed/db")));

    assertThat(message(400, admin.post(Routes.TENANTS + "?action=close", "{\"name\":\"login-closed\"}")))
        .contains("issuers");
    tenantAction(pilot, "close", "login-closed");

    expect(401, system.post(GET, path("tenants/login-closed/db")));
    expect(200, own.post(GET, path("tenants/login-closed/db")));
    expect(400, admin.post(Routes.ISSUERS, issuer.definition("login-closed", "more", workloads("login-closed"))));
  }

  @Test
  void sealingTenantBlocksLoginsAndErasingItRevokesTokens() throws Exception {
    RawHttps pilot = tenant("login-sealed");
    expect(200, pilot.post(Routes.ISSUERS, issuer.definition("", "ci", workloads("login-sealed"))));
    RawHttps app = with(token(anonymous, "login-sealed", "ci", "", issuer.jwt("app")));

    tenantAction(admin, "seal", "login-sealed");
    assertThat(login(anonymous, "login-sealed", "ci", "", issuer.jwt("app")).body()).contains("tenant_sealed");
    call(app, 503, "GET", "secret/data/db", "");

    tenantAction(admin, "unseal", "login-sealed");
    await().atMost(TestCluster.TIMEOUT).until(() -> app.post(GET, path("tenants/login-sealed/db")).status() == 200);

    expect(200,
        admin.post(Routes.TENANTS + "?action=erase", "{\"name\":\"login-sealed\",\"confirm\":\"login-sealed\"}"));
    assertThat(call(app, 403, "GET", "secret/data/db", "").body()).contains("invalid token");
  }

  @Test
  void discoveredSigningKeysKeepWorkingDuringOidcProviderOutage() throws Exception {
    HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String url = "http://127.0.0.1:" + provider.getAddress().getPort();
    provider.createContext("/", exchange -> {
      byte[] body = (exchange.getRequestURI().getPath().equals("/keys")
          ? issuer.jwks()
          : "{\"issuer\":\"" + TestIssuer.ISSUER + "\",\"jwks_uri\":\"" + url + "/keys\"}").getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    provider.start();
    String definition = TestIssuer.definition("", "login-oidc", "\"discoveryUrl\":\"" + url + "\"",
        "{\"name\":\"default\",\"spiffeId\":\"/login-oidc/{sub}\"}");
    try {
      assertThat(message(400, admin.post(Routes.ISSUERS, definition.replace(TestIssuer.ISSUER, "https://other"))))
          .contains("different issuer");
      expect(200, admin.post(Routes.ISSUERS, definition));
      expect(200, login(anonymous, "", "login-oidc", "", issuer.jwt("a")));
    } finally {
      provider.stop(0);
    }

    expect(200, admin.post(Routes.ISSUERS, definition.replace("/{sub}", "/people/{sub}")));
    expect(200, login(anonymous, "", "login-oidc", "", issuer.jwt("a")));
    expect(200, admin.post(DELETE_ISSUER, named("", "login-oidc")));
  }
}
