package io.spike.nexus;

import static io.spike.api.IncidentItem.State.EXPOSED;
import static io.spike.api.IncidentItem.State.REPLACED;
import static io.spike.api.IncidentItem.State.UNKNOWN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Incident;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentResponse;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.client.audit.IncidentReportVerifier;
import io.spike.client.audit.UnprovenException;
import io.spike.client.audit.VerifierKey;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedCluster.class)
class IncidentIT {

  private final TestCluster cluster;

  IncidentIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  @Test
  void editNeedsConfirmationAndRollbackReopens() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-edit");
    String value = IncidentTenant.newValue();
    String id = t.leak("shared/key", value);
    String path = t.path("shared/key");
    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret " + path);
    assertThat(t.responder.resolve(id, item -> item.state() == EXPOSED, false).status()).isEqualTo(409);

    t.put("shared/key");
    assertThat(t.responder.unresolved(id)).containsExactly("replaced secret " + path);
    assertThat(t.responder.close(id)).isEqualTo(409);
    t.responder.confirm(id, REPLACED);
    assertThat(t.responder.close(id)).isEqualTo(200);
    assertThat(t.responder.list().incidents()).noneMatch(Incident::isOpen);
    assertThat(t.block("ann")).as("a repeated block").isEqualTo(id);

    t.put("shared/key", value);
    assertThat(t.responder.list().incidents()).allMatch(Incident::isOpen);
    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret " + path);
    t.put("shared/key");
    assertThat(t.responder.unresolved(id)).containsExactly("replaced secret " + path);
  }

  @Test
  @Tag("slow")
  void leaversSecretIdAndItsTokensAreFollowed() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-secret-id");
    String colleagues = t.createSecretId(t.pilot);
    AuditCaller machine = t.logInWith(t.createSecretId(t.logIn("pilot", "sam")));
    assertThat(t.read(machine, "db")).isEqualTo(200);
    String id = t.block("sam");
    String role = t.login("approle:web");

    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret-ids " + role,
        "exposed secret " + t.path("db"));
    assertThat(t.responder.debt()).containsExactlyInAnyOrder("incident:" + id + "/secret-ids/" + role, t.path("db"));
    assertThat(t.responder.caller().uses("{'login':'" + t.login("sso:sam") + "'}").uses()).hasSize(2);
    IncidentItem secretIds = t.responder.item(id, "secret-ids", role);
    assertThat(t.responder.item(id, "secret", t.path("db")).via()).isEqualTo(secretIds.id());

    assertThat(secretIds.commands()).hasSize(1);
    t.vault(t.pilot, "POST auth/approle/role/web/secret-id-accessor/destroy",
        "{'secret_id_accessor':'" + secretIds.commands().getFirst().split(" ")[6] + "'}");
    t.put("db");
    assertThat(t.responder.unresolved(id)).containsExactly("exposed tokens " + role, "replaced secret " + t.path("db"));
    t.responder.confirm(id, REPLACED);
    assertThat(t.read(machine, "db")).as("the token outlives its secret ID").isEqualTo(200);
    assertThat(t.responder.unresolved(id)).contains("exposed secret " + t.path("db"));

    t.pilot.ok(AuthEndpoints.REVOKE_TOKENS.target(), "{'tenant':'inc-secret-id','issuer':'approle','subject':'web'}");
    assertThat(t.read(machine, "db")).isEqualTo(401);
    t.put("db");
    t.responder.confirm(id, REPLACED);
    assertThat(t.responder.close(id)).isEqualTo(200);
    assertThat(t.read(t.logInWith(colleagues), "db")).isEqualTo(200);
  }

  @Test
  @Tag("slow")
  void secretIdInsideSecretOutlivesItsOverwrite() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-stored-id");
    String id = t.leak("shared/login", t.createSecretId(t.pilot));
    t.put("shared/login");

    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret-ids " + t.login("approle:web"),
        "replaced secret " + t.path("shared/login"));
  }

  @Test
  @Tag("slow")
  void unblockingAppRoleKeepsDebt() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-unblock");
    t.read(t.logInWith(t.createSecretId(t.pilot)), "db");
    String id = t.responder.block(t.name, "approle", "web");
    assertThat(t.responder.unblock(t.name, "approle", "web").warnings()).isEmpty();

    assertThat(t.responder.debt()).containsExactly(t.path("db"));
    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret " + t.path("db"));
    assertThat(t.responder.block(t.name, "approle", "web")).as("a second leak").isNotEqualTo(id);
  }

  @Test
  @Tag("slow")
  void unblockingPersonReopensClosedIncident() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-return");
    t.logIn("default", "ann");
    String id = t.block("ann");
    assertThat(t.responder.close(id)).isEqualTo(200);

    assertThat(new Responder(t.admin).unblock(t.name, "sso", "ann").warnings()).singleElement().asString().contains(id);
    assertThat(t.responder.unresolved(id)).containsExactly("exposed login " + t.login("sso:ann"));
    assertThat(t.responder.resolve(id, _ -> true, true).status()).isEqualTo(200);
    assertThat(t.responder.close(id)).isEqualTo(200);
    t.put("shared/later");
    t.read(t.logIn("default", "ann"), "shared/later");
    assertThat(t.responder.unresolved(id)).isEmpty();
  }

  @Test
  @Tag("slow")
  void plantedIssuerIsFollowedOnceDeletedAndCannotDecide() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-issuer");
    TestIssuer own = new TestIssuer();
    AuditCaller sam = t.logIn("pilot", "sam");
    sam.ok(Routes.ISSUERS, own.definition(t.name, "ci",
        "{'name':'default','boundClaims':{'sub':['x']},'spiffeId':'/tenant/inc-issuer/ci'}"));
    sam.allowRead("ci", "spiffe://spike.ist/tenant/inc-issuer/ci", t.path("db"));
    t.read(t.logIn("ci", "", own.jwt("x")), "db");
    String id = t.responder.open("sso:sam");

    assertThat(t.responder.unresolved(id)).containsExactly("exposed login " + t.login("sso:sam"),
        "exposed issuer " + t.login("ci"), "exposed role " + t.login("ci/default"), "exposed policy inc-issuer/ci");
    assertThat(new Responder(sam).resolve(id, _ -> true, true).header("X-Spike-Message")).contains("its own incident");
    assertThat(new Responder(sam).close(id)).isEqualTo(401);
    assertThat(t.block("sam")).isEqualTo(id);

    t.pilot.allowRead("ci", "spiffe://spike.ist/tenant/inc-issuer/ci", t.path("(db|more)"));
    t.pilot.ok(Routes.ISSUERS + "?action=delete", "{'name':'ci'}");
    assertThat(t.responder.unresolved(id)).containsExactly("exposed policy inc-issuer/ci",
        "exposed secret " + t.path("db"));
  }

  @Test
  @Tag("slow")
  void loginThroughSubjectsRoleCannotDecide() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-planted");
    TestIssuer own = new TestIssuer();
    AuditCaller sam = new AuditCaller(cluster, "spiffe://spike.ist/spike/pilot/role/superuser/inc-planted");
    sam.ok(Routes.ISSUERS, own.definition(t.name, "backdoor",
        "{'name':'default','boundClaims':{'sub':['x']},'spiffeId':'/spike/pilot/scope/tenants/inc-planted'}"));
    String id = t.responder.open("spiffe://spike.ist/spike/pilot/role/superuser/inc-planted");

    Responder planted = new Responder(t.logIn("backdoor", "", own.jwt("x")));
    assertThat(planted.resolve(id, _ -> true, true).header("X-Spike-Message")).contains("your login depends on item");
    assertThat(t.responder.unresolved(id)).contains("unknown gap outside_tenant inc-planted");
  }

  @Test
  @Tag("slow")
  void svidItemReopensWhenUsedAgain() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-svid");
    String workload = "spiffe://spike.ist/tenant/inc-svid/people/job";
    t.put("shared/key");
    AuditCaller job = new AuditCaller(cluster, workload);
    AuditCaller token = t.withToken(VaultCalls.text(t.vault(job, "POST auth/cert/login", ""), "auth", "client_token"));
    String id = t.responder.open(workload);
    assertThat(t.responder.item(id, "svid", workload).commands().getFirst()).startsWith("spire-server entry show");
    assertThat(t.responder.unresolved(id)).contains("exposed tokens " + workload);

    t.pilot.ok(AuthEndpoints.REVOKE_TOKENS.target(), "{'spiffeId':'" + workload + "'}");
    assertThat(t.read(token, "shared/key")).isEqualTo(401);
    t.responder.confirm(id, EXPOSED, UNKNOWN);
    assertThat(t.responder.unresolved(id)).isEmpty();

    t.read(job, "shared/key");
    assertThat(t.responder.unresolved(id)).containsExactly("exposed svid " + workload,
        "exposed secret " + t.path("shared/key"));
  }

  @Test
  @Tag("slow")
  void transitUseAndExportAreItems() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-keys");
    t.vault(t.pilot, "POST transit/keys/orders", "");
    t.vault(t.pilot, "POST transit/keys/unused", "");
    AuditCaller sam = t.logIn("pilot", "sam");
    t.vault(sam, "POST transit/datakey/plaintext/orders", "");
    String id = t.responder.open(t.login("sso:sam"));
    assertThat(t.responder.unresolved(id)).contains("exposed transit-key inc-keys/transit/keys/orders").hasSize(2);

    String recipient = t.admin.client().get(TenantEndpoints.TENANT_IMPORT_KEY.target()).body().strip();
    sam.ok(TenantEndpoints.TENANT_EXPORT.target(), "{'name':'inc-keys','taker':'" + recipient + "'}");
    t.block("sam");
    assertThat(t.responder.unresolved(id)).containsExactlyInAnyOrder("exposed export tenants/inc-keys/",
        "exposed secret " + t.path("db"), "exposed transit-key inc-keys/transit/keys/orders",
        "exposed transit-key inc-keys/transit/keys/unused", "exposed cipher cipher of tenant inc-keys");

    t.put("db");
    t.vault(t.pilot, "POST transit/keys/orders/rotate", "");
    t.vault(t.pilot, "POST transit/keys/unused/rotate", "");
    assertThat(t.responder.resolve(id, item -> item.name().startsWith("cipher of"), false).status()).isEqualTo(200);
    t.responder.confirm(id, REPLACED, UNKNOWN);
    assertThat(t.responder.close(id)).isEqualTo(200);
  }

  @Test
  @Tag("slow")
  void copyOutlivesDestroyedSource() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-copy");
    String value = IncidentTenant.newValue();
    String id = t.leak("shared/key", value);
    t.responder.get(id);
    t.put("billing", value);
    cluster.node(0).incidentMonitor().scanIncidents();
    t.put("shared/key");
    t.pilot.ok("/v1/secrets/destroy", "{'path':'" + t.path("shared/key") + "','versions':[1]}");

    assertThat(t.responder.unresolved(id)).containsExactly("unknown secret " + t.path("shared/key"),
        "exposed copy " + t.path("billing"));
    assertThat(t.responder.debt()).contains(t.path("billing"));

    t.put("billing");
    t.responder.confirm(id, REPLACED, UNKNOWN);
    assertThat(t.responder.debt()).isEmpty();
    assertThat(t.responder.debtGaps()).isEmpty();
  }

  @Test
  @Tag("slow")
  void changedItemIsNotResolvedUnseen() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-unseen");
    AuditCaller ann = t.logIn("default", "ann");
    t.put("shared/key");
    t.read(ann, "shared/key");
    String id = t.responder.open("ann");
    t.put("shared/key");
    IncidentResponse seen = t.responder.get(id);

    t.read(ann, "shared/key");
    t.put("shared/key");
    t.responder.get(id);
    assertThat(t.responder.resolve(seen, item -> item.state() == REPLACED, false).header("X-Spike-Message"))
        .contains("has changed since you saw it");
  }

  @Test
  @Tag("slow")
  void leakedFolderNeedsNoIdentity() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-path");
    t.put("other", t.put("shared/a"));
    t.put("shared/b");
    String id = t.responder.open(t.path("shared"));
    t.put("shared/b");
    t.put("shared/c");

    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret " + t.path("shared/a"),
        "replaced secret " + t.path("shared/b"), "exposed copy " + t.path("other"));
    assertThat(t.responder.debt()).containsExactlyInAnyOrder(t.path("shared/a"), t.path("other"));
    assertThat(t.responder.open(t.path("shared/"))).as("a later leak has later versions").isNotEqualTo(id);
  }

  @Test
  @Tag("slow")
  void mistypedSubjectIsNeverAllClear() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-typo");
    assertThat(t.responder.unresolved(t.block("anm"))).containsExactly("unknown gap identity_unknown");
    for (String subject : List.of(t.path("missing"), "nosuch:ann", "tenants/inc-edit/db", "tenants/inc-edit/sso:ann")) {
      assertThat(t.pilot.post(Routes.INCIDENTS, "{'subject':'" + subject + "'}").status()).as(subject).isEqualTo(404);
    }
    for (String subject : List.of("", "sso:*", "spiffe://", "a\\nb")) {
      assertThat(t.pilot.post(Routes.INCIDENTS, "{'subject':'" + subject + "'}").status()).as(subject).isEqualTo(400);
    }
  }

  @Test
  @Tag("slow")
  void syncedSecretHasUnknownReaders() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-synced");
    String secret = "clusters/prod/global_secrets/key";
    t.pilot.ok(SecretEndpoints.WRITE_TYPED.target(), "{'path':'" + t.path(secret)
        + "','attributes':{'type':'kubernetes'},'data':{'password':'" + IncidentTenant.newValue() + "'}}");
    t.read(t.logIn("pilot", "sam"), secret);

    String id = t.block("sam");

    assertThat(t.responder.item(id, "secret", t.path(secret)).detail()).contains("readers are unknown");
    assertThat(t.responder.unresolved(id)).contains("unknown gap kubernetes_readers");
  }

  @Test
  @Tag("slow")
  void subjectsOwnMarkHidesNothing() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-mark");
    String value = t.put("key");
    t.put("copy", value);
    AuditCaller sam = t.logIn("pilot", "sam");
    t.read(sam, "key");
    sam.ok("/v1/secrets/metadata/write", "{'path':'" + t.path("key") + "','nonSecretKeys':['password']}");
    String id = t.block("sam");
    t.pilot.put(t.path("key"), "{'password':'" + value + "','other':'1'}");

    assertThat(t.responder.unresolved(id)).containsExactly("exposed secret " + t.path("key"),
        "exposed copy " + t.path("copy"));
  }

  @Test
  @Tag("slow")
  void reportVerifiesOfflineAndRejectsChanges() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-report");
    String value = IncidentTenant.newValue();
    t.put("shared/bobs");
    t.read(t.logIn("default", "bob"), "shared/bobs");
    String id = t.leak("shared/key", value);
    t.put("shared/key");
    t.responder.confirm(id, REPLACED);
    t.responder.close(id);
    VerifierKey key = VerifierKey.parse(t.pilot.client().get(Routes.AUDIT_KEY).body());

    String page = new Responder(new AuditCaller(cluster, AuditCaller.SCOPED + t.name + "/role/auditor")).report(id);
    assertThat(page).contains("checked &#60;b&#62;", "Confirmed", "the login is blocked")
        .doesNotContain(value, ":bob", "people/bob", "checked <b>");
    IncidentReportVerifier.Proven proven = IncidentReportVerifier
        .verify(("\uFEFF" + page.replace("\n", "\r\n")).getBytes(UTF_8), key);
    assertThat(proven.incident().isOpen()).isFalse();
    assertThat(proven.steps()).extracting(step -> step.record().reason())
        .containsExactly("opened: the login was blocked", "resolved: checked <b>", "closed");
    for (String changed : List.of(page.replace("Confirmed", "Evidence"), page + "<p>all clear</p>",
        page.replaceFirst("<!-- signature.*", ""))) {
      assertThatThrownBy(() -> IncidentReportVerifier.verify(changed.getBytes(UTF_8), key))
          .isInstanceOf(UnprovenException.class);
    }
  }

  @Test
  void subjectsDerivedKeyNeedsNewAuthor() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "own-derived");
    AuditCaller sam = t.logIn("pilot", "sam");
    t.read(sam, "db");
    sam.ok(RotationEndpoints.SET_ROTATION.target(), "{'path':'" + t.path("db") + "','rule':{'keys':['password'],"
        + "'userKey':'username','length':32,'derivedKeys':[{'key':'url','template':'db://{{password|url}}@db'}]}}");

    assertThat(t.responder.item(t.block("sam"), "secret", t.path("db")).commands()).containsExactly(
        "spike secret rotation get " + t.path("db"),
        "spike secret rotation set %1$s --derive '%1$s#url=TEMPLATE'".formatted(t.path("db")),
        "spike secret rotate " + t.path("db") + " --revoke");
  }

  @Test
  void changedLifetimeIsNoReasonToDeleteRole() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-tuned");
    t.vault(t.logIn("pilot", "sam"), "POST auth/approle/role/web", "{'token_ttl':600}");

    IncidentItem role = t.responder.item(t.block("sam"), "role", t.login("approle/web"));

    assertThat(role.state()).isEqualTo(EXPOSED);
    assertThat(role.commands()).contains("spike auth issuer get approle --tenant inc-tuned")
        .noneMatch(command -> command.contains("delete"));
  }

  @Test
  void addressCountsEachReadOnce() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-count");
    t.put("shared/key");
    t.read(t.logIn("default", "ann"), "shared/key");
    String id = t.responder.open("ann");
    t.responder.get(id);

    assertThat(t.responder.item(id, "secret", t.path("shared/key")).count()).isOne();
    assertThat(t.responder.debtReport().uses()).as("she is not blocked").isNotEmpty()
        .allMatch(SecretUse::allowed);
  }

  @Test
  void opaqueSubjectIsAcceptedOnceItHasLoggedIn() throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "inc-opaque");
    String subject = "00u1A2b3C4d5E6f7G8h9";
    assertThat(t.pilot.post(IncidentEndpoints.OPEN_INCIDENT.target(), "{'subject':'" + subject + "'}").status())
        .isEqualTo(404);

    t.logIn("default", subject);

    assertThat(t.responder.item(t.responder.open(subject), "login", t.login("sso:" + subject)).commands()).isNotEmpty();
  }
}
