package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.TenantKeyRequest;
import io.spike.api.wire.TenantCodecs;
import io.spike.keeper.Shamir;
import io.spike.nexus.RawHttps.Lines;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.EventStore;
import io.spike.store.TenantHeldKeyManager;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The watch route streams changes to callers that may read them. */
@ExtendWith(SharedCluster.class)
class WatchRouteIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String WATCH = "/v1/watch";

  /** Returns the position of the write. */
  private static String write(TestCluster cluster, String target, String body) throws IOException {
    Response response = cluster.client(cluster.leader(), TestCluster.SUPERUSER).post(target, body);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return response.header("X-Spike-Position");
  }

  private static String put(TestCluster cluster, String path) throws IOException {
    return write(cluster, SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"canary-watched\"}}");
  }

  private static String allow(TestCluster cluster, String name, String id, String path) throws IOException {
    return write(cluster, "/v1/acl/policy", "{\"name\":\"" + name + "\",\"spiffeidPattern\":\"^" + id
        + "$\",\"pathPattern\":\"^" + path + "$\",\"permissions\":[\"read\"]}");
  }

  /** The next line that is not a heartbeat. */
  private static String nextChange(Lines lines) throws IOException {
    while (true) {
      String line = Objects.requireNonNull(lines.next());
      if (line.contains(",")) {
        return line;
      }
    }
  }

  @Test
  void watchReportsEachChangeOnceWithoutValue(TestCluster cluster) throws Exception {
    String begin = put(cluster, "watched/a/one");
    try (Lines lines = cluster.client(cluster.follower(), TestCluster.SUPERUSER)
        .lines(WATCH + "?path=watched/a&from=" + begin)) {
      assertThat(lines.next()).isEqualTo("{\"position\":\"" + begin + "\"}");
      put(cluster, "watched/abc");
      String second = put(cluster, "watched/a");
      assertThat(nextChange(lines)).startsWith("{\"position\":\"" + second + "\",\"time\":\"20")
          .endsWith("\"kind\":\"SecretWritten\",\"path\":\"watched/a\",\"versions\":[1]}");
      String gone = write(cluster, SECRETS + "?action=delete", "{\"path\":\"watched/a/one\",\"versions\":[1]}");
      assertThat(nextChange(lines)).startsWith("{\"position\":\"" + gone)
          .endsWith("\"kind\":\"SecretDeleted\",\"path\":\"watched/a/one\",\"versions\":[1]}");
    }
    try (Lines again = cluster.client(cluster.leader(), TestCluster.SUPERUSER)
        .lines(WATCH + "?path=watched/a/&from=" + begin)) {
      again.next();
      assertThat(nextChange(again)).as("changes since the start position").contains("SecretDeleted", "watched/a/one");
    }
  }

  @Test
  void watchReportsOnlyCurrentlyReadablePaths(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/watching";
    String begin = allow(cluster, "watching", id, "heard/.*");
    allow(cluster, "heard-end", id, "end/of/heard");
    try (Lines lines = cluster.client(cluster.follower(), id).lines(WATCH + "?from=" + begin)) {
      lines.next();
      put(cluster, "unheard/x");
      put(cluster, "tenants/heard/x");
      put(cluster, "heard/x");
      assertThat(nextChange(lines)).contains("\"path\":\"heard/x\"");
      write(cluster, "/v1/acl/policy?action=delete", "{\"id\":\"watching\"}");
      put(cluster, "heard/x");
      put(cluster, "end/of/heard");
      assertThat(nextChange(lines)).contains("\"path\":\"end/of/heard\"");
    }
  }

  @Test
  void revokingLastPermissionEndsWatchWithRecordedDenial(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/revoked";
    allow(cluster, "revoked", id, "revoked/(a|b)/.*");
    allow(cluster, "revoked-too", id, "revoked/b/.*");
    String begin = allow(cluster, "revoked-elsewhere", id, "elsewhere/.*");
    RawHttps client = cluster.client(cluster.follower(), id);
    try (Lines ended = client.lines(WATCH + "?path=revoked/a");
        Lines surviving = client.lines(WATCH + "?path=revoked");
        Lines never = client.lines(WATCH + "?path=never")) {
      ended.next();
      surviving.next();
      never.next();
      put(cluster, "revoked/a/x");
      assertThat(nextChange(ended)).contains("\"path\":\"revoked/a/x\"");
      String revocation = write(cluster, "/v1/acl/policy?action=delete", "{\"id\":\"revoked\"}");
      String end = "{\"position\":\"" + revocation + "\",\"err\":\"access_unauthorized\"}";
      assertThat(nextChange(ended)).isEqualTo(end);
      assertThat(ended.reader().readLine()).isEmpty();
      assertThat(ended.reader().readLine()).as("the last chunk").isEqualTo("0");
      try (Lines resumed = cluster.client(cluster.leader(), id).lines(WATCH + "?path=revoked/a&from=" + begin)) {
        resumed.next();
        assertThat(nextChange(resumed)).as("when resumed on another node from an earlier position").isEqualTo(end);
      }

      nextChange(surviving);
      put(cluster, "revoked/b/x");
      assertThat(nextChange(surviving)).contains("\"path\":\"revoked/b/x\"");
      String narrowed = allow(cluster, "revoked-too", id, "other/.*");
      assertThat(nextChange(surviving)).as("a narrowed policy ends it too").contains(narrowed, "access_unauthorized");
      allow(cluster, "never", id, "never/.*");
      put(cluster, "never/x");
      assertThat(nextChange(never)).as("a watch that never had permission stays open").contains("\"path\":\"never/x\"");
    }
    Response denials = cluster.client(0, TestCluster.SUPERUSER).post("/v1/audit/query",
        "{\"actor\":\"" + id + "\",\"outcome\":\"denied\"}");
    assertThat(denials.body()).contains("\"operation\":\"watch\"", "\"path\":\"revoked/a\"",
        "no policy allows read any more since entry 1.");
  }

  @Test
  void exclusionHidesChangesAndEndsWatchOfExcludedFolder(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/excluded";
    allow(cluster, "excluded", id, "excluded/.*");
    RawHttps client = cluster.client(cluster.follower(), id);
    try (Lines ended = client.lines(WATCH + "?path=excluded/a/b");
        Lines surviving = client.lines(WATCH + "?path=excluded")) {
      ended.next();
      surviving.next();
      new AuditCaller(cluster, TestCluster.SUPERUSER).ok("/v1/acl/policy", PeopleFixture
          .excluding(PeopleFixture.policy("excluded", "^" + id + "$", "^excluded/.*$", "read"), "^[^/]+/a/.*$"));
      put(cluster, "excluded/a/b/x");
      put(cluster, "excluded/c");
      assertThat(nextChange(ended)).contains("access_unauthorized");
      assertThat(nextChange(surviving)).contains("\"path\":\"excluded/c\"");
    }
  }

  @Test
  void lockingOutOperatorsEndsWatchesAllowedByOperatorPolicy(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/closed-out";
    put(cluster, "tenants/closing/x");
    allow(cluster, "closed-out", id, "tenants/closing/.*");
    try (Lines lines = cluster.client(cluster.follower(), id).lines(WATCH + "?path=tenants/closing")) {
      lines.next();
      Response closed = cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/closing")
          .post("/v1/tenants?action=close", "{\"name\":\"closing\"}");
      assertThat(closed.status()).as(closed.header("X-Spike-Message")).isEqualTo(200);
      assertThat(nextChange(lines)).contains("access_unauthorized");
    }
  }

  @Test
  void idleWatchEndsWhenTenantIsSuspendedOrSealed(TestCluster cluster) throws Exception {
    RawHttps operator = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    for (String action : new String[]{"suspend", "seal"}) {
      String position = put(cluster, "tenants/idle-" + action + "/db");
      try (Lines lines = operator.lines(WATCH + "?path=tenants/idle-" + action + "/db&from=" + position)) {
        assertThat(lines.next()).isNotNull();
        write(cluster, "/v1/tenants?action=" + action, "{\"name\":\"idle-" + action + "\"}");
        assertThat(lines.next()).as(action).isNull();
      }
    }
  }

  @Test
  void watchSkipsSuspendedOrSealedTenantAndReplaysItOnceAvailable(TestCluster cluster)
      throws Exception {
    String begin = put(cluster, "tenants/watch-shut/one");
    put(cluster, "tenants/watch-shut/two");
    RawHttps operator = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    String tenantWatch = WATCH + "?path=tenants/watch-shut&from=" + begin;
    for (String[] actions : new String[][]{{"suspend", "resume"}, {"seal", "unseal"}}) {
      write(cluster, "/v1/tenants?action=" + actions[0], "{\"name\":\"watch-shut\"}");
      put(cluster, "while/" + actions[0]);
      try (Lines all = operator.lines(WATCH + "?from=" + begin)) {
        String received = "";
        while (!received.contains("while/" + actions[0])) {
          received += Objects.requireNonNull(all.next());
        }
        assertThat(received).doesNotContain("tenants/watch-shut");
      }
      Response refused = operator.get(tenantWatch);
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.header("X-Spike-Message")).isEqualTo("the watched tenant is currently unavailable");

      write(cluster, "/v1/tenants?action=" + actions[1], "{\"name\":\"watch-shut\"}");
      try (Lines lines = operator.lines(tenantWatch)) {
        lines.next();
        assertThat(nextChange(lines)).contains("\"path\":\"tenants/watch-shut/two\"");
      }
    }
  }

  @Test
  @Tag("faults")
  void clusterWideWatchWaitsUntilTenantKeyArrivesOrTenantIsSealed(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      String begin = put(cluster, "first");
      put(cluster, "tenants/held/db");
      put(cluster, "behind");
      holdKey(cluster, "held");
      String id = TestCluster.OUTSIDER + "/revoked";
      String allowed = allow(cluster, "revoked", id, "behind");
      write(cluster, "/v1/acl/policy?action=delete", "{\"id\":\"revoked\"}");

      cluster.node(2).store().sealManager().seal();
      cluster.awaitServing();
      try (Lines all = cluster.client(2, TestCluster.SUPERUSER).lines(WATCH + "?from=" + begin)) {
        assertThat(nextChange(all)).as("another node has the keys").contains("\"path\":\"tenants/held/db\"");
      }

      for (int i = 0; i < 3; i++) {
        cluster.stop(i);
      }
      cluster.restart(0);
      cluster.restart(1);
      cluster.awaitServing();
      try (Lines all = cluster.client(0, TestCluster.SUPERUSER).lines(WATCH + "?from=" + begin);
          Lines revoked = cluster.client(1, id).lines(WATCH + "?from=" + allowed)) {
        all.next();
        revoked.next();
        cluster.restart(2);
        assertThat(nextChange(all)).as("no node has the keys").contains("\"path\":\"behind\"");
        assertThat(nextChange(revoked)).contains("access_unauthorized");
      }
    }
  }

  /** Returns once all nodes have the key of the tenant's holder. */
  private static void holdKey(TestCluster cluster, String tenant) throws IOException {
    try (SecretBytes key = Shamir.newKey(new SecureRandom())) {
      // With a threshold of one, the shard is the key.
      TenantKeyRequest request = new TenantKeyRequest(tenant, 1, new TreeMap<>(Map.of(1, key.copy())));
      Response response = cluster.client(0, "spiffe://spike.ist/spike/pilot/scope/tenants/" + tenant)
          .post("/v1/tenants/key", new String(TenantCodecs.KEY_REQUEST.encode(request), UTF_8));
      assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    }
    TestCluster.await("all nodes have the key", () -> IntStream.range(0, 3).allMatch(i -> {
      EventStore store = cluster.node(i).store();
      return store.state().tenants().values().stream().anyMatch(Tenant::hasTenantHeldKey)
          && TenantHeldKeyManager.of(store).tenantsMissingKeys().isEmpty();
    }));
  }

  @Test
  void policyChangesAreReportedOnlyToPermittedCallers(TestCluster cluster) throws Exception {
    write(cluster, SECRETS, "{\"path\":\"tenants/watch-a/x\",\"values\":{}}");
    String pilot = "spiffe://spike.ist/spike/pilot/scope/tenants/watch-a";
    try (Lines own = cluster.client(0, pilot).lines(WATCH);
        Lines all = cluster.client(0, TestCluster.SUPERUSER).lines(WATCH)) {
      own.next();
      all.next();
      allow(cluster, "of-the-system", TestCluster.OUTSIDER, "some");
      cluster.client(0, pilot).post("/v1/acl/policy", "{\"name\":\"of-a\",\"spiffeidPattern\":\"^spiffe://a/b$\","
          + "\"pathPattern\":\"^x$\",\"permissions\":[\"read\"]}");
      assertThat(nextChange(own))
          .endsWith("\"kind\":\"PolicyWritten\",\"tenant\":\"watch-a\",\"policy\":\"of-a\",\"versions\":[1]}");
      assertThat(nextChange(all)).contains("\"policy\":\"of-the-system\"").doesNotContain("tenant");
      assertThat(nextChange(all)).contains("\"policy\":\"of-a\"");
    }
  }

  @Test
  void invalidStartPositionIsRejected(TestCluster cluster) throws Exception {
    RawHttps client = cluster.client(0, TestCluster.OUTSIDER + "/many");
    Response wrong = client.get(WATCH + "?from=x");
    assertThat(wrong.status()).isEqualTo(400);
    assertThat(wrong.header("X-Spike-Message")).isEqualTo("from must be a position such as 1.42");
    assertThat(client.get(WATCH + "?from=0.1").status()).isEqualTo(410);
  }
}
