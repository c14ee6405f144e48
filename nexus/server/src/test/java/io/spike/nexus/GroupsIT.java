package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditGap;
import io.spike.api.Routes;
import io.spike.api.SimulateAnswer;
import io.spike.api.WhoCanAnswer;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.store.metadata.RecordKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Policies for groups, in real requests and in the audit reports. */
@ExtendWith(SharedCluster.class)
class GroupsIT {

  private static final String ANN = "ann@example.org";

  @Test
  void reportsFollowGroupsOfNewestLogin(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-follow");
    people.grant("pay", "web");
    String id = people.id(ANN);
    assertThat(people.explain(id, "pay/db").reason()).contains("except to groups");
    assertThat(people.whoCan("pay/db").patterns()).extracting(WhoCanAnswer.Admitting::pattern)
        .contains("group:groups-follow:pay");

    AuditCaller ann = people.logIn("Ann@Example.org", Duration.ofMinutes(1), "pay", "web");
    assertThat(people.get(ann, "web/db").status()).isEqualTo(200);
    ann.read(people.path("pay/db"));
    people.assertAccess(ann, id, "pay/db", true);
    assertThat(people.simulateWithout("pay").effects()).extracting(SimulateAnswer.Effect::actor).containsExactly(id);
    AuditCaller child = people
        .withToken(VaultCalls.text(ann.ok("/v1/auth/token/create", "{}"), "auth", "client_token"));
    assertThat(child.client().get("/v1/secret/data/" + people.path("pay/db")).status()).isEqualTo(200);
    assertThat(people.get(new AuditCaller(cluster, id), "pay/db").status()).as("an SVID has no groups").isEqualTo(401);

    people.logIn(ANN, "web");
    assertThat(child.post(Routes.SECRETS, "{'path':'" + people.path("pay/db") + "','values':{'a':'1'}}").status())
        .isEqualTo(401);
    people.assertAccess(ann, id, "pay/db", false);
    people.assertAccess(child, id, "web/db", true);
    assertThat(people.tryLogIn(people.jwt(ANN, Duration.ofMinutes(1), "pay", "web")).header("X-Spike-Message"))
        .contains("a newer JWT");

    people.deleteIssuer();
    people.trust("");
    people.assertAccess(ann, id, "web/db", false);
  }

  @Test
  void unconfirmedGroupsMakeReportsIncomplete(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-stale");
    people.grant("pay", "web");
    AuditCaller ann = people.logIn(ANN, Duration.ofDays(3), "pay");
    assertThat(people.get(ann, "web/db").status()).isEqualTo(401);
    ann.read(people.path("pay/db"));
    assertThat(people.pilot.uses("{}").gaps()).extracting(AuditGap::message).anyMatch(message -> message.contains(ANN));
    assertThat(people.simulateWithout("web").gaps()).extracting(AuditGap::reason).contains(AuditGap.GROUPS_UNCONFIRMED);

    String jwt = people.jwt(ANN, Duration.ZERO, "pay");
    people.tryLogIn(jwt);
    people.tryLogIn(jwt);
    people.tryLogIn(people.jwt(ANN, Duration.ofSeconds(-2), "pay"));
    assertThat(people.pilot.uses("{}").gaps()).extracting(AuditGap::reason).doesNotContain(AuditGap.GROUPS_UNCONFIRMED);
    assertThat(people.admin.query("{'actor':'" + people.id(ANN) + "','operation':'token change'}").records())
        .filteredOn(record -> RecordKind.GROUPS.keyOf(record.path()).isPresent()).as("permanent entries").hasSize(2);
  }

  @Test
  void groupCannotPoseAsAnotherGrantee(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-scoped");
    people.grant("pay");
    people.pilot.ok(Routes.POLICIES, PeopleFixture.policy("loose", "spiffe://spike[.]ist/web$", "^web/.*$", "read"));
    people.trust(people.name);
    AuditCaller ann = people.logIn(ANN, "pay", "spiffe://spike.ist/web", "a(b");
    assertThat(people.get(ann, "pay/db").status()).isEqualTo(401);
    assertThat(people.get(ann, "web/db").status()).isEqualTo(401);

    people.pilot.ok(Routes.POLICIES,
        PeopleFixture.policy("own", "group:tenants/groups-scoped/groups-scoped:a(b", "^web/.*$", "read"));
    assertThat(people.get(ann, "web/db").status()).isEqualTo(200);
    people.pilot.ok(Routes.POLICIES, PeopleFixture.policy("typo", "group:ssso:pay", "^web/.*$", "read"));
    assertThat(PeopleFixture.call(people.pilot, PolicyEndpoints.LINT, "{}").findings())
        .filteredOn(finding -> !finding.policy().equals("loose"))
        .extracting(finding -> finding.policy() + " " + finding.rule())
        .containsExactly("typo unknown-issuer");

    people.admin.tenant("seal", people.name);
    assertThat(people.get(ann, "web/db").body()).contains("tenant_sealed");
    people.admin.tenant("unseal", people.name);
    await().atMost(TestCluster.TIMEOUT).until(() -> people.get(ann, "web/db").status() == 200);
  }

  @Test
  void closedTenantShutsOutGroupsOfSystemIssuer(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-closed");
    people.grant("pay");
    AuditCaller ann = people.logIn(ANN, "pay");
    ann.read(people.path("pay/db"));
    people.pilot.tenant("close", people.name);
    people.assertAccess(ann, people.id(ANN), "pay/db", false);
    people.pilot.tenant("open", people.name);
  }

  @Test
  void eachPilotHasOwnId(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-pilots");
    people.admin.ok(Routes.ISSUERS,
        people.issuer.definition(people.name, people.name, "{'name':'default','boundClaims':{'groups':['leads']},"
            + "'spiffeId':'/spike/pilot/scope/tenants/groups-pilots/role/pilot/{sub|escape}'}"));
    AuditCaller ann = people.logIn(ANN, "leads");
    assertThat(people.get(ann, "pay/db").status()).isEqualTo(200);
    assertThat(ann.client().get(Routes.WHOAMI).body()).contains("role/pilot/ann_40example.org",
        "\"scope tenants/groups-pilots\"");
  }

  @Test
  void unsafeRolesAndMalformedGroupsAreRejected(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "groups-invalid");
    for (var role : Map
        .of("'/people/{team}'", "share a SPIFFE ID", "'/spike/pilot/role/superuser/{sub}'", "built-in role",
            "'/people/{sub}','tokenType':'periodic'", "maximum TTL", "'/people/{sub|lower|}'", "is unknown")
        .entrySet()) {
      assertThat(people.admin.post(Routes.ISSUERS, people.issuer.definition("", people.name,
          "{'name':'x','groupsClaim':'groups','boundClaims':{'a':['b']},'spiffeId':" + role.getKey() + "}"))
          .header("X-Spike-Message")).contains(role.getValue());
    }
    for (String grantee : List.of("group:pay", "group:sso:", "group::pay", "group:tenants/a:pay",
        "^spiffe://a/ann@b$")) {
      assertThat(people.pilot.post(Routes.POLICIES, PeopleFixture.policy("x", grantee, "^x$", "read")).status())
          .as(grantee).isEqualTo(400);
    }
    for (var claims : Map.of("'iat' is missing", TestIssuer.claims(ANN),
        "must list at most", TestIssuer.claims(ANN).claim("groups", List.of("a\nb")),
        "too long", TestIssuer.claims(ANN).claim("_claim_names", Map.of("groups", "src1"))).entrySet()) {
      assertThat(people.tryLogIn(people.issuer.sign(claims.getValue())).header("X-Spike-Message"))
          .contains(claims.getKey());
    }
    assertThat(people.tryLogIn(people.jwt("\u212aim", Duration.ZERO)).body()).contains("/people/_e2_84_aaim");
  }
}
