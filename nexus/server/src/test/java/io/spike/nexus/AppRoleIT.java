package io.spike.nexus;

import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditRecord;
import io.spike.api.Headers;
import io.spike.api.RoleGrant;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.WhoCanAnswer;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.nexus.RawHttps.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(SharedCluster.class)
class AppRoleIT {

  private static final String ROLE = "auth/approle/role/web";

  private TestCluster cluster;
  private AuditCaller admin;
  private String tenant = "";
  private AuditCaller pilot;

  @BeforeEach
  void connect(TestCluster shared) {
    cluster = shared;
    admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    pilot = admin;
  }

  /** A tenant with the secret {@code db}, and the role {@code web}, which may read it. */
  private void createRole(String name, String fields) throws Exception {
    tenant = name;
    pilot = new AuditCaller(cluster, AuditCaller.SCOPED + tenant);
    admin.put("tenants/" + tenant + "/db", "{'password':'p'}");
    vault(pilot, 204, "POST", "sys/auth/approle", "{'type':'approle'}");
    vault(pilot, 204, "POST", ROLE, "{'role_id':'web-id'" + fields + "}");
    pilot.allowRead("web", "spiffe://spike.ist/tenant/" + tenant + "/workload/approle/web", "db");
  }

  private Response vault(AuditCaller caller, int status, String method, String path, String body) throws Exception {
    return VaultCalls.call(caller.client(), status, method, tenant + "/" + path, body.replace('\'', '"'));
  }

  private String secretId(String fields) throws Exception {
    return text(vault(pilot, 200, "POST", ROLE + "/secret-id", fields), "data", "secret_id");
  }

  private Response logIn(int node, String secretId, String... headers) throws Exception {
    return cluster.tokenClient(node, "").text("POST", "/v1/" + tenant + "/auth/approle/login",
        "{\"role_id\":\"web-id\",\"secret_id\":\"" + secretId + "\"}", headers);
  }

  private AuditCaller loggedIn(String secretId) throws Exception {
    return new AuditCaller(cluster, cluster.tokenClient(0, text(logIn(1, secretId), "auth", "client_token")));
  }

  @Test
  void secretIdLogsInUntilRevoked() throws Exception {
    createRole("approle-basic", "");
    String role = "{'tenant':'approle-basic','issuer':'approle','role':'web'";
    var created = PeopleFixture.call(pilot, AuthEndpoints.CREATE_SECRET_ID, role + ",'metadata':{'host':'a'}}");
    AuditCaller anonymous = new AuditCaller(cluster, cluster.tokenClient(2, ""));
    assertThat(PeopleFixture.call(anonymous, AuthEndpoints.APP_ROLE_LOGIN, role + ",'roleId':'web-id','secretId':'"
        + created.secretId() + "'}").spiffeId()).endsWith("/tenant/approle-basic/workload/approle/web");
    assertThat(anonymous.post(Routes.LOGIN, role + ",'jwt':'a.b.c'}").header("X-Spike-Message"))
        .contains("AppRole issuer");
    AuditCaller machine = loggedIn(created.secretId());
    vault(machine, 200, "GET", "secret/data/db", "");
    assertThat(pilot.ok(AuthEndpoints.LIST_SECRET_IDS.target(), role + "}").body())
        .contains(created.details().accessor(), "\"host\":\"a\"").doesNotContain(created.secretId());
    assertThat(pilot.ok(AuditEndpoints.AUDIT_WHO_CAN.target(), "{'path':'tenants/approle-basic/db'}").body())
        .contains("tenants/approle-basic/approle");

    pilot.ok(AuthEndpoints.REVOKE_SECRET_ID.target(), role + ",'accessor':'" + created.details().accessor() + "'}");

    assertThat(logIn(2, created.secretId()).body()).isEqualTo("{\"errors\":[\"invalid role or secret ID\"]}");
    vault(machine, 200, "GET", "secret/data/db", "");
    await().untilAsserted(() -> assertThat(pilot.ok("/v1/audit/query", "{'limit':100}").body())
        .contains("secret-id create", "secret-id revoke", "expired, used up or revoked",
            "secret-id-accessor/" + created.details().accessor())
        .doesNotContain(created.secretId()));
  }

  @Test
  void nativeRenewalExtendsOnlyValidServiceTokens() throws Exception {
    createRole("approle-renew", "");
    String renew = AuthEndpoints.RENEW_TOKEN.target();
    AuditCaller machine = loggedIn(secretId(""));
    var first = PeopleFixture.call(machine, AuthEndpoints.RENEW_TOKEN, "{}");
    assertThat(PeopleFixture.call(machine, AuthEndpoints.RENEW_TOKEN, "{}").expires()).isAfter(first.expires());
    machine.ok(Routes.LOGOUT, "{}");
    assertThat(machine.post(renew, "{}").status()).isEqualTo(401);
    assertThat(admin.post(renew, "{}").header(Headers.MESSAGE)).contains("no token to renew");

    vault(pilot, 204, "POST", ROLE, "{'token_ttl':600,'token_max_ttl':600}");
    AuditCaller capped = loggedIn(secretId(""));
    assertThat(capped.ok(renew, "{}").body()).isEqualTo(capped.ok(renew, "{}").body());
    vault(pilot, 204, "POST", ROLE, "{'token_type':'batch'}");
    assertThat(loggedIn(secretId("")).post(renew, "{}").status()).isEqualTo(400);
  }

  @Test
  void onlyEntriesWithoutLongLivedSecretIdsAreTemporary() throws Exception {
    createRole("approle-entries", "");
    List<Boolean> temporary = new ArrayList<>();
    for (String limits : List.of("{'num_uses':2}", "{'ttl':60}", "{}")) {
      vault(pilot, 204, "POST", ROLE + "/secret-id/destroy", "{'secret_id':'" + secretId(limits) + "'}");
    }
    for (AuditRecord record : pilot.query("{'prefix':'secret-ids/'}").records().reversed()) {
      temporary.add(cluster.leaderStore().log().requireEntry(record.position().sequence()).header().isTemporary());
    }
    assertThat(temporary).containsExactly(true, true, true, true, false, false);
  }

  @Test
  void concurrentLoginsOnAllNodesShareUses() throws Exception {
    createRole("approle-uses", ",'secret_id_num_uses':4");
    String secretId = secretId("");
    List<Integer> statuses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Integer> login : threads.invokeAll(IntStream.range(0, 12)
          .<Callable<Integer>>mapToObj(i -> () -> logIn(i % 3, secretId, Headers.REQUEST_ID + ": same").status())
          .toList())) {
        statuses.add(login.get());
      }
    }
    assertThat(statuses).containsOnly(200, 400).filteredOn(status -> status == 200).hasSize(4);
    vault(pilot, 404, "LIST", ROLE + "/secret-id", "");
  }

  @Test
  void expiryAndAddressesLimitLogins() throws Exception {
    createRole("approle-limits", ",'secret_id_ttl':'1h'");
    String shortLived = secretId("{'ttl':1}");
    assertThat(logIn(0, secretId("{'cidr_list':'192.0.2.0/24'}"), "X-Forwarded-For: 192.0.2.1").body())
        .contains("unauthorized by CIDR restrictions");
    String local = secretId("{'cidr_list':['127.0.0.0/8','::1']}");
    assertThat(logIn(0, local).status()).isEqualTo(200);
    vault(pilot, 400, "POST", ROLE + "/secret-id", "{'ttl':0}");
    vault(pilot, 400, "POST", ROLE + "/custom-secret-id", "{'secret_id':'short'}");
    for (String unsupported : List.of("'token_policies':'read-only'", "'bind_secret_id':false", "'token_num_uses':1",
        "'token_bound_cidrs':'10.0.0.0/8'", "'secret_id_bound_cidrs':'10.1/8'", "'spiffe_id':'/tenant/other/web'",
        "'spiffe_id':'/tenant/approle-limits/{sub}'")) {
      vault(pilot, 400, "POST", ROLE, "{" + unsupported + "}");
    }
    assertThat(pilot.client().text("POST", "/v1/" + ROLE + "/secret-id", "", "X-Vault-Wrap-TTL: 60").body())
        .contains("response wrapping is not supported");
    await().until(() -> logIn(0, shortLived).status() == 400);
    vault(pilot, 204, "POST", ROLE, "{'secret_id_bound_cidrs':'192.0.2.0/24'}");
    assertThat(logIn(1, local).status()).isEqualTo(400);
  }

  @Test
  void blockOrNewIdentityRevokesTokensAndSecretIds() throws Exception {
    createRole("approle-block", "");
    String leaked = secretId("");
    AuditCaller machine = loggedIn(leaked);
    machine.read("tenants/approle-block/db");
    String login = "{'tenant':'approle-block','issuer':'approle','subject':'web'}";
    assertThat(pilot.post(AuthEndpoints.BLOCK_LOGIN.target(), login.replace("web", "typo")).status()).isEqualTo(400);
    pilot.ok(AuthEndpoints.BLOCK_LOGIN.target(), login);
    vault(machine, 403, "GET", "secret/data/db", "");
    assertThat(pilot.uses("{}").uses()).extracting(SecretUse::path).containsExactly("tenants/approle-block/db");
    pilot.ok(AuthEndpoints.UNBLOCK_LOGIN.target(), login);
    assertThat(logIn(2, leaked).status()).isEqualTo(400);

    String fresh = secretId("");
    AuditCaller replaced = loggedIn(fresh);
    vault(pilot, 204, "POST", ROLE, "{'spiffe_id':'/tenant/approle-block/admin'}");
    assertThat(logIn(2, fresh).status()).isEqualTo(400);
    vault(replaced, 403, "GET", "auth/token/lookup-self", "");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void reportsDenyBlockedRole(boolean hasLoggedIn) throws Exception {
    createRole("approle-report-" + hasLoggedIn, "");
    String id = "spiffe://spike.ist/tenant/" + tenant + "/workload/approle/web";
    String path = "{'path':'tenants/" + tenant + "/db'";
    String explain = path + ",'action':'read','spiffeid':'" + id + "'}";
    if (hasLoggedIn) {
      loggedIn(secretId("")).read("tenants/" + tenant + "/db");
    }
    pilot.ok(AuthEndpoints.BLOCK_LOGIN.target(), "{'tenant':'" + tenant + "','issuer':'approle','subject':'web'}");
    assertThat(pilot.ok("/v1/acl/explain", explain).body()).contains("\"allowed\":false", "the login is blocked");
    WhoCanAnswer blocked = PeopleFixture.call(pilot, AuditEndpoints.AUDIT_WHO_CAN, path + "}");
    assertThat(blocked.identities()).noneMatch(each -> each.actor().equals(id));
    assertThat(blocked.roles()).noneMatch(each -> each.role().equals("web"));

    vault(pilot, 204, "POST", "auth/approle/role/twin", "{'spiffe_id':'" + id + "'}");
    assertThat(pilot.ok("/v1/acl/explain", explain).body()).contains("\"allowed\":true");
    assertThat(PeopleFixture.call(pilot, AuditEndpoints.AUDIT_WHO_CAN, path + "}").roles()).extracting(RoleGrant::role)
        .contains("twin").doesNotContain("web");
  }

  @Test
  void onlyExplicitPolicyGrantsSecretIds() throws Exception {
    createRole("approle-grant", "");
    admin.ok("/v1/approle-grant/auth/approle/role/web/secret-id", "");
    vault(admin, 204, "POST", "auth/approle/role/pilot", "{'spiffe_id':'" + AuditCaller.SCOPED + tenant + "'}");
    vault(pilot, 204, "POST", "auth/approle/role/other", "");
    String id = "spiffe://spike.ist/tenant/approle-grant/ci";
    AuditCaller ci = new AuditCaller(cluster, id);
    pilot.ok(Routes.POLICIES, PeopleFixture.policy("all", "^" + id + "$", ".*", "super"));
    vault(ci, 403, "POST", ROLE + "/secret-id", "");
    pilot.ok(Routes.POLICIES, PeopleFixture.policy("ci", "^" + id + "$", "^secret-id:approle/(web|pilot)$", "put"));
    vault(ci, 200, "POST", ROLE + "/secret-id", "");
    String secretIds = "tenants/approle-grant/secret-id:approle/web";
    assertThat(pilot.ok(AuditEndpoints.AUDIT_WHO_CAN.target(), "{'path':'tenants/approle-grant/db'}").body())
        .contains("\"secretIdsPath\":\"" + secretIds + "\"");
    assertThat(PeopleFixture.call(pilot, AuditEndpoints.AUDIT_WHO_CAN, "{'path':'" + secretIds + "','action':'put'}")
        .patterns()).extracting(WhoCanAnswer.Admitting::policy).contains("ci version 1")
        .doesNotContain("all version 1");
    vault(ci, 403, "LIST", ROLE + "/secret-id", "");
    vault(ci, 403, "POST", ROLE, "");
    vault(ci, 403, "POST", "auth/approle/role/other/secret-id", "");
    vault(ci, 403, "POST", "auth/approle/role/pilot/secret-id", "");
    vault(pilot, 403, "POST", "auth/approle/role/pilot/secret-id", "");
    vault(admin, 200, "POST", "auth/approle/role/pilot/secret-id", "");

    pilot.tenant("close", tenant);
    vault(admin, 403, "POST", ROLE + "/secret-id", "");
    vault(ci, 200, "POST", ROLE + "/secret-id", "");
  }

  @Test
  void sealedTenantMakesLoginUnavailable() throws Exception {
    createRole("approle-sealed", "");
    String secretId = secretId("");
    admin.tenant("seal", tenant);
    assertThat(logIn(1, secretId).status()).isEqualTo(503);
    admin.tenant("unseal", tenant);
    await().until(() -> logIn(1, secretId).status() == 200);
  }

  @Test
  void certificateLogsInUnderOtherPaths() throws Exception {
    assertThat(text(admin.ok("/v1/auth/eu/tls/login", "{'name':''}"), "auth", "metadata", "spiffe_id"))
        .isEqualTo(TestCluster.SUPERUSER);
    assertThat(admin.post("/v1/auth/eu/tls/login", "{'role_id':'a','secret_id':'b'}").status()).isEqualTo(403);
    assertThat(cluster.tokenClient(0, "").post("/v1/auth/eu/tls/login", "{}").status()).isEqualTo(403);
  }
}
