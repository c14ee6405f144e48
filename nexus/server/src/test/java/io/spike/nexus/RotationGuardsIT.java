package io.spike.nexus;

import static io.spike.nexus.ManagedSecret.DB;
import static io.spike.nexus.ManagedSecret.PENDING;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.endpoint.TenantEndpoints;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class RotationGuardsIT {
  private static final String WARNING = "a rotation rule manages";

  @Test
  void metadataDeletionKeepsRuleInUse(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "guard-removal");
    AuditCaller pilot = secret.pilot();
    assertThat(secret.vault(400, pilot, "DELETE", "metadata/" + DB, "")).contains("spike secret rotation delete");

    secret.send(200, pilot, RotationEndpoints.SET_ROTATION, DB, ManagedSecret.RULE.replace("'db'", "''"));
    secret.start();
    assertThat(secret.vault(400, pilot, "DELETE", "metadata/" + DB, "")).contains("in progress");

    secret.report("finish");
    assertThat(secret.vault(204, pilot, "DELETE", "metadata/" + DB, "")).contains("rule was deleted");
  }

  @Test
  void managedSecretCannotBeBound(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "guard-binding");
    assertThat(secret.send(400, secret.pilot(), SecretEndpoints.WRITE_TYPED, DB, secret.binding())).contains("policy");
  }

  @Test
  void derivedKeyStaysManagedUntilRuleIsRemoved(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "guard-derived");
    AuditCaller pilot = secret.pilot();
    secret.derive();

    assertThat(secret.vault(204, pilot, "DELETE", "metadata/env", "")).contains(WARNING + " (URL)");
    assertThat(secret.vault(200, pilot, "POST", "data/env", "{'data':{'URL':'x'}}")).contains(WARNING);
    secret.send(400, pilot, SecretEndpoints.WRITE_TYPED, "env", secret.binding());

    secret.send(200, pilot, RotationEndpoints.SET_ROTATION, DB, "'force':false");
    secret.send(200, pilot, SecretEndpoints.WRITE_TYPED, "env", secret.binding());
  }

  @Test
  void pendingValueSurvivesUntilRotationEnds(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "guard-pending");
    AuditCaller pilot = secret.pilot();
    String before = pilot.put(secret.tenant().path("other"), "{}");
    secret.start();
    secret.storePending(200, 32);

    secret.send(400, pilot, SecretEndpoints.DELETE_SECRET, PENDING, "'versions':[1]");
    secret.send(400, pilot, SecretEndpoints.DESTROY_VERSIONS, PENDING, "'all':true");
    secret.vault(400, pilot, "DELETE", "data/" + PENDING, "");
    assertThat(secret.vault(400, pilot, "DELETE", "metadata/" + PENDING, "")).contains("in progress", "--force");
    assertThat(secret.send(200, pilot, TenantEndpoints.TENANT_RESTORE, PENDING, "'to':'" + before + "'"))
        .contains("conflict");

    secret.report("finish");
    secret.vault(204, pilot, "DELETE", "metadata/" + PENDING, "");
  }

  @Test
  void vaultApiWarnsOnlyAboutManagedKeys(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "guard-warnings");
    AuditCaller pilot = secret.pilot();
    assertThat(secret.vault(200, pilot, "POST", "data/" + DB, "{'data':{'user':'a','password':'first','port':1}}"))
        .doesNotContain(WARNING);
    assertThat(secret.vault(200, pilot, "POST", "data/" + DB, "{'data':{'user':'b','password':'first'}}"))
        .contains(WARNING + " (user)");
    secret.vault(204, pilot, "POST", "destroy/" + DB, "{'versions':[1]}");
    for (String action : List.of("delete/", "undelete/", "destroy/")) {
      assertThat(secret.vault(204, pilot, "POST", action + DB, "{'versions':[3]}")).contains(WARNING);
    }
  }

  @Test
  void warningDoesNotConfirmGuess(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "guard-guess");
    AuditCaller writer = secret.allow("writer", "'write'");
    Set<String> responses = new HashSet<>();
    for (String fields : List.of("'patch':true,'data':{'password':'first'}", "'patch':true,'data':{'password':'wrong'}",
        "'data':{'user':'a','password':'wrong'}", "'data':{'user':'a','password':'other'}")) {
      responses.add(secret.send(200, writer, SecretEndpoints.WRITE_JSON, DB, fields).replaceAll("\\d", ""));
    }
    assertThat(responses).singleElement().asString().contains(WARNING).doesNotContain("password");
    assertThat(secret.patch(200, writer, DB, "{'port':1}")).doesNotContain(WARNING);
    assertThat(secret.vault(204, writer, "DELETE", "data/" + DB, "")).contains(WARNING);
  }
}
