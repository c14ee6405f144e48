package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.TenantGrantsAnswer;
import io.spike.api.TenantGrantsAnswer.Grant;
import io.spike.api.WhoCanAnswer;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Operators see the names, versions and counts of a closed tenant, but need a grant to read a value. */
@ExtendWith(SharedCluster.class)
class TenantClosedToOperatorsIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String GET = SECRETS + "?action=get";
  private static final String TENANTS = "/v1/tenants";
  private static final String GRANTS = "/v1/tenants/grants";
  private static final String SCOPE = "spiffe://spike.ist/spike/pilot/scope/tenants/vaulted";
  private static final String WORKLOAD = "spiffe://spike.ist/workload/vaulted";
  private static final String NAME = "{\"name\":\"vaulted\"}";
  private static final String DB = "{\"path\":\"tenants/vaulted/db\"}";
  private static final String PUT = "{\"path\":\"tenants/vaulted/db\",\"values\":{\"v\":\"canary-vaulted\"}}";

  private RawHttps superuser;
  private RawHttps pilot;

  private static Response ok(Response response) {
    assertThat(response.status()).as("%s %s", response.header("X-Spike-Message"), response.body()).isEqualTo(200);
    return response;
  }

  private static List<Grant> grants(Response response) throws Exception {
    return Codecs.of(TenantGrantsAnswer.class).decode(ok(response).body().getBytes(UTF_8)).grants();
  }

  private static String policy(String name) {
    return "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^" + WORKLOAD
        + "$\",\"pathPattern\":\"^tenants/vaulted/.*$\",\"permissions\":[\"super\"]}";
  }

  @BeforeEach
  void closeTenant(TestCluster cluster) throws Exception {
    superuser = cluster.client(0, TestCluster.SUPERUSER);
    pilot = cluster.client(1, SCOPE);
    ok(pilot.post(SECRETS, PUT));
    ok(pilot.post(TENANTS + "?action=close", NAME));
  }

  @Test
  void superuserSeesMetadataButNoValues(TestCluster cluster) throws Exception {
    ok(superuser.post("/v1/store/secrets/metadata?action=get", DB));
    assertThat(ok(superuser.post(SECRETS + "?action=list", "{}")).body()).contains("tenants/vaulted/db");
    ok(superuser.post(TENANTS + "?action=get", NAME));

    String position = ok(pilot.post(GET, DB)).header("X-Spike-Position");
    assertThat(superuser.post(GET, DB).status()).isEqualTo(401);
    assertThat(superuser.post(GET, DB, "X-Spike-As-Of: " + position).status()).as("an as-of read")
        .isEqualTo(401);
    for (var route : cluster.node(0).spikeApi().routes()) {
      String target = route.path() + (route.action().isEmpty() ? "" : "?action=" + route.action());
      if (route.path().startsWith("/v1/store") || route.path().startsWith("/v1/secrets/")
          || route.path().startsWith("/v1/operator/import")) {
        Response response = superuser.post(target,
            PUT.replace("{\"path", "{\"patch\":true,\"version\":1,\"versions\":[1],\"path"));
        assertThat(response.body()).as(target).doesNotContain("canary-vaulted");
      }
    }
    assertThat(ok(pilot.post(GET, DB)).body()).as("the secret is unchanged").contains("canary-vaulted");

    ok(superuser.post("/v1/acl/policy", policy("vaulted by the operator")));
    RawHttps workload = cluster.client(2, WORKLOAD);
    assertThat(workload.post(GET, DB).status()).as("through a policy that the operator wrote").isEqualTo(401);
    ok(pilot.post("/v1/acl/policy", policy("vaulted by its pilot")));
    ok(workload.post(GET, DB));
    ok(superuser.post("/v1/acl/policy?action=delete", "{\"id\":\"vaulted by the operator\"}"));
    ok(pilot.post("/v1/acl/policy?action=delete", "{\"id\":\"vaulted by its pilot\"}"));

    assertThat(superuser.post(TENANTS + "?action=open", NAME).status()).as("the operator cannot open the tenant")
        .isEqualTo(400);
    assertThat(superuser.post(TENANTS + "?action=update", "{\"name\":\"vaulted\",\"closedToOperator\":false}").status())
        .isEqualTo(400);
    ok(pilot.post(TENANTS + "?action=open", NAME));
    ok(superuser.post(GET, DB));
  }

  /** The identities that can read the secret, and the policies that would let others read it. */
  private List<String> whoCanRead(String... headers) throws Exception {
    WhoCanAnswer response = Codecs.of(WhoCanAnswer.class)
        .decode(ok(superuser.post("/v1/audit/who-can", DB, headers)).body().getBytes(UTF_8));
    return Stream.concat(response.identities().stream().map(WhoCanAnswer.Able::actor),
        response.patterns().stream().map(WhoCanAnswer.Admitting::policy))
        .filter(each -> each.equals(TestCluster.SUPERUSER) || each.startsWith("readers by")).toList();
  }

  private String writeAndGetAsOfHeader() throws Exception {
    return "X-Spike-As-Of: " + ok(pilot.post(SECRETS, PUT)).header("X-Spike-Position");
  }

  @Test
  void whoCanReadReportReflectsOperatorLockoutAtQueriedLogPosition() throws Exception {
    ok(superuser.post("/v1/acl/policy", policy("readers by the operator")));
    ok(pilot.post("/v1/acl/policy", policy("readers by its pilot")));
    String closed = writeAndGetAsOfHeader();
    grants(superuser.post(GRANTS, "{\"name\":\"vaulted\",\"reason\":\"x\",\"seconds\":600}"));
    String granted = writeAndGetAsOfHeader();
    grants(superuser.post(GRANTS, "{\"name\":\"vaulted\",\"reason\":\"done\",\"seconds\":0}"));
    assertThat(whoCanRead()).containsExactly("readers by its pilot version 1");

    ok(pilot.post(TENANTS + "?action=open", NAME));
    List<String> all = List.of(TestCluster.SUPERUSER, "readers by the operator version 1",
        "readers by its pilot version 1");
    assertThat(whoCanRead()).isEqualTo(all);
    String open = writeAndGetAsOfHeader();
    assertThat(whoCanRead(closed)).containsExactly("readers by its pilot version 1");
    assertThat(whoCanRead(granted)).containsExactly(TestCluster.SUPERUSER, "readers by its pilot version 1");
    ok(pilot.post(TENANTS + "?action=close", NAME));
    assertThat(whoCanRead(open)).isEqualTo(all);

    ok(superuser.post("/v1/acl/policy?action=delete", "{\"id\":\"readers by the operator\"}"));
    ok(pilot.post("/v1/acl/policy?action=delete", "{\"id\":\"readers by its pilot\"}"));
  }

  @Test
  void breakGlassGrantRequiresReasonExpiresAndIsAudited(TestCluster cluster) throws Exception {
    assertThat(superuser.post(GRANTS, "{\"name\":\"vaulted\",\"seconds\":60}").header("X-Spike-Message"))
        .startsWith("reason is required");
    assertThat(superuser.post(GRANTS, "{\"name\":\"vaulted\",\"reason\":\"x\",\"seconds\":86401}").status())
        .isEqualTo(400);
    assertThat(pilot.post(GRANTS, "{\"name\":\"vaulted\",\"reason\":\"x\",\"seconds\":1}").status()).isEqualTo(401);

    Grant grant = grants(superuser.post(GRANTS, "{\"name\":\"vaulted\",\"reason\":\"ticket 4711\",\"seconds\":600}"))
        .getFirst();
    assertThat(ok(superuser.post(GET, DB)).body()).contains("canary-vaulted");
    RawHttps auditor = cluster.client(2, SCOPE + "/role/auditor");
    assertThat(grants(auditor.post(GRANTS + "?action=list", NAME)).getFirst()).isEqualTo(grant);
    assertThat(grant.reason()).isEqualTo("ticket 4711");
    assertThat(grant.actor()).isEqualTo(TestCluster.SUPERUSER);
    assertThat(grant.until()).isAfter(grant.time().plusSeconds(590));
    long entry = grant.position().sequence();
    assertThat(ok(auditor.post("/v1/audit/log", "{\"from\":" + entry + ",\"to\":" + entry + "}")).body())
        .contains("ticket 4711");
    assertThat(cluster.client(0, SCOPE + "-2").post(GRANTS + "?action=list", NAME).status()).isEqualTo(401);

    grants(superuser.post(GRANTS, "{\"name\":\"vaulted\",\"reason\":\"done\",\"seconds\":0}"));
    assertThat(superuser.post(GET, DB).status()).isEqualTo(401);

    grants(superuser.post(GRANTS, "{\"name\":\"vaulted\",\"reason\":\"again\",\"seconds\":1}"));
    TestCluster.await("the grant expires", () -> {
      try {
        return superuser.post(GET, DB).status() == 401;
      } catch (java.io.IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
    });
  }

  private static String withPolicy(String tenant, String extraFields) {
    return "{\"name\":\"" + tenant + "\"" + extraFields + ",\"policies\":[{\"name\":\"planted\",\"spiffeidPattern\":\"^"
        + WORKLOAD + "$\",\"pathPattern\":\"^.*$\",\"permissions\":[\"read\"]}]}";
  }

  @Test
  void operatorCannotAddPoliciesWhenCreatingTenantClosedToOperators() throws Exception {
    Response refused = superuser.post(TENANTS, withPolicy("born-closed", ",\"closedToOperator\":true"));

    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.header("X-Spike-Message")).contains("cannot add policies");
    assertThat(superuser.post(TENANTS + "?action=get", "{\"name\":\"born-closed\"}").status()).isEqualTo(404);
    assertThat(superuser.post(TENANTS + "?action=update", withPolicy("vaulted", "")).status()).isEqualTo(400);
  }

  @Test
  void replayedCreateRequestCannotAddPoliciesToClosedTenant(TestCluster cluster) throws Exception {
    String id = "X-Spike-Request-Id: create-replayed";
    ok(superuser.post(TENANTS, "{\"name\":\"replayed\"}", id));
    ok(superuser.post(TENANTS + "?action=close", "{\"name\":\"replayed\"}"));

    assertThat(superuser.post(TENANTS, withPolicy("replayed", ""), id).status()).isEqualTo(400);
    assertThat(cluster.client(0, WORKLOAD).post(GET, "{\"path\":\"tenants/replayed/db\"}").status()).isEqualTo(401);
  }

  @Test
  void onlyTenantAdminCanCloseTenantThatHasOperatorWrittenPolicies(TestCluster cluster) throws Exception {
    String name = "{\"name\":\"templated\"}";
    ok(superuser.post(TENANTS, withPolicy("templated", "")));

    assertThat(superuser.post(TENANTS + "?action=close", name).header("X-Spike-Message"))
        .contains("policies that an operator wrote");
    assertThat(superuser.post(TENANTS + "?action=update", "{\"name\":\"templated\",\"closedToOperator\":true}")
        .status()).isEqualTo(400);

    RawHttps owner = cluster.client(1, SCOPE.replace("vaulted", "templated"));
    ok(owner.post(TENANTS + "?action=close", name));
    assertThat(ok(owner.post(Routes.POLICY_LINT, "{}")).body()).contains("operator-written");
  }
}
