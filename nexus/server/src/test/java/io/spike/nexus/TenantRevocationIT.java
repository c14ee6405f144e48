package io.spike.nexus;

import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.Routes;
import io.spike.nexus.RawHttps.Response;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Taking access away in a tenant that is suspended, sealed, closed or at a limit. */
@ExtendWith(SharedCluster.class)
class TenantRevocationIT {

  private static final String ROLE = "auth/approle/role/web";
  private static final String BLOCK = Routes.ISSUERS + "?action=block";
  private static final String DELETE_POLICY = Routes.POLICIES + "?action=delete";

  /** A tenant with the secret {@code db}, and the AppRole role {@code web}, which may read and write it. */
  private static final class Fixture {

    final TestCluster cluster;
    final String name;
    final AuditCaller admin;
    final AuditCaller pilot;
    final String secretId;
    final String token;

    Fixture(TestCluster cluster, String name) throws Exception {
      this.cluster = cluster;
      this.name = name;
      admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
      pilot = new AuditCaller(cluster, AuditCaller.SCOPED + name);
      admin.put("tenants/" + name + "/db", "{'password':'p'}");
      vault(pilot, 204, "POST", "sys/auth/approle", "{'type':'approle'}");
      vault(pilot, 204, "POST", ROLE, "{'role_id':'web-id','token_type':'service','token_ttl':600}");
      pilot.ok(Routes.POLICIES, policy("web", "^d[^/]*(/.*)?$", "read','write"));
      secretId = text(vault(pilot, 200, "POST", ROLE + "/secret-id", ""), "data", "secret_id");
      token = text(logIn(200, secretId), "auth", "client_token");
    }

    Response vault(AuditCaller caller, int status, String method, String path, String body) throws Exception {
      return VaultCalls.call(caller.client(), status, method, name + "/" + path, body.replace('\'', '"'));
    }

    Response logIn(int status, String secret) throws Exception {
      return vault(withToken(""), status, "POST", "auth/approle/login",
          "{'role_id':'web-id','secret_id':'" + secret + "'}");
    }

    AuditCaller withToken(String text) throws Exception {
      return new AuditCaller(cluster, cluster.tokenClient(0, text));
    }

    void read(int status) throws Exception {
      vault(withToken(token), status, "GET", "secret/data/db", "");
    }

    void revokeSecretId(int status) throws Exception {
      vault(pilot, status, "POST", ROLE + "/secret-id/destroy", "{'secret_id':'" + secretId + "'}");
    }

    String login() {
      return "{'tenant':'" + name + "','issuer':'approle','subject':'web'}";
    }

    void change(String action) throws Exception {
      admin.tenant(action, name);
    }
  }

  private static String policy(String name, String path, String permissions) {
    return PeopleFixture.policy(name, "^spiffe://spike[.]ist/tenant/.*$", path, permissions);
  }

  @ParameterizedTest
  @ValueSource(strings = {"policy", "permission", "path", "block", "role", "issuer", "token"})
  void revocationDuringSuspensionHoldsAfterIt(String what, TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "revoke-" + what);
    tenant.read(200);
    tenant.change("suspend");
    switch (what) {
      case "policy" -> {
        assertThat(tenant.pilot.ok(Routes.POLICIES + "?action=list", "{}").body()).contains("web");
        tenant.pilot.ok(Routes.POLICIES + "?action=get", "{'id':'web'}");
        tenant.pilot.ok(DELETE_POLICY, "{'id':'web'}");
      }
      case "permission" -> tenant.pilot.ok(Routes.POLICIES, policy("web", "^d[^/]*(/.*)?$", "write"));
      case "path" -> tenant.pilot.ok(Routes.POLICIES, policy("web", "^docs/.*$", "read"));
      case "block" -> tenant.pilot.ok(BLOCK, tenant.login());
      case "role" -> {
        tenant.vault(tenant.pilot, 200, "LIST", "auth/approle/role", "");
        tenant.vault(tenant.pilot, 204, "POST", ROLE, "{'token_ttl':60,'secret_id_bound_cidrs':'127.0.0.0/8'}");
        tenant.vault(tenant.pilot, 204, "DELETE", ROLE, "");
      }
      case "issuer" -> {
        tenant.vault(tenant.pilot, 200, "GET", "sys/auth", "");
        tenant.vault(tenant.pilot, 204, "DELETE", "sys/auth/approle", "");
      }
      default -> tenant.vault(tenant.withToken(tenant.token), 204, "POST", "auth/token/revoke-self", "");
    }
    tenant.change("resume");
    tenant.read(403);
  }

  @Test
  void secretIdIsRevokedDuringSuspension(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "revoke-secret-id");
    tenant.change("suspend");
    tenant.vault(tenant.pilot, 200, "LIST", ROLE + "/secret-id", "");
    tenant.revokeSecretId(204);
    tenant.change("resume");
    tenant.logIn(400, tenant.secretId);
  }

  @Test
  void suspensionRefusesWiderAccess(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "revoke-wider");
    tenant.change("suspend");
    tenant.logIn(503, tenant.secretId);
    tenant.logIn(400, "unknown");
    tenant.vault(tenant.withToken(tenant.token), 503, "POST", "auth/token/create", "");
    tenant.read(503);
    assertThat(tenant.pilot.post("/v1/secrets/mounts", "{'tenant':'revoke-wider','path':'kv','folder':'a'}").status())
        .isEqualTo(423);
    for (String wider : List.of(policy("new", "^db$", "read"), policy("web", "^.*$", "read"),
        policy("web", "^db$|^other$", "read"),
        policy("web", "^db$", "super"), PeopleFixture.policy("web", "^spiffe://a/b$", "^db$", "read"))) {
      assertThat(tenant.pilot.post(Routes.POLICIES, wider).status()).as(wider).isEqualTo(423);
    }
    tenant.vault(tenant.pilot, 503, "POST", ROLE + "/secret-id", "");
    tenant.vault(tenant.pilot, 503, "POST", ROLE + "2", "");
    tenant.vault(tenant.pilot, 503, "POST", ROLE, "{'token_ttl':601}");
    tenant.vault(tenant.pilot, 503, "POST", "sys/auth/other", "{'type':'approle'}");
    tenant.pilot.ok(BLOCK, tenant.login());
    assertThat(tenant.pilot.post(Routes.ISSUERS + "?action=unblock", tenant.login()).status()).isEqualTo(423);
  }

  @Test
  void pilotLogsInToRevoke(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "revoke-login");
    TestIssuer sso = new TestIssuer();
    tenant.admin.ok(Routes.ISSUERS,
        sso.definition(tenant.name, "sso", "{'name':'lead','boundClaims':{'sub':['u1']},'spiffeId':'"
            + AuditCaller.SCOPED + tenant.name + "'},{'name':'staff','spiffeId':'/tenant/revoke-login/{sub}'}")
            .replace("\"roles\"", "'subjectClaim':'email','roles'"));
    tenant.change("suspend");
    String jwt = sso.sign(TestIssuer.claims("u1").claim("email", "ann@x"));
    RawHttps anonymous = cluster.tokenClient(0, "");
    assertThat(TestIssuer.login(anonymous, tenant.name, "sso", "staff", jwt).status()).isEqualTo(423);
    tenant.withToken(TestIssuer.token(anonymous, tenant.name, "sso", "lead", jwt)).ok(DELETE_POLICY, "{'id':'web'}");
  }

  @Test
  void operatorRevokesInClosedTenant(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "revoke-closed");
    tenant.change("suspend");
    tenant.pilot.tenant("close", tenant.name);
    for (int seconds : new int[]{600, 0}) {
      tenant.admin.ok(Routes.TENANT_GRANTS,
          "{'name':'revoke-closed','reason':'incident','seconds':" + seconds + "}");
    }
    tenant.change("resume");
    tenant.vault(tenant.admin, 403, "GET", "secret/data/db", "");
    tenant.admin.ok(BLOCK, tenant.login());
    tenant.read(403);
    assertThat(tenant.admin.post(Routes.ISSUERS + "?action=unblock", tenant.login()).status()).isEqualTo(400);
    tenant.vault(tenant.admin, 204, "DELETE", ROLE, "");
    tenant.pilot.tenant("open", tenant.name);
  }

  @Test
  void tokenOfSealedTenantIsRevoked(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "revoke-sealed");
    tenant.change("seal");
    try {
      tenant.vault(tenant.admin, 204, "POST", "auth/token/revoke", "{'token':'" + tenant.token + "'}");
      assertThat(tenant.pilot.post(DELETE_POLICY, "{'id':'web'}").body()).contains("tenant_sealed");
    } finally {
      tenant.change("unseal");
    }
    await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> tenant.read(403));
  }

  @Test
  void workloadsCannotUseUpLimitsForRevocation(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "revoke-limits");
    tenant.admin.ok(Routes.TENANTS + "?action=update",
        "{'name':'revoke-limits','limits':{'requests':3,'bytes':1,'policies':1}}");
    await().pollInterval(Duration.ofMillis(1)).atMost(TestCluster.TIMEOUT)
        .until(() -> tenant.pilot.client().get("/v1/revoke-limits/secret/data/db").status() == 429);
    tenant.revokeSecretId(204);
    tenant.pilot.ok(BLOCK, tenant.login());
    tenant.pilot.ok(Routes.POLICIES, policy("web", "^db$", "read"));
  }

  @Test
  void issuerAcceptsMoreThan2000Blocks(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "many-blocks");
    String blocks = IntStream.range(0, 2000).mapToObj(i -> "{'subject':'u" + i + "'}").collect(Collectors.joining(","));
    tenant.pilot.ok(Routes.ISSUERS, new TestIssuer().definition("many-blocks", "many", "").replace("\"roles\"",
        "'blocks':[" + blocks + "],'roles'"));

    assertThat(tenant.pilot.post(BLOCK, "{'tenant':'many-blocks','issuer':'many','subject':'ann'}").status())
        .isEqualTo(200);
  }
}
