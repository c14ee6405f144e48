package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.Routes;
import io.spike.nexus.RawHttps.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The routes and fields that exist for the web console. */
@ExtendWith(SharedCluster.class)
class ConsoleRoutesIT {

  private static final String IDS = "spiffe://spike.ist";
  private static final String SCOPES = IDS + "/spike/pilot/scope/tenants/";
  private static final String TENANT_POLICIES = Routes.POLICIES + "?action=list-tenant";

  private TestCluster cluster;
  private RawHttps superuser;

  @BeforeEach
  void connect(TestCluster shared) {
    cluster = shared;
    superuser = client(TestCluster.SUPERUSER);
  }

  private RawHttps client(String id) {
    return cluster.client(cluster.follower(), id);
  }

  private static Response post(RawHttps client, String target, String body) throws Exception {
    return client.post(target, body.replace('\'', '"'));
  }

  private static String ok(RawHttps client, String target, String body) throws Exception {
    Response response = post(client, target, body);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return response.body().replace('"', '\'');
  }

  /** Writes {@code tenants/TENANT/db}. */
  private String createSecret(String tenant) throws Exception {
    String path = "tenants/" + tenant + "/db";
    ok(superuser, Routes.SECRETS_WRITE, "{'path':'" + path + "','values':{'k':'v'}}");
    return path;
  }

  /** Returns the identity that a policy of the tenant grants {@code permission} to. */
  private String grant(String tenant, String permission) throws Exception {
    String id = IDS + "/workload/" + tenant + "-" + permission;
    ok(client(SCOPES + tenant), Routes.POLICIES, "{'name':'" + permission + "','spiffeidPattern':'^" + id
        + "$','pathPattern':'^tenants/" + tenant + "/.*$','permissions':['" + permission + "']}");
    return id;
  }

  private static void assertCapabilitiesMatchRequests(RawHttps client, String path) throws Exception {
    String body = "{'path':'" + path + "','values':{'k':'v'},'maxVersions':9,'versions':[1]}";
    String capabilities = ok(client, Routes.CAPABILITIES, body);
    for (Map.Entry<String, String> request : List.of(Map.entry("secret get", Routes.SECRETS_JSON_READ),
        Map.entry("secret put", Routes.SECRETS_WRITE), Map.entry("secret delete", Routes.SECRETS_DELETE),
        Map.entry("secret undelete", Routes.SECRETS_UNDELETE), Map.entry("secret metadata", Routes.SECRETS_DETAILS),
        Map.entry("secret terms", Routes.SECRETS_METADATA_WRITE))) {
      assertThat(post(client, request.getValue(), body).status() != 401).as("%s with %s", request, capabilities)
          .isEqualTo(capabilities.contains("'" + request.getKey() + "'"));
    }
  }

  @Test
  void secretCapabilitiesMatchRealRequests() throws Exception {
    String path = createSecret("caps");
    String reader = grant("caps", "read");
    for (String id : List.of(reader, grant("caps", "put"), grant("caps", "write"), grant("caps", "metadata"),
        SCOPES + "caps", SCOPES + "caps/role/auditor", SCOPES + "other", TestCluster.SUPERUSER)) {
      assertCapabilitiesMatchRequests(client(id), path);
    }

    ok(superuser, Routes.SECRETS_TYPED_WRITE,
        "{'path':'" + path + "','attributes':{'type':'workload','spiffeId':'" + IDS + "/workload/bound'}}");
    assertCapabilitiesMatchRequests(client(reader), path);
    ok(client(SCOPES + "caps"), Routes.TENANTS + "?action=close", "{'name':'caps'}");
    assertThat(ok(superuser, Routes.CAPABILITIES, "{'path':'" + path + "'}")).contains("['secret metadata']");
  }

  @Test
  void generalCapabilitiesFollowRoles() throws Exception {
    assertThat(ok(client(IDS + "/workload/caps-none"), Routes.CAPABILITIES, "{}"))
        .isEqualTo("{'operations':[],'administrator':false}");
    assertThat(ok(client(SCOPES + "caps-roles"), Routes.CAPABILITIES, "{}"))
        .contains("policy put", "issuer put", "audit query", "'administrator':true")
        .doesNotContain("cluster read", "tenant list");
    assertThat(ok(client(SCOPES + "caps-roles/role/auditor"), Routes.CAPABILITIES, "{}"))
        .contains("issuer list", "audit query").doesNotContain("put");
  }

  @Test
  void listingSummaryRequiresMetadataPermission() throws Exception {
    createSecret("summary");
    String request = "{'prefix':'tenants/summary/','withSummary':true}";

    assertThat(ok(client(grant("summary", "read")), Routes.SECRETS_NAMES, request)).contains("'summary':{'version':1,");
    assertThat(ok(client(grant("summary", "list")), Routes.SECRETS_NAMES, request))
        .contains("[{'path':'tenants/summary/db'}]");
    assertThat(ok(superuser, Routes.SECRETS_NAMES, "{'prefix':'tenants/summary/'}")).doesNotContain("version");
  }

  @Test
  void onlySuperuserAndOwnPilotListTenantPolicies() throws Exception {
    createSecret("console-listed");
    String reader = grant("console-listed", "read");
    String request = "{'tenant':'console-listed'}";
    ok(superuser, Routes.POLICIES, "{'name':'console-listed-lister','spiffeidPattern':'^" + reader
        + "$','pathPattern':'^spike/system/acl$','permissions':['list']}");

    assertThat(ok(superuser, TENANT_POLICIES, request)).contains(reader).doesNotContain("console-listed-lister");
    assertThat(ok(client(SCOPES + "console-listed"), TENANT_POLICIES, request)).contains(reader);
    assertThat(ok(client(SCOPES + "console-listed/folder"), TENANT_POLICIES, request)).doesNotContain(reader);
    for (String id : List.of(reader, SCOPES + "other", SCOPES + "console-listed/role/auditor")) {
      assertThat(post(client(id), TENANT_POLICIES, request).status()).as(id).isEqualTo(401);
    }
    assertThat(post(superuser, TENANT_POLICIES, "{'tenant':'console-listed-typo'}").status()).isEqualTo(404);
    ok(superuser, Routes.POLICIES + "?action=delete", "{'id':'console-listed-lister'}");
  }

  @Test
  void hideOwnLookupsKeepsReadsChangesFailuresAndOtherCallers() throws Exception {
    String secret = "{'path':'" + createSecret("lookups") + "'}";
    RawHttps pilot = client(SCOPES + "lookups");
    ok(pilot, Routes.SECRETS_DETAILS, secret);
    ok(pilot, Routes.SECRETS_JSON_READ, secret);
    ok(pilot, Routes.SECRETS_DELETE, secret);
    assertThat(post(pilot, Routes.SECRETS_DETAILS, "{'path':'tenants/lookups/none'}").status()).isEqualTo(404);
    String query = "{'actor':'" + SCOPES + "lookups','operation':'secret','hideOwnLookups':true";
    String counted = query + ",'groupBy':'operation'}";

    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(ok(superuser, Routes.AUDIT_QUERY, counted))
        .contains("{'key':'secret metadata','count':2}"));
    assertThat(ok(pilot, Routes.AUDIT_QUERY, counted)).contains("{'key':'secret metadata','count':1}",
        "{'key':'secret get','count':1}", "{'key':'secret delete','count':1}");
    assertThat(ok(pilot, Routes.AUDIT_QUERY, query + "}")).contains("lookups/none")
        .containsOnlyOnce("'secret metadata'");
  }
}
