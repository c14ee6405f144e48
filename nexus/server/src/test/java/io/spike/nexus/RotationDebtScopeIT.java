package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.AuditGap;
import io.spike.api.IncidentItem;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rotation debt of some paths has all their rows, and costs no more than they need. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class RotationDebtScopeIT {

  private static final int SECRETS = 20;

  private static SecretUsesAnswer debtWithin(IncidentTenant t, String folder) throws Exception {
    return t.pilot.uses("{'within':['" + t.path(folder) + "']}");
  }

  private static long countAssessedSecrets(Callable<?> report) throws Exception {
    return MethodCalls.count("io.spike.nexus.incident.SecretStatus::ofSecret", "incident-scan", report);
  }

  @Test
  void openIncidentIsScannedOnlyAsFarAsNeeded(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "debt-work");
    AuditCaller ann = t.logIn("default", "ann");
    for (int i = 0; i < SECRETS; i++) {
      t.put("shared/" + i);
      t.read(ann, "shared/" + i);
    }
    t.responder.get(t.block("ann"));

    long ofOneSecret = countAssessedSecrets(() -> debtWithin(t, "shared/1"));
    long ofAll = countAssessedSecrets(t.responder::debt);
    t.put("unrelated");
    long repeated = countAssessedSecrets(t.responder::debt);

    assertThat(new long[]{ofOneSecret, ofAll, repeated}).containsExactly(1, SECRETS, 0);
    t.put("shared/1");
    assertThat(t.responder.debt()).hasSize(SECRETS - 1).doesNotContain(t.path("shared/1"));
  }

  @Test
  void copyOfValueExposedElsewhereIsListed(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "debt-within");
    String value = IncidentTenant.newValue();
    String id = t.leak("shared/key", value);
    t.responder.get(id);
    for (String copy : new String[]{"app/db", "app2/db", "shared/copies/db"}) {
      t.put(copy, value);
    }

    assertThat(debtWithin(t, "app").uses()).extracting(SecretUse::path).containsOnly(t.path("app/db"));
    assertThat(debtWithin(t, "db").openIncidents()).containsExactly(id);
    // Once she may read it again, only her incident has it.
    new Responder(t.admin).unblock(t.name, "sso", "ann");
    assertThat(debtWithin(t, "shared/copies").uses()).extracting(SecretUse::path, SecretUse::incident)
        .containsOnly(tuple(t.path("shared/copies/db"), id));

    t.responder.debt();
    t.put("later", value);
    assertThat(t.responder.debt()).as("a new copy ends the reuse of a scan").contains(t.path("later"));
  }

  @Test
  void hintAboutForeignSecretConfirmsNoGuess(TestCluster cluster) throws Exception {
    ExposureTenant victim = ExposureTenant.create(cluster, "debt-victim");
    victim.put("db", "{'password':'" + IncidentTenant.newValue() + "'}");
    ExposureTenant guesser = ExposureTenant.create(cluster, "debt-guesser");
    guesser.leak("guess", "{'password':'" + IncidentTenant.newValue() + "'}");
    guesser.destroy("guess");

    assertThat(guesser.pilot().uses("{'hint':true,'within':['" + victim.path("db") + "']}").gaps())
        .as("the pilot's secret is scanned although its value does not match").extracting(AuditGap::reason)
        .contains(AuditGap.VALUES_REMOVED);
  }

  @Test
  void gapOfValueRemovedElsewhereStaysUntilItIsSettled(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "debt-removed");
    String id = t.leak("shared/key", IncidentTenant.newValue());
    t.responder.get(id);
    t.pilot.ok("/v1/secrets/destroy", "{'path':'" + t.path("shared/key") + "','versions':[1]}");
    assertThat(debtWithin(t, "db").gaps()).extracting(AuditGap::reason).contains(AuditGap.VALUES_REMOVED);

    t.responder.confirm(id, IncidentItem.State.REPLACED, IncidentItem.State.UNKNOWN);

    assertThat(debtWithin(t, "db").gaps()).isEqualTo(t.responder.debtGaps()).extracting(AuditGap::reason)
        .doesNotContain(AuditGap.VALUES_REMOVED);
  }

  @Test
  void pathsAreOnlyForDebt(TestCluster cluster) throws Exception {
    AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    assertThat(admin.post(Routes.AUDIT_USES, "{'path':'a','within':['a']}").status()).isEqualTo(400);
    assertThat(admin.post(Routes.AUDIT_USES, "{'within':['']}").status()).isEqualTo(400);
  }
}
