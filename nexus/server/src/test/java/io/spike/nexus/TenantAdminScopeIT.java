package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import io.spike.nexus.RawHttps.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant's pilots and auditors see nothing of other tenants. */
@ExtendWith(SharedCluster.class)
class TenantAdminScopeIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String POLICIES = "/v1/acl/policy";
  private static final String SCOPE = "spiffe://spike.ist/spike/pilot/scope/tenants/";
  private static final String VALUES = ",\"values\":{\"v\":\"x\"}}";

  private RawHttps superuser;
  private RawHttps pilot;
  private RawHttps auditor;

  @BeforeEach
  void clients(TestCluster cluster) throws Exception {
    superuser = cluster.client(0, TestCluster.SUPERUSER);
    pilot = cluster.client(1, SCOPE + "scoped");
    auditor = cluster.client(2, SCOPE + "scoped/role/auditor");
    allowed(superuser.post(SECRETS, "{\"path\":\"tenants/scoped-2/db\"" + VALUES));
    allowed(superuser.post(SECRETS, "{\"path\":\"db/scope\"" + VALUES));
  }

  private static Response allowed(Response response) {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return response;
  }

  private static void denied(Response response) {
    assertThat(response.status()).isEqualTo(401);
  }

  private static long sequence(Response response) {
    return Long.parseLong(response.header("X-Spike-Position").substring(2));
  }

  @Test
  void tenantAdminAdministersOnlyOwnTenant() throws Exception {
    allowed(pilot.post(SECRETS, "{\"path\":\"tenants/scoped/db\"" + VALUES));
    for (String path : new String[]{"tenants/scoped-2/db", "db/scope", "tenants/scoped", "spike/system/acl",
        "spike/system/secret", "spike/system/cipher/exec"}) {
      denied(pilot.post(SECRETS + "?action=get", "{\"path\":\"" + path + "\"}"));
      denied(pilot.post(SECRETS, "{\"path\":\"" + path + "\"" + VALUES));
    }
    assertThat(allowed(pilot.post(SECRETS + "?action=get", "{\"path\":\"tenants/scoped/db\"}")).body())
        .contains("\"v\":\"x\"");
    assertThat(allowed(pilot.post(SECRETS + "?action=list", "{}")).body()).contains("tenants/scoped/db")
        .doesNotContain("\"tenants/scoped-2", "db/scope");
    denied(pilot.post("/v1/operator/seal", "{}"));
    denied(pilot.post("/v1/operator/recover", "{}"));
    denied(pilot.post("/v1/operator/rotate", "{}"));
  }

  /**
   * Paths are literal, and Vault paths are decoded once, so an apparent traversal is either a name inside the tenant or
   * invalid.
   */
  @ParameterizedTest
  @ValueSource(strings = {"../scoped-2/inside", "../../tenants/scoped-2/inside", "db/../../scoped-2/inside",
      "%2e%2e/scoped-2/inside", "..%2fscoped-2%2finside", "%2e%2e%2fscoped-2%2finside", "%252e%252e/scoped-2/inside",
      "..%5cscoped-2%5cinside"})
  void pathTraversalDoesNotEscapeTenant(String traversal) throws Exception {
    String other = "{\"path\":\"tenants/scoped-2/inside\"";
    allowed(superuser.post(SECRETS, other + ",\"values\":{\"v\":\"of scoped-2\"}}"));
    String own = "{\"path\":\"tenants/scoped/" + traversal + "\"";
    String vault = "/v1/secret/data/" + traversal;
    String namespace = "X-Vault-Namespace: scoped";

    assertThat(pilot.post(SECRETS + "?action=get", own + "}").body()).doesNotContain("of scoped-2");
    assertThat(pilot.text("GET", vault, "", namespace).body()).doesNotContain("of scoped-2");
    allowed(pilot.post(SECRETS, own + VALUES));
    pilot.text("POST", vault, "{\"data\":{\"v\":\"x\"}}", namespace);
    assertThat(allowed(superuser.post(SECRETS + "?action=get", other + "}")).body()).contains("of scoped-2");
    allowed(pilot.post(SECRETS + "?action=destroy", own + ",\"versions\":[]}"));
    assertThat(allowed(superuser.post(SECRETS + "?action=get", other + "}")).body()).contains("of scoped-2");
  }

  @Test
  void tenantPolicyAppliesOnlyToItsTenant(TestCluster cluster) throws Exception {
    String app = "spiffe://spike.ist/workload/scoped-app";
    allowed(pilot.post(SECRETS, "{\"path\":\"tenants/scoped/granted\"" + VALUES));
    allowed(superuser.post(SECRETS, "{\"path\":\"tenants/scoped-2/granted\"" + VALUES));
    allowed(pilot.post(POLICIES, "{\"name\":\"own\",\"spiffeidPattern\":\"^" + app
        + "$\",\"pathPattern\":\"^granted$\",\"permissions\":[\"read\"]}"));
    RawHttps workload = cluster.client(0, app);
    String get = SECRETS + "?action=get";
    allowed(workload.post(get, "{\"path\":\"tenants/scoped/granted\"}"));
    denied(workload.post(get, "{\"path\":\"tenants/scoped-2/granted\"}"));
    denied(workload.post(get, "{\"path\":\"granted\"}"));

    assertThat(allowed(pilot.post(POLICIES + "?action=list", "{}")).body()).contains("\"own\"");
    assertThat(superuser.post(POLICIES + "?action=get", "{\"id\":\"own\"}").status()).isEqualTo(404);
    assertThat(allowed(superuser.post(POLICIES + "?action=list", "{}")).body()).doesNotContain("\"own\"");
    assertThat(cluster.client(1, SCOPE + "scoped-2").post(POLICIES + "?action=get", "{\"id\":\"own\"}").status())
        .isEqualTo(404);

    String explainRequest = "{\"spiffeid\":\"" + app + "\",\"path\":\"tenants/scoped/granted\",\"action\":\"read\"}";
    assertThat(allowed(auditor.post("/v1/acl/explain", explainRequest)).body()).contains("\"allowed\":true",
        "\"name\":\"own\"");
    allowed(superuser.post(POLICIES, "{\"name\":\"elsewhere\",\"spiffeidPattern\":\"^" + app
        + "$\",\"pathPattern\":\"^tenants/scoped-2/granted$\",\"permissions\":[\"read\"]}"));
    String nearMiss = explainRequest.replace("/granted", "/other");
    assertThat(allowed(superuser.post("/v1/acl/explain", nearMiss)).body()).contains("\"name\":\"elsewhere\"",
        "\"name\":\"own\"");
    assertThat(allowed(auditor.post("/v1/acl/explain", nearMiss)).body())
        .contains("\"allowed\":false", "\"name\":\"own\"")
        .doesNotContain("elsewhere");
    allowed(superuser.post(POLICIES + "?action=delete", "{\"id\":\"elsewhere\"}"));
    denied(auditor.post("/v1/acl/explain", explainRequest.replace("tenants/scoped/", "tenants/scoped-2/")));
    denied(pilot.post("/v1/acl/explain", explainRequest.replace("tenants/scoped/", "")));

    allowed(pilot.post(POLICIES + "?action=delete", "{\"id\":\"own\"}"));
    denied(workload.post(get, "{\"path\":\"tenants/scoped/granted\"}"));
  }

  @Test
  void onlyTenantAdminAndSuperuserCanLintTenantPolicies(TestCluster cluster) throws Exception {
    String lint = "/v1/acl/lint";
    String own = "{\"tenant\":\"scoped\"}";
    allowed(pilot.post(SECRETS, "{\"path\":\"tenants/scoped/scope-linted/db\"" + VALUES));
    allowed(superuser.post(SECRETS, "{\"path\":\"tenants/scoped-2/scope-foreign/db\"" + VALUES));
    allowed(superuser.post(SECRETS, "{\"path\":\"scope-foreign/db\"" + VALUES));
    allowed(pilot.post(POLICIES, policy("lint inner", "^scope-linted/.*$")));
    allowed(pilot.post(POLICIES, policy("lint full", "^tenants/scoped/scope-linted/.*$")));
    allowed(pilot.post(POLICIES, policy("lint none", "^scope-foreign/.*$")));
    allowed(superuser.post(POLICIES, policy("lint system", "^scope-linted/.*$")));
    String findings = allowed(pilot.post(lint, "{}")).body();
    assertThat(findings).contains("{\"policy\":\"lint none\",\"rule\":\"unused\"")
        .doesNotContain("lint inner", "lint full", "lint system", "crosses-tenants");
    assertThat(allowed(pilot.post(lint, own)).body()).isEqualTo(findings);
    assertThat(allowed(superuser.post(lint, own)).body()).isEqualTo(findings);
    assertThat(allowed(superuser.post(lint, "{}")).body()).contains("lint system").doesNotContain("lint none");

    String lintRequest = "{\"tenant\":\"scoped\",\"policies\":[" + policy("asked", "^scope-linted/db$") + "]}";
    for (RawHttps client : new RawHttps[]{pilot, superuser}) {
      assertThat(allowed(client.post(lint, lintRequest)).body())
          .contains("policy lint inner already grants everything that this policy grants");
    }
    denied(auditor.post(lint, "{}"));
    denied(auditor.post(lint, own));
    denied(pilot.post(lint, "{\"tenant\":\"scoped-2\"}"));
    denied(cluster.client(0, SCOPE + "scoped-2").post(lint, own));
    assertThat(superuser.post(lint, "{\"tenant\":\"nobody\"}").status()).isEqualTo(404);
    assertThat(pilot.post(lint, "{\"tenant\":\"scoped/x\"}").status()).isEqualTo(404);
    for (String name : new String[]{"lint inner", "lint full", "lint none"}) {
      allowed(pilot.post(POLICIES + "?action=delete", "{\"id\":\"" + name + "\"}"));
    }
    allowed(superuser.post(POLICIES + "?action=delete", "{\"id\":\"lint system\"}"));
  }

  private static String policy(String name, String path) {
    return "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^spiffe://spike\\\\.ist/workload/linted$\","
        + "\"pathPattern\":\"" + path + "\",\"permissions\":[\"read\"]}";
  }

  @Test
  void tenantAuditorSeesOnlyOwnTenantsLogEntriesAndMetadata() throws Exception {
    long own = sequence(allowed(pilot.post(SECRETS, "{\"path\":\"tenants/scoped/audited\"" + VALUES)));
    long other = sequence(allowed(superuser.post(SECRETS, "{\"path\":\"tenants/scoped-2/audited\"" + VALUES)));

    allowed(auditor.post("/v1/store/secrets/metadata?action=get", "{\"path\":\"tenants/scoped/audited\"}"));
    denied(auditor.post("/v1/store/secrets/metadata?action=get", "{\"path\":\"tenants/scoped-2/audited\"}"));
    denied(auditor.post(SECRETS + "?action=get", "{\"path\":\"tenants/scoped/audited\"}"));
    denied(auditor.post("/v1/store/secrets/metadata?action=get", "{\"path\":\"spike/system/acl\"}"));
    denied(auditor.post(SECRETS + "?action=list", "{}"));
    denied(auditor.post(POLICIES + "?action=list", "{}"));
    denied(auditor.post(SECRETS, "{\"path\":\"tenants/scoped/audited\"" + VALUES));

    for (RawHttps client : new RawHttps[]{auditor, pilot}) {
      LogAnswer log = LogCodecs.ANSWER
          .decode(
              allowed(client.post("/v1/audit/log", "{\"from\":" + own + ",\"to\":" + other + "}")).body()
                  .getBytes(UTF_8));
      assertThat(log.entries()).extracting(LogEntry::tenantName).isNotEmpty().containsOnly("scoped");
      assertThat(log.next()).isEqualTo(other + 1);
      allowed(client.post("/v1/audit/prove", "{\"sequence\":" + own + "}"));
      denied(client.post("/v1/audit/prove", "{\"sequence\":" + other + "}"));
      denied(client.post("/v1/audit/prove", "{\"sequence\":1}"));
    }
  }

  @Test
  void adminIdWithInvalidTenantNameIsDenied(TestCluster cluster) throws Exception {
    for (String name : new String[]{"Scoped", "scoped_2", "-"}) {
      RawHttps nobody = cluster.client(0, SCOPE + name);
      denied(nobody.post(POLICIES,
          "{\"name\":\"p\",\"spiffeidPattern\":\"^spiffe://spike.ist/x$\",\"pathPattern\":\"^a$\","
              + "\"permissions\":[\"read\"]}"));
      denied(nobody.post(POLICIES + "?action=list", "{}"));
      denied(nobody.post(SECRETS + "?action=list", "{}"));
      assertThat(cluster.node(cluster.leader()).store().tenants().number(name)).isEmpty();
    }
  }

  @Test
  void globalAuditorSeesLogAndClusterButNoValues(TestCluster cluster) throws Exception {
    RawHttps all = cluster.client(1, "spiffe://spike.ist/spike/pilot/role/auditor");
    allowed(all.post("/v1/audit/log", "{}"));
    allowed(all.post("/v1/audit/prove", "{\"sequence\":1}"));
    allowed(all.get("/v1/cluster"));
    allowed(all.post("/v1/store/secrets/metadata?action=get", "{\"path\":\"db/scope\"}"));
    denied(all.post(SECRETS + "?action=get", "{\"path\":\"db/scope\"}"));
    denied(all.post(SECRETS, "{\"path\":\"db/scope\"" + VALUES));
    denied(all.post("/v1/operator/seal", "{}"));
  }
}
