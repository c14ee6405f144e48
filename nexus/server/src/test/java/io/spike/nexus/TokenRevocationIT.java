package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditRecord;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Lines;
import io.spike.nexus.RawHttps.Response;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Revoking one token by its accessor, and all tokens of a SPIFFE ID or a login. */
@ExtendWith(SharedCluster.class)
class TokenRevocationIT {

  private static final String REVOKE = AuthEndpoints.REVOKE_TOKENS.target();
  private static final String ROLE = "auth/approle/role/web";

  /** A tenant whose workloads may write {@code db}. An SVID and the AppRole role {@code web} have the same ID. */
  private static final class Fixture {

    final TestCluster cluster;
    final String name;
    final String id;
    final AuditCaller admin;
    final AuditCaller pilot;
    final String secretId;

    Fixture(TestCluster cluster, String name) throws Exception {
      this.cluster = cluster;
      this.name = name;
      id = "spiffe://spike.ist/tenant/" + name + "/web";
      admin = new AuditCaller(cluster, cluster.client(cluster.leader(), TestCluster.SUPERUSER));
      pilot = new AuditCaller(cluster, cluster.client(cluster.leader(), AuditCaller.SCOPED + name));
      admin.put("tenants/" + name + "/db", "{'password':'p'}");
      post(pilot.client(), 204, "sys/auth/approle", "{'type':'approle'}");
      post(pilot.client(), 204, ROLE, "{'role_id':'web-id','spiffe_id':'" + id + "'}");
      allowTokenCreation();
      pilot.ok(Routes.POLICIES, PeopleFixture.policy("web", "^spiffe://spike[.]ist/tenant/.*$", "^db$", "super"));
      secretId = text(post(pilot.client(), 200, ROLE + "/secret-id", ""), "data", "secret_id");
    }

    private void allowTokenCreation() throws Exception {
      pilot.ok(Routes.ISSUERS, "{'issuer':{'tenant':'" + name + "','name':'approle','type':'approle','roles':[{'name':"
          + "'web','spiffeId':'" + id + "','appRole':{'roleId':'web-id'},'tokenCreation':'allow'}]}}");
    }

    String accessorOf(String token) throws Exception {
      return "{'accessor':'" + text(post(holder(token), 200, "auth/token/lookup-self", ""), "data", "accessor") + "'}";
    }

    Response post(RawHttps client, int status, String path, String body) throws Exception {
      return call(client, status, "POST", name + "/" + path, body.replace('\'', '"'));
    }

    int otherNode() {
      return cluster.running().size() == 1 ? 0 : cluster.follower();
    }

    RawHttps holder(String token) throws Exception {
      return cluster.tokenClient(otherNode(), token);
    }

    String logIn(String method) throws Exception {
      return text(method.equals("svid")
          ? post(cluster.client(otherNode(), id), 200, "auth/cert/login", "")
          : post(holder(""), 200, "auth/approle/login", "{'role_id':'web-id','secret_id':'" + secretId + "'}"), "auth",
          "client_token");
    }

    String child(String parent, String type) throws Exception {
      return text(post(holder(parent), 200, "auth/token/create", "{'type':'" + type + "'}"), "auth", "client_token");
    }

    String who(String method) {
      return method.equals("svid")
          ? "{'spiffeId':'" + id + "'}"
          : "{'tenant':'" + name + "','issuer':'approle','subject':'WEB'}";
    }

    void put(int status, String token) throws Exception {
      post(holder(token), status, "secret/data/db", "{'data':{'v':'1'}}");
    }

    boolean isValid(String token) throws Exception {
      return holder(token).post(Routes.SECRETS + "?action=get", "{\"path\":\"tenants/" + name + "/db\"}")
          .status() == 200;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"svid", "approle"})
  void revocationEndsOlderTokensOfOneIdentity(String method, TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-" + method);
    String sameId = tenant.logIn(method.equals("svid") ? "approle" : "svid");
    for (int round = 0; round < 3; round++) {
      String token = tenant.logIn(method);
      List<String> all = List.of(token, tenant.child(token, "service"), tenant.child(token, "batch"));
      for (String each : all) {
        tenant.put(200, each);
      }

      tenant.pilot.ok(REVOKE, tenant.who(method));

      for (String each : all) {
        tenant.put(403, each);
        assertThat(tenant.isValid(each)).isFalse();
        tenant.post(tenant.holder(each), 403, "auth/token/create", "");
        tenant.post(tenant.holder(each), 403, "auth/token/renew-self", "");
        tenant.post(tenant.admin.client(), 403, "auth/token/lookup", "{'token':'" + each + "'}");
      }
    }
    assertThat(tenant.isValid(sameId)).as("only an ID covers the tokens of its logins too")
        .isEqualTo(method.equals("approle"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"svid", "approle"})
  void loginAtFollowerWorksRightAfterRevocation(String method, TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-again-" + method);
    for (int round = 0; round < 10; round++) {
      tenant.admin.ok(REVOKE, tenant.who(method));
      tenant.put(200, tenant.logIn(method));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"svid", "approle"})
  void revocationByAccessorEndsOnlyTokenAndDescendants(String method, TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "accessor-" + method);
    String login = tenant.logIn(method);
    String leaked = tenant.child(login, "service");
    String sibling = tenant.child(login, "service");
    String child = tenant.child(leaked, "service");
    String grandchild = tenant.child(child, "batch");
    String accessor = tenant.accessorOf(leaked);
    tenant.put(200, grandchild);

    tenant.post(tenant.pilot.client(), 204, "auth/token/revoke-accessor", accessor);

    for (String each : List.of(grandchild, child, leaked)) {
      tenant.put(403, each);
      assertThat(tenant.isValid(each)).isFalse();
      tenant.post(tenant.holder(each), 403, "auth/token/create", "");
    }
    tenant.post(tenant.admin.client(), 400, "auth/token/renew-accessor", accessor);
    assertThat(List.of(tenant.isValid(login), tenant.isValid(sibling))).containsOnly(true);
  }

  @Test
  void accessorNeedsOwnIdentityOrAdministrator(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "accessor-callers");
    String token = tenant.logIn("approle");
    String accessor = tenant.accessorOf(token);
    List<RawHttps> outsiders = List.of(tenant.holder(tenant.logIn("svid")),
        cluster.client(cluster.leader(), AuditCaller.SCOPED + "accessor-other"),
        cluster.client(cluster.leader(), AuditCaller.SCOPED + tenant.name + "/role/auditor"),
        cluster.client(cluster.leader(), AuditCaller.SCOPED + tenant.name + "/folder"),
        cluster.client(cluster.leader(), TestCluster.OUTSIDER));

    for (RawHttps outsider : outsiders) {
      for (String verb : List.of("lookup", "renew", "revoke")) {
        call(outsider, 403, "POST", "auth/token/" + verb + "-accessor", accessor.replace('\'', '"'));
      }
      assertThat(outsider.post(AuthEndpoints.REVOKE_TOKEN.target(), accessor.replace('\'', '"')).status())
          .isEqualTo(401);
    }
    for (RawHttps allowed : List.of(tenant.holder(tenant.logIn("approle")), tenant.pilot.client(),
        tenant.admin.client())) {
      for (String verb : List.of("lookup", "renew")) {
        assertThat(tenant.post(allowed, 200, "auth/token/" + verb + "-accessor", accessor).body())
            .doesNotContain(token);
      }
    }
    assertThat(tenant.isValid(token)).isTrue();
  }

  @Test
  void tenantSeesOperatorsUseOfAccessors(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "accessor-audit");
    tenant.post(tenant.admin.client(), 200, "auth/token/renew-accessor", tenant.accessorOf(tenant.logIn("svid")));
    tenant.admin.ok(AuthEndpoints.REVOKE_TOKEN.target(), tenant.accessorOf(tenant.logIn("approle")));

    TestCluster.await("both requests are recorded",
        () -> cluster.node(cluster.leader()).journalBacklog().bytes() == 0);
    assertThat(tenant.pilot.query("{'operation':'token change','actor':'" + TestCluster.SUPERUSER + "'}").records())
        .extracting(AuditRecord::path).containsExactly("tenants/accessor-audit/auth/approle:web",
            "tenants/accessor-audit/auth/token/spike.ist/tenant/accessor-audit/web");
  }

  @Test
  void tokenCannotCreateOrphan(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "no-orphans");
    RawHttps holder = tenant.holder(tenant.logIn("svid"));

    tenant.post(holder, 400, "auth/token/create-orphan", "");
    tenant.post(holder, 400, "auth/token/create", "{'no_parent':true}");
  }

  @Test
  void noChildOutlivesConcurrentRevocation(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-race");
    String token = tenant.logIn("svid");
    RawHttps parent = tenant.holder(token);
    int threadCount = 8;
    CountDownLatch started = new CountDownLatch(threadCount);
    Callable<String> newestChild = () -> {
      String child;
      try {
        child = tenant.child(token, "service");
        assertThat(tenant.isValid(child)).as("a child before the revocation").isTrue();
      } finally {
        started.countDown();
      }
      while (true) {
        Response response = parent.post("/v1/auth/token/create", "");
        if (response.status() != 200) {
          return child;
        }
        child = text(response, "auth", "client_token");
      }
    };
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<String>> children = Collections.nCopies(threadCount, newestChild).stream().map(threads::submit)
          .toList();
      try {
        started.await();
        tenant.put(200, tenant.logIn("approle"));
        tenant.admin.ok(REVOKE, tenant.who("svid"));
      } catch (AssertionError e) {
        threads.shutdownNow();
        throw e;
      }
      for (Future<String> child : children) {
        assertThat(tenant.isValid(child.get())).isFalse();
      }
    }
  }

  @Test
  void revocationEndsWatch(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-watch");
    try (Lines lines = tenant.holder(tenant.logIn("approle")).lines("/v1/watch")) {
      assertThat(lines.next()).isNotNull();
      tenant.pilot.ok(REVOKE, tenant.who("approle"));
      tenant.admin.put("tenants/cutoff-watch/db", "{}");
      for (String line = lines.next(); line != null; line = lines.next()) {
        assertThat(line).doesNotContain("db");
      }
    }
  }

  @Test
  void tokenOfJwtSvidIsRevokedById(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/cutoff-jwt";
    String svid = cluster.authority().issueJwt(SpiffeId.parse(id), List.of(TestCluster.JWT_AUDIENCE));
    RawHttps holder = cluster.tokenClient(1, text(
        call(cluster.tokenClient(0, ""), 200, "POST", "auth/jwt/login", "{\"jwt\":\"" + svid + "\"}"), "auth",
        "client_token"));
    new AuditCaller(cluster, TestCluster.SUPERUSER).ok(REVOKE, "{'spiffeId':'" + id + "'}");
    assertThat(holder.get(Routes.WHOAMI).status()).isEqualTo(401);
  }

  @Test
  void revocationCoversAllRolesAndAddressesOfAccount(TestCluster cluster) throws Exception {
    TestIssuer provider = new TestIssuer();
    AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    admin.ok(Routes.ISSUERS,
        provider.definition("", "cutoff-sso",
            "{'name':'a','spiffeId':'/cutoff/a/{sub}'},{'name':'b','spiffeId':'/cutoff/b/{sub}','tokenType':'periodic'}")
            .replace("\"roles\"", "'subjectClaim':'email','roles'"));
    List<RawHttps> holders = new ArrayList<>();
    for (String login : List.of("a u1 old@x", "a u1 Ann@x", "b u1 ann@x", "a u2 bob@x")) {
      String[] words = login.split(" ", -1);
      holders.add(cluster.tokenClient(1, TestIssuer.token(cluster.tokenClient(0, ""), "", "cutoff-sso", words[0],
          provider.sign(TestIssuer.claims(words[1]).claim("email", words[2])))));
    }

    assertThat(admin.ok(REVOKE, "{'issuer':'cutoff-sso','subject':'ANN@x'}").body()).contains("old@x");

    assertThat(holders).map(holder -> holder.get(Routes.WHOAMI).status()).containsExactly(401, 401, 401, 200);
  }

  @Test
  void pilotRevokesOnlyInOwnTenant(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-own");
    Fixture other = new Fixture(cluster, "cutoff-own-2");
    List<String> tokens = List.of(tenant.logIn("svid"), tenant.logIn("approle"));
    for (String caller : List.of(AuditCaller.SCOPED + other.name, AuditCaller.SCOPED + "cutoff-own/role/auditor",
        AuditCaller.SCOPED + "cutoff-own/folder", "spiffe://spike.ist/spike/pilot/role/auditor", tenant.id)) {
      for (String method : List.of("svid", "approle")) {
        assertThat(new AuditCaller(cluster, caller).post(REVOKE, tenant.who(method)).status()).as(caller)
            .isEqualTo(401);
      }
    }
    for (String who : List.of("{'spiffeId':'" + TestCluster.SUPERUSER + "'}",
        "{'spiffeId':'" + TestCluster.OUTSIDER + "'}", "{'issuer':'approle','subject':'web'}")) {
      assertThat(tenant.pilot.post(REVOKE, who).status()).as(who).isEqualTo(401);
    }
    assertThat(new AuditCaller(cluster, AuditCaller.SCOPED + "cutoff-none")
        .post(REVOKE, "{'spiffeId':'spiffe://spike.ist/tenant/cutoff-none/web'}").status()).isEqualTo(404);
    assertThat(tokens).map(tenant::isValid).containsOnly(true);
    tenant.pilot.ok(REVOKE, "{'spiffeId':'" + AuditCaller.SCOPED + "cutoff-own/role/auditor'}");
  }

  @Test
  void invalidTargetIsRejected(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-invalid");
    String login = tenant.who("approle");
    for (String who : List.of("{}", "{'spiffeId':'web'}", login.replace("WEB", ""), login.replace("WEB", "no-role"),
        login.replace("{", "{'spiffeId':'" + tenant.id + "',"))) {
      assertThat(tenant.admin.post(REVOKE, who).status()).as(who).isEqualTo(400);
    }
    assertThat(tenant.admin.post(REVOKE, login.replace("approle", "no-issuer")).status()).isEqualTo(404);
  }

  @ParameterizedTest
  @ValueSource(strings = {"suspend", "close", "limit"})
  void revocationWorksInRestrictedTenant(String restriction, TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-" + restriction);
    for (AuditCaller caller : List.of(tenant.admin, tenant.pilot)) {
      List<String> tokens = List.of(tenant.logIn("svid"), tenant.logIn("approle"));
      if (restriction.equals("limit")) {
        tenant.admin.ok(Routes.TENANTS + "?action=update", "{'name':'cutoff-limit','limits':{'stored-bytes':1}}");
      } else {
        (restriction.equals("close") ? tenant.pilot : tenant.admin).tenant(restriction, tenant.name);
      }
      caller.ok(REVOKE, tenant.who("svid"));
      caller.ok(REVOKE, tenant.who("approle"));
      if (restriction.equals("suspend")) {
        tenant.admin.tenant("resume", tenant.name);
      }
      assertThat(tokens).map(tenant::isValid).containsOnly(false);
      assertThat(tenant.isValid(tenant.logIn("approle"))).isTrue();
    }
  }

  @Test
  void sealedTenantAllowsRevocationOnlyById(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-sealed");
    String token = tenant.logIn("svid");
    tenant.admin.tenant("seal", tenant.name);
    assertThat(tenant.admin.post(REVOKE, tenant.who("approle")).status()).isEqualTo(423);
    tenant.admin.ok(REVOKE, tenant.who("svid"));
    tenant.admin.tenant("unseal", tenant.name);
    assertThat(tenant.isValid(token)).isFalse();
  }

  @Test
  void tenantSeesOperatorsRevocations(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-audit");
    tenant.admin.ok(REVOKE, tenant.who("svid"));
    tenant.admin.ok(REVOKE, tenant.who("approle"));

    TestCluster.await("both requests are recorded",
        () -> cluster.node(cluster.leader()).journalBacklog().bytes() == 0);
    assertThat(tenant.pilot.query("{'operation':'token revoke'}").records()).extracting(AuditRecord::path)
        .containsExactly("tenants/cutoff-audit/auth/approle",
            "tenants/cutoff-audit/auth/token/spike.ist/tenant/cutoff-audit/web");
    assertThat(tenant.pilot.query("{'prefix':'login-cutoffs/'}").records()).extracting(AuditRecord::path)
        .containsExactly("login-cutoffs/approle:web");
  }

  @Test
  @Tag("slow")
  void pilotsRevocationsByIdAreLimited(TestCluster cluster) throws Exception {
    Fixture tenant = new Fixture(cluster, "cutoff-bound");
    List<Future<Response>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
      for (int i = 0; i < 1010; i++) {
        String who = "{'spiffeId':'" + tenant.id + i + "'}";
        responses.add(threads.submit(() -> tenant.pilot.post(REVOKE, who)));
      }
    }
    assertThat(responses).map(response -> response.get().status()).containsOnly(200, 429)
        .filteredOn(status -> status == 200).hasSize(1000);
    tenant.pilot.ok(REVOKE, tenant.who("approle"));
    tenant.admin.ok(REVOKE, tenant.who("svid"));
  }

  @Test
  @Tag("faults")
  void tokensFromLevelFiveAreRevoked(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, 5)) {
      Fixture tenant = new Fixture(cluster, "acme");
      List<String> tokens = List.of(tenant.logIn("svid"), tenant.logIn("approle"));
      cluster.upgrade(0, true);
      assertThat(tokens).map(tenant::isValid).containsOnly(true);

      tenant.pilot.ok(REVOKE, tenant.who("svid"));
      tenant.pilot.ok(REVOKE, tenant.who("approle"));
      assertThat(tokens).map(tenant::isValid).containsOnly(false);
    }
  }
}
