package io.spike.nexus;

import static io.spike.nexus.ManagedSecret.DB;
import static io.spike.nexus.ManagedSecret.PENDING;
import static io.spike.nexus.ManagedSecret.password;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.TenantCodecs;
import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(SharedCluster.class)
class RotationQuotaIT {

  private static void limitToOne(ManagedSecret secret, String limit) throws Exception {
    secret.tenant().admin().ok(Routes.TENANTS + "?action=update",
        "{'name':'" + secret.tenant().name() + "','limits':{'" + limit + "':1}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"secrets", "versions", "bytes", "value-bytes", "stored-bytes"})
  void fullTenantRotates(String limit, TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "rotate-full-" + limit);
    limitToOne(secret, limit);

    secret.rotate();

    secret.send(507, secret.controller(), SecretEndpoints.WRITE_JSON, "other", "'data':" + password(600));
    secret.storePending(507, 600);
  }

  @Test
  void fullTenantRecordsTestsAndUpdatesDerivedKeys(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "rotate-derived");
    secret.derive();
    for (String limit : List.of("secrets", "versions", "bytes", "stored-bytes")) {
      limitToOne(secret, limit);
    }

    secret.send(200, secret.pilot(), RotationEndpoints.TEST_ROTATION, DB, "'x':1");
    secret.send(200, secret.controller(), RotationEndpoints.REPORT_ROTATION_TEST, DB, "'id':'t','leaseSeconds':60");
    secret.patch(200, secret.controller(), "env", "{'URL':'first'}");
    secret.patch(507, secret.controller(), "env", "{'LOG':'debug'}");
  }

  @Test
  void fullFoldersRotate(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "rotate-folders");
    for (String folder : List.of("app", "spike-rotator")) {
      secret.pilot().ok("/v1/tenants/parts" + "?action=update",
          "{'name':'rotate-folders','part':'" + folder + "','limits':{'versions':1,'bytes':1}}");
    }
    secret.rotate();
  }

  @Test
  void emptyPendingPathIsNotCounted(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "rotate-count");
    secret.rotate();

    assertThat(secret.pilot().call(Routes.TENANTS + "?action=get", "{'name':'rotate-count'}", TenantCodecs.ANSWER)
        .tenants().getFirst().use()).as("the managed secret, and the one that created the tenant")
        .containsEntry("secrets", 2L);
    limitToOne(secret, "secrets");
    secret.send(507, secret.pilot(), SecretEndpoints.WRITE_METADATA, PENDING, "'customMetadata':{'a':'b'}");
  }

  @Test
  void otherWritesGetNoHeadroom(TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "rotate-bounds");
    AuditCaller writer = secret.allow("writer", "'read','write'");
    limitToOne(secret, "bytes");
    secret.patch(507, secret.controller(), DB, password(32));
    secret.start();

    secret.patch(507, writer, DB, password(32));
    secret.patch(507, secret.controller(), DB, "{'other':'x'}");

    secret.send(507, secret.controller(), SecretEndpoints.WRITE_METADATA, DB, "'customMetadata':" + password(500));
    limitToOne(secret, "value-bytes");
    secret.patch(507, secret.controller(), DB, password(80_000));
    secret.storePending(507, 80_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bytes", "stored-bytes"})
  @Tag("slow")
  void headroomIsBounded(String limit, TestCluster cluster) throws Exception {
    ManagedSecret secret = ManagedSecret.create(cluster, "rotate-bounded-" + limit);
    secret.send(200, secret.pilot(), SecretEndpoints.WRITE_METADATA, DB, "'maxVersions':100");
    assertThat(patchLargeSecret(secret, "{'large':'" + "x".repeat(1_000_000) + "'}")).isEqualTo(200);
    limitToOne(secret, limit);
    secret.start();

    int written = 0;
    while (written < 20 && patchLargeSecret(secret, password(32)) == 200) {
      written++;
    }
    assertThat(written).isBetween(14, 17);
    secret.send(200, secret.pilot(), SecretEndpoints.DESTROY_VERSIONS, DB, "'all':true");
  }

  @Test
  @Tag("faults")
  void headroomStartsAtLevel6(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, 5)) {
      ManagedSecret secret = ManagedSecret.create(cluster, "held");
      secret.rotate();
      limitToOne(secret, "secrets");
      secret.start();
      secret.storePending(507, 32);

      cluster.upgrade(0, false);
      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);
      secret.storePending(200, 32);
    }
  }

  /** Returns the status. Retries as a client does, because a busy machine can take longer than the node's timeout. */
  private static int patchLargeSecret(ManagedSecret secret, String data) {
    String body = ("{'path':'" + secret.tenant().path(DB) + "','patch':true,'data':" + data + "}").replace('\'', '"');
    String requestId = Headers.REQUEST_ID + ": " + UUID.randomUUID();
    return Awaitility.await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO)
        .until(() -> secret.pilot().client().post(SecretEndpoints.WRITE_JSON.target(), body, requestId).status(),
            status -> status != 503);
  }
}
