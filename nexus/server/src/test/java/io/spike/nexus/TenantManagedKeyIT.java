package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditBundle;
import io.spike.api.RestoreAnswer;
import io.spike.api.Routes;
import io.spike.api.TenantDetails;
import io.spike.api.TenantKeyRequest;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.TenantCodecs;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShareSet;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.EventStore;
import io.spike.store.TenantHeldKeyManager;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenant-held key: the operator's root key unseals every tenant except this one. */
@Tag("faults")
class TenantManagedKeyIT {

  private static final int MAX_RETRIES = 1000;
  private static final String SECRETS = "/v1/store/secrets";
  private static final String GET = SECRETS + "?action=get";
  private static final String KEY = "/v1/tenants/key";
  private static final String TENANT_PILOT = "spiffe://spike.ist/spike/pilot/scope/tenants/held";

  @TempDir
  Path data;

  private static SortedMap<Integer, byte[]> shareSet(int threshold, int shares) {
    SecureRandom random = new SecureRandom();
    SortedMap<Integer, byte[]> all = new TreeMap<>();
    try (SecretBytes key = Shamir.newKey(random);
        ShareSet shareSet = Shamir.newShareSet(key, threshold, shares, random)) {
      for (Shard shard : shareSet.shards(key)) {
        all.put(shard.index(), shard.value().copy());
        shard.close();
      }
    }
    return all;
  }

  private static Response send(RawHttps client, String action, int threshold, SortedMap<Integer, byte[]> shards)
      throws IOException {
    return client.post(KEY + action,
        new String(TenantCodecs.KEY_REQUEST.encode(new TenantKeyRequest("held", threshold, shards)), UTF_8));
  }

  private static RestoreAnswer submitShard(RawHttps client, SortedMap<Integer, byte[]> shards, int index)
      throws Exception {
    Response response = send(client, "?action=shard", 0, new TreeMap<>(Map.of(index, shards.get(index))));
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return Codecs.of(RestoreAnswer.class).decode(response.body().getBytes(UTF_8));
  }

  /** Retries on 503, as clients do: a node may be reopening the tenant with its other key. */
  private static Response returnKey(RawHttps client) {
    try {
      Response response = send(client, "?action=return", 0, new TreeMap<>());
      for (int again = 0; response.status() == 503 && again < MAX_RETRIES; again++) {
        response = send(client, "?action=return", 0, new TreeMap<>());
      }
      return response;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String log(RawHttps client, String kind) {
    try {
      return client.post("/v1/audit/log", "{\"kind\":\"" + kind + "\"}").body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void ok(Response response) {
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
  }

  private static void put(RawHttps client, String path) throws IOException {
    ok(client.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"1\"}}"));
  }

  private static void awaitStatus(TestCluster cluster, String what, int status) {
    TestCluster.await(what, () -> {
      try {
        for (int i = 0; i < 3; i++) {
          if (cluster.client(i, TestCluster.SUPERUSER).post(GET, "{\"path\":\"tenants/held/db\"}")
              .status() != status) {
            return false;
          }
        }
        return true;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private static void awaitKeyEverywhere(TestCluster cluster) {
    TestCluster.await("all nodes have the holders' key", () -> {
      for (int i = 0; i < 3; i++) {
        EventStore store = cluster.node(i).store();
        if (!store.sealManager().isUnsealed()
            || store.state().tenants().values().stream().noneMatch(Tenant::hasTenantHeldKey)
            || !TenantHeldKeyManager.of(store).tenantsMissingKeys().isEmpty()) {
          return false;
        }
      }
      return true;
    });
  }

  @Test
  void tenantWithOwnKeyNeedsKeyHolderShardsAfterFullRestart() throws Exception {
    SortedMap<Integer, byte[]> shards = shareSet(2, 3);
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      RawHttps operator = cluster.client(0, TestCluster.SUPERUSER);
      RawHttps own = cluster.client(1, TENANT_PILOT);
      put(operator, "tenants/held/db");
      put(operator, "tenants/other/db");
      assertRejectsInvalidKeyRequests(cluster, shards);
      Response held = send(own, "", 2, shards);
      ok(held);
      TenantDetails details = TenantCodecs.ANSWER.decode(held.body().getBytes(UTF_8)).tenants().getFirst();
      assertThat(details.threshold()).isEqualTo(2);
      assertThat(details.shards()).isEqualTo(3);
      awaitKeyEverywhere(cluster);
      put(own, "tenants/held/later");

      cluster.stop(2);
      cluster.restart(2);
      cluster.awaitServing();
      awaitKeyEverywhere(cluster);
      ok(cluster.client(2, TENANT_PILOT).post(GET, "{\"path\":\"tenants/held/db\"}"));

      for (int i = 0; i < 3; i++) {
        cluster.stop(i);
      }
      for (int i = 0; i < 3; i++) {
        cluster.restart(i);
      }
      cluster.awaitServing();
      awaitStatus(cluster, "the tenant is sealed", 423);
      ok(operator.post(GET, "{\"path\":\"tenants/other/db\"}"));
      Response refused = operator.post("/v1/tenants?action=unseal", "{\"name\":\"held\"}");
      assertThat(refused.status()).isEqualTo(423);
      assertThat(refused.header("X-Spike-Message")).contains("2 shards from its key holders");

      byte[] wrong = Objects.requireNonNull(shards.get(1)).clone();
      wrong[31] ^= 1;
      assertThat(send(own, "?action=shard", 0, new TreeMap<>(Map.of(1, wrong))).header("X-Spike-Message"))
          .isEqualTo(
              "shard 1 is not valid for this tenant: it is mistyped, or belongs to an older key or another tenant");
      assertThat(submitShard(own, shards, 3).remaining()).isEqualTo(1);
      assertThat(submitShard(operator, shards, 3)).extracting(RestoreAnswer::remaining, RestoreAnswer::note)
          .containsExactly(1L, "shard 3 was already submitted");
      assertThat(operator.post(GET, "{\"path\":\"tenants/held/db\"}").status()).isEqualTo(423);
      assertThat(submitShard(own, shards, 1).restored()).isTrue();
      awaitStatus(cluster, "the tenant is open", 200);
      assertThat(log(operator, "TenantChanged")).contains("no node has the key of its holders any more",
          "shard 1 by " + TENANT_PILOT + ", shard 3 by " + TENANT_PILOT);

      TestCluster.await("the leader also rotates the cipher key",
          () -> log(operator, "CipherKeyRotated").contains("\"spiffe://spike.ist/spike/nexus"));
      List<CompletableFuture<Response>> returns = IntStream.range(0, 6).mapToObj(i -> CompletableFuture
          .supplyAsync(() -> returnKey(cluster.client(i % 3, TENANT_PILOT)), Thread.ofVirtual()::start)).toList();
      returns.forEach(response -> ok(response.join()));
      assertThat(cluster.node(cluster.leader()).store().state().tenants().values()).noneMatch(
          Tenant::hasTenantHeldKey);
    }
  }

  @Test
  void nodeMissingTenantManagedKeyReturns503ToWorkloads() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      RawHttps own = cluster.client(0, TENANT_PILOT);
      put(cluster.client(0, TestCluster.SUPERUSER), "tenants/held/db");
      ok(own.post("/v1/acl/policy", "{\"name\":\"app\",\"spiffeidPattern\":\"^" + TestCluster.OUTSIDER
          + "$\",\"pathPattern\":\"^db$\",\"permissions\":[\"read\",\"list\"]}"));
      ok(send(own, "", 2, shareSet(2, 3)));
      awaitKeyEverywhere(cluster);

      RawHttps workload = cluster.client(2, TestCluster.OUTSIDER);
      cluster.node(2).store().sealManager().seal();
      Set<String> responses = new TreeSet<>();
      TestCluster.await("the node has all keys again", () -> {
        try {
          responses.add(workload.post(Routes.SECRETS_NAMES, "{\"prefix\":\"tenants/held/\"}").body());
          int status = workload.post(GET, "{\"path\":\"tenants/held/db\"}").status();
          responses.add("get " + status);
          return status == 200;
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
      assertThat(responses).allMatch(response -> response.equals("get 200") || response.equals("get 503")
          || response.contains("state_not_ready") || response.contains("tenants/held/db"));
    }
  }

  @Test
  void auditQueryReturns503WhileStoppedNodeMayHoldTenantKey() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      RawHttps operator = cluster.client(0, TestCluster.SUPERUSER);
      Response written = operator.post(SECRETS, "{\"path\":\"tenants/held/team/db\",\"values\":{}}");
      ok(written);
      String entry = written.header("X-Spike-Position").substring("1.".length());
      ok(send(cluster.client(0, TENANT_PILOT), "", 2, shareSet(2, 3)));
      awaitKeyEverywhere(cluster);
      for (int i = 0; i < 3; i++) {
        cluster.stop(i);
      }
      cluster.restart(0);
      cluster.restart(1);
      cluster.awaitServing();

      String one = "{\"sequence\":" + entry + "}";
      for (String own : List.of(TENANT_PILOT, TENANT_PILOT + "/role/auditor")) {
        assertThat(cluster.client(0, own).post("/v1/audit/query", "{}").header("X-Spike-Message"))
            .isEqualTo("this node does not have the tenant's keys yet; retry, or use another node");
      }
      assertThat(cluster.client(0, TENANT_PILOT + "/team").post("/v1/audit/prove", one).status()).isEqualTo(503);
      assertThat(operator.post("/v1/audit/span", "{\"first\":" + entry + ",\"last\":" + entry + "}").status())
          .isEqualTo(503);
      Response proven = operator.post("/v1/audit/prove", one);
      ok(proven);
      assertThat(Codecs.of(AuditBundle.class).decode(proven.body().getBytes(UTF_8)).parts()).isEmpty();
      ok(operator.post("/v1/audit/log", "{\"from\":" + entry + ",\"to\":" + entry + "}"));
    }
  }

  private static void assertRejectsInvalidKeyRequests(TestCluster cluster, SortedMap<Integer, byte[]> shards)
      throws Exception {
    assertThat(send(cluster.client(0, TestCluster.SUPERUSER), "", 2, shards).header("X-Spike-Message"))
        .isEqualTo(
            "only the tenant's pilot can change who holds its key, because whoever generates the key sees all its shards");
    for (String id : List.of(TestCluster.OUTSIDER, TENANT_PILOT + "-not", TENANT_PILOT + "/role/auditor",
        TENANT_PILOT + "/part")) {
      for (String action : List.of("", "?action=return", "?action=shard")) {
        SortedMap<Integer, byte[]> sent = action.isEmpty() ? shards : new TreeMap<>(Map.of(1, shards.get(1)));
        assertThat(send(cluster.client(0, id), action, 2, sent).status()).as(id).isEqualTo(401);
      }
    }
    SortedMap<Integer, byte[]> mixed = new TreeMap<>(shards);
    mixed.put(3, shareSet(2, 3).get(3));
    assertThat(send(cluster.client(0, TENANT_PILOT), "", 2, mixed).header("X-Spike-Message"))
        .isEqualTo("shard 3 does not belong to the same key as the preceding shards");
    assertThat(send(cluster.client(0, TENANT_PILOT), "", 4, shards).header("X-Spike-Message"))
        .isEqualTo("threshold must be from 1 to the number of shards, 3, not 4");
    assertThat(cluster.client(0, TENANT_PILOT).post("/v1/tenants?action=seal", "{\"name\":\"held\"}")
        .header("X-Spike-Message"))
        .startsWith("only an operator can seal a tenant that has no tenant-held key");
  }
}
