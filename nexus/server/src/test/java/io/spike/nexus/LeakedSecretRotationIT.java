package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.SecretUse;
import io.spike.api.SecretUse.Carried;
import io.spike.api.SecretUse.State;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A leaked value needs rotation as long as any version serves it. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class LeakedSecretRotationIT {

  private static final String ROTATED = "{'password':'canary-new','note':'z'}";

  /** Keeps the values of different tests from being copies of each other. */
  private final String unique = UUID.randomUUID().toString();
  private final String leakedValues = "{'password':'canary-" + unique + "','note':'" + unique + "'}";

  private final TestCluster cluster;
  private final AuditCaller admin;
  private String app = "";
  private String path = "";

  LeakedSecretRotationIT(TestCluster cluster) {
    this.cluster = cluster;
    this.admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
  }

  /** A workload reads version 1 and then loses its policy. Returns the position of that version. */
  private String leak(String name) throws Exception {
    app = "spiffe://spike.ist/workload/exposure-" + name;
    path = "tenants/exposure/" + name;
    String position = admin.put(path, leakedValues);
    admin.allowRead("exposure-" + name, app, path);
    new AuditCaller(cluster, app).read(path);
    admin.ok("/v1/acl/policy?action=delete", "{'id':'exposure-" + name + "'}");
    return position;
  }

  private List<SecretUse> rotationDebt(AuditCaller client, String body) throws Exception {
    return client.uses(body).uses().stream().filter(use -> use.actor().equals(app)).toList();
  }

  private void assertRotationDebt(long version, String... keys) throws Exception {
    Carried carried = new Carried(version, keys.length, List.of(keys), keys.length == 0);
    assertThat(rotationDebt(admin, "{}")).extracting(SecretUse::carried).containsExactly(carried);
    assertThat(blastRadiusState()).isEqualTo(State.CURRENT);
  }

  private State blastRadiusState() throws Exception {
    return admin.uses("{'actor':'" + app + "'}").uses().getFirst().state();
  }

  private void change(String route, long version) throws Exception {
    admin.ok(route, "{'path':'" + path + "','versions':[" + version + "]}");
  }

  @Test
  void patchedSecretStillNeedsRotationAndAuditorsSeeNoKeyNames() throws Exception {
    leak("patch");
    admin.ok("/v1/secrets/write", "{'path':'" + path + "','patch':true,'values':{'note':'b'}}");
    assertRotationDebt(2, "password");
    AuditCaller auditor = new AuditCaller(cluster, AuditCaller.SCOPED + "exposure/role/auditor");
    assertThat(rotationDebt(auditor, "{}")).extracting(SecretUse::carried)
        .containsExactly(new Carried(2, 1, List.of(), false));
    assertThat(auditor.usesText("{}")).doesNotContain("canary", "password");

    admin.put(path, "{'password':'canary-new','note':'" + unique + "'}");
    assertRotationDebt(3, "note");
    assertThat(rotationDebt(admin, "{'ignoreKeys':['note']}")).isEmpty();
    admin.put(path, ROTATED);
    assertThat(rotationDebt(admin, "{}")).isEmpty();
  }

  @Test
  void rewritingLeakedValueFlagsSecretForRotationAgain() throws Exception {
    String leaked = leak("back");
    admin.put(path, ROTATED);
    assertThat(rotationDebt(admin, "{}")).isEmpty();
    admin.put(path, "{'renamed':'canary-" + unique + "'}");
    assertRotationDebt(3, "renamed");

    change("/v1/store/secrets?action=delete", 3);
    assertThat(rotationDebt(admin, "{}")).isEmpty();
    change("/v1/store/secrets?action=delete", 1);
    assertThat(blastRadiusState()).isEqualTo(State.GONE);
    change("/v1/store/secrets?action=undelete", 3);
    assertRotationDebt(3, "renamed");

    admin.put(path, ROTATED);
    assertThat(blastRadiusState()).as("version 3 is still readable").isEqualTo(State.LIVE);
    admin.ok("/v1/tenants/restore", "{'path':'" + path + "','to':'" + leaked + "'}");
    assertRotationDebt(5, "note", "password");
  }

  @Test
  void reusedLeakedValueIsDetectedAfterOriginalVersionIsPruned() throws Exception {
    leak("dropped");
    for (int i = 0; i < 12; i++) {
      admin.put(path, ROTATED);
    }
    assertThat(blastRadiusState()).isEqualTo(State.GONE);
    admin.put(path, leakedValues);
    assertRotationDebt(14, "note", "password");
  }

  @Test
  void secretStillNeedsRotationWhenLeakedVersionWasDestroyedBeforeComparison() throws Exception {
    leak("destroyed");
    admin.put(path, ROTATED);
    change("/v1/secrets/destroy", 1);
    assertRotationDebt(2);
    assertThat(rotationDebt(admin, "{'since':'2200-01-01T00:00:00Z'}")).isEmpty();
    change("/v1/secrets/destroy", 2);
    assertThat(blastRadiusState()).isEqualTo(State.GONE);
  }
}
