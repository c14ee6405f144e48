package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.nimbusds.jwt.JWTClaimsSet;
import io.spike.api.AuditGap;
import io.spike.api.AuditRecord;
import io.spike.api.Difference;
import io.spike.api.ExplainAnswer;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.metadata.RecordKind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A login without the group that another role binds. */
@ExtendWith(SharedCluster.class)
class LostRoleIT {

  private static final String PERSONAL = "/role/pilot/{email|lower|escape}";
  private static final String SHARED = "";
  private static final String WITH_GROUPS = ",'groupsClaim':'groups'";

  /** A tenant's issuer with the roles {@code default} and {@code admin}, which makes the group {@code sre} pilots. */
  private static final class Sso {

    final TestCluster cluster;
    final PeopleFixture people;
    final String name;
    private final Instant start = Instant.now().minusSeconds(100);

    Sso(TestCluster cluster, String name, String adminSuffix, String defaultFields) throws Exception {
      this.cluster = cluster;
      this.name = name;
      people = new PeopleFixture(cluster, name);
      trust("email", defaultRole(defaultFields), role("admin", adminSuffix, "'groups':['sre']"));
    }

    String defaultRole(String fields) {
      return "{'name':'default','spiffeId':'/tenant/" + name + "/people/{sub}'" + fields + "}";
    }

    String role(String role, String suffix, String boundClaims) {
      return "{'name':'%s','spiffeId':'%s','boundClaims':{%s},'tokenCreation':'allow'}".formatted(role,
          AuditCaller.SCOPED + name + suffix,
          boundClaims);
    }

    void trust(String subjectClaim, String... roles) throws Exception {
      people.admin.ok(Routes.ISSUERS, people.issuer.definition(name, name, String.join(",", roles))
          .replace("\"roles\"", "'subjectClaim':'" + subjectClaim + "','roles'"));
    }

    String adminId(String person) {
      return AuditCaller.SCOPED + name + "/role/pilot/" + person + "_40x";
    }

    /** Omits the claim for a person without groups, as providers do. */
    JWTClaimsSet.Builder jwt(String person, int second, String... groups) {
      return TestIssuer.claims(person).claim("email", person + "@x").issueTime(Date.from(start.plusSeconds(second)))
          .claim("groups", groups.length == 0 ? null : List.of(groups));
    }

    Response tryLogIn(String role, JWTClaimsSet.Builder jwt) throws Exception {
      return TestIssuer.login(cluster.tokenClient(cluster.leader(), ""), name, name, role, people.issuer.sign(jwt));
    }

    /** The token's requests go to another node. */
    AuditCaller logIn(String role, JWTClaimsSet.Builder jwt) throws Exception {
      return holder(
          TestIssuer.token(cluster.tokenClient(cluster.leader(), ""), name, name, role, people.issuer.sign(jwt)));
    }

    AuditCaller holder(String token) throws Exception {
      return new AuditCaller(cluster,
          cluster.tokenClient(cluster.running().size() == 1 ? 0 : cluster.follower(), token));
    }

    void read(AuditCaller caller, String inTenant) throws Exception {
      assertThat(people.get(caller, inTenant).status()).isEqualTo(200);
      TestCluster.await("the read is in the log",
          () -> cluster.running().stream().allMatch(node -> cluster.node(node).journalBacklog().bytes() == 0));
    }

    void assertOutdated(JWTClaimsSet.Builder jwt) throws Exception {
      assertThat(tryLogIn("admin", jwt).header("X-Spike-Message")).contains("a newer JWT");
    }

    List<String> writtenKinds() throws Exception {
      return people.pilot.query("{'operation':'token change'}").records().stream().map(AuditRecord::recordKind)
          .toList();
    }
  }

  private static boolean isValid(AuditCaller holder) throws Exception {
    return holder.client().get(Routes.WHOAMI).status() == 200;
  }

  @Test
  void loginWithoutGroupEndsTokensAndCreatesDebt(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost", PERSONAL, WITH_GROUPS);
    AuditCaller admin = sso.logIn("admin", sso.jwt("sam", 0, "sre"));
    AuditCaller colleague = sso.logIn("admin", sso.jwt("bob", 0, "sre"));
    AuditCaller ordinary = sso.logIn("default", sso.jwt("sam", 0, "sre"));
    AuditCaller child = sso
        .holder(VaultCalls.text(admin.ok("/v1/auth/token/create", "{'type':'batch'}"), "auth", "client_token"));
    sso.read(admin, "pay/db");
    sso.people.assertAccess(admin, sso.adminId("sam"), "pay/db", true);
    String before = sso.people.admin.put(sso.people.path("marker"), "{}");

    sso.logIn("default", sso.jwt("sam", 10, "dev"));

    assertThat(child.post(Routes.SECRETS, "{'path':'" + sso.people.path("pay/db") + "','values':{}}").status())
        .isEqualTo(401);
    sso.people.assertAccess(admin, sso.adminId("sam"), "pay/db", false);
    assertThat(List.of(colleague, ordinary)).map(LostRoleIT::isValid).containsOnly(true);
    sso.assertOutdated(sso.jwt("sam", 9, "sre"));
    assertThat(explainAsOf(sso, before).allowed()).isTrue();
    String during = sso.people.admin.put(sso.people.path("marker"), "{}");
    assertThat(PeopleFixture.call(sso.people.pilot, AuditEndpoints.AUDIT_DIFF, "{'from':'" + before + "'}")
        .differences()).extracting(Difference::subject, Difference::name, Difference::before, Difference::after)
        .contains(tuple("login-roles", "lost:sam@x", "", "lacks the group for admin"));

    sso.people.assertAccess(sso.logIn("admin", sso.jwt("sam", 20, "sre")), sso.adminId("sam"), "pay/db", true);
    assertThat(List.of(admin, child)).map(LostRoleIT::isValid).containsOnly(false);
    sso.assertOutdated(sso.jwt("sam", 9, "sre"));
    assertThat(explainAsOf(sso, during).allowed()).isFalse();
  }

  private static ExplainAnswer explainAsOf(Sso sso, String position) throws Exception {
    Response response = sso.people.admin.client().text("POST", PolicyEndpoints.EXPLAIN.target(),
        "{\"spiffeid\":\"%s\",\"path\":\"%s\",\"action\":\"read\"}".formatted(sso.adminId("sam"),
            sso.people.path("pay/db")),
        Headers.AS_OF + ": " + position);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return PolicyEndpoints.EXPLAIN.responseCodec().decode(response.body().getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void explainFindsLossOfIdWithoutRecords(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-unseen", PERSONAL, "");
    sso.logIn("default", sso.jwt("sam", 0));
    assertThat(sso.people.explain(sso.adminId("sam"), "pay/db").toString()).contains("allowed=false",
        "lacks the group");
    assertThat(sso.people.explain(sso.adminId("bob"), "pay/db").allowed()).isTrue();
  }

  @Test
  void colleaguesLaterReadUnderSharedIdDoesNotHideDebt(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-shared", SHARED, "");
    String id = AuditCaller.SCOPED + sso.name;
    sso.trust("email", sso.defaultRole(""), sso.role("admin", SHARED, "'groups':['sre']"),
        sso.role("dba", SHARED, "'groups':['dba']"), sso.role("owner", SHARED, "'email':['boss@*']"));
    sso.read(sso.logIn("admin", sso.jwt("sam", 0, "sre", "dba")), "pay/db");
    AuditCaller bob = sso.logIn("admin", sso.jwt("bob", 0, "sre"));
    assertThat(sso.people.get(bob, "web/db").status()).isEqualTo(200);
    sso.read(bob, "pay/db");

    sso.logIn("default", sso.jwt("sam", 1, "dba"));
    assertThat(sso.people.rotationDebt(id)).as("another role gives him the same ID").isEmpty();

    sso.logIn("default", sso.jwt("sam", 2));
    assertThat(sso.people.rotationDebt(id)).containsExactly(sso.people.path("pay/db"));
    assertThat(sso.people.explain(id, "pay/db").allowed()).as("for his colleagues").isTrue();
  }

  @Test
  void changeOfRoleDoesNotClearDebt(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-edited", PERSONAL, "");
    sso.read(sso.logIn("admin", sso.jwt("sam", 0, "sre")), "pay/db");
    sso.logIn("default", sso.jwt("sam", 1));

    sso.trust("email", sso.defaultRole(""), sso.role("admin", PERSONAL, "'groups':['sre','dba']"));
    assertThat(sso.people.rotationDebt(sso.adminId("sam"))).hasSize(1);

    sso.trust("email", sso.defaultRole(""), sso.role("admin", PERSONAL, "'email':['sam@x']"));
    assertThat(sso.people.rotationDebt(sso.adminId("sam"))).isEmpty();
    assertThat(isValid(sso.logIn("admin", sso.jwt("sam", 2)))).isTrue();
  }

  @Test
  void addedOrRenamedRoleDoesNotClearDebt(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-added", PERSONAL, "");
    sso.read(sso.logIn("admin", sso.jwt("sam", 0, "sre")), "pay/db");
    sso.logIn("default", sso.jwt("sam", 1));
    String onCall = sso.role("on-call", PERSONAL, "'groups':['on-call']");

    sso.trust("email", sso.defaultRole(""), sso.role("admin", PERSONAL, "'groups':['sre']"), onCall);
    assertThat(sso.people.rotationDebt(sso.adminId("sam"))).hasSize(1);
    sso.trust("email", sso.defaultRole(""), onCall);
    assertThat(sso.people.rotationDebt(sso.adminId("sam"))).hasSize(1);

    sso.logIn("default", sso.jwt("sam", 2, "on-call"));
    assertThat(sso.people.rotationDebt(sso.adminId("sam"))).isEmpty();
  }

  @Test
  void rejectedLoginEndsOnlyItsOwnAccountsTokens(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-taken", PERSONAL, "");
    AuditCaller ann = sso.logIn("admin", sso.jwt("ann", 0, "sre"));
    AuditCaller sam = sso.logIn("admin", sso.jwt("sam", 0, "sre"));

    for (String account : List.of("outsider", "sam")) {
      assertThat(sso.tryLogIn("admin", sso.jwt(account, 5).claim("email", "ann@x")).status()).isEqualTo(401);
      assertThat(isValid(ann)).as("after the login of %s", account).isTrue();
    }

    assertThat(isValid(sam)).isFalse();
    sso.tryLogIn("admin", sso.jwt("ann", 6));
    assertThat(isValid(ann)).isFalse();
  }

  @Test
  void rejectedLoginLosesOnlyRole(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-only", PERSONAL, "");
    sso.trust("sub", sso.role("admin", PERSONAL, "'groups':['sre']"));
    AuditCaller admin = sso.logIn("admin", sso.jwt("sam", 5, "sre"));
    sso.read(admin, "pay/db");

    assertThat(sso.tryLogIn("admin", sso.jwt("sam", 4)).status()).isEqualTo(401);
    assertThat(isValid(admin)).as("that JWT was older").isTrue();
    for (String person : List.of("sam", "sam", "outsider")) {
      assertThat(sso.tryLogIn("admin", sso.jwt(person, 10, "dev")).status()).isEqualTo(401);
    }

    assertThat(isValid(admin)).isFalse();
    assertThat(sso.people.rotationDebt(sso.adminId("sam"))).containsExactly(sso.people.path("pay/db"));
    sso.assertOutdated(sso.jwt("sam", 5, "sre"));
    assertThat(sso.people.pilot.query("{'operation':'token change'}").records()).as("one gain and one loss")
        .extracting(AuditRecord::actor).hasSize(2).containsOnlyOnce(sso.adminId("sam"));
  }

  @Test
  @Tag("nightly")
  void acknowledgedGapOfSharedIdReturnsWithNextLoss(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-busy", SHARED, "");
    AuditCaller admin = sso.logIn("admin", sso.jwt("sam", 0, "sre"));
    for (int i = 0; i <= 10_000; i++) {
      sso.people.get(admin, "missing/" + i);
    }
    sso.read(admin, "pay/db");
    Responder responder = new Responder(sso.people.pilot);
    sso.people.pilot.ok(IncidentEndpoints.ACKNOWLEDGE_GAPS.target(),
        "{'reason':'checked','ids':['" + responder.debtGaps().getFirst().ids().getFirst() + "']}");
    assertThat(responder.debtGaps()).isEmpty();

    sso.logIn("default", sso.jwt("bob", 1));

    assertThat(responder.debtGaps()).extracting(AuditGap::reason).containsExactly(AuditGap.SHARED_IDENTITY);
  }

  @Test
  void olderJwtWithoutGroupDoesNotUndoGain(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-older", PERSONAL, "");
    sso.logIn("default", sso.jwt("regained", 0));
    for (String person : List.of("regained", "new")) {
      AuditCaller admin = sso.logIn("admin", sso.jwt(person, 10, "sre"));
      sso.logIn("default", sso.jwt(person, 5));
      assertThat(isValid(admin)).as(person).isTrue();
      assertThat(sso.people.explain(sso.adminId(person), "pay/db").allowed()).as(person).isTrue();
    }
  }

  @Test
  void unusedJwtFromBetweenTwoLoginsChangesNothing(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-between", PERSONAL, WITH_GROUPS);
    sso.logIn("default", sso.jwt("sam", 0));
    sso.logIn("default", sso.jwt("sam", 10));
    sso.assertOutdated(sso.jwt("sam", 5, "sre"));
  }

  @Test
  void changedAddressDoesNotEvadeLoss(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-renamed", PERSONAL, "");
    AuditCaller admin = sso.logIn("admin", sso.jwt("sam", 0, "sre").claim("email", "Sam@x"));
    sso.read(admin, "pay/db");

    sso.logIn("default", sso.jwt("sam", 10).claim("email", "samuel@x"));

    sso.people.assertAccess(admin, sso.adminId("sam"), "pay/db", false);
    sso.assertOutdated(sso.jwt("sam", 5, "sre"));
    sso.assertOutdated(sso.jwt("sam", 5, "sre").claim("email", "unused@x"));

    assertThat(isValid(sso.logIn("admin", sso.jwt("sam", 20, "sre").claim("email", "third@x")))).isTrue();
    assertThat(isValid(admin)).isFalse();
    assertThat(sso.people.rotationDebt(sso.adminId("sam"))).isEmpty();
  }

  @Test
  void formerOwnerOfAddressRevokesItsTokensOnlyOnce(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-reassigned", PERSONAL, "");
    AuditCaller former = sso.logIn("admin", sso.jwt("first", 0, "sre").claim("email", "sam@x"));
    sso.logIn("admin", sso.jwt("second", 1, "sre").claim("email", "sam@x"));
    sso.logIn("default", sso.jwt("first", 2));
    assertThat(isValid(former)).isFalse();

    AuditCaller current = sso.logIn("admin", sso.jwt("second", 3, "sre").claim("email", "sam@x"));
    sso.logIn("default", sso.jwt("first", 4));
    assertThat(isValid(current)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"groups", "roles", "groups_direct", "teams"})
  void otherClaimCountsOnlyAsGroupsClaim(String claim, TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-" + claim.replace('_', '-'), PERSONAL, "");
    String role = sso.role("admin", PERSONAL, "'/" + claim + "':['acme/*']");
    sso.trust("sub", sso.defaultRole(""), role);
    AuditCaller admin = sso.logIn("admin", sso.jwt("sam", 0).claim(claim, List.of("acme/sre")));
    sso.logIn("default", sso.jwt("sam", 1).claim(claim, List.of("other")).claim("email", null));
    assertThat(isValid(admin)).isEqualTo(claim.equals("teams"));

    sso.trust("sub", sso.defaultRole(",'groupsClaim':'teams','groupsFilter':['other']"), role);
    admin = sso.logIn("admin", sso.jwt("bob", 0).claim(claim, List.of("acme/sre")));
    sso.logIn("default", sso.jwt("bob", 1).claim(claim, List.of("acme/sre")));
    assertThat(isValid(admin)).as("the filter does not hide a bound group").isTrue();
    sso.logIn("default", sso.jwt("bob", 2));
    assertThat(isValid(admin)).isEqualTo(!claim.equals("teams"));
  }

  @Test
  void jwtThatCannotShowGroupsIsNoLoss(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-unknown", PERSONAL, "");
    AuditCaller admin = sso.logIn("admin", sso.jwt("sam", 0, "sre"));
    sso.logIn("default", sso.jwt("sam", 1).claim("_claim_names", Map.of("groups", "src1")));
    sso.logIn("default", sso.jwt("sam", 2).claim("job_id", "7"));
    assertThat(isValid(admin)).isTrue();

    sso.logIn("default", sso.jwt("sam", 3).issueTime(null));
    assertThat(isValid(admin)).as("a JWT without iat counts as new").isFalse();
  }

  @Test
  void unchangedLoginsAndJobsWriteNothing(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-quiet", PERSONAL, "");
    sso.trust("sub", sso.defaultRole(""), sso.role("admin", SHARED, "'groups':['sre']"));
    for (int run = 0; run < 3; run++) {
      sso.logIn("default", sso.jwt("job-" + run, run, "ci").claim("job_id", run));
      sso.logIn("admin", sso.jwt("run-" + run, run, "sre").claim("run_id", run));
      sso.logIn("default", sso.jwt("machine-" + run, run).claim("email", null));
      sso.logIn("admin", sso.jwt("deployer-" + run, run, "sre").claim("email", null));
    }
    assertThat(sso.writtenKinds()).isEmpty();

    for (int second = 0; second < 3; second++) {
      sso.logIn("default", sso.jwt("sam", second, "dev"));
      sso.logIn("admin", sso.jwt("bob", second, "sre"));
    }
    assertThat(sso.writtenKinds()).containsExactly("login roles", "login roles");
  }

  @Test
  void pilotsLoseAndRegainRolesInSuspendedTenant(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-suspended", PERSONAL, "");
    sso.trust("email", sso.role("audit", "/role/auditor", "'groups':['staff']"),
        sso.role("admin", PERSONAL, "'groups':['sre']"));
    AuditCaller admin = sso.logIn("admin", sso.jwt("sam", 0, "staff", "sre"));
    sso.people.admin.tenant("suspend", sso.name);

    sso.logIn("audit", sso.jwt("sam", 1, "staff"));
    assertThat(isValid(admin)).isFalse();
    assertThat(isValid(sso.logIn("admin", sso.jwt("sam", 2, "staff", "sre")))).isTrue();
  }

  @Test
  void lossAtSystemIssuerThroughVaultApiEndsSuperuserToken(TestCluster cluster) throws Exception {
    Sso sso = new Sso(cluster, "lost-system", PERSONAL, "");
    sso.people.admin.ok(Routes.ISSUERS, sso.people.issuer.definition("", sso.name, sso.defaultRole(WITH_GROUPS)
        + ",{'name':'admin','spiffeId':'/spike/pilot/role/superuser/lost/{sub}','boundClaims':{'groups':['sre']}}"));
    RawHttps anonymous = cluster.tokenClient(1, "");
    String login = "{\"role\":\"%s\",\"jwt\":\"%s\"}";
    String asAdmin = login.formatted("admin", sso.people.issuer.sign(sso.jwt("sam", 0, "sre")));
    AuditCaller admin = sso.holder(VaultCalls
        .text(VaultCalls.call(anonymous, 200, "POST", "auth/lost-system/login", asAdmin), "auth", "client_token"));
    sso.read(admin, "pay/db");

    VaultCalls.call(anonymous, 200, "POST", "auth/lost-system/login",
        login.formatted("default", sso.people.issuer.sign(sso.jwt("sam", 1))));

    sso.people.assertAccess(admin, TestCluster.SUPERUSER + "/lost/sam", "pay/db", false);
    assertThat(VaultCalls.call(anonymous, 403, "POST", "auth/lost-system/login", asAdmin).body())
        .contains("a newer JWT");
    sso.people.deleteIssuer();
  }

  @Test
  @Tag("faults")
  void lossCountsFromLevelSixAlsoForOlderTokens(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, 5)) {
      Sso sso = new Sso(cluster, "acme", PERSONAL, "");
      String token = TestIssuer.token(cluster.tokenClient(0, ""), "acme", "acme", "admin",
          sso.people.issuer.sign(sso.jwt("sam", 0, "sre")));
      cluster.clearRecords(RecordKind.LOGIN_ROLES);
      cluster.upgrade(0, true);
      AuditCaller admin = sso.holder(token);
      assertThat(isValid(admin)).isTrue();
      sso.logIn("default", sso.jwt("sam", 1));
      assertThat(isValid(admin)).isFalse();
      assertThat(PeopleFixture.call(sso.people.admin, AuthEndpoints.REVOKE_TOKENS,
          "{'tenant':'acme','issuer':'acme','subject':'sam@x'}").warnings()).singleElement().asString()
          .contains("a token from before the upgrade");
    }
  }
}
