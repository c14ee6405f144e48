package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditRecord;
import io.spike.api.Headers;
import io.spike.api.IncidentItem;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Lines;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.EventStore;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks of SPIFFE IDs, on a cluster of their own because they apply to all tenants. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class IdBlockIT {

  private static final String BLOCK = AuthEndpoints.BLOCK_ID.target();
  private static final String UNBLOCK = AuthEndpoints.UNBLOCK_ID.target();
  private static final String ROOT = "spiffe://spike.ist/";
  private static final String MESSAGE = "X-Spike-Message";

  private static TestCluster cluster;
  private static AuditCaller admin;

  @BeforeAll
  static void start(@TempDir Path data) throws Exception {
    cluster = TestCluster.ready(data, 3);
    admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    admin.put("tenants/acme/db", "{'password':'p'}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static String body(String id) {
    return "{'id':'" + id + "'}";
  }

  /** Returns once every node has applied it. */
  private static Response block(String id) throws Exception {
    Response response = admin.ok(BLOCK, body(id));
    String full = text(response, "spiffeId");
    TestCluster.await("the block on all nodes", () -> cluster.running().stream()
        .allMatch(node -> cluster.node(node).store().idBlocks().isKnownToBeBlocked(full)));
    return response;
  }

  private static String logIn(String id) throws Exception {
    return text(call(cluster.client(0, id), 200, "POST", "auth/cert/login", ""), "auth", "client_token");
  }

  /** Runs {@code action} once the node has routed the request and asks for its body. Returns the raw response. */
  private static String sendBodyAfter(RawHttps client, String target, String body, RawHttps.Action action)
      throws Exception {
    try (SSLSocket socket = client.sent(("POST " + target + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
        + "Expect: 100-continue\r\nContent-Length: " + body.length() + "\r\n\r\n").getBytes(UTF_8))) {
      String interim = "HTTP/1.1 100";
      assertThat(socket.getInputStream().readNBytes(interim.length())).asString(UTF_8).isEqualTo(interim);
      action.run();
      socket.getOutputStream().write(body.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void blockEndsEveryCredentialOfOneId() throws Exception {
    String id = TestCluster.SUPERUSER + "/alice";
    int node = cluster.follower();
    String token = logIn(id);
    String jwt = cluster.authority().issueJwt(SpiffeId.parse(id), List.of(TestCluster.JWT_AUDIENCE));
    String jwtLogin = "{\"jwt\":\"" + jwt + "\"}";
    RawHttps certificate = cluster.client(node, id);
    List<RawHttps> clients = List.of(certificate, cluster.tokenClient(node, token), cluster.tokenClient(node, jwt));
    assertThat(clients).map(client -> client.get(Routes.WHOAMI).status()).containsOnly(200);

    assertThat(block(id).body()).contains("a sealed node cannot read blocks");

    for (RawHttps client : clients) {
      assertThat(client.get(Routes.WHOAMI).status()).isEqualTo(401);
      assertThat(
          client.post(Routes.SECRETS + "?action=get", "{\"path\":\"tenants/acme/db\"}", Headers.CONSISTENCY + ": local")
              .status())
          .isEqualTo(401);
      assertThat(new AuditCaller(cluster, client).post(UNBLOCK, body(id)).status()).isEqualTo(401);
      call(client, 403, "GET", "acme/secret/data/db", "");
      call(client, 403, "GET", "sys/mounts", "");
      call(client, 403, "POST", "auth/token/create", "");
    }
    call(certificate, 403, "POST", "auth/cert/login", "");
    call(cluster.tokenClient(node, ""), 403, "POST", "auth/jwt/login", jwtLogin);
    call(cluster.tokenClient(node, jwt), 403, "POST", "auth/spiffe/login", "");
    assertThat(certificate.text("GET", "/v1/acme/secret/data/db", "", "X-Vault-Token: " + logIn(TestCluster.SUPERUSER))
        .status()).as("another identity's token").isEqualTo(403);
    assertThat(List.of(id + "2", id + "/laptop")).map(other -> cluster.client(node, other).get(Routes.WHOAMI).status())
        .containsOnly(200);

    admin.ok(UNBLOCK, body(id));
    TestCluster.await("the end of the block", () -> !cluster.node(node).store().idBlocks().isKnownToBeBlocked(id));
    assertThat(clients).map(client -> client.get(Routes.WHOAMI).status()).containsExactly(200, 401, 200);
    call(cluster.tokenClient(node, ""), 200, "POST", "auth/jwt/login", jwtLogin);
    call(cluster.tokenClient(node, logIn(id)), 200, "GET", "acme/secret/data/db", "");
  }

  @Test
  void blockEndsWatchAndConnection() throws Exception {
    String id = AuditCaller.SCOPED + "acme/role/pilot/bob";
    RawHttps bob = cluster.client(cluster.follower(), id);
    try (Lines lines = bob.lines("/v1/watch")) {
      assertThat(lines.next()).isNotNull();
      block(id);
      admin.put("tenants/acme/watched", "{}");
      for (String line = lines.next(); line != null; line = lines.next()) {
        assertThat(line).doesNotContain("watched");
      }
    }
    assertThat(bob.raw(("GET " + Routes.WHOAMI + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(UTF_8)))
        .asString(UTF_8).contains(" 401 ", "Connection: close");
    TestCluster.await("the access record",
        () -> cluster.running().stream().allMatch(node -> cluster.node(node).journalBacklog().bytes() == 0));
    assertThat(new AuditCaller(cluster, AuditCaller.SCOPED + "acme").query("{'operation':'id block'}").records())
        .map(AuditRecord::path).anyMatch(path -> path.endsWith("/bob"));
  }

  @Test
  void writeAuthorizedBeforeBlockIsRefused() throws Exception {
    String id = TestCluster.SUPERUSER + "/slow";
    EventStore store = cluster.leaderStore();
    byte[] proposal = store.requestProposals().encrypt(0, new Caller(id, "role", ""), "before-block",
        store.state().logTime() + Duration.ofMinutes(5).toNanos(), store.state(),
        List.of(store.metadata().read(0, RecordKind.ID_CUTOFF, id).replace(new TokenCutoff(1), "")));
    block(id);
    assertThat(Outcome.decode(
        cluster.node(cluster.leader()).raft().submit(proposal, Instant.now().plus(TestCluster.TIMEOUT)).get()))
        .isInstanceOfSatisfying(Outcome.Refused.class,
            refused -> assertThat(refused.refusal()).isInstanceOf(Refusal.StaleAuthorization.class));
  }

  @Test
  void blockCoversLoginsThatYieldId() throws Exception {
    String role = "auth/approle/role/web";
    String login = "{\"role_id\":\"web\",\"secret_id\":\"%s\"}";
    call(admin.client(), 204, "POST", "sys/auth/approle", "{\"type\":\"approle\"}");
    call(admin.client(), 204, "POST", role, "{\"role_id\":\"web\",\"spiffe_id\":\"/person/web_40x.org\"}");
    login = login.formatted(text(call(admin.client(), 200, "POST", role + "/secret-id", ""), "data", "secret_id"));
    RawHttps anonymous = cluster.tokenClient(0, "");
    String token = text(call(anonymous, 200, "POST", "auth/approle/login", login), "auth", "client_token");

    block("person:web@x.org");
    call(anonymous, 403, "POST", "auth/approle/login", login);
    admin.ok(UNBLOCK, body(ROOT + "person/web_40x.org"));
    call(anonymous, 200, "POST", "auth/approle/login", login);
    call(cluster.tokenClient(0, token), 403, "GET", "auth/token/lookup-self", "");
  }

  @Test
  void ownIdAndRootKeyRolesAreRefused() throws Exception {
    for (String path : List.of("nexus", "nexus/a", "keeper/a", "bootstrap", "pilot/role/recover/ann",
        "pilot/role/restore", "pilot/role/superuser")) {
      Response response = admin.post(BLOCK, body(ROOT + "spike/" + path));
      assertThat(response.status()).as(path).isEqualTo(400);
      assertThat(response.header(MESSAGE)).contains("spike init replace-ca");
    }
    assertThat(List.of("", "alice", "sso:alice", "person:", "person:a/b", ROOT + "person/*", ROOT + "person/a/",
        ROOT + "person/%61", "spiffe://SPIKE.ist/person/a", "spiffe://nobody.invalid/without/certificate"))
        .map(id -> admin.post(BLOCK, body(id)).status()).containsOnly(400);
    assertThat(admin.post(UNBLOCK, body("person:never")).status()).isEqualTo(404);
  }

  @Test
  void pilotNeitherBlocksNorMintsPersonalIds() throws Exception {
    AuditCaller pilot = new AuditCaller(cluster, AuditCaller.SCOPED + "acme");
    assertThat(List.of(BLOCK, UNBLOCK, AuthEndpoints.LIST_BLOCKED_IDS.target()))
        .map(route -> pilot.post(route, body(ROOT + "tenant/acme/web")).status()).containsOnly(401);
    TestIssuer provider = new TestIssuer();
    for (String template : List.of("/person/{sub}", ROOT + "person/alice", "/workload/{sub}",
        TestCluster.SUPERUSER + "/{sub}")) {
      String issuer = provider.definition("acme", "own",
          "{'name':'a','spiffeId':'" + template + "','boundClaims':{'sub':['alice']}}");
      assertThat(List.of(pilot, admin)).map(caller -> caller.post(Routes.ISSUERS, issuer).header(MESSAGE))
          .allSatisfy(message -> assertThat(message).contains("only IDs of that tenant"));
    }
  }

  @Test
  void reportsUseBlocksOfTheirPosition() throws Exception {
    String id = ROOT + "person/past";
    admin.allowRead("past", id, "tenants/acme/db");
    String before = admin.put("marker", "{}");
    String during = block(id).header(Headers.POSITION);
    admin.ok(UNBLOCK, body(id));
    String explain = "{'spiffeid':'person:past','path':'tenants/acme/db','action':'read'}".replace('\'', '"');
    for (String position : List.of(before, during)) {
      Response decision = admin.client().post(PolicyEndpoints.EXPLAIN.target(), explain,
          Headers.AS_OF + ": " + position);
      assertThat(decision.body()).contains(position.equals(during) ? "ID is blocked" : "policy past");
      assertThat(
          admin.client().post(AuthEndpoints.LIST_BLOCKED_IDS.target(), "{}", Headers.AS_OF + ": " + position).body()
              .contains(id))
          .isEqualTo(position.equals(during));
    }
    assertThat(admin.ok(Routes.AUDIT_DIFF, "{'from':'" + before + "','to':'" + during + "'}").body())
        .contains("id-block", id);
  }

  @Test
  void blockIsEvidenceUntilLifted() throws Exception {
    String id = ROOT + "workload/job";
    logIn(id);
    Responder responder = new Responder(admin);
    String incident = responder.open(id);
    assertThat(responder.unresolved(incident)).contains("exposed svid " + id, "exposed tokens " + id);
    assertThat(responder.item(incident, "svid", id).commands()).containsExactly("spike auth block " + id);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(PeopleFixture.call(admin, AuthEndpoints.BLOCK_ID, body(id)).incident())
          .isEqualTo(incident);
    }
    assertThat(responder.item(incident, "svid", id).basis()).isEqualTo(IncidentItem.EVIDENCE);
    assertThat(responder.close(incident)).isEqualTo(200);

    assertThat(admin.ok(UNBLOCK, body(id)).body()).contains("exposed again in incident " + incident);
    assertThat(responder.unresolved(incident)).containsExactly("exposed svid " + id);
  }

  @Test
  void blockedSuperuserCannotUnseal(@TempDir Path data) throws Exception {
    String id = TestCluster.SUPERUSER + "/eve";
    String unseal = OperatorEndpoints.OPERATOR_UNSEAL.target();
    try (TestCluster own = TestCluster.ready(data, 1)) {
      AuditCaller operator = new AuditCaller(own, own.client(0, TestCluster.SUPERUSER));
      AuditCaller eve = new AuditCaller(own, own.client(0, id));
      operator.put("tenants/acme/db", "{}");
      operator.ok(BLOCK, body(id));
      operator.ok(BLOCK, body(AuditCaller.SCOPED + "acme"));
      operator.ok(OperatorEndpoints.OPERATOR_ROTATE.target(), "{'key':'tenant'}");
      assertThat(sendBodyAfter(eve.client(), OperatorEndpoints.OPERATOR_TRANSFER.target(),
          "{\"node\":\"" + own.node(0).raft().status().leader() + "\"}", () -> {
            operator.ok(OperatorEndpoints.OPERATOR_SEAL.target(), "{}");
            TestCluster.await("the seal", () -> !own.node(0).store().sealManager().isUnsealed());
          })).as("a request that began before the seal").contains("HTTP/1.1 503 ");

      assertThat(eve.post(unseal, "{}").header(MESSAGE)).contains("is blocked");
      assertThat(own.node(0).store().state().requireCluster().sealed()).isTrue();
      assertThat(eve.ok(AuditEndpoints.AUDIT_LOG.target(), "{}").body()).doesNotContain("spiffe://", "acme");
      assertThat(own.client(0, AuditCaller.SCOPED + "acme").post(AuditEndpoints.AUDIT_LOG.target(), "{}").status())
          .isEqualTo(503);

      operator.ok(unseal, "{}");
      own.awaitServing();
      assertThat(eve.post(AuditEndpoints.AUDIT_LOG.target(), "{}").status()).isEqualTo(401);
    }
  }
}
