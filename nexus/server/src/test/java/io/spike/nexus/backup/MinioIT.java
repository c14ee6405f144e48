package io.spike.nexus.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.spike.identity.SpiffeId;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.IssuedSvid;
import io.spike.nexus.TestCluster;
import io.spike.store.log.LogPosition;
import io.spike.testkit.MinioServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockEnabled;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/** Backups to a real MinIO, over TLS with a private CA. */
@Tag("clients")
class MinioIT {

  /** The minimum part size of a multipart upload. */
  private static final int PART = 5 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  @TempDir
  static Path directory;
  private static @Nullable MinioServer minio;
  private static String endpoint;
  private static Path keys;
  private static Path ca;
  private static S3Client s3;

  @BeforeAll
  static void start() throws Exception {
    System.setProperty("aws.disableEc2Metadata", "true");
    DevAuthority authority = DevAuthority.create("minio.test", Duration.ofHours(1));
    // This identity's certificate is for localhost.
    IssuedSvid server = authority.issue(SpiffeId.parse("spiffe://minio.test/spike/nexus"));
    Path certificates = Files.createDirectory(directory.resolve("certs"));
    pem(certificates.resolve("public.crt"), "CERTIFICATE", server.chain().getFirst().getEncoded());
    pem(certificates.resolve("private.key"), "PRIVATE KEY", server.key().getEncoded());
    ca = pem(directory.resolve("ca.pem"), "CERTIFICATE", authority.x509Bundle().getFirst().getEncoded());
    minio = new MinioServer(directory);
    keys = minio.credentials();
    endpoint = "https://localhost:" + minio.port();
    s3 = new BucketClient(settings("admin", keys, ca.toString()).bucket(), keys, ca, TIMEOUT).call("connect",
        client -> client);
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> s3.listBuckets().buckets().isEmpty());
  }

  @AfterAll
  static void stop() {
    if (minio != null) {
      minio.close();
    }
  }

  private static Path pem(Path file, String type, byte[] der) throws IOException {
    return Files.writeString(file, "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der)
        + "\n-----END " + type + "-----\n");
  }

  private static BackupSettings settings(String bucket, Path credentials, String trusted) {
    return new BackupSettings(endpoint + "/" + bucket + "/spike", Duration.ofDays(1), 1, "us-east-1",
        credentials.toString(), trusted, "auto");
  }

  private static BucketTarget target(String bucket) {
    return new BucketTarget(settings(bucket, keys, ca.toString()), PART, TIMEOUT);
  }

  /** Adds a backup to a catalog that keeps one, and verifies the downloaded copy. */
  private static String add(BucketTarget target, int sequence, int bytes) throws Exception {
    byte[] content = new byte[bytes];
    new Random(sequence).nextBytes(content);
    BackupCatalog catalog = new BackupCatalog(target, "c", "01", 1, 1);
    BackupName name = catalog.add(Instant.EPOCH, new LogPosition(1, sequence),
        Files.write(directory.resolve("backup"), content),
        kept -> {
          try (InputStream in = kept) {
            assertThat(in.readAllBytes()).isEqualTo(content);
          }
        });
    catalog.prune(name, Duration.ofDays(1));
    return name.file();
  }

  @Test
  void auditArchiveStoresReadsAndDeletes() throws Exception {
    s3.createBucket(request -> request.bucket("audit"));
    BucketArchive archive = new BucketArchive(settings("audit", keys, ca.toString()));
    archive.put("a.segment", new byte[]{1, 2});
    assertThat(archive.get("a.segment")).containsExactly(1, 2);
    archive.delete("a.segment");
    archive.delete("a.segment");
    assertThatThrownBy(() -> archive.get("a.segment")).isInstanceOf(IOException.class).hasMessageContaining("404");
  }

  private static List<ObjectVersion> versions(String bucket) {
    return s3.listObjectVersions(request -> request.bucket(bucket)).versions();
  }

  @Test
  void clusterUploadsAndVerifiesBackups() throws Exception {
    s3.createBucket(request -> request.bucket("cluster"));
    try (TestCluster _ = TestCluster.ready(directory.resolve("cluster"), 1,
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", endpoint + "/cluster/spike", "SPIKE_NEXUS_BACKUP_INTERVAL", "1s",
            "SPIKE_NEXUS_BACKUP_CREDENTIALS", keys.toString(), "SPIKE_NEXUS_BACKUP_CA", ca.toString()))) {
      BucketTarget target = target("cluster");
      await().atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(target.list("")).anyMatch(name -> name.endsWith(".proven")));
    }
  }

  @Test
  void versionedBucketKeepsNoVersionOfExpiredBackup() throws Exception {
    s3.createBucket(request -> request.bucket("versioned"));
    s3.putBucketVersioning(request -> request.bucket("versioned")
        .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
    BucketTarget target = target("versioned");
    target.put("other", keys);
    target.delete("other");
    String foreign = "c.02-20260101T000000Z-2.9.backup";
    target.put(foreign, keys);
    target.delete(foreign);
    add(target, 1, 10);
    String newest = "spike/" + add(target, 2, 10);
    assertThat(versions("versioned")).map(ObjectVersion::key).containsExactlyInAnyOrder(newest, newest + ".proven",
        "spike/other", "spike/" + foreign);
    assertThat(s3.listObjectVersions(request -> request.bucket("versioned")).deleteMarkers()).hasSize(2);
  }

  @Test
  void lockedBackupIsPurgedAfterRetentionEnds() throws Exception {
    s3.createBucket(request -> request.bucket("locked").objectLockEnabledForBucket(true));
    s3.putObjectLockConfiguration(request -> request.bucket("locked").objectLockConfiguration(lock -> lock
        .objectLockEnabled(ObjectLockEnabled.ENABLED)
        .rule(rule -> rule.defaultRetention(retention -> retention.mode(ObjectLockRetentionMode.GOVERNANCE).days(1)))));
    BucketTarget target = target("locked");
    String first = "spike/" + add(target, 1, 2 * PART + 1000);
    String second = add(target, 2, 10);
    assertThat(target.list("")).containsExactly(second, second + ".proven");
    BackupCatalog catalog = new BackupCatalog(target, "c", "01", 1, 1);
    BackupName newest = catalog.list().verified().getFirst();
    assertThat(catalog.prune(newest, Duration.ofDays(1))).as("the locked backup of 1970 is overdue").isFalse();
    assertThat(catalog.prune(newest, Duration.ofDays(100_000))).isTrue();
    ObjectVersion locked = versions("locked").stream().filter(each -> each.key().equals(first)).findFirst()
        .orElseThrow();

    s3.putObjectRetention(request -> request.bucket("locked").key(first).versionId(locked.versionId())
        .bypassGovernanceRetention(true).retention(_ -> {}));
    add(target, 3, 10);
    assertThat(versions("locked")).map(ObjectVersion::key).doesNotContain(first).contains("spike/" + second);
  }

  @Test
  void failuresNameTheirCause() throws Exception {
    s3.createBucket(request -> request.bucket("errors"));
    assertThatThrownBy(() -> target("absent").list("")).hasMessageContaining("status 404 NoSuchBucket");
    assertThatThrownBy(() -> target("errors").get("absent")).hasMessageContaining("status 404 NoSuchKey");
    Path wrong = Files.writeString(directory.resolve("wrong"), "testkey1\nwrongsecret\n");
    assertThatThrownBy(() -> new BucketTarget(settings("errors", wrong, ca.toString())).put("a", keys))
        .hasMessageContaining("status 403 SignatureDoesNotMatch").hasMessageNotContaining("wrongsecret");
    assertThatThrownBy(() -> new BucketTarget(settings("errors", keys, "")).list(""))
        .isInstanceOf(IOException.class).hasMessageEndingWith("set SPIKE_NEXUS_BACKUP_CA");
  }
}
