package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ExplainAnswer;
import io.spike.api.Routes;
import io.spike.api.WhyAnswer;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The permissions get, delete and undelete, and exclusions, through both APIs. */
@ExtendWith(SharedCluster.class)
class NarrowPoliciesIT {

  /** Method and route of the Vault API, and the capability that stands for it. */
  private static final List<String> VAULT_REQUESTS = List.of("GET data read", "GET metadata read", "GET subkeys read",
      "POST data update", "POST metadata update", "DELETE data delete", "POST delete update", "POST undelete update",
      "POST destroy update", "DELETE metadata delete");

  private final TestCluster cluster;

  NarrowPoliciesIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @ParameterizedTest
  @CsvSource({"get,GET data read", "delete,DELETE data delete;POST delete update", "undelete,POST undelete update"})
  void grantsOnlyItsOwnRequests(String permission, String allowed) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "only-" + permission);
    people.admin.ok(Routes.MOUNTS, "{'tenant':'" + people.name + "','path':'kv','folder':'pay'}");
    people.pilot.ok(Routes.POLICIES, PeopleFixture.policy("p", "group:" + people.name + ":pay", "^.*$", permission));
    people.pilot.ok(Routes.POLICIES,
        PeopleFixture.policy("ids", "group:" + people.name + ":pay", "^secret-id:.*$", permission));
    AuditCaller ann = people.logIn("ann", "pay");
    for (String request : VAULT_REQUESTS) {
      String[] words = request.split(" ", -1);
      String route = "secret/" + words[1] + "/" + people.path("pay/db");
      int status = ann.client().text(words[0], "/v1/" + route, words[0].equals("POST") ? "{\"versions\":[1]}" : "")
          .status();
      assertThat(status).as(request).isIn(allowed.contains(request) ? List.of(200, 204) : List.of(403));
      assertThat(
          ann.ok("/v1/sys/capabilities-self", "{'path':'" + route + "'}").body().contains("\"" + words[2] + "\""))
          .as(request).isEqualTo(allowed.contains(request));
    }
    assertThat(ann.client().get("/v1/" + people.name + "/sys/internal/ui/mounts").body()).contains("\"kv/\"");
    assertThat(ann.client().get("/v1/secret/metadata/" + people.path("pay?list=true")).status()).isEqualTo(403);
    assertThat(people.explain(people.id("ann"), "secret-id:a/b").allowed()).isFalse();
    assertThat(people.whoCan("secret-id:a/b").patterns()).noneMatch(each -> each.tenant().equals(people.name));
    assertThat(people.pilot
        .ok(Routes.AUDIT_WHO_CAN, "{'path':'" + people.path("pay/db") + "','action':'write'}").body()
        .contains("p version 1 (only " + permission + ")")).isEqualTo(!permission.equals("get"));
  }

  @Test
  void anExclusionEndsOnlyItsOwnPolicysGrant() throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "excluding");
    String all = PeopleFixture.policy("all", "group:excluding:pay", "^.*$", "super");
    people.pilot.ok(Routes.POLICIES, all);
    AuditCaller ann = people.logIn("ann", "pay");
    ann.read(people.path("pay/db"));
    assertThat(ann.post("/v1/excluding/secret/config", "{'max_versions':5}").status()).isEqualTo(204);

    people.pilot.ok(Routes.POLICIES, PeopleFixture.excluding(all, "^pay/.*$"));
    people.assertAccess(ann, people.id("ann"), "pay/db", false);
    assertThat(people.explain(people.id("ann"), "pay/db").near()).extracting(ExplainAnswer.Near::missing)
        .contains("excludes this path");
    assertThat(why(people.admin, people.get(ann, "pay/db")).lost()).isNotNull();
    assertThat(ann.client().get("/v1/secret/metadata/" + people.path("?list=true")).body()).contains("web/")
        .doesNotContain("pay/");
    assertThat(ann.post("/v1/excluding/secret/config", "{'max_versions':1}").status()).isEqualTo(403);

    people.pilot.ok(Routes.POLICIES, PeopleFixture.policy("one", "group:excluding:pay", "^pay/db$", "get"));
    people.assertAccess(ann, people.id("ann"), "pay/db", true);
    ann.ok(Routes.SECRETS_JSON_READ, "{'path':'" + people.path("pay/db") + "'}");
    ann.ok(Routes.SECRETS_TYPED_READ, "{'path':'" + people.path("pay/db") + "'}");
  }

  @Test
  void aClientThatDoesNotKnowExclusionsCannotDropThem() throws Exception {
    AuditCaller pilot = new PeopleFixture(cluster, "older-client").pilot;
    String plain = PeopleFixture.policy("p", "^spiffe://a/b$", "^.*$", "read");
    pilot.ok(Routes.POLICIES, PeopleFixture.excluding(plain, "^pay/.*$"));
    String copy = pilot.ok(PolicyEndpoints.GET_POLICY.target(), "{'id':'p'}").body().replace("spiffied", "spiffeid")
        .replace("\"p\"", "\"copy\"");
    for (String request : List.of(plain, copy.replace("excludePatterns", "unknown"),
        PeopleFixture.excluding(plain, "^{{me}}$"), PeopleFixture.excluding(plain, "("),
        PeopleFixture.excluding(plain, ""))) {
      assertThat(pilot.post(Routes.POLICIES, request).header("X-Spike-Message")).as(request)
          .contains("excludePatterns");
    }
    pilot.ok(Routes.POLICIES, copy);
    pilot.ok(Routes.POLICIES, plain.replace("{", "{'removeExclusions':true,"));
  }

  @Test
  void whyDoesNotSayThatARouteForSuperusersIsNowAllowed() throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "why-superuser");
    String body = "{'tenant':'other','name':'p','policy':" + PeopleFixture.policy("p", "^spiffe://a/b$", "^a$", "read")
        + "}";
    for (String action : List.of("put-tenant", "delete-tenant", "list-tenant")) {
      assertThat(why(people.admin, people.pilot.post(Routes.POLICIES + "?action=" + action, body)).allowedNow())
          .as(action).isFalse();
    }
    String id = TestCluster.OUTSIDER + "/why-superuser";
    RawHttps.Response denied = new AuditCaller(cluster, id).post(Routes.POLICIES + "?action=put-tenant", body);
    people.admin.ok(Routes.POLICIES,
        PeopleFixture.policy("why-superuser", "^" + id + "$", "^spike/system/acl$", "write"));
    boolean isAllowedNow = why(people.admin, denied).allowedNow();
    people.admin.ok(Routes.POLICIES + "?action=delete", "{'id':'why-superuser'}");
    assertThat(isAllowedNow).as("a workload that may now write system policies").isFalse();
  }

  private static WhyAnswer why(AuditCaller admin, RawHttps.Response denied) throws Exception {
    return PeopleFixture.call(admin, AuditEndpoints.AUDIT_WHY,
        "{'reference':'" + denied.header("X-Spike-Request-Id") + "'}");
  }
}
