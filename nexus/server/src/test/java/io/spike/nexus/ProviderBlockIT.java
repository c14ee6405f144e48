package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentResponse;
import io.spike.api.Routes;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.wire.Codecs;
import io.spike.store.cluster.FeatureLevel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** One block for all issuers of a provider, checked by logging in. */
@ExtendWith(SharedCluster.class)
class ProviderBlockIT {
  private final TestCluster cluster;
  private final String name = "p" + UUID.randomUUID().toString().substring(0, 8);
  private final String iss = "https://" + name + ".example.org";
  private final String ann = "ann@" + name + ".example.org";
  private final IncidentTenant t;
  private final Responder superuser;

  ProviderBlockIT(TestCluster cluster) throws Exception {
    this.cluster = cluster;
    t = new IncidentTenant(cluster, name);
    superuser = new Responder(t.admin);
    t.put("shared/key");
    create("", name, "email", t.provider);
  }

  /** It would add a login to the incidents of other tests. */
  @AfterEach
  void deleteSystemIssuer() throws Exception {
    t.admin.post(Routes.ISSUERS + "?action=delete", "{'name':'" + name + "'}");
  }

  private void create(String tenant, String issuer, String claim, TestIssuer keys) throws Exception {
    t.admin.ok(Routes.ISSUERS, definition(tenant, issuer, claim, keys));
  }

  private String definition(String tenant, String issuer, String claim, TestIssuer keys) throws Exception {
    return keys.definition(tenant, issuer, "{'name':'default','spiffeId':'/tenant/" + name + "/people/{sub|escape}'}")
        .replace("\"roles\"", "'subjectClaim':'" + claim + "','roles'").replace(TestIssuer.ISSUER, iss);
  }

  private String jwt(TestIssuer keys, String account, String address) throws Exception {
    return keys.sign(TestIssuer.claims(account).issuer(iss).claim("email", address));
  }

  private AuditCaller logIn(String issuer) throws Exception {
    return t.logIn(issuer, "", jwt(t.provider, "u1", ann));
  }

  private boolean canLogIn(String issuer, String jwt) throws Exception {
    return TestIssuer.login(cluster.tokenClient(0, ""), name, issuer, "", jwt).status() == 200;
  }

  private boolean canLogIn(String issuer) throws Exception {
    return canLogIn(issuer, jwt(t.provider, "u1", ann));
  }

  @Test
  void newIssuerRejectsLeaverAlsoAfterSourceIsDeleted() throws Exception {
    logIn(name);
    String id = closeIncident();

    create(name, "team", "email", t.provider);
    create(name, "opaque", "sub", t.provider);

    for (String issuer : List.of("team", "opaque")) {
      assertThat(canLogIn(issuer)).isFalse();
      assertThat(canLogIn(issuer, jwt(t.provider, "u1", "renamed@example.org"))).isFalse();
      assertThat(canLogIn(issuer, jwt(t.provider, "u2", "colleague@example.org"))).isTrue();
    }
    assertThat(superuser.unresolved(id)).isEmpty();

    deleteSystemIssuer();

    assertThat(canLogIn("team")).isFalse();
    assertThat(superuser.unresolved(id)).isEmpty();
  }

  @Test
  void newIssuerWithFetchedKeysRejectsLeaver() throws Exception {
    HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    provider.createContext("/", exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(t.provider.jwks().getBytes(UTF_8));
      }
    });
    provider.start();
    String fields = "'subjectClaim':'email','jwksUrl':'http://127.0.0.1:" + provider.getAddress().getPort() + "/keys'";
    String role = "{'name':'default','spiffeId':'/tenant/" + name + "/people/{sub|escape}'}";
    try {
      t.admin.ok(Routes.ISSUERS, TestIssuer.definition("", name, fields, role).replace(TestIssuer.ISSUER, iss));
      logIn(name);
      String id = closeIncident();

      t.admin.ok(Routes.ISSUERS, TestIssuer.definition(name, "team", fields, role).replace(TestIssuer.ISSUER, iss));

      assertThat(canLogIn("team")).isFalse();
      assertThat(canLogIn("team", jwt(t.provider, "u2", "colleague@example.org"))).isTrue();
      assertThat(superuser.unresolved(id)).isEmpty();
    } finally {
      provider.stop(0);
    }
  }

  private String closeIncident() throws Exception {
    String id = superuser.open(ann);
    superuser.get(id);
    superuser.block("", name, ann);
    superuser.resolve(id, _ -> true, true);
    assertThat(superuser.close(id)).isEqualTo(200);
    return id;
  }

  @Test
  void blockHoldsAfterSourceMovesToAnotherProvider() throws Exception {
    create(name, "team", "email", t.provider);
    String id = closeIncident();

    t.admin.ok(Routes.ISSUERS, definition("", name, "email", t.provider).replace(iss, iss + "/new"));

    assertThat(canLogIn("team")).isFalse();
    assertThat(superuser.debtReport().openIncidents()).doesNotContain(id);
    superuser.unblock("", name, ann);
    assertThat(canLogIn("team")).isTrue();
  }

  @Test
  void blockOutlivesIssuerUntilUnblock() throws Exception {
    create(name, "team", "email", t.provider);
    create(name, "opaque", "sub", t.provider);
    logIn(name);
    AuditCaller token = logIn("opaque");
    superuser.block("", name, ann);
    TestIssuer replaced = new TestIssuer();

    deleteSystemIssuer();
    assertThat(canLogIn("opaque")).isFalse();
    create("", name, "email", replaced);

    assertThat(canLogIn(name, jwt(replaced, "u1", ann))).isFalse();
    assertThat(canLogIn("team")).isFalse();
    superuser.unblock("", name, ann);
    assertThat(canLogIn(name, jwt(replaced, "u1", ann))).isTrue();
    assertThat(canLogIn("opaque")).isTrue();
    assertThat(t.read(token, "shared/key")).isIn(401, 403);
  }

  @Test
  void recreatedWorkloadIssuerKeepsBlocks() throws Exception {
    create(name, "deploy", "sub", t.provider);
    t.responder.block(name, "deploy", "u1");
    t.pilot.ok(Routes.ISSUERS + "?action=delete", "{'tenant':'" + name + "','name':'deploy'}");

    create(name, "deploy", "sub", t.provider);

    assertThat(canLogIn("deploy")).isFalse();
  }

  @Test
  void deletedSourcesProviderWithOtherKeysIsGap() throws Exception {
    String id = closeIncident();
    deleteSystemIssuer();

    create(name, "team", "email", new TestIssuer());

    assertThat(superuser.unresolved(id)).contains("unknown gap provider_unverified " + name);
  }

  @Test
  void changeOfKeysLiftsNoBlock() throws Exception {
    create(name, "team", "email", t.provider);
    AuditCaller token = logIn("team");
    superuser.block("", name, ann);
    TestIssuer rotated = new TestIssuer();

    assertThat(t.pilot.post(Routes.ISSUERS, definition(name, "team", "email", rotated)).status()).isEqualTo(400);
    create("", name, "email", rotated);
    assertThat(canLogIn("team")).isFalse();
    assertThat(t.read(token, "shared/key")).isIn(401, 403);
    create(name, "team", "email", rotated);
    assertThat(canLogIn("team", jwt(rotated, "u1", ann))).isFalse();
  }

  @Test
  void exportNamesInheritedBlocks() throws Exception {
    create(name, "team", "email", t.provider);
    superuser.block("", name, ann);
    String recipient = t.admin.client().get(Routes.TENANT_IMPORT_KEY).body().strip();

    TenantExportAnswer chunk;
    String next = "";
    do {
      chunk = t.pilot.call(Routes.TENANT_EXPORT,
          new String(Codecs.of(TenantExportRequest.class).encode(new TenantExportRequest(name, recipient, next, false)),
              UTF_8),
          Codecs.of(TenantExportAnswer.class));
      next = chunk.next();
    } while (!next.isEmpty());

    assertThat(chunk.notCarried().toString()).contains("blocks of the system issuer " + name).doesNotContain(ann);
  }

  @Test
  void tenantCannotTestAddressAsAccount() throws Exception {
    t.logIn(name, "", jwt(t.provider, ann, ann));
    superuser.block("", name, ann);
    create(name, "team", "sub", t.provider);

    assertThat(canLogIn("team", jwt(t.provider, ann, ann))).isFalse();
    assertThat(Responder.unresolved(t.responder.preview(t.login("team:" + ann))))
        .contains("exposed login " + t.login("team:" + ann));
  }

  @Test
  void tokensStayRevokedAfterUnblockAndDeletion() throws Exception {
    create(name, "team", "email", t.provider);
    AuditCaller token = logIn("team");
    assertThat(t.read(token, "shared/key")).isEqualTo(200);

    superuser.block("", name, ann);
    assertThat(t.read(token, "shared/key")).isIn(401, 403);
    assertThat(t.responder.debt()).contains(t.path("shared/key"));
    t.responder.block(name, "team", ann);
    assertThat(t.responder.unblock(name, "team", ann).warnings()).anyMatch(text -> text.contains("have a superuser"));
    assertThat(canLogIn("team")).isFalse();

    superuser.unblock("", name, ann);
    AuditCaller later = logIn("team");
    assertThat(t.read(later, "shared/key")).isEqualTo(200);
    superuser.block("", name, ann);
    superuser.unblock("", name, ann);
    assertThat(t.read(later, "shared/key")).isIn(401, 403);
    deleteSystemIssuer();
    assertThat(t.read(later, "shared/key")).isIn(401, 403);
  }

  @Test
  void pilotsBlockStaysInTenantAndOutlivesIssuer() throws Exception {
    create(name, "old", "email", t.provider);
    t.responder.block(name, "old", ann);
    create(name, "new", "email", t.provider);
    assertThat(canLogIn("new")).isFalse();
    assertThat(canLogIn(name)).isTrue();

    t.pilot.ok(Routes.ISSUERS + "?action=delete", "{'tenant':'" + name + "','name':'old'}");

    assertThat(canLogIn("new")).isFalse();
    t.responder.unblock(name, "new", ann);
    assertThat(canLogIn("new")).isTrue();
  }

  @Test
  void tenantCannotTestWhoIsBlocked() throws Exception {
    superuser.block("", name, ann);
    TestIssuer own = new TestIssuer();
    create(name, "team", "email", t.provider);
    create(name, "own", "email", own);

    assertThat(Responder.unresolved(t.responder.preview(ann))).contains("exposed login " + t.login("team:" + ann));
    assertThat(canLogIn("own", jwt(own, "u1", ann))).isTrue();
  }

  @Test
  void workloadsBlockStaysAtItsIssuer() throws Exception {
    create(name, "deploy", "sub", t.provider);
    create(name, "build", "sub", t.provider);

    t.responder.block(name, "deploy", "u1");

    assertThat(canLogIn("build")).isTrue();
  }

  @Test
  void addressFindsLoginUnderOpaqueSubject() throws Exception {
    create(name, "opaque", "sub", t.provider);
    logIn(name);
    AuditCaller token = logIn("opaque");
    assertThat(t.read(token, "shared/key")).isEqualTo(200);

    IncidentResponse scan = superuser.preview(ann);

    assertThat(Responder.unresolved(scan)).contains("exposed login " + t.login("opaque:u1"),
        "exposed secret " + t.path("shared/key"));
    assertThat(scan.items()).filteredOn(item -> item.kind().equals("login") && !item.covered())
        .extracting(IncidentItem::name).contains(name + ":" + ann).doesNotContain(t.login("opaque:u1"));
    superuser.block("", name, ann);
    assertThat(t.read(token, "shared/key")).isIn(401, 403);
  }

  @Test
  @Tag("slow")
  void upgradeExtendsEarlierBlockToExistingIssuers(@TempDir Path directory) throws Exception {
    try (TestCluster old = TestCluster.atFeatureLevel(directory, 1, FeatureLevel.PROVIDER_BLOCKS - 1)) {
      new ProviderBlockIT(old).blockAndFinalize(old);
    }
  }

  private void blockAndFinalize(TestCluster old) throws Exception {
    create(name, "old", "email", t.provider);
    superuser.block("", name, ann);
    old.upgrade(0, true);
    AuditCaller token = logIn("old");
    assertThat(t.read(token, "shared/key")).isEqualTo(200);
    String check = t.admin.post(Routes.UPGRADE_CHECK, "{}").body();

    t.admin.ok(Routes.UPGRADE_FINALIZE, "{}");
    create(name, "new", "email", t.provider);

    assertThat(canLogIn("old")).isFalse();
    assertThat(canLogIn("new")).isFalse();
    assertThat(t.read(token, "shared/key")).isIn(401, 403);
    assertThat(check).contains("issuer-inherits-blocks").doesNotContain(ann);
    assertThat(t.admin.post(Routes.UPGRADE_CHECK, "{}").body()).doesNotContain("issuer-inherits-blocks");
  }
}
