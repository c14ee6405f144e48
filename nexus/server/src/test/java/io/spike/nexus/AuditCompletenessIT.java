package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.AuditRecord;
import io.spike.api.AuditSpan;
import io.spike.api.Routes;
import io.spike.api.UnusedAnswer;
import io.spike.api.WhoCanAnswer;
import io.spike.api.audit.AuditFindings;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.ReportCodecs;
import io.spike.api.wire.SimulateCodecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.policy.ReservedPaths;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An audit result either contains every match or reports its gaps. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class AuditCompletenessIT {

  private static final String APP = "spiffe://spike.ist/workload/complete";

  private final TestCluster cluster;
  private final AuditCaller admin;

  AuditCompletenessIT(TestCluster cluster) {
    this.cluster = cluster;
    this.admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
  }

  static Map<String, List<AuditGap>> gapsOfAllQueries(AuditCaller client, String path, String from)
      throws Exception {
    return Map.of("query", client.query("{}").gaps(),
        "count", client.query("{'groupBy':'all'}").gaps(),
        "who-read", client.uses("{'path':'" + path + "'}").gaps(),
        "blast-radius", client.uses("{'actor':'" + APP + "'}").gaps(),
        "rotation-debt", client.uses("{}").gaps(),
        "who-can", client.call("/v1/audit/who-can", "{'path':'" + path + "'}", Codecs.of(WhoCanAnswer.class)).gaps(),
        "unused", client.call("/v1/audit/unused", "{}", Codecs.of(UnusedAnswer.class)).gaps(),
        "diff", client.call("/v1/audit/diff", "{'from':'" + from + "'}", ReportCodecs.DIFF_ANSWER).gaps(),
        "simulate", client.call("/v1/acl/simulate", "{'since':'2020-01-01T00:00:00Z'}", SimulateCodecs.ANSWER).gaps());
  }

  private void assertReasons(String tenant, String from, String... reasons) throws Exception {
    gapsOfAllQueries(admin, "tenants/" + tenant + "/db", from)
        .forEach((query, gaps) -> assertThat(gaps).as(query)
            .filteredOn(gap -> gap.tenant().equals(tenant)).extracting(AuditGap::reason).containsExactly(reasons));
  }

  @Test
  void sealedOrErasedTenantMarksAuditResultsIncomplete() throws Exception {
    String from = admin.put("tenants/complete-open/db", "{}");
    admin.put("tenants/complete-shut/db", "{}");
    admin.allowRead("complete", APP, "tenants/complete-shut/db");
    AuditCaller app = new AuditCaller(cluster, APP);
    app.read("tenants/complete-shut/db");
    String denied = "{'reference':'" + app.post("/v1/store/secrets?action=get", "{'path':'tenants/complete-shut/x'}")
        .header("X-Spike-Request-Id") + "'}";
    assertReasons("complete-shut", from);

    admin.tenant("seal", "complete-shut");
    assertReasons("complete-shut", from, AuditGap.TENANT_SEALED);
    assertThat(admin.post("/v1/audit/why", denied).header("X-Spike-Message")).contains("the search is incomplete");
    assertThat(admin.uses("{'path':'tenants/complete-open/db'}").gaps()).isEmpty();
    assertThat(
        admin.call("/v1/audit/who-can", "{'path':'tenants/complete-open/db'}", Codecs.of(WhoCanAnswer.class)).gaps())
        .isEmpty();
    assertThat(admin.query("{'until':'2020-01-01T00:00:00Z'}").gaps()).isEmpty();
    assertThat(gapsOfAllQueries(new AuditCaller(cluster, AuditCaller.SCOPED + "complete-open/role/auditor"),
        "tenants/complete-open/db", from).values()).flatMap(gaps -> gaps).extracting(AuditGap::reason)
        .containsExactly(AuditGap.IDENTITY_UNKNOWN);
    AuditCaller own = new AuditCaller(cluster, AuditCaller.SCOPED + "complete-shut/role/auditor");
    for (String route : List.of("/v1/audit/query", "/v1/audit/uses", "/v1/audit/unused")) {
      assertThat(own.post(route, "{}").status()).as(route).isEqualTo(423);
    }

    admin.tenant("unseal", "complete-shut");
    assertReasons("complete-shut", from);
    assertThat(admin.uses("{'actor':'" + APP + "'}").uses()).hasSize(1);

    admin.ok("/v1/tenants?action=erase", "{'name':'complete-shut','confirm':'complete-shut'}");
    assertReasons("complete-shut", from, AuditGap.TENANT_ERASED);
    assertThat(admin.uses("{'since':'" + Instant.now().plusSeconds(60) + "'}").gaps()).extracting(AuditGap::tenant)
        .doesNotContain("complete-shut");
  }

  @Test
  void tenantAuditorCanQueryAndGetProofsOfOperatorActions() throws Exception {
    admin.put("tenants/complete-acts/db", "{}");
    for (String action : List.of("suspend", "resume", "seal", "unseal", "close")) {
      admin.tenant(action, "complete-acts");
    }
    admin.ok("/v1/tenants/grants", "{'name':'complete-acts','reason':'incident','seconds':60}");
    AuditCaller auditor = new AuditCaller(cluster, AuditCaller.SCOPED + "complete-acts/role/auditor");
    List<AuditRecord> actions = auditor.query("{'operation':'tenant'}").records();
    assertThat(actions).allMatch(act -> act.tenant().equals("complete-acts")).extracting(AuditRecord::operation)
        .containsExactly("tenant break-glass", "tenant close", "tenant unseal", "tenant seal", "tenant resume",
            "tenant suspend", "tenant create");
    auditor.ok("/v1/audit/prove", "{'sequence':" + actions.getLast().position().sequence() + "}");
  }

  @Test
  void requestsToSuspendedOrSealedTenantAreRecorded() throws Exception {
    admin.put("tenants/complete-tried/db", "{}");
    for (List<String> actions : List.of(List.of("suspend", "resume"), List.of("seal", "unseal"))) {
      admin.tenant(actions.getFirst(), "complete-tried");
      assertThat(admin.post("/v1/store/secrets?action=get", "{'path':'tenants/complete-tried/db'}").status())
          .isEqualTo(423);
      admin.tenant(actions.getLast(), "complete-tried");
    }
    AuditCaller auditor = new AuditCaller(cluster, AuditCaller.SCOPED + "complete-tried/role/auditor");
    Awaitility.await().atMost(TestCluster.TIMEOUT).untilAsserted(
        () -> assertThat(auditor.query("{'operation':'secret get'}").records()).extracting(AuditRecord::outcome)
            .containsExactlyInAnyOrder("tenant_suspended", "tenant_sealed"));
  }

  @Test
  void sealingHidesNoOperationFromTenant(@TempDir Path directory) throws Exception {
    String tenant = "complete-all";
    String workload = "spiffe://spike.ist/tenant/" + tenant + "/app";
    admin.put("tenants/" + tenant + "/db", "{}");
    admin.put("tenants/complete-other/db", "{}");
    admin.ok(Routes.POLICIES,
        PeopleFixture.policy(tenant, "^" + workload + "$", "^" + ReservedPaths.CIPHER + "$", "execute"));
    AuditCaller pilot = new AuditCaller(cluster, AuditCaller.SCOPED + tenant);
    AuditCaller app = new AuditCaller(cluster, workload);
    admin.tenant("seal", tenant);
    long first = cluster.node(0).store().state().sequence();
    List<Response> requests = new ArrayList<>();
    for (AuditCaller caller : List.of(admin, pilot, app)) {
      requests.add(caller.post("/v1/" + tenant + "/transit/decrypt/k", "{'ciphertext':'vault:v1:AAAA'}"));
      requests.add(caller.post(AuthEndpoints.CREATE_SECRET_ID.target(),
          "{'tenant':'" + tenant + "','issuer':'approle','role':'web'}"));
      requests.add(caller.post(AuthEndpoints.DELETE_ISSUER.target(), "{'tenant':'" + tenant + "','name':'sso'}"));
    }
    requests.add(pilot.post(Routes.POLICIES + "?action=delete", "{'id':'reader'}"));
    requests.add(pilot.post(Routes.AUDIT_QUERY, "{}"));
    requests.add(pilot.post(SecretEndpoints.SECRET_NAMES.target(), "{'prefix':'tenants/complete-other/'}"));
    requests.add(app.post(Routes.CIPHER_ENCRYPT, "{'plaintext':'AAAA'}"));
    admin.tenant("unseal", tenant);
    admin.read("tenants/" + tenant + "/db");
    long last = cluster.node(0).store().state().sequence();

    String range = "'from':" + first + ",'to':" + last + "}";
    List<String> ids = requests.stream().map(each -> each.header("X-Spike-Request-Id")).toList();
    List<AuditRecord> found = pilot.query("{" + range).records();
    assertThat(admin.query("{" + range).records()).filteredOn(each -> ids.contains(each.request()))
        .hasSameSizeAs(ids).isSubsetOf(found);
    assertThat(admin.query("{'tenant':'" + tenant + "'," + range).records()).isEqualTo(found);
    assertThat(pilot.query("{'path':'reader'}").records()).hasSize(1);
    assertThat(admin.query("{'tenant':'complete-other'," + range).records()).isEmpty();

    AuditSpan span = admin.call(Routes.AUDIT_SPAN, "{'first':" + first + ",'last':" + last + ",'support':true}",
        Codecs.of(AuditSpan.class));
    String query = "--tenant '" + tenant + "' --from " + first + " --to " + last;
    List<AuditFindings.Found> listed = found.stream()
        .map(each -> new AuditFindings.Found(each.position().sequence(), each.ordinal())).toList();
    BothVerifiers verifiers = new BothVerifiers(admin.client().get(Routes.AUDIT_KEY).body(), directory);
    verifiers.accept(new AuditFindings(AuditFindings.FORMAT_3, query, listed, span));
    verifiers.reject(new AuditFindings(AuditFindings.FORMAT_2, query, listed, span), "does not match the query");
  }

  @Test
  void sameNamedPoliciesAreDistinguishedByTenant() throws Exception {
    String name = "complete-rb";
    for (String tenant : List.of("complete-a", "complete-b")) {
      admin.put("tenants/" + tenant + "/db", "{}");
      new AuditCaller(cluster, AuditCaller.SCOPED + tenant).allowRead(name, APP + "/" + tenant, "db");
    }
    admin.allowRead(name, APP + "/system", "tenants/complete-b/db");
    new AuditCaller(cluster, APP + "/complete-a").read("tenants/complete-a/db");
    assertThat(unusedPolicies()).contains(name, "complete-b/" + name).doesNotContain("complete-a/" + name);
    new AuditCaller(cluster, APP + "/system").read("tenants/complete-b/db");
    assertThat(unusedPolicies()).contains("complete-b/" + name).doesNotContain(name);

    for (String policy : List.of("complete-a/" + name, "policy complete-a/" + name + " version 1")) {
      assertThat(admin.query("{'policy':'" + policy + "'}").records()).extracting(AuditRecord::actor)
          .containsExactly(APP + "/complete-a");
    }
    assertThat(admin.query("{'policy':'complete-b/" + name + "'}").records()).isEmpty();
    assertThat(admin.query("{'policy':'" + name + "'}").records()).hasSize(2);
  }

  private List<String> unusedPolicies() throws Exception {
    return admin.call("/v1/audit/unused", "{}", Codecs.of(UnusedAnswer.class)).policies().stream()
        .map(UnusedAnswer.Unused::name).toList();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      query | {'outcome':'deny'}                   | outcome must be one of done, failed, denied,
      query | {'operation':'secret read'}          | operation must be one of secret delete,
      query | {'operation':'get'}                  | operation must begin with one of access, audit,
      query | {'node':'nexus1'}                    | node must be one of
      query | {'actor':'web'}                      | actor must be a SPIFFE ID
      query | {'from':9,'to':8}                    | from (9) must not be after to (8)
      query | {'path':'a','prefix':'b'}            | path must start with prefix
      query | {'tenant':'a','path':'tenants/b/x'}  | the path belongs to tenant b
      query | {'until':'1970-01-01T00:00:00Z'}     | until must be after
      uses  | {'actor':'web'}                      | actor must be a SPIFFE ID
      uses  | {'since':'2026-01-02T00:00:00Z','until':'2026-01-01T00:00:00Z'} | since must be before until
      """)
  void unsatisfiableFilterIsRejected(String route, String body, String message) throws Exception {
    Response response = admin.post("/v1/audit/" + route, body);
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.header("X-Spike-Message")).startsWith(message);
  }
}
