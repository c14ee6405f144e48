package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Rotation;
import io.spike.api.RotationResponse;
import io.spike.api.SecretUse;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class RotationRoutesIT {

  private static final String SET = RotationEndpoints.SET_ROTATION.target();
  private static final String REPORT = RotationEndpoints.REPORT_ROTATION.target();
  private static final String RULE = "'rule':{'target':'db','keys':['password'],'userKey':'user','length':32}}";

  private static String at(ExposureTenant tenant) {
    return "{'path':'" + tenant.path("db") + "',";
  }

  private static Rotation call(AuditCaller caller, Endpoint<?, RotationResponse> endpoint, String body)
      throws Exception {
    return Objects.requireNonNull(PeopleFixture.call(caller, endpoint, body).rotation());
  }

  /** Does what a controller would. */
  private static void rotate(ExposureTenant tenant, long version, boolean keepsPrevious) throws Exception {
    call(tenant.pilot(), RotationEndpoints.ROTATE_SECRET, at(tenant) + "'revoke':false}");
    String id = call(tenant.pilot(), RotationEndpoints.REPORT_ROTATION,
        at(tenant) + "'event':'start','version':" + (version - 1) + "}").id();
    tenant.put("db", "{'password':'rotated " + version + " of " + tenant.name() + "'}");
    tenant.pilot().ok(REPORT, at(tenant) + "'event':'finish','id':'" + id + "','version':" + version
        + ",'keepsPrevious':" + keepsPrevious + "}");
  }

  @Test
  void movedCredentialStaysInDebtUntilItIsRevoked(TestCluster cluster) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "rotation-debt");
    tenant.leak("old", "{'password':'leaked before rotation'}");
    tenant.move("old", "db", "{'password':'leaked before rotation'}");
    tenant.pilot().ok(SET, at(tenant) + RULE);

    rotate(tenant, 2, true);
    assertThat(tenant.pilot().uses("{}").uses()).extracting(SecretUse::path).containsExactly(tenant.path("db"));
    rotate(tenant, 3, false);
    assertThat(tenant.pilot().uses("{}").uses()).isEmpty();
  }

  @Test
  void removedVersionLeavesDebtOnceAllSecretKeysAreRotated(TestCluster cluster) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "rotation-pruned");
    tenant.leak("db", "{'password':'leaked and pruned'}");
    tenant.put("db", "{'password':'typed by hand'}");
    tenant.destroy("db");
    tenant.pilot().ok(SET, at(tenant) + RULE);
    assertThat(tenant.pilot().uses("{}").uses()).as("assumed").hasSize(1);

    rotate(tenant, 3, false);
    assertThat(tenant.pilot().uses("{}").uses()).isEmpty();
    tenant.put("db", "{'password':'leaked and pruned'}");
    assertThat(tenant.pilot().uses("{}").uses()).as("assumed again").hasSize(1);
  }

  @Test
  void writerCannotHideAWorkingCredential(TestCluster cluster) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "rotation-writer");
    tenant.put("db", "{'password':'first of the writer'}");
    tenant.grant("writer", "db");
    AuditCaller writer = tenant.workload("writer");
    writer.ok(SET, at(tenant) + RULE);
    rotate(tenant, 2, true);

    assertThat(writer.post(REPORT, at(tenant) + "'event':'finish'}").status()).isEqualTo(401);
    assertThat(writer.post(RotationEndpoints.ROTATION_HOLDERS.target(), at(tenant) + "'x':1}").status()).isEqualTo(401);
    assertThat(writer.post(SET, at(tenant) + "'force':false}").header("X-Spike-Message")).contains("still works");
    assertThat(writer.post(SET, at(tenant) + RULE.replace("'db'", "''")).status()).isEqualTo(400);
    assertThat(writer.post(SET, at(tenant) + "'force':true}").status()).isEqualTo(401);
    tenant.auditor().ok(RotationEndpoints.ROTATION_HOLDERS.target(), at(tenant) + "'x':1}");
    assertThat(tenant.pilot().ok(SET, at(tenant) + "'force':true}").body()).doesNotContain("rule");
  }

  @Test
  void incompleteRevocationKeepsTheRule(TestCluster cluster) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "rotation-incomplete");
    AuditCaller pilot = tenant.pilot();
    tenant.put("db", "{'password':'refused but connected'}");
    pilot.ok(SET, at(tenant) + RULE);
    call(pilot, RotationEndpoints.ROTATE_SECRET, at(tenant) + "'revoke':true}");
    String id = call(pilot, RotationEndpoints.REPORT_ROTATION, at(tenant) + "'event':'start','version':1}").id();
    tenant.put("db", "{'password':'after the incomplete revocation'}");
    pilot.ok(REPORT, at(tenant) + "'event':'finish','id':'" + id
        + "','version':2,'observation':{'login':{'outcome':'accepted','version':2},"
        + "'intervalSeconds':60,'examinedVersion':2,'credentials':[{'firstVersion':1,'lastVersion':1,'state':'rejected'}]}}");

    assertThat(pilot.post(SET, at(tenant) + "'force':false}").header("X-Spike-Message")).contains("--force");
  }

  @Test
  void leaseAndOutdatedReportsConflict(TestCluster cluster) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "rotation-lease");
    AuditCaller pilot = tenant.pilot();
    tenant.put("db", "{'password':'first of the lease'}");
    pilot.ok(SET, at(tenant) + RULE);
    String start = at(tenant) + "'event':'start','version':1,'leaseSeconds':60";
    assertThat(pilot.post(REPORT, start + "}").status()).as("not due").isEqualTo(409);

    call(pilot, RotationEndpoints.ROTATE_SECRET, at(tenant) + "'revoke':false}");
    String id = call(pilot, RotationEndpoints.REPORT_ROTATION, start + "}").id();
    assertThat(pilot.post(REPORT, start + ",'id':'" + id + "'}").status()).as("leased").isEqualTo(409);
    assertThat(pilot.post(REPORT, at(tenant) + "'event':'finish','id':'1'}").status()).isEqualTo(409);

    call(pilot, RotationEndpoints.ROTATE_SECRET, at(tenant) + "'revoke':true}");
    Rotation after = call(pilot, RotationEndpoints.REPORT_ROTATION, at(tenant) + "'event':'finish','id':'" + id + "'}");
    assertThat(after.state()).as("a request during a rotation needs another").isEqualTo(Rotation.State.REQUESTED);
    assertThat(after.revoke()).isTrue();
  }

  @Test
  void listShowsOnlyVisibleRulesAndPausedOnes(TestCluster cluster) throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "rotation-list");
    tenant.put("db", "{'password':'first of the list'}");
    assertThat(tenant.pilot().post(SET, at(tenant) + RULE.replace("32", "4")).status()).isEqualTo(400);
    tenant.pilot().ok(SET, at(tenant) + RULE);
    tenant.pilot().ok(SecretEndpoints.DELETE_VERSIONS.target(), at(tenant) + "'all':true}");

    assertThat(PeopleFixture.call(tenant.pilot(), RotationEndpoints.LIST_ROTATIONS, "{}").rotations())
        .extracting(Rotation::state).containsExactly(Rotation.State.PAUSED);
    assertThat(PeopleFixture.call(tenant.workload("outsider"), RotationEndpoints.LIST_ROTATIONS, "{}").rotations())
        .isEmpty();
  }
}
