package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.TenantPartsAnswer;
import io.spike.api.TenantPartsAnswer.Part;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.log.LogWriter;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.scope.ScopeEvent.ScopeLimited;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A scope's limits are set by the administrators above it, and apply to every writer and every API. */
@ExtendWith(SharedCluster.class)
class FolderQuotaRoutesIT {

  private static final String PARTS = "/v1/tenants/parts";
  private static final String SECRETS = "/v1/store/secrets";
  private static final String SCOPE = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  private static Response put(RawHttps client, String path) throws Exception {
    return client.post(SECRETS, "{\"path\":\"tenants/" + path + "\",\"values\":{\"a\":\"b\"}}");
  }

  private static Response limit(RawHttps client, String tenant, String scope, String limits) throws Exception {
    return client.post(PARTS + "?action=update",
        "{\"name\":\"" + tenant + "\",\"part\":\"" + scope + "\",\"limits\":{" + limits + "}}");
  }

  private static List<Part> scopes(Response response) throws Exception {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return Codecs.of(TenantPartsAnswer.class).decode(response.body().getBytes(UTF_8)).parts();
  }

  private static List<String> visibleScopes(RawHttps client) throws Exception {
    return scopes(client.post(PARTS + "?action=list", "{\"name\":\"parted\"}")).stream().map(Part::part).toList();
  }

  @Test
  void folderQuotaIsSetByParentAdminAndVisibleToFolderAdmin(TestCluster cluster) throws Exception {
    RawHttps tenant = cluster.client(cluster.follower(), SCOPE + "parted");
    RawHttps team = cluster.client(0, SCOPE + "parted/team-a");
    assertThat(put(tenant, "parted/team-a/sub/x").status()).isEqualTo(200);
    assertThat(put(tenant, "parted/team-ab/x").status()).isEqualTo(200);

    assertThat(scopes(limit(tenant, "parted", "team-a", "\"secrets\":5,\"versions\":9")))
        .containsExactly(new Part("team-a", Map.of("secrets", 5L, "versions", 9L),
            Map.of("secrets", 1L, "versions", 1L, "bytes", 64L)));
    assertThat(scopes(limit(team, "parted", "team-a/sub", "\"bytes\":100")).getFirst().use()).containsEntry("bytes",
        64L);
    scopes(limit(cluster.client(1, TestCluster.SUPERUSER), "parted", "team-b", "\"value-bytes\":100"));
    assertThat(scopes(limit(tenant, "parted", "team-a", "\"versions\":0")).getFirst().limits())
        .isEqualTo(Map.of("secrets", 5L));

    assertThat(limit(team, "parted", "team-a", "\"secrets\":50").status()).isEqualTo(401);
    assertThat(limit(team, "parted", "team-b", "\"secrets\":50").status()).isEqualTo(401);
    assertThat(limit(cluster.client(0, SCOPE + "parted/role/auditor"), "parted", "team-a", "\"secrets\":50").status())
        .isEqualTo(401);
    assertThat(limit(cluster.client(0, SCOPE + "other"), "parted", "team-a", "\"secrets\":50").status())
        .isEqualTo(401);
    assertThat(limit(cluster.client(0, TestCluster.OUTSIDER), "parted", "team-a", "\"secrets\":50").status())
        .isEqualTo(401);

    assertThat(visibleScopes(tenant)).containsExactly("team-a", "team-a/sub", "team-b");
    assertThat(visibleScopes(team)).containsExactly("team-a", "team-a/sub");
    assertThat(visibleScopes(cluster.client(0, SCOPE + "parted/team-b/role/auditor"))).containsExactly("team-b");
    assertThat(cluster.client(0, SCOPE + "other").post(PARTS + "?action=list", "{\"name\":\"parted\"}").status())
        .isEqualTo(401);
  }

  @Test
  void invalidFolderOrLimitIsRejected(TestCluster cluster) throws Exception {
    RawHttps pilot = cluster.client(0, TestCluster.SUPERUSER);
    for (String scope : List.of("", "/team-a", "team-a/", "team-a//db")) {
      assertThat(limit(pilot, "parted", scope, "\"secrets\":1").header("X-Spike-Message"))
          .isEqualTo(
              "part must be a folder inside the tenant, such as team-a or team-a/db, without a leading or trailing slash");
    }
    assertThat(limit(pilot, "parted", "team-a", "\"policies\":1").header("X-Spike-Message"))
        .isEqualTo("a scope supports only these limits: secrets, versions, bytes, value-bytes");
    assertThat(limit(pilot, "parted", "team-a", "").header("X-Spike-Message"))
        .isEqualTo("limits must contain at least one limit");
    assertThat(limit(pilot, "parted", "team-a", "\"secrets\":-1").status()).isEqualTo(400);
    assertThat(limit(pilot, "parted", "x".repeat(500), "\"secrets\":1").status()).isEqualTo(400);
    assertThat(limit(pilot, "never-parted", "team-a", "\"secrets\":1").status()).isEqualTo(404);
  }

  @Test
  void sealedOrErasedTenantReturnsTenantError(TestCluster cluster) throws Exception {
    RawHttps pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    assertThat(put(pilot, "closed-parts/team-a/x").status()).isEqualTo(200);
    assertThat(pilot.post("/v1/tenants?action=seal", "{\"name\":\"closed-parts\"}").status()).isEqualTo(200);
    assertThat(limit(pilot, "closed-parts", "team-a", "\"secrets\":1").body()).contains("tenant_sealed");
    assertThat(pilot.post("/v1/tenants?action=erase", "{\"name\":\"closed-parts\",\"confirm\":\"closed-parts\"}")
        .status()).isEqualTo(200);
    assertThat(limit(pilot, "closed-parts", "team-a", "\"secrets\":1").body()).contains("tenant_erased");
  }

  /** Counting other scopes may be slow or fail. */
  @Test
  void settingQuotaComputesUsageOfThatFolderOnly(TestCluster cluster) throws Exception {
    int follower = cluster.follower();
    NexusNode node = cluster.node(follower);
    RawHttps pilot = cluster.client(follower, TestCluster.SUPERUSER);
    assertThat(put(pilot, "beside/x").status()).isEqualTo(200);
    assertThat(put(pilot, "alone/team-a/x").status()).isEqualTo(200);
    int beside = node.store().tenants().number("beside").orElseThrow();
    LogWriter writer = new LogWriter(node.store(), node.raft()::submit, Instant::now);
    for (int i = 0; i < 20; i++) {
      node.store().log().await(writer.write("part " + i, List.of(Mutation.of("part-" + i,
          new ScopeLimited(ScopeLimited.AT_PATH, TenantSettings.of(TenantSetting.MAX_SECRETS, 1)))),
          Instant.now().plus(TestCluster.TIMEOUT),
          _ -> new LogWriter.Authorized(beside, new Caller(TestCluster.SUPERUSER, "superuser", ""))).sequence()).join();
    }
    assertThat(scopes(limit(pilot, "alone", "team-a", "\"secrets\":1")).getFirst().use()).containsEntry("secrets", 1L);
    TestCluster.await("the leader counts the others", () -> node.store().scopes().uncountedScopes().isEmpty());
    String counted = pilot.post("/v1/audit/log", "{\"kind\":\"ScopeCounted\"}").body();
    assertThat(counted.split("\"position\"")).filteredOn(entry -> entry.contains("\"tenantName\":\"beside\""))
        .hasSize(20).noneMatch(entry -> entry.contains("spike/nexus/" + (follower + 1)));
  }

  @Test
  void quotaErrorOnEveryApiReportsFolderLimitAndUsage(TestCluster cluster) throws Exception {
    RawHttps pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
    assertThat(put(pilot, "doors/team-a/x").status()).isEqualTo(200);
    scopes(limit(pilot, "doors", "team-a", "\"secrets\":1"));
    String message = "scope team-a has reached its limit on secrets: the limit is 1 and current usage is 1";
    Response refused = put(pilot, "doors/team-a/y");
    assertThat(refused.status()).isEqualTo(507);
    assertThat(refused.body()).contains("tenant_limit_reached");
    assertThat(refused.header("X-Spike-Message")).isEqualTo(message);
    Response imported = pilot.post("/v1/operator/import", "{\"path\":\"tenants/doors/team-a/y\",\"version\":1,"
        + "\"values\":{\"v\":\"1\"},\"createdTime\":\"2026-01-01T10:00:00Z\","
        + "\"secretCreatedTime\":\"2025-12-31T00:00:00Z\",\"maxVersions\":3}");
    assertThat(imported.status()).isEqualTo(507);
    assertThat(imported.header("X-Spike-Message")).isEqualTo(message);
    Response vault = pilot.text("POST", "/v1/secret/data/team-a/y", "{\"data\":{\"v\":\"1\"}}",
        "X-Vault-Namespace: doors");
    assertThat(vault.status()).isEqualTo(400);
    assertThat(vault.body()).contains(message);
    assertThat(put(pilot, "doors/team-a/x").status()).isEqualTo(200);
    assertThat(put(pilot, "doors/team-ab/y").status()).isEqualTo(200);
  }

  @Test
  void concurrentWritesReachButNeverExceedFolderQuota(TestCluster cluster) throws Exception {
    RawHttps pilot = cluster.client(0, TestCluster.SUPERUSER);
    assertThat(put(pilot, "raced/team-a/first").status()).isEqualTo(200);
    scopes(limit(pilot, "raced", "team-a", "\"secrets\":10"));
    List<Future<Integer>> responses = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 40; i++) {
        String path = "raced/team-a/" + i;
        RawHttps node = cluster.client(i % 3, TestCluster.SUPERUSER);
        responses.add(threads.submit(() -> put(node, path).status()));
      }
    }
    assertThat(responses).extracting(Future::get).containsOnly(200, 507).filteredOn(status -> status == 200).hasSize(9);

    cluster.node(cluster.leader()).raft().transferLeadership(null, TestCluster.TIMEOUT).join();
    cluster.awaitServing();
    assertThat(put(pilot, "raced/team-a/more").header("X-Spike-Message"))
        .isEqualTo("scope team-a has reached its limit on secrets: the limit is 10 and current usage is 10");
  }
}
