package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import java.util.HexFormat;
import java.util.Random;
import java.util.UUID;

/**
 * A tenant with an issuer for people, whose role {@code pilot} administers it, and the AppRole role {@code web}, which may
 * read {@code db}. Vault paths and secrets are relative to it.
 */
final class IncidentTenant {

  final String name;
  final AuditCaller admin;
  final AuditCaller pilot;
  final Responder responder;
  final TestIssuer provider = new TestIssuer();
  private final TestCluster cluster;

  IncidentTenant(TestCluster cluster, String name) throws Exception {
    this.cluster = cluster;
    this.name = name;
    admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    pilot = new AuditCaller(cluster, AuditCaller.SCOPED + name);
    responder = new Responder(pilot);
    admin.put(path("db"), "{'password':'" + newValue() + "'}");
    admin.ok(Routes.ISSUERS,
        provider.definition(name, "sso",
            """
                {'name':'default','spiffeId':'/tenant/%1$s/people/{sub|escape}'},
                {'name':'pilot','boundClaims':{'sub':['sam','pat']},'spiffeId':'/spike/pilot/scope/tenants/%1$s/role/pilot/{sub}'}"""
                .formatted(name)));
    vault(pilot, "POST sys/auth/approle", "{'type':'approle'}");
    vault(pilot, "POST auth/approle/role/web", "{'role_id':'web'}");
    pilot.allowRead("web", "spiffe://spike.ist/tenant/" + name + "/workload/approle/web", path("db"));
    pilot.allowRead("people", "spiffe://spike.ist/tenant/" + name + "/people/.*", path("shared/.*"));
  }

  static String newValue() {
    return UUID.randomUUID().toString().replace("-", "Z");
  }

  String path(String secret) {
    return "tenants/" + name + "/" + secret;
  }

  String login(String subject) {
    return "tenants/" + name + "/" + subject;
  }

  /** Returns the value. */
  String put(String secret) throws Exception {
    String value = newValue();
    put(secret, value);
    return value;
  }

  void put(String secret, String value) throws Exception {
    pilot.put(path(secret), "{'password':'" + value + "'}");
  }

  int read(AuditCaller caller, String secret) throws Exception {
    return caller.post(Routes.SECRETS + "?action=get", "{'path':'" + path(secret) + "'}").status();
  }

  AuditCaller logIn(String role, String subject) throws Exception {
    return logIn("sso", role, provider.jwt(subject));
  }

  AuditCaller logIn(String issuer, String role, String jwt) throws Exception {
    return withToken(TestIssuer.token(cluster.tokenClient(0, ""), name, issuer, role, jwt));
  }

  /** Uses the last node, so that a scan on the first must fetch its records. */
  AuditCaller withToken(String token) throws Exception {
    return new AuditCaller(cluster, cluster.tokenClient(cluster.running().getLast(), token));
  }

  String createSecretId(AuditCaller creator) throws Exception {
    return VaultCalls.text(vault(creator, "POST auth/approle/role/web/secret-id", ""), "data", "secret_id");
  }

  AuditCaller logInWith(String secretId) throws Exception {
    return withToken(VaultCalls.text(
        vault(pilot, "POST auth/approle/login", "{'role_id':'web','secret_id':'" + secretId + "'}"), "auth",
        "client_token"));
  }

  /** @param request such as {@code GET secret/data/db} */
  RawHttps.Response vault(AuditCaller caller, String request, String body) throws Exception {
    String[] parts = request.split(" ", 2);
    RawHttps.Response response = caller.client().text(parts[0], "/v1/" + parts[1], body.replace('\'', '"'),
        "X-Vault-Namespace: " + name);
    assertThat(response.status()).as("%s: %s", request, response.body()).isIn(200, 204);
    return response;
  }

  String block(String subject) throws Exception {
    return responder.block(name, "sso", subject);
  }

  /** Ann reads a new secret and is blocked. Returns the ID of her incident. */
  String leak(String secret, String value) throws Exception {
    put(secret, value);
    assertThat(read(logIn("default", "ann"), secret)).isEqualTo(200);
    return block("ann");
  }

  /** Returns once the size limit has deleted every record so far. */
  void trimRecords() throws Exception {
    TestCluster.await("the records are in the log", () -> cluster.node(0).journalBacklog().bytes() == 0);
    long last = cluster.leaderStore().state().sequence();
    admin.ok(Routes.AUDIT_STORAGE, "{'sizeLimit':65536}");
    Random random = new Random(1);
    byte[] name = new byte[200];
    while (cluster.leaderStore().log().storage().trimmedUpTo() < last) {
      random.nextBytes(name);
      admin.post(Routes.SECRETS + "?action=get", "{'path':'" + HexFormat.of().formatHex(name) + "'}");
    }
  }
}
