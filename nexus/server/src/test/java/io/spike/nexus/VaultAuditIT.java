package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static io.spike.nexus.VaultCalls.tokenHeader;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditPage;
import io.spike.api.AuditRecord;
import io.spike.api.wire.AuditQueryCodecs;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What requests to the Vault API leave in the audit log. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class VaultAuditIT {

  private static final String WORKLOAD = "spiffe://spike.ist/workload/vault-audit/";
  private static final String DATA = "{\"data\":{\"a\":\"1\"}}";

  private TestCluster cluster;
  private RawHttps admin;

  @BeforeEach
  void client(TestCluster shared) {
    cluster = shared;
    admin = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
  }

  private List<AuditRecord> query(String field, String value) throws Exception {
    Response page = admin.post("/v1/audit/query", "{\"" + field + "\":\"" + value + "\"}");
    assertThat(page.status()).as(page.body()).isEqualTo(200);
    return AuditQueryCodecs.PAGE.decode(page.body().getBytes(UTF_8)).records();
  }

  /** Records of reads reach the log a moment after the response. */
  private List<AuditRecord> awaitRecords(String field, String value, int count) {
    return await().atMost(TestCluster.TIMEOUT).until(() -> query(field, value),
        records -> records.stream().mapToLong(AuditRecord::count).sum() >= count);
  }

  @Test
  void requestIdFromResponseIsSearchable() throws Exception {
    String written = text(call(admin, 200, "POST", "secret/data/vault-audit/id", DATA), "request_id");
    String read = text(call(admin, 200, "GET", "secret/data/vault-audit/id", ""), "request_id");
    String denied = call(cluster.client(0, WORKLOAD + "id"), 403, "GET", "secret/data/vault-audit/id", "")
        .header("X-Spike-Request-Id");

    assertThat(UUID.fromString(read)).hasToString(read);
    assertThat(query("request", written)).extracting(AuditRecord::operation).containsExactly("secret put");
    assertThat(awaitRecords("request", read, 1)).extracting(AuditRecord::operation).containsExactly("secret get");
    assertThat(admin.post("/v1/audit/why", "{\"reference\":\"" + denied + "\"}").body()).contains(WORKLOAD + "id");
  }

  @Test
  void subkeysRequestIsNotAuditedAsValueRead() throws Exception {
    call(admin, 200, "POST", "secret/data/vault-audit/keys", DATA);
    String request = text(call(admin, 200, "GET", "secret/subkeys/vault-audit/keys", ""), "request_id");

    assertThat(awaitRecords("request", request, 1)).extracting(AuditRecord::operation)
        .containsExactly("secret subkeys");
    assertThat(admin.post("/v1/audit/unused", "{}").body()).contains("vault-audit/keys");
  }

  @Test
  void revokedExpiredOrForgedTokenIsRecordedAsDenial() throws Exception {
    RawHttps workload = cluster.client(cluster.follower(), WORKLOAD + "tokens");
    String revoked = tokenHeader(call(workload, 200, "POST", "auth/cert/login", ""));
    call(workload, 204, "POST", "auth/token/revoke-self", "", revoked);
    String expired = tokenHeader(call(workload, 200, "POST", "auth/token/create", "{\"ttl\":\"1ns\"}"));

    for (String token : List.of(revoked, expired, "X-Vault-Token: s.AAAA")) {
      assertThat(call(workload, 403, "GET", "secret/data/vault-audit/tokens", "", token).body())
          .contains("invalid token");
    }
    assertThat(query("path", "vault-audit/tokens"))
        .allMatch(record -> record.outcome().equals("denied") && record.actor().equals(WORKLOAD + "tokens"))
        .extracting(AuditRecord::policy)
        .containsExactly("the token is not valid", "the token has expired", "the token was revoked");
  }

  @Test
  void tokenUsedOutsideItsTenantIsAuditedWithDenialReason() throws Exception {
    String id = WORKLOAD + "confined";
    String svid = cluster.authority().issueJwt(SpiffeId.parse(id), List.of(TestCluster.JWT_AUDIENCE));

    assertThat(call(cluster.client(0, id), 403, "GET", "elsewhere/secret/data/db", "", "X-Vault-Token: " + svid).body())
        .doesNotContain("invalid token");
    assertThat(query("actor", id)).extracting(AuditRecord::path, AuditRecord::policy)
        .containsExactly(tuple("tenants/elsewhere/db", "the token is confined to another tenant"));
  }

  @Test
  void denialBurstIsAttributedToPathsAndTenants() throws Exception {
    String id = WORKLOAD + "burst";
    RawHttps scanner = cluster.client(cluster.leader(), id);
    call(admin, 200, "POST", "burst-a/secret/data/x", DATA);
    call(admin, 200, "POST", "burst-b/secret/data/x", DATA);
    List<Callable<Response>> requests = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      String scanned = "burst-b/secret/data/" + i;
      requests.add(() -> call(scanner, 403, "GET", "burst-a/secret/data/x", ""));
      requests.add(() -> call(scanner, 403, "DELETE", scanned, ""));
      requests.add(() -> call(scanner, 403, "DELETE", scanned + "/more", ""));
    }
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Response> response : threads.invokeAll(requests)) {
        response.get();
      }
    }

    List<AuditRecord> records = awaitRecords("actor", id, requests.size());
    assertThat(records.stream().collect(groupingBy(AuditRecord::tenant, summingLong(AuditRecord::count))))
        .isEqualTo(Map.of("burst-a", 20L, "burst-b", 40L));
    assertThat(records).filteredOn(record -> record.operation().equals("secret delete"))
        .as("each path was tried once").isNotEmpty().allMatch(record -> record.count() == 1);
    assertThat(records).filteredOn(record -> record.operation().equals("denial overflow"))
        .allMatch(record -> record.path().equals("tenants/" + record.tenant() + "/"));
  }

  @Test
  void secretReadWithBorrowedTokenIsFlaggedForRotation() throws Exception {
    String owner = WORKLOAD + "owner";
    String presenter = WORKLOAD + "presenter";
    String path = "vault-audit/presented";
    AuditCaller auditor = new AuditCaller(cluster, admin);
    auditor.put(path, "{'a':'presented'}");
    auditor.allowRead("vault-audit-owner", owner, path);
    RawHttps own = cluster.client(cluster.leader(), owner);
    String token = tokenHeader(call(own, 200, "POST", "auth/cert/login", ""));
    call(cluster.client(cluster.leader(), presenter), 200, "GET", "secret/data/" + path, "", token);
    String newest = call(own, 200, "GET", "secret/data/" + path, "", token).header("X-Spike-Request-Id");
    awaitRecords("request", newest, 1);

    var presented = tuple(presenter, owner, 1L, false);
    var owners = tuple(owner, "", 2L, true);
    assertThat(reads(auditor, "{}", path)).containsExactly(presented);
    assertThat(reads(auditor, "{'path':'" + path + "'}", path)).containsExactlyInAnyOrder(presented, owners);
    assertThat(reads(auditor, "{'path':'" + path + "','actor':'" + presenter + "'}", path)).containsExactly(presented);
    assertThat(reads(auditor, "{'actor':'" + presenter + "'}", path)).containsExactly(presented);
    assertThat(reads(auditor, "{'actor':'" + owner + "'}", path)).containsExactly(owners);
    assertThat(auditor.query("{'path':'" + path + "','operation':'secret get','groupBy':'actor'}").groups())
        .containsExactly(new AuditPage.Group(owner, 2));
  }

  private static List<Tuple> reads(AuditCaller auditor, String request, String path) throws Exception {
    return auditor.uses(request).uses().stream().filter(use -> use.read() && use.path().equals(path))
        .map(use -> tuple(use.actor(), use.tokenOf(), use.count(), use.allowed())).toList();
  }

  @Test
  void borrowedTokenUseIsAuditedForBothOwnerAndUser() throws Exception {
    String thief = WORKLOAD + "thief";
    String path = "secret/data/vault-audit/stolen";
    String token = tokenHeader(call(admin, 200, "POST", "auth/cert/login", ""));
    RawHttps client = cluster.client(cluster.follower(), thief);
    call(admin, 200, "POST", path, DATA, token);
    call(client, 200, "GET", path, "", token);
    call(client, 200, "POST", path, DATA, token);
    call(admin, 204, "POST", "auth/token/revoke-self", "", token);
    call(client, 403, "DELETE", path, "", token);

    assertThat(awaitRecords("actor", thief, 3)).allMatch(record -> record.actor().equals(TestCluster.SUPERUSER))
        .extracting(AuditRecord::operation).containsExactlyInAnyOrder("secret get", "secret put", "secret delete");
    assertThat(query("actor", TestCluster.SUPERUSER)).filteredOn(record -> record.path().equals("vault-audit/stolen"))
        .extracting(AuditRecord::presenter).containsExactlyInAnyOrder("", thief, thief, thief);
    assertThat(new AuditCaller(cluster, admin).usesText("{'actor':'" + thief + "'}")).contains("vault-audit/stolen");
    long entry = query("actor", thief).getFirst().position().sequence();
    assertThat(admin.post("/v1/audit/log", "{\"from\":" + entry + ",\"to\":" + entry + "}").body()).contains(thief);
    TestCluster.await("the presenter is in the audit stream",
        () -> cluster.auditLines.stream().anyMatch(line -> line.contains("\"Presenter\":\"" + thief + "\"")));
  }
}
