package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.AuditGap;
import io.spike.api.ExplainAnswer;
import io.spike.api.PolicyMatches;
import io.spike.api.RoleGrant;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.SimulateAnswer;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What explain, who-can and simulate show besides their decisions, and to whom. */
@ExtendWith(SharedCluster.class)
class AccessReportDetailsIT {

  @Test
  void whoCanListsUnusedRolesAndHidesSystemRolesFromPilots(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "role-list");
    people.grant("pay");
    people.admin.ok(Routes.ISSUERS, people.issuer.definition(people.name, "own",
        """
            {'name':'lead','boundClaims':{'groups':['leads']},'spiffeId':'/spike/pilot/scope/tenants/role-list/role/pilot/{sub}'},
            {'name':'shop','boundClaims':{'ns':['shop']},'spiffeId':'/tenant/role-list/ns/{ns}/{sub}'},
            {'name':'web','boundClaims':{'ns':['web']},'spiffeId':'/tenant/role-list/ns/{ns}/{sub}'}"""));
    people.pilot.ok(Routes.POLICIES, PeopleFixture.policy("folders",
        "^spiffe://spike[.]ist/tenant/role-list/ns/(?P<ns>[^/]+)/.*$", "^{{ns}}/.*$", "read"));

    RoleGrant lead = new RoleGrant("tenants/role-list/own", "lead",
        "/spike/pilot/scope/tenants/role-list/role/pilot/{sub}", Map.of("groups", List.of("leads")), "",
        "scope tenants/role-list");
    assertThat(people.whoCan("pay/db").roles()).filteredOn(role -> role.issuer().contains(people.name))
        .containsExactlyInAnyOrder(lead, new RoleGrant(people.name, "", "", Map.of(), "pay", "policy pay version 1"));
    assertThat(people.whoCan("web/db").roles()).filteredOn(role -> role.issuer().contains(people.name))
        .extracting(RoleGrant::role).containsExactlyInAnyOrder("lead", "web");
    assertThat(
        PeopleFixture.call(people.admin, AuditEndpoints.AUDIT_WHO_CAN, "{'path':'" + people.path("pay/db") + "'}")
            .roles())
        .extracting(RoleGrant::issuer, RoleGrant::role).contains(tuple(people.name, "default"));
  }

  @Test
  void explainShowsEachCredential(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "credentials");
    people.pilot.ok(Routes.POLICIES,
        PeopleFixture.policy("all", "^spiffe://spike[.]ist/tenant/credentials/.*$", "^pay/.*$", "read"));
    assertThat(people.explain(people.id("ann"), "pay/db").roles()).extracting(RoleGrant::role)
        .containsExactly("default");

    people.admin.ok(AuthEndpoints.BLOCK_LOGIN.target(), "{'issuer':'credentials','subject':'Ann'}");
    ExplainAnswer blocked = people.explain(people.id("ann"), "pay/db");
    assertThat(blocked.allowed()).as("blocked before her first login").isFalse();
    assertThat(blocked.credentials()).containsExactly(
        new ExplainAnswer.ByCredential("", false, true, "policy all version 1", ""),
        new ExplainAnswer.ByCredential("credentials", false, false, "the login is blocked", ""));
    assertThat(blocked.isGrantedToAnyCredential()).isTrue();

    people.admin.tenant("suspend", people.name);
    ExplainAnswer suspended = people.explain(people.id("bob"), "pay/db");
    assertThat(suspended.allowed()).isFalse();
    assertThat(suspended.unavailable()).isEqualTo("the tenant is suspended");
    assertThat(people.whoCan("pay/db").patterns()).as("a suspension hides no grant").isNotEmpty();
  }

  @Test
  void explainRevealsNoIssuerOfAnotherTenant(TestCluster cluster) throws Exception {
    PeopleFixture other = new PeopleFixture(cluster, "hidden-issuer");
    other.deleteIssuer();
    other.trust(other.name);
    PeopleFixture people = new PeopleFixture(cluster, "curious");
    for (String tenant : List.of(other.name, "no-such-tenant")) {
      assertThat(PeopleFixture.call(people.pilot, PolicyEndpoints.EXPLAIN, "{'spiffeid':'spiffe://spike.ist/tenant/"
          + tenant + "/people/ann','path':'" + people.path("pay/db") + "','action':'read'}").credentials())
          .extracting(ExplainAnswer.ByCredential::issuer).containsExactly("", "tenants/" + tenant + "/*");
    }
  }

  @Test
  void previewShowsMatchesWithoutRecordedRequests(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "preview");
    people.admin.ok("/v1/audit/recording", "{'tenant':'preview','mode':'strict'}");
    people.get(people.logIn("ann"), "other");
    people.get(people.logIn("bob"), "other");
    people.admin.ok(AuthEndpoints.BLOCK_LOGIN.target(), "{'issuer':'preview','subject':'bob'}");
    String ids = "^spiffe://spike[.]ist/tenant/preview/";
    SimulateAnswer simulated = PeopleFixture.call(people.pilot, PolicyEndpoints.SIMULATE_POLICIES,
        "{'since':'2020-01-01T00:00:00Z','policies':[" + PeopleFixture.policy("all", ids + "people/.*$", "/db$", "read")
            + "," + PeopleFixture.policy("typo", ids + "poeple/.*$", "^pya/.*$", "read") + "]}");

    assertThat(simulated.effects()).isEmpty();
    assertThat(simulated.matches()).containsExactly(
        new PolicyMatches("all", 2, List.of(people.path("pay/db"), people.path("web/db")), List.of(), 1,
            List.of(people.id("ann")), List.of(new RoleGrant("preview", "", "", Map.of(), "", "policy all version 1")),
            false),
        new PolicyMatches("typo", 0, List.of(), List.of(), 0, List.of(), List.of(), false));
  }

  @Test
  void unknownLoginIsNoAllClear(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "misspelt");
    people.get(people.logIn("ann"), "pay/db");
    assertThat(people.pilot.uses("{'login':'misspelt:anne'}").gaps()).extracting(AuditGap::reason)
        .containsExactly(AuditGap.IDENTITY_UNKNOWN);
    assertThat(people.pilot.uses("{'login':'misspelt:ANN'}").gaps()).isEmpty();
  }

  @Test
  void readersOfMovedSecretAreListedAtItsNewPath(TestCluster cluster) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "moved-readers");
    tenant.leak("old", "{'key':'leaked'}");
    tenant.move("old", "new", "{'key':'leaked'}");
    assertThat(tenant.pilot().uses("{'path':'" + tenant.path("old") + "','copies':true}").uses())
        .filteredOn(use -> use.actor().equals(tenant.id("leaver"))).extracting(SecretUse::path, SecretUse::state)
        .contains(tuple(tenant.path("new"), SecretUse.State.CURRENT));
  }
}
