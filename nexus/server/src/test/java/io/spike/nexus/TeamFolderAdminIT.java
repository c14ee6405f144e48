package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import io.spike.nexus.RawHttps.Response;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A team's pilot administers one scope within a tenant and cannot grant access beyond it. */
@ExtendWith(SharedCluster.class)
class TeamFolderAdminIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String GET = SECRETS + "?action=get";
  private static final String POLICIES = "/v1/acl/policy";
  private static final String SCOPE = "spiffe://spike.ist/spike/pilot/scope/tenants/nested";
  private static final String VALUES = ",\"values\":{\"v\":\"x\"}}";

  private RawHttps tenant;
  private RawHttps team;
  private RawHttps auditor;

  @BeforeEach
  void clients(TestCluster cluster) throws Exception {
    tenant = cluster.client(0, SCOPE);
    team = cluster.client(1, SCOPE + "/team-a");
    auditor = cluster.client(2, SCOPE + "/team-a/role/auditor");
    allowed(tenant.post(SECRETS, "{\"path\":\"tenants/nested/team-b/db\"" + VALUES));
    allowed(team.post(SECRETS, "{\"path\":\"tenants/nested/team-a/db\"" + VALUES));
  }

  private static Response allowed(Response response) {
    assertThat(response.status()).as("%s %s", response.header("X-Spike-Message"), response.body()).isEqualTo(200);
    return response;
  }

  private static void denied(Response response) {
    assertThat(response.status()).isEqualTo(401);
  }

  private static String policy(String name, String path) {
    return "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^spiffe://spike\\\\.ist/workload/nested$\","
        + "\"pathPattern\":\"" + path + "\",\"permissions\":[\"read\"]}";
  }

  private static String byId(String name) {
    return "{\"id\":\"" + name + "\"}";
  }

  private static long sequence(Response response) {
    return Long.parseLong(response.header("X-Spike-Position").substring(2));
  }

  @ParameterizedTest
  @CsvSource({"tenants/nested/team-b/db", "tenants/nested/team-ab/db", "tenants/nested/db", "tenants/nested/Team-a/db",
      "tenants/nested/team-a", "tenants/nested/team-b/../team-a/db", "tenants/nested/team%2da/db",
      "tenants/other/team-a/db",
      "team-a/db", "tenants/nested/./team-a/db"})
  void teamAdminIsConfinedToOwnFolder(String path) throws Exception {
    denied(team.post(GET, "{\"path\":\"" + path + "\"}"));
    denied(team.post(SECRETS, "{\"path\":\"" + path + "\"" + VALUES));
    denied(auditor.post("/v1/store/secrets/metadata?action=get", "{\"path\":\"" + path + "\"}"));
    assertThat(allowed(team.post(SECRETS + "?action=list", "{}")).body()).contains("team-a/db")
        .doesNotContain("team-b");
  }

  /** Each error names an example path outside the scope that the pattern matches. */
  @ParameterizedTest
  @CsvSource({".*, tenants/nested/x", "^team-a.*$, tenants/nested/team-a",
      "^team-a-archive/, tenants/nested/team-a-archive/",
      "^(team-a|team-b)/.*$, tenants/nested/team-b/", "^tenants/nested/.*$, tenants/nested/x",
      "^tenants/(nested|other)/team-a/.*$, tenants/other/team-a/",
      "^tenants/nested/team-a/a$|^tenants/other/a$, tenants/other/a",
      "^team-a/\\\\.\\\\./b|^b$, tenants/nested/b", "team-a/db, tenants/nested/xteam-a/db",
      "(?i)^team-a/.*$, tenants/nested/team-A/"})
  void policyPatternBeyondTeamFolderIsRejectedWithExamplePath(String pattern, String example) throws Exception {
    Response refused = team.post(POLICIES, policy("leaving", pattern));
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.header("X-Spike-Message"))
        .isEqualTo("pathPattern can match " + example + ", which is outside tenants/nested/team-a");
  }

  @Test
  void tenantAdminCannotWritePolicyMatchingOtherTenant() throws Exception {
    Response refused = tenant.post(POLICIES, policy("leaving", "^tenants/(nested|coca)/.*$"));
    assertThat(refused.header("X-Spike-Message"))
        .isEqualTo("pathPattern can match tenants/coca/x, which is outside tenants/nested");
    assertThat(tenant.post(POLICIES, policy("leaving", "^tenants/nested.*$")).header("X-Spike-Message"))
        .contains("tenants/nestedx/x");
    assertThat(team.post(POLICIES, policy("unclear", "^\\\\bteam-a/")).header("X-Spike-Message"))
        .contains("start it with ^tenants/nested/team-a/");
  }

  @Test
  void teamAdminManagesOnlyPoliciesWithinOwnFolder(TestCluster cluster) throws Exception {
    allowed(tenant.post(POLICIES, policy("whole", ".*")));
    allowed(tenant.post(POLICIES, policy("given", "^tenants/nested/team-a/.*$")));
    allowed(team.post(POLICIES, policy("own", "^team-a/db$")));

    assertThat(allowed(team.post(POLICIES + "?action=list", "{}")).body()).contains("\"own\"", "\"given\"")
        .doesNotContain("whole");
    assertThat(allowed(tenant.post(POLICIES + "?action=list", "{}")).body()).contains("\"own\"", "\"given\"",
        "\"whole\"");
    allowed(team.post(POLICIES + "?action=get", byId("given")));
    assertThat(team.post(POLICIES + "?action=get", byId("whole")).status()).isEqualTo(404);
    assertThat(team.post(POLICIES + "?action=delete", byId("whole")).status()).isEqualTo(404);
    assertThat(team.post(POLICIES, policy("whole", "^team-a/db$")).status()).isEqualTo(409);
    assertThat(allowed(team.post("/v1/acl/history", "{\"name\":\"whole\"}")).body()).doesNotContain("position");
    assertThat(allowed(team.post("/v1/acl/history", "{\"name\":\"own\"}")).body()).contains("position");
    assertThat(allowed(team.post("/v1/acl/lint", "{}")).body()).doesNotContain("whole");
    assertThat(team.post("/v1/acl/lint", "{\"policies\":[" + policy("asked", "^team-b/.*$") + "]}").status())
        .isEqualTo(400);

    RawHttps workload = cluster.client(0, "spiffe://spike.ist/workload/nested");
    for (String name : new String[]{"given", "own"}) {
      allowed(workload.post(GET, "{\"path\":\"tenants/nested/team-a/db\"}"));
      allowed(team.post(POLICIES + "?action=delete", byId(name)));
    }
    allowed(tenant.post(POLICIES + "?action=delete", byId("whole")));
    denied(workload.post(GET, "{\"path\":\"tenants/nested/team-a/db\"}"));
  }

  @Test
  void teamAuditorSeesOnlyLogEntriesOfOwnFolder() throws Exception {
    long own = sequence(allowed(team.post(SECRETS, "{\"path\":\"tenants/nested/team-a/audited\"" + VALUES)));
    long other = sequence(allowed(tenant.post(SECRETS, "{\"path\":\"tenants/nested/team-b/audited\"" + VALUES)));
    for (RawHttps client : new RawHttps[]{team, auditor}) {
      Response log = allowed(client.post("/v1/audit/log", "{\"from\":" + own + ",\"to\":" + other + "}"));
      assertThat(LogCodecs.ANSWER.decode(log.body().getBytes(UTF_8)).entries()).extracting(LogEntry::descriptor)
          .isNotEmpty()
          .allMatch(opened -> opened != null && opened.path().startsWith("team-a/"));
      allowed(client.post("/v1/audit/prove", "{\"sequence\":" + own + "}"));
      denied(client.post("/v1/audit/prove", "{\"sequence\":" + other + "}"));
    }
    denied(auditor.post(GET, "{\"path\":\"tenants/nested/team-a/db\"}"));
  }
}
