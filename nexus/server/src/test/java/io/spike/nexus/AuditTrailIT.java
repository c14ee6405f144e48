package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.AuditPage;
import io.spike.api.AuditRecord;
import io.spike.api.Recording;
import io.spike.api.SecretUse;
import io.spike.api.UnusedAnswer;
import io.spike.api.WhoCanAnswer;
import io.spike.api.wire.AuditQueryCodecs;
import io.spike.api.wire.Codec;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Audit queries about who did what. */
@ExtendWith(SharedCluster.class)
class AuditTrailIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String QUERY = "/v1/audit/query";

  private RawHttps node;
  private AuditCaller admin;
  private int written;

  @BeforeEach
  void client(TestCluster cluster) {
    node = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    admin = new AuditCaller(cluster, node);
  }

  private static AuditPage page(RawHttps client, String body) throws Exception {
    Response response = client.post(QUERY, body);
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return AuditQueryCodecs.PAGE.decode(response.body().getBytes(UTF_8));
  }

  private void put(String path) throws Exception {
    assertThat(
        node.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"canary-" + path + ++written + "\"}}")
            .status())
        .isEqualTo(200);
  }

  @Test
  void auditQueryPaginatesAndGroupsJustAcknowledgedWrites() throws Exception {
    for (int i = 0; i < 5; i++) {
      put("trail/pages/" + i % 2);
    }
    List<String> paths = new ArrayList<>();
    String next = "";
    do {
      AuditPage page = page(node, "{\"prefix\":\"trail/pages/\",\"limit\":2,\"after\":\"" + next + "\"}");
      page.records().forEach(record -> paths.add(record.path() + " " + record.version()));
      next = page.next();
    } while (!next.isEmpty());
    assertThat(paths).containsExactly("trail/pages/0 3", "trail/pages/1 2", "trail/pages/0 2", "trail/pages/1 1",
        "trail/pages/0 1");
    assertThat(page(node, "{\"prefix\":\"trail/pages\",\"groupBy\":\"path\"}").groups())
        .containsExactly(new AuditPage.Group("trail/pages/0", 3), new AuditPage.Group("trail/pages/1", 2));
    assertThat(node.post(QUERY, "{\"after\":\"x\"}").status()).isEqualTo(400);
    assertThat(node.post(QUERY, "{\"groupBy\":\"x\"}").header("X-Spike-Message")).startsWith("groupBy must be one of");
  }

  @Test
  void auditPageReportsFirstAndLastSearchedSequenceNumbers() throws Exception {
    put("trail/bounds/1");
    put("trail/bounds/2");
    put("trail/bounds/3");
    AuditPage all = page(node, "{\"prefix\":\"trail/bounds/\"}");
    AuditRecord second = all.records().get(1);
    long sequence = second.position().sequence();
    assertThat(all.first()).isEqualTo(1);
    assertThat(all.last()).isGreaterThan(sequence);
    AuditPage one = page(node,
        "{\"since\":\"" + second.time() + "\",\"until\":\"" + second.time().plusNanos(1) + "\"}");
    assertThat(one.records()).extracting(AuditRecord::path).containsExactly("trail/bounds/2");
    assertThat(one.first()).isEqualTo(sequence - 1);
    assertThat(one.last()).isEqualTo(sequence + 1);
    AuditPage narrowed = page(node, "{\"from\":" + sequence + ",\"to\":" + sequence + "}");
    assertThat(List.of(narrowed.first(), narrowed.last())).containsExactly(sequence, sequence);
  }

  @Test
  void tenantAuditorSeesOnlyOwnTenant(TestCluster cluster) throws Exception {
    put("tenants/trail-a/x");
    put("tenants/trail-b/x");
    RawHttps auditor = cluster.client(cluster.follower(),
        "spiffe://spike.ist/spike/pilot/scope/tenants/trail-a/role/auditor");
    assertThat(page(auditor, "{}").records()).isNotEmpty().extracting(AuditRecord::tenant).containsOnly("trail-a");
    assertThat(page(auditor, "{\"path\":\"tenants/trail-b/x\"}").records()).isEmpty();
    assertThat(auditor.post(QUERY, "{\"tenant\":\"trail-b\"}").status()).isEqualTo(401);
    assertThat(cluster.client(0, TestCluster.OUTSIDER + "/trail").post(QUERY, "{}").status()).isEqualTo(401);
  }

  private void policy(String name, String id, String path) throws Exception {
    assertThat(
        node.post("/v1/acl/policy", "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^" + id.replace(".", "\\\\.")
            + "$\",\"pathPattern\":\"^" + path + "$\",\"permissions\":[\"read\"]}").status())
        .isEqualTo(200);
  }

  @Test
  void policyChangeProducesExactlyOneAuditRecord(TestCluster cluster) throws Exception {
    policy("trail-once", "spiffe://spike.ist/workload/once", "trail/once");
    assertThat(node.post("/v1/acl/policy?action=delete", "{\"id\":\"trail-once\"}").status()).isEqualTo(200);
    for (int i = 0; i < 3; i++) {
      int each = i;
      TestCluster.await("all access records are in the log", () -> cluster.node(each).journalBacklog().bytes() == 0);
    }
    assertThat(page(node, "{\"path\":\"trail-once\"}").records()).extracting(AuditRecord::operation)
        .containsExactly("policy delete", "policy put");
  }

  private static <T> T call(RawHttps client, String route, String body, Codec<T> codec) throws Exception {
    Response response = client.post(route, body);
    assertThat(response.status()).as(response.body() + response.header("X-Spike-Message")).isEqualTo(200);
    return codec.decode(response.body().getBytes(UTF_8));
  }

  private List<SecretUse> uses(String body) throws Exception {
    return admin.uses(body).uses();
  }

  @Test
  void strictAuditModeCommitsReadRecordBeforeResponding() throws Exception {
    put("tenants/trail-strict/x");
    assertThat(call(node, "/v1/audit/recording", "{\"tenant\":\"trail-strict\"}", Codecs.of(Recording.class)).mode())
        .isEqualTo("folded");
    assertThat(call(node, "/v1/audit/recording", "{\"tenant\":\"trail-strict\",\"mode\":\"strict\"}",
        Codecs.of(Recording.class)).mode()).isEqualTo("strict");
    assertThat(node.post(SECRETS + "?action=get", "{\"path\":\"tenants/trail-strict/x\"}").status()).isEqualTo(200);
    AuditPage reads = page(node, "{\"path\":\"tenants/trail-strict/x\",\"operation\":\"secret get\"}");
    assertThat(reads.records()).hasSize(1);
    assertThat(node.post("/v1/audit/recording", "{\"tenant\":\"trail-strict\",\"mode\":\"x\"}").status())
        .isEqualTo(400);
  }

  /** Follows a leak from finding the secret's readers to clearing the rotation debt. */
  @Test
  void secretReadByRevokedCallerIsFlaggedForRotation(TestCluster cluster)
      throws Exception {
    String app = "spiffe://spike.ist/workload/trail-app";
    put("trail/leak");
    put("trail/unread");
    policy("trail-leak", app, "trail/leak");
    RawHttps reader = cluster.client(0, app);
    for (int i = 0; i < 3; i++) {
      assertThat(reader.post(SECRETS + "?action=get", "{\"path\":\"trail/leak\"}").status()).isEqualTo(200);
    }
    assertThat(reader.post(SECRETS + "?action=get", "{\"path\":\"trail/leak\",\"version\":9}").status()).isEqualTo(404);
    for (int i = 0; i < 3; i++) {
      int each = i;
      TestCluster.await("all access records are in the log", () -> cluster.node(each).journalBacklog().bytes() == 0);
    }
    assertThat(uses("{\"actor\":\"" + app + "\"}").stream().mapToLong(SecretUse::count).sum()).isEqualTo(3);

    SecretUse use = uses("{\"actor\":\"" + app + "\"}").getFirst();
    assertThat(use.path()).isEqualTo("trail/leak");
    assertThat(use.version()).isEqualTo(1);
    assertThat(use.policy()).isEqualTo("policy trail-leak version 1");
    assertThat(use.state()).isEqualTo(SecretUse.State.CURRENT);
    assertThat(use.allowed()).isTrue();
    AuditRecord granted = page(node, "{\"path\":\"trail-leak\",\"operation\":\"policy put\"}").records().getFirst();
    assertThat(use.grant()).isEqualTo(granted.position());
    assertThat(uses("{\"path\":\"trail/leak\"}")).extracting(SecretUse::actor).containsExactlyInAnyOrder(app,
        TestCluster.SUPERUSER);
    assertThat(uses("{\"path\":\"trail/leak\",\"until\":\"2020-01-01T00:00:00Z\"}")).isEmpty();
    assertThat(page(node, "{\"actor\":\"" + app + "\",\"outcome\":\"failed\"}").records()).hasSize(1);

    WhoCanAnswer whoCan = call(node, "/v1/audit/who-can", "{\"path\":\"trail/leak\"}", Codecs.of(WhoCanAnswer.class));
    assertThat(whoCan.identities()).extracting(WhoCanAnswer.Able::actor).contains(app, TestCluster.SUPERUSER);
    assertThat(whoCan.patterns()).extracting(WhoCanAnswer.Admitting::policy).contains("trail-leak version 1");
    UnusedAnswer unused = call(node, "/v1/audit/unused", "{}", Codecs.of(UnusedAnswer.class));
    assertThat(unused.secrets()).extracting(UnusedAnswer.Unused::name).contains("trail/unread")
        .doesNotContain("trail/leak");
    assertThat(unused.policies()).extracting(UnusedAnswer.Unused::name).doesNotContain("trail-leak");
    assertThat(node.post("/v1/secrets/details", "{\"path\":\"trail/leak\"}").body()).contains("\"readTime\":\"20");

    assertThat(rotationDebt(app)).isEmpty();
    assertThat(node.post("/v1/acl/policy?action=delete", "{\"id\":\"trail-leak\"}").status()).isEqualTo(200);
    assertThat(rotationDebt(app)).containsExactly("trail/leak");
    put("trail/leak");
    assertThat(rotationDebt(app)).isEmpty();
    assertThat(call(node, "/v1/audit/who-can", "{\"path\":\"trail/leak\"}", Codecs.of(WhoCanAnswer.class)).identities())
        .extracting(WhoCanAnswer.Able::actor).doesNotContain(app);
  }

  @Test
  void readIsAttributedToTenantPolicyNotSameNamedSystemPolicy(
      TestCluster cluster) throws Exception {
    String app = "spiffe://spike.ist/workload/trail-same";
    String secret = "tenants/trail-same/x";
    put(secret);
    policy("trail-same", app, "trail/elsewhere");
    RawHttps pilot = cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/trail-same");
    assertThat(pilot.post("/v1/acl/policy", "{\"name\":\"trail-same\",\"spiffeidPattern\":\"^" + app
        + "$\",\"pathPattern\":\"^x$\",\"permissions\":[\"read\"]}").status()).isEqualTo(200);
    assertThat(cluster.client(0, app).post(SECRETS + "?action=get", "{\"path\":\"" + secret + "\"}").status())
        .isEqualTo(200);
    TestCluster.await("the access record is in the log", () -> cluster.node(0).journalBacklog().bytes() == 0);

    AuditRecord own = page(node, "{\"tenant\":\"trail-same\",\"operation\":\"policy put\"}").records().getFirst();
    assertThat(uses("{\"actor\":\"" + app + "\"}")).extracting(SecretUse::grant).containsExactly(own.position());
    WhoCanAnswer whoCan = call(node, "/v1/audit/who-can", "{\"path\":\"" + secret + "\"}",
        Codecs.of(WhoCanAnswer.class));
    assertThat(whoCan.identities()).filteredOn(each -> each.actor().equals(app)).extracting(WhoCanAnswer.Able::grant)
        .containsExactly(own.position());
  }

  @Test
  void listingSecretsMarksAuthorizingPolicyAsUsed(TestCluster cluster)
      throws Exception {
    String app = "spiffe://spike.ist/workload/trail-lists";
    put("trail/listed/x");
    put("tenants/trail-listed/x");
    policy("trail-lists", app, "trail/listed/x");
    RawHttps pilot = cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/trail-listed");
    assertThat(pilot.post("/v1/acl/policy", "{\"name\":\"trail-own\",\"spiffeidPattern\":\"^" + app
        + "$\",\"pathPattern\":\"^x$\",\"permissions\":[\"list\"]}").status()).isEqualTo(200);
    RawHttps reader = cluster.client(0, app);
    for (String prefix : List.of("trail/listed/", "tenants/trail-listed/", "trail/nothing/")) {
      assertThat(reader.post("/v1/secrets/names", "{\"prefix\":\"" + prefix + "\"}").status()).isEqualTo(200);
    }
    TestCluster.await("the access records are in the log", () -> cluster.node(0).journalBacklog().bytes() == 0);

    assertThat(page(node, "{\"actor\":\"" + app + "\"}").records()).extracting(AuditRecord::path, AuditRecord::policy)
        .containsExactlyInAnyOrder(tuple("trail/listed/", "policy trail-lists version 1"),
            tuple("tenants/trail-listed/", "policy trail-own version 1"), tuple("trail/nothing/", "any identity"));
    assertThat(call(node, "/v1/audit/unused", "{}", Codecs.of(UnusedAnswer.class)).policies())
        .extracting(UnusedAnswer.Unused::name).doesNotContain("trail-lists", "trail-listed/trail-own");
  }

  @Test
  void listingDoesNotMarkSameNamedPolicyOfOtherTenantAsUsed(TestCluster cluster)
      throws Exception {
    String app = "spiffe://spike.ist/workload/trail-two";
    for (String tenant : List.of("trail-idle", "trail-below", "trail-all")) {
      put("tenants/" + tenant + "/x");
      RawHttps pilot = cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/" + tenant);
      assertThat(pilot.post("/v1/acl/policy", "{\"name\":\"trail-readers\",\"spiffeidPattern\":\"^" + app + "/" + tenant
          + "$\",\"pathPattern\":\"^x$\",\"permissions\":[\"list\"]}").status()).isEqualTo(200);
    }
    assertThat(cluster.client(0, app + "/trail-below").post("/v1/secrets/names",
        "{\"prefix\":\"tenants/trail-below/\"}").status()).isEqualTo(200);
    assertThat(cluster.client(0, app + "/trail-all").post("/v1/secrets/names", "{}").body()).contains("tenants/");
    TestCluster.await("the access records are in the log", () -> cluster.node(0).journalBacklog().bytes() == 0);

    assertThat(call(node, "/v1/audit/unused", "{}", Codecs.of(UnusedAnswer.class)).policies())
        .extracting(UnusedAnswer.Unused::name).contains("trail-idle/trail-readers")
        .doesNotContain("trail-below/trail-readers", "trail-all/trail-readers");
  }

  @Test
  void auditQueriesOfCurrentStateRejectPointInTimeHeader() throws Exception {
    put("trail/replayed");
    String asOf = "X-Spike-As-Of: 1.1";
    for (String route : List.of(QUERY, "/v1/audit/uses", "/v1/audit/unused", "/v1/acl/simulate")) {
      Response refused = node.post(route, "{}", asOf);
      assertThat(refused.status()).as(route).isEqualTo(400);
      assertThat(refused.header("X-Spike-Message")).as(route)
          .startsWith("this audit query supports only the current state");
    }
    assertThat(node.post("/v1/audit/why", "{\"reference\":\"x\"}", asOf).status()).isEqualTo(400);
    assertThat(node.post("/v1/audit/who-can", "{\"path\":\"trail/replayed\"}", asOf).status()).isEqualTo(200);
  }

  private List<String> rotationDebt(String actor) throws Exception {
    return uses("{}").stream().filter(use -> use.actor().equals(actor)).map(SecretUse::path).toList();
  }
}
