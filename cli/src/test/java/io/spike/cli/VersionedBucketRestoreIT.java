package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import io.spike.testkit.InProcessCluster;
import io.spike.testkit.MinioServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.utils.Md5Utils;

@Tag("clients")
class VersionedBucketRestoreIT {

  @RegisterExtension
  static final FakeNexus empty = new FakeNexus();
  @TempDir
  private Path directory = Path.of("");

  @Test
  void deletedNewestIncrementNeedsConsent() throws Exception {
    try (MinioServer minio = new MinioServer(directory.resolve("minio"), "backups"); S3Client s3 = connect(minio)) {
      enableVersioning(s3);
      String target = "http://127.0.0.1:" + minio.port() + "/backups/spike";
      Map<String, String> settings = Map.of("SPIKE_NEXUS_BACKUP_TARGET", target, "SPIKE_BACKUP_CONTINUOUS", "true",
          "SPIKE_NEXUS_BACKUP_CREDENTIALS", minio.credentials().toString());
      try (RealNexus nexus = new RealNexus(directory, settings, true)) {
        nexus.exportShard(directory.resolve("shard"));
        RestoreFromTargetIT.writeSafely(nexus, "first");
        RestoreFromTargetIT.writeSafely(nexus, "second");
      }
      Shell shell = empty.shell();
      shell.environment.putAll(settings);
      String restore = "operator backup restore --dry-run --temp-dir " + directory + " --from " + target;
      String newest = s3.listObjectsV2(request -> request.bucket("backups").prefix("spike/increments/")).contents()
          .getLast().key();
      DeleteObjectResponse marker = s3.deleteObject(request -> request.bucket("backups").key(newest));

      Shell.Result refused = shell.run(restore);
      assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.VERIFICATION_FAILED);
      assertThat(refused.err()).contains(newest.substring("spike/".length()), "delete marker");
      assertThat(shell.run("operator backup list").err()).contains("delete marker");
      assertThat(shell.run(restore + " --allow-incomplete").err()).contains("later changes may be lost");

      s3.deleteObject(request -> request.bucket("backups").key(newest).versionId(marker.versionId()));
      assertThat(shell.run(restore).err()).contains("the log is intact").doesNotContain("warning");
    }
  }

  @Test
  void lockedVersionsRestoreAfterOverwritesAndDeletions() throws Exception {
    try (MinioServer minio = new MinioServer(directory.resolve("minio")); S3Client s3 = connect(minio)) {
      Awaitility.await().atMost(InProcessCluster.TIMEOUT).ignoreExceptions()
          .untilAsserted(() -> s3.createBucket(request -> request.bucket("locked").objectLockEnabledForBucket(true)));
      s3.putObjectLockConfiguration(request -> request.bucket("locked").objectLockConfiguration(lock -> lock
          .objectLockEnabled("Enabled").rule(rule -> rule.defaultRetention(each -> each.mode("COMPLIANCE").days(3)))));
      String target = "http://127.0.0.1:" + minio.port() + "/locked/spike";
      Map<String, String> settings = Map.of("SPIKE_NEXUS_BACKUP_TARGET", target, "SPIKE_BACKUP_CONTINUOUS", "true",
          "SPIKE_NEXUS_BACKUP_CREDENTIALS", minio.credentials().toString());
      SoftAssertions softly = new SoftAssertions();
      try (RealNexus nexus = new RealNexus(directory, settings, true)) {
        nexus.exportShard(directory.resolve("shard"));
        RestoreFromTargetIT.writeSafely(nexus, "first");
        RestoreFromTargetIT.writeSafely(nexus, "second");
        softly.assertThat(nexus.run("status").out()).doesNotContain("retains versions");
      }
      List<S3Object> objects = s3.listObjectsV2(request -> request.bucket("locked")).contents();
      try (RealNexus restored = new RealNexus(directory.resolve("restored"), Map.of(), false)) {
        Shell shell = restored.shell("spike/pilot/role/restore");
        shell.environment.putAll(settings);
        String restore = "operator backup restore --yes --temp-dir " + directory + " --from " + target;

        objects.forEach(object -> s3.putObject(request -> request.bucket("locked").key(object.key())
            .contentMD5(Md5Utils.md5AsBase64(new byte[1])), RequestBody.fromBytes(new byte[1])));
        softly.assertThat(shell.run(restore).err()).contains("no usable full backup", "--original-versions");
        softly.assertThat(shell.run(restore + " --original-versions --dry-run").exitCode()).isZero();
        objects.forEach(object -> s3.deleteObject(request -> request.bucket("locked").key(object.key())));
        softly.assertThat(shell.run(restore).err()).contains("no backups", "--original-versions");
        softly.assertThat(shell.run("operator backup list --original-versions").out()).contains(" true ");
        softly.assertAll();

        Shell.Result result = shell.run(restore + " --original-versions");
        assertThat(result.exitCode()).as(result.err()).isZero();
        shell.input = Files.readAllBytes(directory.resolve("shard"));
        shell.run("operator shards submit");
        assertThat(restored.run("secret get db password").out()).contains("second");
      }
    }
  }

  static void enableVersioning(S3Client s3) {
    Awaitility.await().atMost(InProcessCluster.TIMEOUT).ignoreExceptions().untilAsserted(() -> s3.putBucketVersioning(
        request -> request.bucket("backups").versioningConfiguration(each -> each.status("Enabled"))));
  }

  static S3Client connect(MinioServer minio) throws IOException {
    List<String> keys = Files.readAllLines(minio.credentials());
    return S3Client.builder().endpointOverride(URI.create("http://127.0.0.1:" + minio.port())).forcePathStyle(true)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED).region(Region.US_EAST_1)
        .httpClientBuilder(UrlConnectionHttpClient.builder())
        .credentialsProvider(() -> AwsBasicCredentials.create(keys.get(0), keys.get(1))).build();
  }
}
