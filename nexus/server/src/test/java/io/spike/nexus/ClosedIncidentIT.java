package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.jwk.JWKSet;
import io.spike.api.Incident;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentResponse;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.IncidentEndpoints;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Colleagues undo, by ordinary work, what an incident was closed on. */
@ExtendWith(SharedCluster.class)
class ClosedIncidentIT {
  private static final String CUSTOM_SECRET_ID = "POST auth/approle/role/web/custom-secret-id";

  /** The rotation debt then remembers it as closed. */
  private static void close(IncidentTenant t, String id) throws Exception {
    assertThat(t.responder.close(id)).isEqualTo(200);
    assertThat(t.responder.debtReport().openIncidents()).doesNotContain(id);
  }

  private static void assertReopened(IncidentTenant t, String id, String item) throws Exception {
    assertThat(t.responder.debtReport().openIncidents()).as("before a scan has stored it").contains(id);
    assertThat(t.responder.unresolved(id)).contains(item);
  }

  @Test
  void secretIdIsRegisteredAgain(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "again-id");
    String secretId = "{'secret_id':'" + IncidentTenant.newValue() + "'}";
    t.vault(t.logIn("pilot", "sam"), CUSTOM_SECRET_ID, secretId);
    String id = t.block("sam");
    t.vault(t.pilot, "POST auth/approle/role/web/secret-id/destroy", secretId);
    t.createSecretId(t.pilot);
    close(t, id);

    t.vault(t.pilot, CUSTOM_SECRET_ID, secretId);

    assertReopened(t, id, "exposed secret-ids " + t.login("approle:web"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Log in with %s.", "ID=${SID:-%s}", "A=1\\nID=%s#x;y@z=\\nB=2"})
  void secretIdInTextIsRegisteredLater(String text, TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "later-id-" + text.length());
    String value = UUID.randomUUID().toString();
    String id = t.leak("shared/notes", text.formatted(value));
    t.put("shared/notes");
    t.responder.confirm(id, IncidentItem.State.REPLACED);
    close(t, id);

    t.vault(t.pilot, CUSTOM_SECRET_ID, "{'secret_id':'" + value + (text.contains("#") ? "#x;y@z=" : "") + "'}");

    assertReopened(t, id, "exposed secret-ids " + t.login("approle:web"));
  }

  @Test
  void valueIsCopied(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "again-copy");
    String value = IncidentTenant.newValue();
    String id = t.leak("shared/key", value);
    t.put("shared/key");
    t.responder.confirm(id, IncidentItem.State.REPLACED);
    close(t, id);

    t.put("compose", "PW=${PW:-" + value + "}");

    assertReopened(t, id, "exposed copy " + t.path("compose"));
  }

  @Test
  void signingKeyIsTrustedUnderAnotherName(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "again-key");
    TestIssuer own = new TestIssuer();
    String role = "{'name':'default','spiffeId':'/tenant/again-key/ci/{sub}'}";
    AuditCaller sam = t.logIn("pilot", "sam");
    sam.ok(Routes.ISSUERS, own.definition(t.name, "ci", role));
    sam.ok(Routes.ISSUERS, t.provider.definition(t.name, "like-sso", role));
    String id = t.block("sam");
    for (String name : List.of("ci", "like-sso")) {
      t.pilot.ok(Routes.ISSUERS + "?action=delete", "{'tenant':'again-key','name':'" + name + "'}");
    }
    assertThat(t.responder.close(id)).as("sso had its key before").isEqualTo(200);

    t.pilot.ok(Routes.ISSUERS, own.definition(t.name, "renamed", role));

    assertReopened(t, id, "exposed issuer " + t.login("renamed"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ci", "sso", "renamed"})
  void signingKeyIsTrustedInAnotherKeySet(String name, TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "key-set-" + name);
    TestIssuer own = new TestIssuer();
    String role = "{'name':'default','spiffeId':'/tenant/" + t.name + "/ci/{sub}'}";
    String jwks = new JWKSet(List.of(own.key(), t.provider.key())).toString().replace("\"", "\\\"");
    t.logIn("pilot", "sam").ok(Routes.ISSUERS, TestIssuer.definition(t.name, "ci", "'keys':'" + jwks + "'", role));
    String id = t.block("sam");
    t.pilot.ok(Routes.ISSUERS + "?action=delete", "{'tenant':'" + t.name + "','name':'ci'}");
    close(t, id);

    t.pilot.ok(Routes.ISSUERS,
        TestIssuer.definition(t.name, name, "'keys':'" + pem(t.provider) + pem(own) + "'", role));

    assertReopened(t, id, "exposed issuer " + t.login(name));
  }

  private static String pem(TestIssuer issuer) throws Exception {
    return "-----BEGIN PUBLIC KEY-----" + Base64.getEncoder().encodeToString(issuer.key().toPublicKey().getEncoded())
        + "-----END PUBLIC KEY-----";
  }

  @Test
  void newBlockDoesNotAttachToClosedIncident(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "again-block");
    t.logIn("default", "ann");
    String id = t.responder.open("sso:ann");
    Callable<String> block = () -> PeopleFixture.call(t.pilot, AuthEndpoints.BLOCK,
        "{'tenant':'again-block','issuer':'sso','subject':'ann','incident':'" + id + "'}").incident();
    assertThat(block.call()).isEqualTo(id);
    close(t, id);
    assertThat(block.call()).as("a repeated block").isEqualTo(id);
    new Responder(t.admin).unblock(t.name, "sso", "ann");
    t.responder.resolve(id, item -> item.kind().equals("login"), true);

    assertThat(block.call()).isNotEmpty().isNotEqualTo(id);
  }

  @Test
  void newIssuerAdmitsAddress(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "again-login");
    String id = t.responder.open("eve@example.org");
    t.responder.confirm(id, IncidentItem.State.UNKNOWN);
    close(t, id);

    t.pilot.ok(Routes.ISSUERS,
        t.provider.definition(t.name, "new", "{'name':'default','spiffeId':'/tenant/again-login/new/{sub}'}")
            .replace("\"roles\"", "'subjectClaim':'email','roles'"));

    assertThat(t.responder.list().incidents()).singleElement().matches(Incident::isOpen);
    assertReopened(t, id, "exposed login " + t.login("new:eve@example.org"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"undelete", "rewrite", "unblock"})
  void remedyIsUndone(String action, TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "again-" + action);
    String value = IncidentTenant.newValue();
    t.put("deleted", value);
    t.vault(t.pilot, "DELETE secret/data/deleted", "");
    String id = t.leak("shared/key", value);
    t.put("shared/key");
    t.responder.confirm(id, IncidentItem.State.REPLACED);
    close(t, id);

    switch (action) {
      case "undelete" -> t.vault(t.pilot, "POST secret/undelete/deleted", "{'versions':[1]}");
      case "rewrite" -> t.put("shared/key", value);
      default -> new Responder(t.admin).unblock(t.name, "sso", "ann");
    }

    assertThat(t.responder.debtReport().openIncidents()).contains(id);
  }

  @Test
  void debtOmitsOnlyAcceptedCredential(TestCluster cluster) throws Exception {
    IncidentTenant t = new IncidentTenant(cluster, "accepted-debt");
    String accepted = IncidentTenant.newValue();
    String key = IncidentTenant.newValue();
    String both = "{'dev_password':'" + accepted + "','api_key':'%s'}";
    t.pilot.put(t.path("shared/app"), both.formatted(key));
    t.put("dev", accepted);
    t.read(t.logIn("default", "ann"), "shared/app");
    String id = t.block("ann");
    IncidentResponse scan = t.responder.get(id);
    t.pilot.ok(IncidentEndpoints.RESOLVE_INCIDENT.target(),
        "{'id':'%s','items':['%s'],'reason':'local','seen':'%s','force':true}".formatted(id,
            scan.credentials().stream().filter(each -> each.name().equals("dev_password")).findFirst().orElseThrow()
                .id(),
            scan.scanned()));

    assertThat(t.responder.debtReport().uses()).extracting(SecretUse::carried)
        .containsExactly(new SecretUse.Carried(1, 1, List.of("api_key"), false));
    t.pilot.put(t.path("shared/app"), both.formatted(IncidentTenant.newValue()));
    assertThat(t.responder.debt()).isEmpty();

    t.pilot.ok(IncidentEndpoints.RESOLVE_INCIDENT.target(),
        "{'id':'%s','items':['%s'],'reason':'revoked','seen':'%s'}".formatted(id,
            scan.credentials().stream().filter(each -> each.name().equals("api_key")).findFirst().orElseThrow().id(),
            t.responder.get(id).scanned()));
    close(t, id);
    t.put("other-dev", accepted);
    assertThat(t.responder.debt()).isEmpty();
    t.put("copy", key);
    assertThat(t.responder.debt()).contains(t.path("copy")).doesNotContain(t.path("dev"), t.path("other-dev"));
  }
}
