package io.spike.nexus;

import static io.spike.testkit.InProcessCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditRecord;
import io.spike.api.BlockLoginRequest;
import io.spike.api.Headers;
import io.spike.api.PutPolicyRequest;
import io.spike.api.Routes;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.SecretValues;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.AuditQueryCodecs;
import io.spike.client.CacheSettings;
import io.spike.client.ClientSettings;
import io.spike.client.SecretCache;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.client.TokenSource;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.HeldPorts;
import io.spike.nexus.RawHttps.Response;
import io.spike.testkit.Link;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The Java client's cache on a follower, while another client changes secrets and access through the leader. */
@ExtendWith(SharedCluster.class)
class SecretCacheIT {

  /** Longer than any test waits, so that only the watch can remove a secret. */
  private static final CacheSettings LASTING = CacheSettings.DEFAULT.withMaxStaleness(Duration.ofMinutes(5))
      .withServeDuringOutage(Duration.ofHours(1));
  private static final CacheSettings BRIEF = CacheSettings.DEFAULT.withMaxStaleness(Duration.ofSeconds(3));
  private static final String PILOTS = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  private static SpikeClient client(TestCluster cluster, int port, String id) {
    return SpikeClient.open(settings(cluster, port, id));
  }

  private static ClientSettings settings(TestCluster cluster, int port, String id) {
    String address = "https://127.0.0.1:" + port;
    return ClientSettings.of(List.of(address), cluster.identity(id), cluster.roles::isNexus)
        .withOnly(List.of(URI.create(address)));
  }

  private static SpikeClient admin(TestCluster cluster) {
    return client(cluster, cluster.port(cluster.leader()), TestCluster.SUPERUSER);
  }

  private static SpikeClient onFollower(TestCluster cluster, String id) {
    return client(cluster, cluster.port(cluster.follower()), id);
  }

  private static Response post(TestCluster cluster, String id, String target, String body) throws IOException {
    Response response = cluster.client(cluster.leader(), id).post(target, body);
    assertThat(response.status()).as(response.header(Headers.MESSAGE)).isEqualTo(200);
    return response;
  }

  private static void put(SpikeClient admin, String value, String... paths) {
    for (String path : paths) {
      admin.put(path, SecretValues.of(Map.of("v", value)));
    }
  }

  private static void allow(SpikeClient admin, String name, String id, String pattern) {
    admin.putPolicy(
        new PutPolicyRequest(name, "^" + id + "$", "^" + pattern + "$", List.of("read"), OptionalLong.empty()));
  }

  /** The value, or the kind of failure. */
  private static String get(SecretCache cache, String path) {
    try (SecretValues values = Objects.requireNonNull(cache.get(path))) {
      return Objects.requireNonNull(values.text("v"));
    } catch (SpikeException e) {
      return e.kind().name();
    }
  }

  private static void awaitResult(SecretCache cache, String path, String expected) {
    await(path + " gives " + expected, () -> get(cache, path).equals(expected));
  }

  private static long requests(TestCluster cluster, String id, String text) {
    return cluster.auditLines.stream().filter(line -> line.contains('"' + id + '"') && line.contains(text)).count();
  }

  /** Caches secrets whose value is 1. Returns once a watch covers the last, so that later changes reach a running watch. */
  private static void load(TestCluster cluster, String id, SecretCache cache, String... paths) {
    for (String path : paths) {
      assertThat(get(cache, path)).isEqualTo("1");
    }
    String last = '"' + paths[paths.length - 1] + '"';
    await("a watch follows the last read",
        () -> requests(cluster, id, last) > 0 && cluster.auditLines.stream()
            .filter(line -> line.contains('"' + id + '"')).dropWhile(line -> !line.contains(last))
            .anyMatch(line -> line.contains(Routes.WATCH_CACHE)));
  }

  @Test
  void cacheFollowsChangesAndRevocationWithoutRecordingHits(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/cache";
    try (SpikeClient admin = admin(cluster);
        SpikeClient app = onFollower(cluster, id);
        SecretCache cache = app.openCache(LASTING)) {
      put(admin, "1", "cache/kept", "cache/changed", "cache/revoked");
      allow(admin, "cache", id, "cache/.*");
      load(cluster, id, cache, "cache/kept", "cache/changed", "cache/revoked");
      allow(admin, "cache", id, "cache/(kept|changed)");
      put(admin, "2", "cache/changed");
      awaitResult(cache, "cache/revoked", "DENIED");
      awaitResult(cache, "cache/changed", "2");
      assertThat(get(cache, "cache/kept")).isEqualTo("1");

      // Other tests' secrets have the same values, and are listed as copies.
      await("the reads are in the audit log",
          () -> admin.audit().usesBy(id, null, null).stream().filter(use -> use.source() == null).count() == 4);
      List<AuditRecord> records = AuditQueryCodecs.PAGE
          .decode(post(cluster, TestCluster.SUPERUSER, "/v1/audit/query", "{\"actor\":\"" + id + "\"}").bytes())
          .records();
      assertThat(records).filteredOn(record -> record.path().equals("cache/kept")).singleElement()
          .extracting(AuditRecord::operation, AuditRecord::count).containsExactly("secret get", 1L);
      assertThat(records).filteredOn(record -> record.operation().equals("watch")).extracting(AuditRecord::path)
          .containsOnly(Routes.WATCH_CACHE);
    }
  }

  @Test
  void watchTreatsForbiddenMissingAndChangedSecretsAlike(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/cache-probe";
    try (SpikeClient admin = admin(cluster)) {
      allow(admin, "cache-probe", id, "cache-probe/.*");
      put(admin, "1", "cache-probe/changed");
      String before = String.valueOf(admin.position());
      put(admin, "2", "cache-probe/changed", "tenants/cache-probe/forbidden");
      String now = String.valueOf(admin.position());
      RawHttps caller = cluster.client(cluster.follower(), id);
      for (List<String> secret : List.of(List.of("tenants/cache-probe/forbidden", now),
          List.of("cache-probe/missing", now), List.of("cache-probe/changed", before),
          List.of("cache-probe/changed", "2.1"), List.of("cache-probe/changed", "1.999999999"))) {
        assertThat(caller.post(Routes.WATCH_CACHE, request("x", 1000, secret.get(0), secret.get(1))).body())
            .contains("{\"confirmedMillis\":0,\"outdated\":[\"" + secret.get(0) + "\"]}\n");
      }
      for (String invalid : List.of("{}", request("", 1000, "a", now), request("x", 999, "a", now),
          request("x", 10_001, "a", now), request("x", 1000, "", now), request("x", 1000, "a", "latest"),
          request("x", 1000, "a", now) + " ".repeat(64 * 1024))) {
        assertThat(caller.post(Routes.WATCH_CACHE, invalid).status()).isEqualTo(400);
      }
    }
  }

  private static String request(String id, long intervalMillis, String path, String position) {
    return "{\"id\":\"%s\",\"intervalMillis\":%d,\"secrets\":{\"%s\":\"%s\"}}".formatted(id, intervalMillis, path,
        position);
  }

  @Test
  @Tag("slow")
  void removalExpiryAndBindingClearSecret(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/cache-removal";
    try (SpikeClient admin = admin(cluster);
        SpikeClient app = onFollower(cluster, id);
        SecretCache cache = app.openCache(LASTING)) {
      allow(admin, "cache-removal", id, "removal/.*");
      put(admin, "0", "removal/replaced");
      String[] paths = {"removal/deleted", "removal/destroyed", "removal/replaced", "removal/bound",
          "removal/expiring"};
      put(admin, "1", paths);
      post(cluster, TestCluster.SUPERUSER, Routes.SECRETS_TYPED_WRITE, attributes("removal/expiring",
          new SecretAttributes(SecretType.RAW, "", Map.of(), Map.of(), null, Instant.now().plusSeconds(8))));
      load(cluster, id, cache, paths);
      admin.delete("removal/deleted", List.of());
      admin.destroy("removal/destroyed", List.of());
      admin.delete("removal/replaced", List.of());
      post(cluster, TestCluster.SUPERUSER, Routes.SECRETS_TYPED_WRITE, attributes("removal/bound",
          new SecretAttributes(SecretType.WORKLOAD, id + "/other", Map.of(), Map.of(), null, null)));
      awaitResult(cache, "removal/deleted", "NOT_FOUND");
      awaitResult(cache, "removal/destroyed", "NOT_FOUND");
      awaitResult(cache, "removal/replaced", "NOT_FOUND");
      awaitResult(cache, "removal/bound", "DENIED");
      awaitResult(cache, "removal/expiring", "DENIED");
    }
  }

  private static String attributes(String path, SecretAttributes attributes) {
    return new String(SecretEndpoints.WRITE_TYPED.requestCodec()
        .encode(new WriteTypedRequest(path, attributes, null, "", null, null)), UTF_8);
  }

  @Test
  @Tag("slow")
  void tenantThatStopsServingClearsOnlyItsSecrets(TestCluster cluster) throws Exception {
    String id = TestCluster.OUTSIDER + "/cache-tenants";
    try (SpikeClient admin = admin(cluster);
        SpikeClient app = onFollower(cluster, id);
        SecretCache cache = app.openCache(LASTING)) {
      allow(admin, "cache-tenants", id, "tenants/cache-.*");
      String[] paths = {"tenants/cache-active/db", "tenants/cache-suspended/db", "tenants/cache-sealed/db",
          "tenants/cache-erased/db", "tenants/cache-closed/db"};
      put(admin, "1", paths);
      load(cluster, id, cache, paths);
      admin.tenants().suspend("cache-suspended");
      awaitResult(cache, "tenants/cache-suspended/db", "CLOSED");
      admin.tenants().seal("cache-sealed");
      awaitResult(cache, "tenants/cache-sealed/db", "CLOSED");
      post(cluster, PILOTS + "cache-closed", Routes.TENANTS + "?action=close", "{\"name\":\"cache-closed\"}");
      awaitResult(cache, "tenants/cache-closed/db", "DENIED");
      admin.tenants().erase("cache-erased");
      await("the erased secret is gone", () -> !get(cache, "tenants/cache-erased/db").equals("1"));
      assertThat(get(cache, "tenants/cache-active/db")).isEqualTo("1");
      assertThat(requests(cluster, id, "tenants/cache-active/db")).isEqualTo(1);
    }
  }

  @Test
  @Tag("slow")
  void blockedRevokedOrExpiredTokenClearsCache(TestCluster cluster) throws Exception {
    TestIssuer issuer = new TestIssuer();
    String ids = "spiffe://spike.ist/workload/cache-login/";
    post(cluster, TestCluster.SUPERUSER, Routes.ISSUERS, issuer.definition("", "cache", """
        {"name":"blocked","spiffeId":"/workload/cache-login/{sub}"},
        {"name":"revoked","spiffeId":"/workload/cache-login/{sub}","tokenType":"service"},
        {"name":"expired","spiffeId":"/workload/cache-login/{sub}","ttlSeconds":8}"""));
    try (SpikeClient admin = admin(cluster)) {
      allow(admin, "cache-login", ids + ".*", "cache-login");
      put(admin, "1", "cache-login");
      ClientSettings settings = ClientSettings.of(List.of(cluster.vaultAddress(cluster.follower()).toString()),
          TrustBundle.of("spike.ist", cluster.authority().x509Bundle()), cluster.roles::isNexus);
      for (String role : List.of("blocked", "revoked", "expired")) {
        ClientSettings loggedIn = settings.withToken(TokenSource
            .of(TestIssuer.token(cluster.tokenClient(cluster.leader(), ""), "", "cache", role, issuer.jwt(role))));
        try (SpikeClient app = SpikeClient.open(loggedIn);
            SpikeClient other = SpikeClient.open(loggedIn);
            SecretCache cache = app.openCache(LASTING)) {
          load(cluster, ids + role, cache, "cache-login");
          if (role.equals("blocked")) {
            admin.call(AuthEndpoints.BLOCK_LOGIN, new BlockLoginRequest("", "cache", role));
          } else if (role.equals("revoked")) {
            other.logout();
          }
          awaitResult(cache, "cache-login", "DENIED");
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void expiredBreakGlassGrantClearsSecret(TestCluster cluster) throws Exception {
    String path = "tenants/cache-glass/db";
    try (SpikeClient admin = admin(cluster); SecretCache cache = admin.openCache(LASTING)) {
      put(admin, "1", path);
      post(cluster, PILOTS + "cache-glass", Routes.TENANTS + "?action=close", "{\"name\":\"cache-glass\"}");
      admin.tenants().breakGlass("cache-glass", "incident", Duration.ofSeconds(5));
      assertThat(get(cache, path)).isEqualTo("1");
      awaitResult(cache, path, "DENIED");
    }
  }

  @Test
  @Tag("faults")
  void sealAndLostConnectionEndCaching(@TempDir Path data) throws Exception {
    String id = TestCluster.OUTSIDER;
    try (TestCluster cluster = TestCluster.ready(data, 1);
        HeldPorts ports = new HeldPorts();
        Link link = new Link(ports.next(), cluster.port(0));
        SpikeClient admin = admin(cluster);
        SpikeClient remote = SpikeClient.open(settings(cluster, link.port(), id).withDeadline(Duration.ofSeconds(3)));
        SpikeClient local = SpikeClient
            .open(settings(cluster, cluster.port(0), id).withDeadline(Duration.ofSeconds(3)));
        SecretCache strict = remote.openCache(BRIEF);
        SecretCache lasting = local.openCache(LASTING)) {
      allow(admin, "app", id, ".*");
      put(admin, "1", "db", "sealed");
      awaitResult(lasting, "sealed", "1");
      load(cluster, id, lasting, "sealed");
      awaitResult(strict, "db", "1");

      link.cut();
      assertFailsWithinBound(strict);

      admin.seal();
      awaitResult(lasting, "sealed", "NOT_READY");
    }
  }

  @Test
  @Tag("nightly")
  void stalenessBoundHoldsInPartitionsAndSealClearsCache(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3); HeldPorts ports = new HeldPorts()) {
      String id = TestCluster.OUTSIDER;
      int follower = cluster.follower();
      try (Link link = new Link(ports.next(), cluster.port(follower));
          SpikeClient admin = admin(cluster);
          SpikeClient app = SpikeClient.open(settings(cluster, link.port(), id).withDeadline(Duration.ofSeconds(5)));
          SecretCache strict = app.openCache(BRIEF);
          SecretCache tolerant = app.openCache(BRIEF.withServeDuringOutage(Duration.ofHours(1)))) {
        allow(admin, "app", id, ".*");
        put(admin, "1", "db");
        load(cluster, id, strict, "db");
        assertThat(get(tolerant, "db")).isEqualTo("1");

        link.cut();
        put(admin, "2", "db");
        assertFailsWithinBound(strict);
        assertThat(get(tolerant, "db")).isEqualTo("1");
        assertThat(tolerant.outage()).isPresent();
        link.resume();
        awaitResult(strict, "db", "2");
        awaitResult(tolerant, "db", "2");

        try (SecretCache lasting = app.openCache(LASTING)) {
          put(admin, "1", "sealed");
          load(cluster, id, lasting, "sealed");
          admin.seal();
          awaitResult(lasting, "sealed", "NOT_READY");
          admin.unseal();
          cluster.awaitServing();
        }

        put(admin, "1", "alone");
        load(cluster, id, strict, "alone");
        awaitResult(strict, "db", "2");
        cluster.running().stream().filter(node -> node != follower).forEach(cluster::stop);
        assertFailsWithinBound(strict);
      }
    }
  }

  /** Whatever the load, no call that begins after the bound may return a value. */
  private static void assertFailsWithinBound(SecretCache cache) {
    long bound = System.nanoTime() + BRIEF.maxStaleness().toNanos();
    await("the cache fails", () -> {
      boolean isLate = System.nanoTime() - bound > 0;
      boolean failed = List.of("UNAVAILABLE", "NOT_READY").contains(get(cache, "db"));
      assertThat(isLate && !failed).as("a value was served beyond maxStaleness").isFalse();
      return failed;
    });
  }
}
