package io.spike.nexus;

import static io.spike.api.IncidentItem.State.EXPOSED;
import static io.spike.api.IncidentItem.State.REPLACED;
import static io.spike.api.IncidentItem.State.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentResponse;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.Routes;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Incidents of the whole cluster, when records are removed, tenants are closed or erased, and nodes are old or down. */
@Tag("faults")
class IncidentGapsIT {

  private static final String SAM = "spiffe://spike.ist/spike/pilot/role/superuser/sam";
  private static final String AUDITOR = "spiffe://spike.ist/spike/pilot/role/auditor";

  @TempDir
  private Path directory = Path.of("");

  private TestCluster start(int nodes) throws Exception {
    TestCluster cluster = TestCluster.ready(directory, nodes);
    return cluster;
  }

  private static void takeKeysAndBackup(IncidentTenant t, AuditCaller sam) throws Exception {
    t.vault(t.pilot, "POST transit/keys/orders", "");
    t.vault(sam, "POST transit/datakey/plaintext/orders", "");
    assertThat(sam.client().octets(Routes.BACKUP_SAVE, new byte[0]).status()).isEqualTo(200);
  }

  @Test
  @Timeout(180)
  void factsSurviveSizeLimit() throws Exception {
    try (TestCluster cluster = start(1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      AuditCaller sam = new AuditCaller(cluster, SAM);
      takeKeysAndBackup(t, sam);
      t.vault(sam, "POST auth/cert/login", "");
      t.read(t.logInWith(t.createSecretId(sam)), "db");
      String recover = "spiffe://spike.ist/spike/pilot/role/recover";
      new AuditCaller(cluster, recover).ok(Routes.OPERATOR_RECOVER, "{}");
      t.trimRecords();

      Responder responder = new Responder(t.admin);
      assertThat(responder.unresolved(responder.open(SAM))).containsExactly("exposed svid " + SAM,
          "exposed secret-ids tenants/acme/approle:web", "exposed tokens " + SAM, "exposed backup backup",
          "exposed secret tenants/acme/db", "exposed transit-key acme/transit/keys/orders");
      assertThat(Responder.unresolved(responder.preview(recover))).contains("exposed root-key root key");
    }
  }

  @Test
  @Timeout(180)
  void recordsTrimmedBelowLevelSixAreGap() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 1, 5)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      AuditCaller sam = t.logIn("pilot", "sam");
      t.createSecretId(sam);
      t.vault(sam, "POST transit/encrypt/orders", "{'plaintext':'aGk='}");

      t.trimRecords();
      cluster.upgrade(0, true);
      assertThat(t.responder.unresolved(t.block("sam")))
          .containsExactly("exposed secret-ids tenants/acme/approle:web", "unknown gap records_trimmed");
    }
  }

  @Test
  void erasedTenantLeavesNoNameAndNoAllClear() throws Exception {
    try (TestCluster cluster = start(1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      Responder responder = new Responder(t.admin);
      t.put("shared/payroll");
      String id = responder.open(t.path("shared/payroll"));
      responder.get(id);
      t.admin.tenant("seal", "acme");
      assertThat(responder.unresolved(id)).containsExactly("unknown secret in tenant acme",
          "unknown gap tenant_sealed acme");
      assertThat(responder.list().gaps()).extracting(AuditGap::reason).containsExactly(AuditGap.TENANT_SEALED);
      t.admin.tenant("unseal", "acme");
      assertThat(responder.unresolved(id)).containsExactly("exposed secret tenants/acme/shared/payroll");

      t.admin.ok(Routes.TENANTS + "?action=erase", "{'name':'acme','confirm':'acme'}");
      assertThat(responder.unresolved(id)).contains("unknown secret in tenant acme");
      assertThat(responder.report(id) + t.admin.query("{}")).doesNotContain("payroll");

      List<AuditGap> gaps = responder.debtGaps();
      assertThat(gaps).extracting(AuditGap::reason).containsExactly(AuditGap.TENANT_ERASED);
      acknowledge(t.admin, gaps);
      assertThat(responder.debtGaps()).isEmpty();
      assertThat(responder.debtReport().notes()).singleElement().asString().contains("acknowledged", "unrelated");

      t.admin.put("tenants/other/a", "{'a':'1'}");
      t.admin.ok(Routes.TENANTS + "?action=erase", "{'name':'other','confirm':'other'}");
      assertThat(responder.debtGaps()).extracting(AuditGap::tenant).containsExactly("other");
    }
  }

  @Test
  void discardingNeedsLevelAndAllRecords() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(directory, 1, FeatureLevel.INCIDENT_DECISIONS - 1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      String id = new Responder(t.admin).open("anne@example.org");
      assertThat(new Responder(t.admin).discard(id, "misspelled")).isEqualTo(503);
      t.admin.ok(Routes.TENANTS + "?action=erase", "{'name':'acme','confirm':'acme'}");
      cluster.stop(0);
      cluster.setMaxFeatureLevel(FeatureLevel.NEWEST);
      cluster.restart(0);
      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);

      Responder responder = new Responder(new AuditCaller(cluster, TestCluster.SUPERUSER));
      assertThat(responder.discard(id, "misspelled")).isEqualTo(409);
      responder.resolve(id, item -> item.name().startsWith(AuditGap.TENANT_ERASED), false);
      assertThat(responder.discard(id, "misspelled")).isEqualTo(200);
    }
  }

  private static void acknowledge(AuditCaller caller, List<AuditGap> gaps) throws Exception {
    caller.ok(IncidentEndpoints.ACKNOWLEDGE_GAPS.target(), "{'reason':'unrelated','ids':["
        + gaps.stream().flatMap(gap -> gap.ids().stream()).map(id -> "'" + id + "'").collect(Collectors.joining(","))
        + "]}");
  }

  @Test
  void oneAcknowledgmentCoversShortAbsencesOnly() throws Exception {
    try (TestCluster cluster = start(3)) {
      PeopleFixture people = new PeopleFixture(cluster, "acme");
      people.grant("pay");
      Responder responder = new Responder(people.admin);
      people.logIn("ann", Duration.ofDays(3), "pay").read(people.path("pay/db"));
      acknowledge(people.pilot, new Responder(people.pilot).debtGaps());
      assertThat(responder.debtGaps()).as("a pilot's word holds only in its reports").hasSize(1);
      acknowledge(people.admin, responder.debtGaps());

      people.logIn("bob", Duration.ofDays(4), "pay").read(people.path("pay/db"));
      assertThat(responder.debtGaps()).isEmpty();
      people.logIn("cy", Duration.ofDays(40), "pay").read(people.path("pay/db"));
      assertThat(responder.debtGaps()).extracting(AuditGap::reason).containsExactly(AuditGap.GROUPS_UNCONFIRMED);
    }
  }

  @Test
  void storedCopyIsHiddenFromThoseWhoMayNotReadBoth() throws Exception {
    try (TestCluster cluster = start(1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      String value = t.put("shared/key");
      t.admin.put("tenants/billing/env", "{'URL':'postgres://app:" + value + "@db/shop'}");
      t.read(t.logIn("default", "ann"), "shared/key");
      Responder admin = new Responder(t.admin);
      Responder auditor = new Responder(new AuditCaller(cluster, AUDITOR));
      String id = admin.block("acme", "sso", "ann");
      IncidentResponse before = auditor.get(id);

      assertThat(admin.unresolved(id)).contains("exposed copy tenants/billing/env");
      IncidentResponse after = auditor.get(id);
      assertThat(List.of(after.items(), after.notes())).isEqualTo(List.of(before.items(), before.notes()));
      assertThat(after.incident()).isEqualTo(before.incident());
      assertThat(after.notes()).anyMatch(note -> note.contains("was not made for you"));
      assertThat(auditor.report(id) + auditor.debt()).doesNotContain("billing");
      assertThat(cluster.node(0).incidentMonitor().countDebt()).isEqualTo(Map.of("", 0L, "acme", 1L));
      assertThat(cluster.node(0).incidentMonitor().scanIncidents()).isEqualTo(Map.of("", 1L));
      assertThat(auditor.resolve(id, _ -> true, true).status()).isEqualTo(401);

      assertThat(admin.itemsAbout("tenants/billing/env")).containsExactly(id + " exposed copy");
      assertThat(auditor.itemsAbout("tenants/billing/env")).isEmpty();
      assertThat(auditor.itemsAbout(t.path("shared/key"))).containsExactly(id + " exposed secret");
      assertThat(t.responder.itemsAbout(t.path("shared/key"))).isEmpty();
      for (String path : List.of(t.path("db"), t.path("missing"), "tenants//", "/")) {
        assertThat(admin.itemsAbout(path)).isEmpty();
      }

      new AuditCaller(cluster, AuditCaller.SCOPED + "billing").tenant("close", "billing");
      assertThat(admin.itemsAbout("tenants/billing/env")).isEmpty();
      assertThat(admin.unresolved(id)).contains("unknown copy in tenant billing",
          "unknown gap text_not_searched billing").noneMatch(item -> item.contains("/env"));
    }
  }

  @Test
  void closedTenantsPilotDecides() throws Exception {
    try (TestCluster cluster = start(1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      String id = t.leak("shared/key", IncidentTenant.newValue());
      t.put("shared/key");
      t.pilot.tenant("close", "acme");

      assertThat(new Responder(t.admin).resolve(id, item -> item.state() == REPLACED, true).status()).isEqualTo(401);
      assertThat(new Responder(t.admin).close(id)).isEqualTo(401);
      t.admin.tenant("suspend", "acme");
      t.responder.confirm(id, REPLACED);
      assertThat(t.responder.close(id)).isEqualTo(200);
    }
  }

  @Test
  void reportsIncludeReadThatWasJustServed() throws Exception {
    try (TestCluster cluster = start(1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      AuditCaller sam = new AuditCaller(cluster, SAM);
      // A periodic flush could fall between one read and its report, but not between all.
      for (int reads = 1; reads <= 5; reads++) {
        t.put("key-" + reads);
        assertThat(t.read(sam, "key-" + reads)).isEqualTo(200);
        assertThat(t.admin.uses("{'actor':'" + SAM + "'}").uses()).hasSize(reads);
      }
    }
  }

  @Test
  @Tag("nightly")
  void nodeThatCannotCommitDoesNotReportItselfUnreachable() throws Exception {
    try (TestCluster cluster = start(3)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      cluster.stop(1);
      cluster.stop(2);
      // The second report finds the pending record of the first.
      Callable<String> report = () -> t.admin.client()
          .post("/v1/audit/uses", "{\"actor\":\"" + SAM + "\"}", "X-Spike-Consistency: local").body();
      var _ = report.call();

      assertThat(Pattern.compile("node_unreachable|records_pending").matcher(report.call()).results()
          .map(MatchResult::group)).containsExactly("records_pending", "node_unreachable", "node_unreachable");
    }
  }

  @Test
  void unreachableNodeIsGapUntilItReturns() throws Exception {
    try (TestCluster cluster = start(3)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      t.logIn("default", "ann");
      cluster.stop(2);
      cluster.leader();
      String id = t.block("ann");
      assertThat(t.responder.unresolved(id)).containsExactly("unknown gap node_unreachable");
      assertThat(t.responder.debtGaps()).extracting(AuditGap::reason).containsExactly("node_unreachable");
      assertThat(
          t.admin.client().post("/v1/audit/uses", "{\"actor\":\"" + SAM + "\"}", "X-Spike-Consistency: local").body())
          .contains("node_unreachable");
      assertThat(t.responder.close(id)).isEqualTo(409);

      cluster.restart(2);
      cluster.awaitServing();
      Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> t.responder.close(id) == 200);

      cluster.stop(2);
      cluster.leader();
      assertThat(t.responder.unresolved(id)).as("the same gap after the closing").isEmpty();
    }
  }

  @Test
  void onlyControllersReportIsEvidence() throws Exception {
    try (TestCluster cluster = start(1)) {
      IncidentTenant t = new IncidentTenant(cluster, "acme");
      t.pilot.put(t.path("db"), "{'user':'a','password':'" + IncidentTenant.newValue() + "'}");
      t.pilot.ok(RotationEndpoints.SET_ROTATION.target(), "{'path':'tenants/acme/db'," + ManagedSecret.RULE + "}");
      AuditCaller sam = t.logIn("pilot", "sam");
      t.read(sam, "db");
      reportRevocation(t, sam);
      String id = t.block("sam");
      assertThat(t.responder.item(id, "secret", t.path("db")).state()).isEqualTo(EXPOSED);

      reportRevocation(t, t.pilot);
      IncidentItem item = t.responder.item(id, "secret", t.path("db"));
      assertThat(item.basis()).as(item.detail()).isEqualTo(IncidentItem.EVIDENCE);
      assertThat(Objects.requireNonNull(item.resolution()).actor()).isEqualTo(AuditCaller.SCOPED + "acme");
      assertThat(t.responder.get(id).items()).noneMatch(each -> each.state() == UNKNOWN);
    }
  }

  /** Sends a controller's reports about a new version that the pilot writes. */
  private static void reportRevocation(IncidentTenant t, AuditCaller controller) throws Exception {
    String path = "'path':'" + t.path("db") + "'";
    t.pilot.ok(RotationEndpoints.ROTATE_SECRET.target(), "{" + path + ",'revoke':true}");
    controller.ok(RotationEndpoints.REPORT_ROTATION.target(), "{" + path + ",'event':'start','version':"
        + PeopleFixture.call(t.pilot, SecretEndpoints.READ_METADATA, "{" + path + "}").currentVersion() + "}");
    t.pilot.put(t.path("db"), "{'user':'a','password':'" + IncidentTenant.newValue() + "'}");
    ReadMetadataResponse now = PeopleFixture.call(t.pilot, SecretEndpoints.READ_METADATA, "{" + path + "}");
    controller.ok(RotationEndpoints.REPORT_ROTATION.target(), """
        {%1$s,'event':'finish','id':'%2$s','version':%3$d,'observation':{'login':{'outcome':'accepted','version':%3$d},
        'intervalSeconds':60,'examinedVersion':%3$d,'credentials':[
        {'user':'a','firstVersion':%4$d,'lastVersion':%4$d,'state':'revoked','acceptedBy':'db'},
        {'user':'a','firstVersion':%3$d,'lastVersion':%3$d,'state':'working'}]}}""".formatted(path,
        Objects.requireNonNull(now.rotation()).id(), now.currentVersion(), now.currentVersion() - 1));
  }
}
