package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy explain and lint routes, through a follower. */
@ExtendWith(SharedCluster.class)
class PolicyCheckRoutesIT {

  private static final String PUT = "/v1/acl/policy";
  private static final String EXPLAIN = "/v1/acl/explain";
  private static final String LINT = "/v1/acl/lint";
  private static final String APP = "spiffe://spike.ist/explained/app";

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private static String explainRequest(String id, String path, String action) {
    return "{\"spiffeid\":\"" + id + "\",\"path\":\"" + path + "\",\"action\":\"" + action + "\"}";
  }

  private String put(String name, String id, String path, String permissions) throws Exception {
    Response response = pilot.post(PUT, "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"" + id
        + "\",\"pathPattern\":\"" + path + "\",\"permissions\":[\"" + permissions + "\"]}");
    assertThat(response.status()).isEqualTo(200);
    return response.header("X-Spike-Position");
  }

  @Test
  void accessExplanationNamesAllowingPolicyOrAlmostMatchingPolicies() throws Exception {
    put("explained", "^spiffe://spike\\\\.ist/explained/app$", "^explained/.*$", "list");
    String position = put("explained", "^spiffe://spike\\\\.ist/explained/app$", "^explained/.*$", "read");
    Response allowed = pilot.post(EXPLAIN, explainRequest(APP, "explained/db", "read"));
    assertThat(allowed.body()).isEqualTo("{\"allowed\":true,\"reason\":\"policy explained version 2\",\"policy\":"
        + "{\"name\":\"explained\",\"version\":2,\"position\":\"" + position + "\"},\"near\":[]}");
    assertThat(allowed.status()).isEqualTo(200);
    assertThat(pilot.post(EXPLAIN, explainRequest(APP, "explained/db", "write")).body())
        .isEqualTo("{\"allowed\":false,\"reason\":\"no policy allows write\",\"policy\":null,\"near\":[{"
            + "\"name\":\"explained\",\"version\":2,\"position\":\"" + position
            + "\",\"missing\":\"does not grant this permission\"}]}");
    assertThat(pilot.post(EXPLAIN, explainRequest(TestCluster.SUPERUSER, "explained/db", "write")).body())
        .isEqualTo("{\"allowed\":true,\"reason\":\"role /spike/pilot/role/superuser\",\"policy\":null,\"near\":[]}");
    assertThat(
        pilot.post(EXPLAIN, explainRequest("spiffe://spike.ist/spike/workload/role/lite", "explained/db", "read"))
            .body())
        .contains("\"allowed\":false", "\"near\":[]");
  }

  @Test
  void lintOfSealedTenantIsRefused() throws Exception {
    assertThat(pilot.post("/v1/store/secrets", "{\"path\":\"tenants/lint-sealed/db\",\"values\":{}}").status())
        .isEqualTo(200);
    assertThat(pilot.post("/v1/tenants?action=seal", "{\"name\":\"lint-sealed\"}").status()).isEqualTo(200);
    try {
      assertThat(pilot.post(LINT, "{\"tenant\":\"lint-sealed\"}").body()).contains("tenant_sealed");
    } finally {
      pilot.post("/v1/tenants?action=unseal", "{\"name\":\"lint-sealed\"}");
    }
  }

  @Test
  void accessExplanationAtPastLogPositionUsesPoliciesOfThatTime() throws Exception {
    String before = put("then", "^spiffe://spike\\\\.ist/explained/then$", "^then$", "read");
    put("then", "^spiffe://spike\\\\.ist/explained/other$", "^then$", "read");
    String request = explainRequest("spiffe://spike.ist/explained/then", "then", "read");
    assertThat(pilot.post(EXPLAIN, request).body()).contains("\"allowed\":false", "does not match this caller");
    assertThat(pilot.post(EXPLAIN, request, "X-Spike-As-Of: " + before).body()).contains("\"allowed\":true",
        "policy then version 1");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '\'', value = {"spiffe://a/b;'';read;path must not be empty",
      "spiffe://a/b;db;destroy;action must be one of read, write, list, execute, super, put, metadata, get, delete, undelete",
      "alice;db;read;a subject must be one of these", "spiffe://a;db;read;the subject is not a SPIFFE ID"})
  void invalidExplainRequestErrorNamesField(String id, String path, String action, String message) throws Exception {
    Response response = pilot.post(EXPLAIN, explainRequest(id, path, action));
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.header("X-Spike-Message")).startsWith(message);
  }

  @Test
  void lintChecksStoredAndProposedPolicies() throws Exception {
    assertThat(pilot.post("/v1/store/secrets", "{\"path\":\"linted/db\",\"values\":{\"a\":\"b\"}}").status())
        .isEqualTo(200);
    put("linted wide", "^spiffe://spike\\\\.ist/linted/.*$", "^linted/.*$", "read");
    String clean = lint("linted a", "^spiffe://spike\\\\.ist/other$", "^linted/db$");
    assertThat(pilot.post(LINT, clean).body()).isEqualTo("{\"findings\":[],\"unchecked\":0}");
    String bad = lint("linted b", "^spiffe://spike.ist/linted/x$", "^[^/]+/none/");
    assertThat(pilot.post(LINT, bad).body()).contains("\"rule\":\"unanchored\"", "\"rule\":\"unescaped-dot\"",
        "\"rule\":\"crosses-tenants\"", "\"rule\":\"unused\"");
    assertThat(pilot.post(LINT, lint("linted c", "^spiffe://spike\\\\.ist/linted/x$", "^linted/db$")).body())
        .contains("policy linted wide already grants everything that this policy grants");
    put("linted d", "spiffe://spike\\\\.ist/linted/x$", "^linted/nothing$", "read");
    assertThat(pilot.post(LINT, "{}").body()).contains(
        "{\"policy\":\"linted d\",\"rule\":\"unused\",\"text\":\"pathPattern does not match any existing secret\"}");
    Response refused = pilot.post(LINT, lint("linted e", "^spiffe://a/b$", "("));
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.header("X-Spike-Message"))
        .startsWith("policy 'linted e': pathPattern is not a valid RE2 pattern");
  }

  private static String lint(String name, String id, String path) {
    return "{\"policies\":[{\"name\":\"" + name + "\",\"spiffeidPattern\":\"" + id + "\",\"pathPattern\":\"" + path
        + "\",\"permissions\":[\"read\"]}]}";
  }

  @Test
  void explainAndLintRequirePermission(TestCluster cluster) throws Exception {
    RawHttps app = cluster.client(cluster.follower(), APP);
    assertThat(app.post(EXPLAIN, explainRequest(APP, "explained/db", "read")).status()).isEqualTo(401);
    assertThat(app.post(LINT, "{}").status()).isEqualTo(401);
    put("reader", "^spiffe://spike\\\\.ist/explained/reader$", "^spike/system/acl$", "super");
    RawHttps reader = cluster.client(cluster.follower(), "spiffe://spike.ist/explained/reader");
    assertThat(reader.post(EXPLAIN, explainRequest(APP, "none", "read")).status()).isEqualTo(200);
    assertThat(reader.post(LINT, "{}").status()).as("findings reveal which secrets exist").isEqualTo(401);
  }
}
