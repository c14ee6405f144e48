package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.spike.api.AuditGap;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Exposure follows a value into other secrets, without confirming guesses. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class CopiedValueExposureIT {

  private final TestCluster cluster;
  private final String leaked = "{'password':'" + UUID.randomUUID() + "'}";

  CopiedValueExposureIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  private static List<String> toRotate(SecretUsesAnswer response) {
    return response.uses().stream().filter(use -> use.state() == SecretUse.State.CURRENT).map(SecretUse::path).toList();
  }

  private static String byLeaver(ExposureTenant tenant) {
    return "{'actor':'" + tenant.id("leaver") + "'}";
  }

  @Test
  void movedSecretIsListedUntilRotated() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-move");
    tenant.leak("old", leaked);
    tenant.move("old", "new", leaked);
    for (AuditCaller caller : List.of(tenant.pilot(), tenant.auditor())) {
      assertThat(caller.uses("{}").uses()).extracting(SecretUse::source)
          .containsExactly(new SecretUse.Source(tenant.path("old"), 1));
      assertThat(toRotate(caller.uses(byLeaver(tenant)))).containsExactly(tenant.path("new"));
    }
    assertThat(tenant.pilot().uses("{}").gaps()).isEmpty();
    assertThat(tenant.auditor().uses("{}").gaps()).extracting(AuditGap::reason)
        .containsExactly(AuditGap.TEXT_NOT_SEARCHED);
    assertThat(tenant.auditor().usesText("{}")).doesNotContain("password");
    assertThat(tenant.pilot().uses("{'copies':false}").uses()).isEmpty();

    tenant.put("new", "{'password':'rotated'}");
    assertThat(tenant.pilot().uses("{}").uses()).isEmpty();
    String rollback = "{'path':'" + tenant.path("new") + "','copies':true,'asCurrent':";
    assertThat(tenant.pilot().uses(rollback + "1}").uses()).extracting(SecretUse::actor).contains(tenant.id("leaver"));
    assertThat(tenant.pilot().uses(rollback + "2}").uses()).allMatch(SecretUse::allowed);
    assertThat(tenant.pilot().post("/v1/audit/uses", rollback + "3}").status()).isEqualTo(404);

    tenant.pilot().ok(SecretEndpoints.DELETE_VERSIONS.target(), "{'path':'" + tenant.path("new") + "','all':true}");
    assertThat(tenant.pilot().uses(rollback + "1}").uses()).filteredOn(use -> use.state() == SecretUse.State.CURRENT)
        .extracting(SecretUse::actor)
        .containsExactlyInAnyOrder(tenant.id("leaver"), AuditCaller.SCOPED + tenant.name());
  }

  @Test
  void movesAreFollowedAfterSourcesAreDestroyed() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-destroy");
    tenant.leak("a", leaked);
    tenant.move("a", "b", leaked);
    tenant.move("b", "c", leaked);
    tenant.destroy("a");
    tenant.destroy("b");
    assertThat(toRotate(tenant.pilot().uses("{}"))).containsExactly(tenant.path("c"));

    tenant.destroy("c");
    tenant.put("guess", leaked);
    assertThat(tenant.pilot().uses("{}").uses()).isEmpty();
    assertThat(tenant.pilot().uses("{}").gaps()).extracting(AuditGap::reason).containsExactly(AuditGap.VALUES_REMOVED);
  }

  @Test
  void auditorWithWorkloadCannotTestGuess() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-guess");
    tenant.leak("db", leaked);
    tenant.grant("spy", "guess");
    AuditCaller spy = tenant.workload("spy");
    spy.put(tenant.path("guess"), "{'password':'wrong'}");
    SecretUsesAnswer afterWrongGuess = tenant.auditor().uses("{}");
    assertThat(afterWrongGuess.gaps()).extracting(AuditGap::reason)
        .containsExactly(AuditGap.VALUES_NOT_COMPARED, AuditGap.TEXT_NOT_SEARCHED);

    spy.put(tenant.path("guess"), leaked);
    tenant.pilot().ok("/v1/secrets/write", "{'path':'" + tenant.path("guess") + "','patch':true,'values':{'a':'b'}}");
    assertThat(tenant.auditor().uses("{}")).isEqualTo(afterWrongGuess);
    assertThat(tenant.auditor().uses("{'actor':'" + tenant.id("spy") + "'}").uses())
        .allMatch(use -> use.source() == null);
    assertThat(toRotate(tenant.pilot().uses("{}"))).contains(tenant.path("guess"));

    tenant.grant("job", "db");
    tenant.grant("job", "copy");
    tenant.read(tenant.workload("job"), "db");
    tenant.workload("job").put(tenant.path("copy"), leaked);
    assertThat(toRotate(tenant.auditor().uses("{}"))).containsExactly(tenant.path("db"), tenant.path("copy"));
  }

  @Test
  void otherTenantIsComparedOnlyWhileCallerMayReadIt() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-from");
    ExposureTenant other = ExposureTenant.create(cluster, "copy-to");
    AuditCaller admin = tenant.admin();
    tenant.leak("db", leaked);
    other.put("db", leaked);
    assertThat(toRotate(tenant.pilot().uses("{}"))).containsExactly(tenant.path("db"));
    assertThat(other.pilot().uses("{'path':'" + other.path("db") + "','copies':true}").uses()).hasSize(1);
    assertThat(toRotate(admin.uses(byLeaver(tenant)))).contains(other.path("db"));

    admin.tenant("seal", other.name());
    assertThat(admin.uses(byLeaver(tenant)).gaps()).extracting(AuditGap::tenant).contains(other.name());
    admin.tenant("unseal", other.name());
    TestCluster.await("the tenant is indexed again", () -> assertDoesNotThrow(() -> {
      String body = admin.usesText(byLeaver(tenant));
      return body.contains(other.path("db")) && !body.contains(AuditGap.TENANT_UNAVAILABLE);
    }));

    other.pilot().tenant("close", other.name());
    assertThat(toRotate(admin.uses(byLeaver(tenant)))).containsExactly(tenant.path("db"));
    assertThat(admin.uses(byLeaver(tenant)).gaps()).extracting(AuditGap::reason).contains(AuditGap.VALUES_NOT_COMPARED);
    other.pilot().tenant("open", other.name());
  }

  @Test
  void commonValueIsTruncatedUntilAdministratorMarksIt() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-port");
    tenant.leak("db", "{'build':'k3Jx9QmZ2pLw'}");
    tenant.put("db", "{'build':'k3Jx9QmZ2pLw'}");
    for (int i = 0; i < 105; i++) {
      tenant.put("other" + i, "{'build':'k3Jx9QmZ2pLw'}");
    }
    assertThat(tenant.pilot().uses("{}").gaps()).extracting(AuditGap::reason)
        .containsExactly(AuditGap.COPIES_TRUNCATED);

    tenant.grant("writer", "db");
    assertThat(tenant.mark(tenant.workload("writer"), "db", "build", false)).isEqualTo(401);
    assertThat(tenant.mark(tenant.pilot(), "db", "", false)).isEqualTo(400);
    assertThat(tenant.mark(tenant.pilot(), "db", "build", false)).isEqualTo(200);
    assertThat(tenant.pilot().uses("{}")).isEqualTo(new SecretUsesAnswer(List.of(), "", null, List.of(), "", true));
    assertThat(tenant.pilot().uses("{'allKeys':true}").uses()).hasSize(101);
  }

  @Test
  void whoReadListsReaderOfEachOfManyCopies() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-many");
    String text = "{'.env':'A=1\\nSMTP_PASSWORD=" + UUID.randomUUID() + "'}";
    tenant.pilot().ok("/v1/acl/policy",
        "{'name':'apps','spiffeidPattern':'^" + tenant.id("app[0-9]+").replace(".", "\\\\.")
            + "$','pathPattern':'^" + tenant.path("apps/.*") + "$','permissions':['read']}");
    List<String> apps = IntStream.range(0, 150).mapToObj(i -> "app" + i).toList();
    for (String app : apps) {
      tenant.put("apps/" + app, text);
      tenant.read(tenant.workload(app), "apps/" + app);
    }

    SecretUsesAnswer report = tenant.pilot().uses("{'path':'" + tenant.path("apps/app0") + "','copies':true}");
    assertThat(report.uses()).filteredOn(use -> use.read() && use.path().equals(tenant.path("apps/app0")))
        .extracting(SecretUse::actor).containsExactlyInAnyOrderElementsOf(apps.stream().map(tenant::id).toList());
    assertThat(report.gaps()).isEmpty();
  }

  @Test
  void tenantWideMarkAppliesToEverySecretOfTenant() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-marks");
    ExposureTenant other = ExposureTenant.create(cluster, "copy-marks-other");
    String build = "{'build':'" + UUID.randomUUID() + "'}";
    tenant.leak("db", build);
    tenant.put("db", build);
    tenant.put("copy", build);
    other.leak("db", leaked.replace("password", "build"));
    other.put("db", leaked.replace("password", "build"));

    tenant.grant("writer", ".*");
    AuditCaller writer = tenant.workload("writer");
    assertThat(tenant.markAll(writer, "build", false)).isEqualTo(401);
    assertThat(tenant.markAll(tenant.auditor(), "build", false)).isEqualTo(401);
    assertThat(tenant.markAll(other.pilot(), "build", false)).isEqualTo(401);
    assertThat(tenant.markAll(tenant.pilot(), "", false)).isEqualTo(400);
    assertThat(tenant.admin().post(Routes.AUDIT_NON_SECRET_KEYS, "{'tenant':'copy-typo','add':['build']}").status())
        .isEqualTo(404);
    assertThat(tenant.markAll(tenant.pilot(), "build", false)).isEqualTo(200);
    assertThat(tenant.pilot().uses("{}").uses()).isEmpty();
    assertThat(toRotate(tenant.pilot().uses("{'allKeys':true}"))).hasSize(2);
    assertThat(toRotate(other.pilot().uses("{}"))).hasSize(1);

    assertThat(writer.client().post("/v1/secret/config", "{\"max_versions\":7}",
        "X-Vault-Namespace: " + tenant.name()).status()).isEqualTo(204);
    assertThat(tenant.auditor().ok(Routes.AUDIT_NON_SECRET_KEYS + "?action=get", "{'tenant':'copy-marks'}").body())
        .contains("[\"build\"]");

    assertThat(tenant.markAll(writer, "build", true)).isEqualTo(200);
    assertThat(toRotate(tenant.pilot().uses("{}"))).hasSize(2);
  }

  @Test
  void commonSettingIsNoGap() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-setting");
    tenant.leak("db", "{'port':'15432'}");
    for (int i = 0; i < 105; i++) {
      tenant.put("other" + i, "{'port':'15432'}");
    }
    tenant.put("weak", "{'password':'15432'}");
    SecretUsesAnswer debt = tenant.pilot().uses("{}");
    assertThat(toRotate(debt)).containsExactly(tenant.path("db"), tenant.path("weak"));
    assertThat(debt.gaps()).isEmpty();
    assertThat(debt.settingMatches()).isEqualTo(100);
    assertThat(tenant.pilot().uses("{'allKeys':true}").gaps()).extracting(AuditGap::reason)
        .containsExactly(AuditGap.COPIES_TRUNCATED);
  }

  @Test
  void unseenIdentityIsUnknown() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "copy-unknown");
    assertThat(tenant.pilot().uses(byLeaver(tenant)).gaps()).extracting(AuditGap::reason)
        .containsExactly(AuditGap.IDENTITY_UNKNOWN);
    tenant.leak("db", leaked);
    assertThat(tenant.pilot().uses(byLeaver(tenant).replace("}", ",'since':'2200-01-01T00:00:00Z'}")).gaps()).isEmpty();
  }
}
