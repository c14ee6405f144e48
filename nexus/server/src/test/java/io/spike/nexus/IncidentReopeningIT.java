package io.spike.nexus;

import static io.spike.api.IncidentItem.State.EXPOSED;
import static io.spike.api.IncidentItem.State.REPLACED;
import static io.spike.api.IncidentItem.State.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.IncidentEndpoints;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A subject that goes on acting while its incident is worked on. Each test has its own cluster, because clocks advance. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class IncidentReopeningIT {

  private TestCluster cluster;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = TestCluster.ready(directory, 1);
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private static String jobOf(IncidentTenant t) {
    return "spiffe://spike.ist/tenant/" + t.name + "/people/job";
  }

  private String tokenOf(IncidentTenant t, String id) throws Exception {
    return VaultCalls.text(t.vault(new AuditCaller(cluster, id), "POST auth/cert/login", ""), "auth", "client_token");
  }

  @Test
  void laterTokenDoesNotExpireWithFirst() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "later-token");
    tokenOf(t, jobOf(t));
    String id = t.responder.open(jobOf(t));
    t.responder.get(id);
    cluster.advanceAllClocks(Duration.ofHours(20));
    tokenOf(t, jobOf(t));
    t.responder.get(id);

    cluster.advanceAllClocks(Duration.ofHours(5));

    assertThat(t.responder.debt()).contains("incident:" + id + "/tokens/" + jobOf(t));
    assertThat(t.responder.unresolved(id)).contains("exposed tokens " + jobOf(t));
  }

  @Test
  void storedTokenFromAfterOpeningIsExposed() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "stored-token");
    String reader = "spiffe://spike.ist/tenant/stored-token/people/ann";
    String id = t.responder.open(reader);
    cluster.advanceAllClocks(Duration.ofDays(2));
    t.put("shared/token", tokenOf(t, jobOf(t)));
    t.put("shared/foreign", tokenOf(t, "spiffe://spike.ist/workload/elsewhere"));

    t.read(new AuditCaller(cluster, reader), "shared/token");
    t.read(new AuditCaller(cluster, reader), "shared/foreign");

    assertThat(t.responder.unresolved(id)).contains("exposed tokens " + jobOf(t),
        "unknown gap credential_unknown stored-token");
  }

  @Test
  void revokedSecretIdInSecretStillLeadsToItsTokens() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "revoked-id");
    String secretId = t.createSecretId(t.pilot);
    t.pilot.put(t.path("shared/login"), "{'secret_id':'" + secretId + "'}");
    t.pilot.put(t.path("shared/gone"), "{'secret_id':'" + UUID.randomUUID() + "'}");
    AuditCaller ann = t.logIn("default", "ann");
    t.read(ann, "shared/login");
    t.read(ann, "shared/gone");
    t.read(t.logInWith(secretId), "db");
    t.vault(t.pilot, "POST auth/approle/role/web/secret-id/destroy", "{'secret_id':'" + secretId + "'}");

    assertThat(t.responder.unresolved(t.block("ann"))).contains("exposed tokens " + t.login("approle:web"),
        "exposed secret " + t.path("db")).containsOnlyOnce("unknown gap credential_unknown revoked-id");
  }

  @Test
  void confirmedGapDoesNotCoverLaterVersion() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "later-gap");
    AuditCaller ann = t.logIn("default", "ann");
    String id = t.responder.open("sso:ann");

    for (int version = 1; version <= 2; version++) {
      t.pilot.put(t.path("shared/login"), "{'secret_id':'" + UUID.randomUUID() + "'}");
      t.read(ann, "shared/login");

      assertThat(t.responder.unresolved(id)).as("version %d", version)
          .containsOnlyOnce("unknown gap credential_unknown later-gap");
      t.responder.confirm(id, UNKNOWN);
    }
  }

  @Test
  void forgottenSecretIdDoesNotReopenIncident() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "forgotten-id");
    String secretId = t.createSecretId(t.pilot);
    t.pilot.put(t.path("shared/login"), "{'secret_id':'" + secretId + "'}");
    t.read(t.logIn("default", "ann"), "shared/login");
    String id = t.block("ann");
    t.vault(t.pilot, "POST auth/approle/role/web/secret-id/destroy", "{'secret_id':'" + secretId + "'}");
    t.pilot.put(t.path("shared/login"), "{'secret_id':'" + t.createSecretId(t.pilot) + "'}");
    t.responder.confirm(id, REPLACED, UNKNOWN);
    assertThat(t.responder.close(id)).isEqualTo(200);

    t.vault(t.pilot, "DELETE auth/approle/role/web", "");

    assertThat(t.responder.unresolved(id)).isEmpty();
  }

  @Test
  void secretIdsStayExposedWhileSubjectCanCreateMore() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "more-ids");
    String secretId = t.createSecretId(t.logIn("pilot", "sam"));
    t.vault(t.pilot, "POST auth/approle/role/web/secret-id/destroy", "{'secret_id':'" + secretId + "'}");
    String id = t.responder.open("sso:sam");

    assertThat(t.responder.unresolved(id)).contains("exposed secret-ids " + t.login("approle:web"));
    t.block("sam");
    assertThat(t.responder.unresolved(id)).isEmpty();
  }

  @Test
  void certificateReopensClosedIncident() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "closed-svid");
    t.put("shared/key");
    String id = t.responder.open(jobOf(t));
    t.responder.confirm(id, EXPOSED, UNKNOWN);
    assertThat(t.responder.close(id)).isEqualTo(200);
    cluster.advanceAllClocks(Duration.ofDays(2));

    t.read(new AuditCaller(cluster, jobOf(t)), "shared/key");
    TestCluster.await("the read is in the log", () -> cluster.node(0).journalBacklog().bytes() == 0);

    assertThat(cluster.node(0).incidentMonitor().scanIncidents()).containsEntry(t.name, 1L);
    assertThat(t.responder.unresolved(id)).contains("exposed svid " + jobOf(t),
        "exposed secret " + t.path("shared/key"));
  }

  @Test
  void acceptedLoginDoesNotEndPeriodOfAnother() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "two-logins");
    TestIssuer other = new TestIssuer();
    t.admin.ok(Routes.ISSUERS,
        other.definition(t.name, "other", "{'name':'default','spiffeId':'/tenant/two-logins/people/other/{sub}'}"));
    t.put("shared/key");
    t.logIn("other", "", other.jwt("ann"));
    AuditCaller ann = t.logIn("default", "ann");
    String id = t.responder.open("ann");
    t.responder.resolve(id, item -> item.name().equals(t.login("other:ann")), true);
    cluster.advanceAllClocks(Duration.ofSeconds(5));

    t.read(ann, "shared/key");
    assertThat(t.block("ann")).isEqualTo(id);

    assertThat(t.responder.unresolved(id)).contains("exposed secret " + t.path("shared/key"));
  }

  @Test
  void blockDoesNotReuseIncidentOfShorterPeriod() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "short-period");
    String id = PeopleFixture
        .call(t.pilot, IncidentEndpoints.OPEN_INCIDENT, "{'subject':'sso:ann','until':'2020-01-01T00:00:00Z'}").id();

    assertThat(PeopleFixture.call(t.pilot, AuthEndpoints.BLOCK,
        "{'tenant':'short-period','issuer':'sso','subject':'ann','incident':'" + id + "'}").incident()).isEqualTo(id);
    assertThat(t.block("ann")).isNotEqualTo(id);
    assertThat(PeopleFixture.call(t.pilot, AuthEndpoints.BLOCK,
        "{'tenant':'short-period','issuer':'sso','subject':'bob','incident':'" + id + "'}").incident())
        .as("it is not about Bob").isNotEmpty().isNotEqualTo(id);
  }

  @Test
  void destroyedVersionIsNotTakenForReplaced() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "destroyed");
    String value = IncidentTenant.newValue();
    String id = t.leak("shared/key", value);

    t.pilot.put(t.path("shared/key"), "{'password':'" + value + "','note':'edited'}");
    t.pilot.ok("/v1/secrets/destroy", "{'path':'" + t.path("shared/key") + "','versions':[1]}");

    assertThat(t.responder.unresolved(id)).containsExactly("unknown secret " + t.path("shared/key"));
  }

  @Test
  void decisionOfPlantedLoginIsVoid() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "planted");
    String subject = "spiffe://spike.ist/spike/pilot/role/superuser/planted";
    AuditCaller sam = new AuditCaller(cluster, subject);
    t.read(sam, "db");
    String id = t.responder.open(subject);
    var seen = t.responder.get(id);
    TestIssuer own = new TestIssuer();
    sam.ok(Routes.ISSUERS, own.definition(t.name, "backdoor",
        "{'name':'default','boundClaims':{'sub':['x']},'spiffeId':'/spike/pilot/scope/tenants/planted'}"));
    // The background scan may find the issuer first, and then the decision is refused.
    new Responder(t.logIn("backdoor", "", own.jwt("x"))).resolve(seen, _ -> true, true);

    t.admin.ok(Routes.ISSUERS + "?action=delete", "{'tenant':'planted','name':'backdoor'}");

    assertThat(t.responder.unresolved(id)).contains("exposed secret " + t.path("db"), "exposed svid " + subject);
  }

  @Test
  void addressCoversTenantsIssuersOfSameProviderOnly() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "providers");
    String role = "{'name':'default','spiffeId':'/tenant/providers/people/{sub|escape}'}";
    t.admin.ok(Routes.ISSUERS,
        t.provider.definition("", "corp", role).replace("\"roles\"", "\"subjectClaim\":\"email\",\"roles\""));
    for (String name : List.of("same", "foreign")) {
      t.admin.ok(Routes.ISSUERS, t.provider.definition(t.name, name, role)
          .replace("\"roles\"", "\"subjectClaim\":\"email\",\"roles\"")
          .replace("issuer.example.org", name.equals("same") ? "issuer.example.org" : "foreign.example.org"));
    }
    t.pilot.ok(Routes.ISSUERS, new TestIssuer().definition(t.name, "foreign-keys", role)
        .replace("\"roles\"", "'subjectClaim':'email','roles'"));

    assertThat(Responder.unresolved(new Responder(t.admin).preview("eve@example.org")))
        .contains("exposed login corp:eve@example.org",
            "unknown gap provider_unverified providers")
        .noneMatch(item -> item.contains("foreign") || item.contains("same:"));
    assertThat(t.responder.preview("corp:eve@example.org").items())
        .as("a system issuer's accounts are not the tenant's")
        .noneMatch(item -> item.kind().equals("login"));
  }

  @Test
  void issuerThatMayHaveProvidersKeysReopensClosedIncident() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "copied-keys");
    String role = "{'name':'default','spiffeId':'/tenant/copied-keys/people/{sub|escape}'}";
    UnaryOperator<String> forPeople = definition -> definition.replace("\"roles\"", "'subjectClaim':'email','roles'")
        .replace("issuer.example.org", "copied.example.org");
    t.admin.ok(Routes.ISSUERS, forPeople.apply(t.provider.definition("", "copied", role)));
    Responder superuser = new Responder(t.admin);
    String id = superuser.open("zoe@example.org");
    superuser.resolve(id, _ -> true, true);
    assertThat(superuser.close(id)).isEqualTo(200);

    t.pilot.ok(Routes.ISSUERS, forPeople.apply(new TestIssuer().definition(t.name, "copy", role)));

    assertThat(superuser.unresolved(id)).containsExactly("unknown gap provider_unverified copied-keys");
    t.admin.ok(Routes.ISSUERS + "?action=delete", "{'name':'copied'}");
  }

  @Test
  void unscannedIncidentsAreLimited() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "many");
    int opened = 0;
    while (opened < 250
        && t.pilot.post(Routes.INCIDENTS, "{'subject':'nobody" + opened + "@example.org'}").status() == 200) {
      opened++;
    }

    assertThat(opened).isBetween(100, 249);
  }

  @Test
  @Timeout(180)
  void packingDoesNotReopenItemOfRoleThatWorksOn() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "acme");
    t.vault(t.pilot, "POST transit/keys/orders", "");
    t.pilot.ok(Routes.POLICIES, "{'name':'orders','spiffeidPattern':'^spiffe://spike.ist/tenant/acme/workload/.*$',"
        + "'pathPattern':'^tenants/acme/spike/system/transit/.*/orders$','permissions':['execute']}");
    String secretId = t.createSecretId(t.logIn("pilot", "sam"));
    t.vault(t.logInWith(secretId), "POST transit/datakey/plaintext/orders", "");
    String id = t.block("sam");
    t.vault(t.pilot, "POST auth/approle/role/web/secret-id/destroy", "{'secret_id':'" + secretId + "'}");
    t.responder.get(id);
    t.pilot.ok(AuthEndpoints.REVOKE_TOKENS.target(), "{'tenant':'acme','issuer':'approle','subject':'web'}");
    cluster.advanceAllClocks(Duration.ofSeconds(5));
    t.responder.confirm(id, EXPOSED, REPLACED);
    cluster.advanceAllClocks(Duration.ofSeconds(5));

    t.vault(t.logInWith(t.createSecretId(t.pilot)), "POST transit/datakey/plaintext/orders", "");
    t.trimRecords();

    assertThat(t.responder.unresolved(id)).isEmpty();
  }
}
