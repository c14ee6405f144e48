package io.spike.nexus;

import static io.spike.nexus.StorageTenant.ROLE;
import static io.spike.nexus.StorageTenant.policy;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.nexus.RawHttps.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The count of all of a tenant's bytes, and what works at its limit. */
@ExtendWith(SharedCluster.class)
class StoredBytesLimitIT {

  private static final String VALUE = "{'data':{'v':'" + "x".repeat(10_000) + "'}}";
  private static final String REACHED = "limit on stored bytes";

  @Test
  void everyKindOfWriteIsCountedAndLimited(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-kinds");
    Map<String, Integer> writes = Map.of(ROLE + "/secret-id", 200, "transit/keys/k/rotate", 200, ROLE + "2", 204);
    long bytes = tenant.used("bytes");
    for (Map.Entry<String, Integer> write : writes.entrySet()) {
      long before = tenant.used("stored-bytes");
      tenant.limit(before);
      assertThat(tenant.post(400, write.getKey(), "").body()).contains(REACHED);
      assertThat(tenant.used("stored-bytes")).isEqualTo(before);
      tenant.limit(0);
      tenant.post(write.getValue(), write.getKey(), "");
      assertThat(tenant.used("stored-bytes")).isGreaterThan(before + 500);
    }
    assertThat(tenant.used("bytes")).isEqualTo(bytes);
    assertThat(tenant.setLimit(tenant.pilot, 1L << 40).status()).isEqualTo(401);
  }

  @Test
  void destroyingDroppedVersionsMakesRoom(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-history");
    tenant.post(204, "secret/metadata/big", "{'max_versions':1}");
    tenant.limit(tenant.used("stored-bytes") + 40_000);
    for (int i = 0; i < 3; i++) {
      tenant.post(200, "secret/data/big", VALUE);
      assertThat(tenant.used("versions")).isEqualTo(2);
    }

    assertThat(tenant.post(400, "secret/data/big", VALUE).body()).contains(REACHED);
    tenant.post(204, "secret/destroy/big", "{'versions':[1,2]}");
    tenant.post(200, "secret/data/big", VALUE);
  }

  @Test
  void loginsAndRevocationsWorkOverLimit(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-revoke");
    String used = tenant.newSecretId();
    String revoked = tenant.newSecretId();
    tenant.limit(1);

    RawHttps workload = tenant.logIn(used);
    tenant.vault(workload, 200, "POST", "auth/token/renew-self", "");
    tenant.vault(workload, 200, "GET", "secret/data/db", "");
    tenant.vault(workload, 403, "GET", "secret/data/other", "");
    tenant.vault(workload, 204, "POST", "auth/token/revoke-self", "");
    tenant.post(204, ROLE + "/secret-id/destroy", "{'secret_id':'" + revoked + "'}");
    assertThat(tenant.pilot.post(Routes.POLICIES, policy("^.*$")).status()).isEqualTo(507);
    tenant.pilot.ok(Routes.POLICIES, policy("^db$"));
    tenant.pilot.ok(Routes.ISSUERS + "?action=block", "{'tenant':'stored-revoke','issuer':'approle','subject':'web'}");
    tenant.vault(tenant.pilot.client(), 204, "DELETE", ROLE, "");
    tenant.admin.ok("/v1/audit/retention", "{'tenant':'stored-revoke','answers':30}");
    tenant.admin.ok(Routes.TENANTS + "?action=suspend", "{'name':'stored-revoke'}");
    tenant.admin.tenant("resume", tenant.name);
  }

  @Test
  @Tag("slow")
  void removalsWorkAfterLargeRevocationsUseUpMargin(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-large");
    RawHttps workload = tenant.logIn(tenant.newSecretId());
    TestIssuer issuer = new TestIssuer();
    AtomicInteger ttl = new AtomicInteger(3600);
    String subjects = IntStream.range(0, 150).mapToObj(i -> "'" + i + "s".repeat(200) + "'")
        .collect(Collectors.joining(","));
    // The store keeps all from the first to the last changed byte, so changing two roles makes each revocation large.
    Callable<Response> shortenTtl = () -> tenant.pilot.post(Routes.ISSUERS, issuer.definition(tenant.name, "large",
        """
            {'name':'a','spiffeId':'/tenant/stored-large/a','ttlSeconds':%1$d,'boundClaims':{'sub':[%2$s]}},
            {'name':'b','spiffeId':'/tenant/stored-large/b','ttlSeconds':%1$d,'boundClaims':{'sub':[%2$s]}}"""
            .formatted(ttl.getAndDecrement(), subjects)));
    assertThat(shortenTtl.call().status()).isEqualTo(200);
    tenant.limit(1);

    assertThat(shortenTtl.call().status()).as("a revocation within the margin").isEqualTo(200);
    assertThat(repeat(shortenTtl)).isEqualTo(507);
    tenant.vault(workload, 204, "POST", "auth/token/revoke-self", "");
    tenant.post(204, "secret/destroy/db", "{'versions':[1]}");
    assertRemovalsWorkBeyondMargin(tenant);
  }

  @Test
  @Tag("nightly")
  void repeatedRevocationsStopButRemovalsDoNot(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-margin");
    String unchanged = policy("^" + "d".repeat(450) + "$");
    tenant.pilot.ok(Routes.POLICIES, unchanged);
    tenant.limit(1);

    assertThat(repeat(() -> tenant.pilot.post(Routes.POLICIES, unchanged))).isEqualTo(507);
    assertThat(tenant.used("stored-bytes")).isBetween(800_000L, 1_300_000L);
    assertRemovalsWorkBeyondMargin(tenant);
  }

  private static void assertRemovalsWorkBeyondMargin(StorageTenant tenant) throws Exception {
    tenant.admin.ok(Routes.ISSUERS + "?action=block",
        "{'tenant':'" + tenant.name + "','issuer':'approle','subject':'web'}");
    tenant.pilot.ok(Routes.ISSUERS + "?action=delete", "{'tenant':'" + tenant.name + "','name':'approle'}");
    tenant.pilot.ok(Routes.POLICIES + "?action=delete", "{'id':'web'}");
    tenant.vault(tenant.pilot.client(), 204, "DELETE", "secret/metadata/db", "");
  }

  @Test
  void transitKeyIsRetiredOverLimit(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-transit");
    tenant.post(200, "transit/keys/k/rotate", "");
    tenant.limit(1);

    tenant.post(200, "transit/keys/k/config",
        "{'min_decryption_version':2,'min_encryption_version':2,'deletion_allowed':true}");
    assertThat(tenant.post(400, "transit/keys/k/config", "{'min_decryption_version':1}").body()).contains(REACHED);
    tenant.post(200, "transit/keys/k/trim", "{'min_available_version':2}");
    tenant.vault(tenant.pilot.client(), 204, "DELETE", "transit/keys/k", "");
  }

  @Test
  @Tag("nightly")
  void repeatedDeletionsAndRenewalsStop(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-repeat");
    RawHttps workload = tenant.logIn(tenant.newSecretId());
    tenant.limit(1);

    assertThat(repeat(() -> tenant.pilot.post(Routes.SECRETS + "?action=delete",
        "{'path':'tenants/stored-repeat/db','versions':[1]}"))).isEqualTo(507);
    tenant.post(204, "secret/destroy/db", "{'versions':[1]}");
    assertThat(repeat(() -> workload.text("POST", "/v1/auth/token/renew-self", ""))).isEqualTo(429);
    tenant.vault(workload, 204, "POST", "auth/token/revoke-self", "");
  }

  @Test
  @Tag("slow")
  void loginThatDropsGroupIsRecordedWhenOthersAreRefused(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "stored-groups");
    people.grant("pay");
    AuditCaller ann = people.logIn("ann", Duration.ofMinutes(1), "pay", "web");
    new StorageTenant(cluster, people.name).limit(1);
    String[] groups = IntStream.range(0, 50).mapToObj(i -> i + "g".repeat(100)).toArray(String[]::new);
    assertThat(repeat(() -> people.tryLogIn(people.jwt(UUID.randomUUID().toString(), Duration.ZERO, groups))))
        .isEqualTo(429);

    people.logIn("ann", "web");
    assertThat(people.get(ann, "pay/db").status()).isEqualTo(401);
  }

  /** The first status other than 200, within more requests than a margin holds. */
  private static int repeat(Callable<Response> request) throws Exception {
    int status = 200;
    for (int i = 0; i < 3000 && status == 200; i++) {
      status = request.call().status();
    }
    return status;
  }

  @Test
  void concurrentWritesOnOneNodeRespectLimit(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-race");
    long limit = tenant.used("stored-bytes") + 40_000;
    tenant.limit(limit);

    try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
      writers.invokeAll(IntStream.range(0, 12)
          .<Callable<Response>>mapToObj(i -> () -> tenant.pilot.post("/v1/stored-race/secret/data/" + i, VALUE))
          .toList());
    }

    assertThat(tenant.used("stored-bytes")).isBetween(limit - 30_000, limit);
  }

  @Test
  void retryOfCommittedWriteSucceedsAtLimit(TestCluster cluster) throws Exception {
    StorageTenant tenant = new StorageTenant(cluster, "stored-retry");
    String put = "{\"path\":\"tenants/stored-retry/a\",\"values\":{}}";
    RawHttps client = tenant.admin.client();
    assertThat(client.post(Routes.SECRETS, put, "X-Spike-Request-Id: fills").status()).isEqualTo(200);
    tenant.limit(1);

    assertThat(client.post(Routes.SECRETS, put, "X-Spike-Request-Id: fills").status()).isEqualTo(200);
    assertThat(client.post(Routes.SECRETS, put).status()).isEqualTo(507);
  }

  @Test
  @Tag("faults")
  void bytesFromLevelFiveCountTowardLimit(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, 5)) {
      StorageTenant tenant = new StorageTenant(cluster, "acme");
      long held = tenant.used("stored-bytes");
      cluster.upgrade(0, true);
      tenant.limit(1);
      assertThat(tenant.post(400, "secret/data/db", VALUE).body()).contains(REACHED);
      assertThat(tenant.used("stored-bytes")).isPositive().isEqualTo(held);
    }
  }
}
