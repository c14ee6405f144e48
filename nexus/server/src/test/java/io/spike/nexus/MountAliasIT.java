package io.spike.nexus;

import static io.spike.nexus.VaultCalls.call;
import static io.spike.nexus.VaultCalls.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditRecord;
import io.spike.api.Mount;
import io.spike.api.MountsAnswer;
import io.spike.api.wire.Codecs;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Response;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Mount aliases, managed through the native API and used through the Vault API. */
@ExtendWith(SharedCluster.class)
class MountAliasIT {

  private static final String MOUNTS = "/v1/secrets/mounts";
  private static final String DELETE = MOUNTS + "?action=delete";
  private static final String LIST = MOUNTS + "?action=list";
  private static final String DATA = "{\"data\":{\"v\":\"1\"}}";
  private static final String NAMESPACE = "X-Vault-Namespace: ";

  private final TestCluster cluster;
  private final AuditCaller admin;
  private final RawHttps follower;

  MountAliasIT(TestCluster cluster) {
    this.cluster = cluster;
    this.admin = new AuditCaller(cluster, cluster.client(cluster.leader(), TestCluster.SUPERUSER));
    this.follower = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private static String alias(String tenant, String path, String folder) {
    return "{'tenant':'%s','path':'%s','folder':'%s'}".formatted(tenant, path, folder);
  }

  private static List<Mount> list(AuditCaller caller, String tenant) throws Exception {
    return caller.call(LIST, "{'tenant':'" + tenant + "'}", Codecs.of(MountsAnswer.class)).mounts();
  }

  private void assertRejected(String request, String message) throws Exception {
    Response response = admin.post(MOUNTS, request);
    assertThat(response.status()).as(request).isEqualTo(400);
    assertThat(response.header("X-Spike-Message")).as(request).contains(message);
  }

  /** Other tests expect {@code secret/} to be the system tenant's only mount. */
  @AfterEach
  void deleteSystemAliases() throws Exception {
    for (Mount mount : list(admin, "")) {
      admin.ok(DELETE, "{'path':'" + mount.path() + "'}");
    }
  }

  @Test
  void kvRoutesAreRelativeToAliasFolder() throws Exception {
    admin.put("tenants/alias-kv/outside", "{}");
    admin.ok(MOUNTS, alias("alias-kv", "team/kv", "apps/prod"));
    String header = NAMESPACE + "alias-kv";
    call(follower, 200, "POST", "team/kv/data/db/100%25", DATA, header);
    call(follower, 200, "PATCH", "team/kv/data/db/100%25", "{\"data\":{\"w\":\"2\"}}", header,
        "Content-Type: application/merge-patch+json");
    assertThat(text(call(follower, 200, "GET", "alias-kv/secret/data/apps/prod/db/100%25", ""), "data", "data"))
        .isEqualTo("{\"v\":\"1\",\"w\":\"2\"}");

    String mount = "alias-kv/team/kv/";
    assertThat(text(call(follower, 200, "GET", mount + "subkeys/db/100%25?version=1", ""), "data", "subkeys"))
        .isEqualTo("{\"v\":null}");
    for (String root : List.of("metadata", "metadata/")) {
      assertThat(text(call(follower, 200, "LIST", mount + root, ""), "data", "keys")).isEqualTo("[\"db/\"]");
    }
    assertThat(text(call(follower, 200, "GET", mount + "metadata/db?list=true", ""), "data", "keys"))
        .isEqualTo("[\"100%\"]");
    assertThat(text(call(follower, 200, "SCAN", mount + "metadata", ""), "data", "keys")).isEqualTo("[\"db/100%\"]");
    call(follower, 204, "POST", mount + "delete/db/100%25", "{\"versions\":[2]}");
    call(follower, 404, "GET", mount + "data/db/100%25", "");
    call(follower, 204, "POST", mount + "undelete/db/100%25", "{\"versions\":[2]}");
    call(follower, 200, "GET", mount + "data/db/100%25", "");
    call(follower, 204, "POST", mount + "destroy/db/100%25", "{\"versions\":[1]}");
    assertThat(text(call(follower, 200, "GET", mount + "metadata/db/100%25", ""), "data", "versions", "1", "destroyed"))
        .isEqualTo("true");
    call(follower, 204, "DELETE", mount + "metadata/db/100%25", "");
    call(follower, 404, "LIST", mount + "metadata", "");

    assertThat(call(follower, 404, "GET", mount + "db", "").body()).contains("Invalid path for a versioned K/V");
    call(follower, 405, "DELETE", mount + "config", "");
    call(follower, 400, "GET", mount + "data/../../outside", "");
    assertThat(call(follower, 404, "GET", "alias-kv/team/kv2/data/db", "").body()).contains("no handler for route");
  }

  @Test
  void kvConfigIsWritableOnlyThroughAliasOfTenantRoot() throws Exception {
    admin.ok(MOUNTS, alias("alias-config", "part", "part"));
    admin.ok(MOUNTS, alias("alias-config", "all", "/"));
    call(follower, 204, "POST", "alias-config/all/config", "{\"max_versions\":3}");
    assertThat(call(follower, 400, "POST", "alias-config/part/config", "{\"max_versions\":4}").body())
        .contains("write secret/config");
    assertThat(text(call(follower, 200, "GET", "alias-config/part/config", ""), "data", "max_versions")).isEqualTo("3");
  }

  @Test
  void followerSeesEveryAcknowledgedAliasChange() throws Exception {
    for (int i = 0; i < 5; i++) {
      admin.ok(MOUNTS, alias("alias-moving", "kv", "folder-" + i));
      call(follower, 200, "POST", "alias-moving/kv/data/x", DATA);
      admin.ok("/v1/store/secrets?action=get", "{'path':'tenants/alias-moving/folder-" + i + "/x'}");
      admin.ok(DELETE, "{'tenant':'alias-moving','path':'kv/'}");
      call(follower, 404, "POST", "alias-moving/kv/data/x", DATA);
    }
  }

  @Test
  void policiesAndAuditRecordsUseRealPath() throws Exception {
    String id = TestCluster.OUTSIDER + "/alias";
    String header = NAMESPACE + "alias-real";
    admin.put("tenants/alias-real/apps/db", "{}");
    admin.ok(MOUNTS, alias("alias-real", "kv", "apps"));
    admin.ok(MOUNTS, alias("alias-real", "hidden", "other"));
    admin.allowRead("alias-real", id, "tenants/alias-real/apps/db");
    int node = cluster.follower();
    RawHttps workload = cluster.client(node, id);

    call(workload, 200, "GET", "kv/data/db", "", header);
    call(workload, 403, "POST", "kv/data/db", DATA, header);
    call(workload, 403, "GET", "hidden/data/db", "", header);
    Response capabilities = call(workload, 200, "POST", "sys/capabilities-self",
        "{\"paths\":[\"kv/data/db\",\"hidden/data/db\",\"secret/data/apps/db\",\"none/data/db\"]}", header);
    assertThat(text(capabilities, "data")).isEqualTo("{\"kv/data/db\":[\"read\"],\"hidden/data/db\":[\"deny\"],"
        + "\"secret/data/apps/db\":[\"read\"],\"none/data/db\":[\"deny\"]}");
    assertThat(call(workload, 200, "GET", "sys/mounts", "", header).body()).contains("\"kv/\"", "\"secret/\"")
        .doesNotContain("hidden");
    assertThat(text(call(workload, 200, "GET", "sys/internal/ui/mounts/kv/db", "", header), "data", "path"))
        .isEqualTo("kv/");

    TestCluster.await("the read is in the log", () -> cluster.node(node).journalBacklog().bytes() == 0);
    assertThat(admin.query("{'actor':'" + id + "'}").records()).extracting(each -> each.operation() + " " + each.path())
        .containsExactlyInAnyOrder("secret get tenants/alias-real/apps/db", "secret put tenants/alias-real/apps/db",
            "secret get tenants/alias-real/other/db");
    assertThat(admin.query("{'tenant':'alias-real','operation':'mount change'}").records())
        .extracting(AuditRecord::actor).containsExactly(TestCluster.SUPERUSER, TestCluster.SUPERUSER);
  }

  @Test
  void sysMountsDescribesAliasesButDoesNotChangeThem() throws Exception {
    admin.ok(MOUNTS, alias("", "alias-sys/kv", "alias-sys"));
    assertThat(text(call(follower, 200, "GET", "sys/internal/ui/mounts", ""), "data", "secret", "alias-sys/kv/",
        "options")).isEqualTo("{\"version\":\"2\"}");
    assertThat(text(call(follower, 200, "GET", "sys/internal/ui/mounts/alias-sys/kv", ""), "data", "path"))
        .isEqualTo("alias-sys/kv/");
    call(follower, 403, "GET", "sys/internal/ui/mounts/alias-sys/kv2", "");
    assertThat(text(call(follower, 200, "GET", "sys/mounts/alias-sys/kv", ""), "type")).isEqualTo("kv");
    call(follower, 200, "GET", "sys/mounts/alias-sys/kv/tune", "");
    assertThat(call(follower, 400, "POST", "sys/mounts/alias-sys/kv", "{}").body()).contains("already in use");
    assertThat(call(follower, 400, "DELETE", "sys/mounts/alias-sys/kv", "").body()).contains("spike mount delete");
  }

  @Test
  void systemAndTenantAliasesAreIsolated() throws Exception {
    admin.ok(MOUNTS, alias("", "alias-late/kv", "alias-system"));
    admin.ok(MOUNTS, alias("alias-late", "kv", ""));
    call(follower, 200, "POST", "alias-late/kv/data/x", DATA);
    admin.ok("/v1/store/secrets?action=get", "{'path':'alias-system/x'}");
    call(follower, 404, "GET", "kv/data/x", "", NAMESPACE + "alias-late");
    assertRejected(alias("", "alias-late/other", "x"), "namespace of a tenant");

    admin.put("tenants/alias-late/db", "{}");
    for (String folder : List.of("tenants", "Tenants/", "tenants/alias-late", "tenants/alias-late/db")) {
      assertRejected(alias("", "alias-in", folder), "another tenant");
    }
    admin.ok(MOUNTS, alias("", "alias-all", ""));
    call(follower, 400, "GET", "alias-all/data/tenants/alias-late/db", "");
    call(follower, 400, "GET", "alias-all/data/tenants%2Falias-late/db", "");
    call(follower, 400, "LIST", "alias-all/metadata/tenants", "");
  }

  @Test
  void singleTenantCredentialCannotUseOtherTenantsAliases() throws Exception {
    admin.ok(MOUNTS, alias(TestCluster.JWT_TENANT, "kv", "aliased"));
    admin.ok(MOUNTS, alias("alias-foreign", "foreign", ""));
    admin.put("tenants/alias-foreign/db", "{}");
    String token = "X-Vault-Token: "
        + cluster.authority().issueJwt(SpiffeId.parse(TestCluster.SUPERUSER), List.of(TestCluster.JWT_AUDIENCE));
    call(follower, 200, "POST", "kv/data/x", DATA, token);
    call(follower, 200, "GET", TestCluster.JWT_TENANT + "/kv/data/x", "", token);
    call(follower, 403, "GET", "alias-foreign/foreign/data/db", "", token);
    call(follower, 403, "GET", "foreign/data/db", "", token, NAMESPACE + "alias-foreign");
    assertThat(follower.text("GET", "/v1/sys/mounts", "", token, NAMESPACE + "alias-foreign").body())
        .doesNotContain("foreign");
  }

  @Test
  void anonymousCallerCannotDetectAlias() throws Exception {
    admin.ok(MOUNTS, alias("", "alias-known", "alias-known"));
    try (HttpClient anonymous = cluster.plainClient()) {
      for (String path : List.of("%s/data/x", "%s/config", "%s/invalid", "sys/internal/ui/mounts/%s")) {
        for (String mount : List.of("alias-known", "alias-unknown")) {
          HttpResponse<String> response = anonymous.send(
              HttpRequest.newBuilder(cluster.vaultAddress(0).resolve("/v1/" + path.formatted(mount))).build(),
              HttpResponse.BodyHandlers.ofString());
          assertThat(response.statusCode() + response.body()).isEqualTo("403{\"errors\":[\"permission denied\"]}");
        }
      }
    }
    assertThat(call(follower, 403, "GET", "alias-known/data/x", "", "X-Vault-Token: wrong").body())
        .contains("invalid token");
  }

  @Test
  void tenantAdminManagesOnlyOwnTenantsAliases() throws Exception {
    AuditCaller pilot = new AuditCaller(cluster, AuditCaller.SCOPED + "alias-own");
    pilot.ok(MOUNTS, alias("", "kv", "kv"));
    assertThat(list(new AuditCaller(cluster, AuditCaller.SCOPED + "alias-own/role/auditor"), ""))
        .isEqualTo(list(admin, "alias-own")).containsExactly(new Mount("kv/", "kv/"));
    for (String other : List.of(AuditCaller.SCOPED + "alias-other", AuditCaller.SCOPED + "alias-own/part",
        TestCluster.OUTSIDER + "/mounts")) {
      for (String route : List.of(MOUNTS, DELETE, LIST)) {
        assertThat(new AuditCaller(cluster, other).post(route, alias("alias-own", "kv", "x")).status()).isEqualTo(401);
      }
    }
    pilot.tenant("close", "alias-own");
    assertThat(admin.post(MOUNTS, alias("alias-own", "kv", "x")).status()).isEqualTo(401);
    pilot.ok(DELETE, "{'path':'kv'}");
  }

  @Test
  void invalidAliasesAreRejectedAndChangeNothing() throws Exception {
    admin.ok(MOUNTS, alias("alias-rules", "team/kv", "kv"));
    List<String> reserved = new ArrayList<>(cluster.node(0).spikeApi().topLevelPathSegments());
    reserved.addAll(List.of("secret", "sys/x", "auth", "team/secret", "x/sys/y"));
    for (String path : reserved) {
      assertRejected(alias("alias-rules", path, "x"), "is reserved");
    }
    for (String path : List.of("", "/", "/kv", "a//b", "a/..", "a b", "a%2Fb")) {
      assertRejected(alias("alias-rules", path, "x"), "must have only letters");
    }
    for (String folder : List.of("/x", "a//b", "../x")) {
      assertRejected(alias("alias-rules", "kv", folder), "no leading slash");
    }
    assertRejected(alias("alias-rules", "kv", "a\\n"), "control characters");
    assertRejected(alias("alias-rules", "k".repeat(129), "x"), "at most 128");
    assertRejected(alias("alias-rules", "kv", "x".repeat(257)), "at most 256");
    assertRejected(alias("alias-rules", "team", "x"), "overlaps the mount alias team/kv/");
    assertRejected(alias("alias-rules", "team/kv/x", "x"), "overlaps the mount alias team/kv/");
    assertRejected(alias("alias-rules/x", "kv", "x"), "invalid tenant name");
    assertThat(admin.post(MOUNTS, "{'tenant':'alias-rules','path':'team/kv','folder':'x','createOnly':true}").status())
        .isEqualTo(409);
    assertThat(admin.post(DELETE, "{'tenant':'alias-rules','path':'kv'}").status()).isEqualTo(404);
    assertThat(admin.ok(MOUNTS, alias("alias-rules", "team/kv/", "kv/")).body()).contains("\"changed\":false");
    for (String tenant : List.of("alias-rules", "alias-absent")) {
      assertThat(admin.ok(MOUNTS, "{'tenant':'" + tenant + "','path':'kv','folder':'x','dryRun':true}").body())
          .contains("\"changed\":true");
    }
    assertThat(list(admin, "alias-rules")).containsExactly(new Mount("team/kv/", "kv/"));
    assertThat(admin.post(LIST, "{'tenant':'alias-absent'}").status()).isEqualTo(404);
  }

  @Test
  void concurrentChangesAreKeptAndRetriedDeleteSucceeds() throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Response> put : threads.invokeAll(IntStream.range(0, 6)
          .<Callable<Response>>mapToObj(
              i -> () -> new AuditCaller(cluster, cluster.client(i % 3, TestCluster.SUPERUSER))
                  .ok(MOUNTS, alias("alias-race", "kv" + i, "kv")))
          .toList())) {
        put.get();
      }
    }
    assertThat(list(admin, "alias-race")).hasSize(6);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(
          follower.post(DELETE, "{\"tenant\":\"alias-race\",\"path\":\"kv0\"}", "X-Spike-Request-Id: alias-retry")
              .status())
          .isEqualTo(200);
    }
    assertThat(list(admin, "alias-race")).hasSize(5);
  }

  @Test
  void suspendedOrSealedTenantReturns503Not404() throws Exception {
    String path = "alias-life/kv/data/db";
    admin.ok(MOUNTS, alias("alias-life", "kv", "apps"));
    call(follower, 200, "POST", path, DATA);

    admin.tenant("suspend", "alias-life");
    call(follower, 503, "GET", path, "");
    admin.tenant("resume", "alias-life");

    admin.tenant("seal", "alias-life");
    assertThat(call(follower, 503, "GET", path, "").body()).contains("namespace is sealed");
    call(follower, 503, "GET", "sys/internal/ui/mounts/kv/db", "", NAMESPACE + "alias-life");
    call(cluster.client(0, "spiffe://spike.ist/tenant/alias-life/app"), 503, "GET", path, "");
    call(cluster.client(0, AuditCaller.SCOPED + "alias-other"), 403, "GET", path, "");
    admin.tenant("unseal", "alias-life");
    await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> call(follower, 200, "GET", path, ""));
  }
}
