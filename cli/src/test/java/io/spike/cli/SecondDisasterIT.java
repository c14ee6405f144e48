package io.spike.cli;

import static io.spike.cli.RestoreFromTargetIT.copy;
import static io.spike.cli.RestoreFromTargetIT.writeSafely;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import io.spike.testkit.InProcessCluster;
import io.spike.testkit.MinioServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/** A cluster and its successor share a backup target. The successor has blocked a login. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class SecondDisasterIT {

  private static final String SHARED_TARGET = "another copy of this cluster has written";

  @TempDir
  static Path directory;
  private static RealNexus old;
  private static RealNexus successor;
  private static String logKey;
  private static String login;
  private static String statusAfterMove;

  /**
   * Copies the target to {@code unused} before the successor's first change, to {@code extended} while the old cluster
   * is frozen, and to {@code forked} after the old cluster's next write.
   */
  @BeforeAll
  static void runClusters() throws Exception {
    Path target = Files.createDirectory(directory.resolve("target"));
    old = start("old", "24h", true);
    old.exportShard(directory.resolve("shard"));
    old.callVault("POST", "sys/auth/approle", "{'type':'approle'}");
    old.callVault("POST", "auth/approle/role/leaver", "{'role_id':'leaver'}");
    login = "{'role_id':'leaver','secret_id':'" + old.run("auth secret-id create approle leaver").out().strip() + "'}";
    logKey = " --log-key " + old.run("audit key").out().strip();
    writeSafely(old, "old");
    old.run("operator move start --yes");

    successor = start("successor", "2s", false);
    restore(successor, "target");
    InProcessCluster.await("the successor has a backup",
        () -> successor.run("status").out().contains("no later changes"));
    copy(target, directory.resolve("unused"));
    assertThat(logIn(successor)).isEqualTo(200);
    assertThat(successor.shell().run("auth block approle:leaver").out()).contains("is blocked");
    writeSafely(successor, "new");
    old.shipReadAndSeal("db");
    old.run("operator unseal");
    writeSafely(successor, "newest");
    statusAfterMove = successor.run("status").out();
    copy(target, directory.resolve("extended"));
    // Object names have whole seconds.
    long second = Instant.now().getEpochSecond();
    InProcessCluster.await("the next second", () -> Instant.now().getEpochSecond() > second);

    old.run("operator move cancel --force --yes");
    writeSafely(old, "diverged");
    copy(target, directory.resolve("forked"));
  }

  @AfterAll
  static void stopClusters() {
    successor.close();
    old.close();
  }

  private static RealNexus start(String name, String backupInterval, boolean bootstraps) throws Exception {
    return new RealNexus(directory.resolve(name),
        Map.of("SPIKE_NEXUS_BACKUP_TARGET", directory.resolve("target").toString(), "SPIKE_BACKUP_CONTINUOUS", "true",
            "SPIKE_NEXUS_BACKUP_INTERVAL", backupInterval, "SPIKE_NEXUS_BACKUP_KEEP", "100"),
        bootstraps);
  }

  private static void restore(RealNexus empty, String arguments) throws IOException {
    Shell shell = empty.shell("spike/pilot/role/restore");
    shell.directory = directory;
    Shell.Result result = shell.run("operator backup restore --yes --from " + arguments);
    assertThat(result.exitCode()).as(result.err()).isZero();
    shell.input = Files.readAllBytes(directory.resolve("shard"));
    assertThat(shell.run("operator shards submit").exitCode()).isZero();
  }

  private static void assertDryRun(String arguments, int exitCode, String... texts) {
    Shell shell = old.shell();
    shell.directory = directory;
    Shell.Result result = shell.run("operator backup restore --dry-run --from " + arguments);
    assertThat(result.exitCode()).as(result.err()).isEqualTo(exitCode);
    assertThat(result.err()).contains(texts);
  }

  private static int logIn(RealNexus nexus) {
    return nexus.sendVault("POST", "auth/approle/login", login, "").statusCode();
  }

  private static String historyOf(RealNexus nexus) {
    return nexus.run("status").out().replaceFirst("(?s).*History +(\\w{16}).*", "$1");
  }

  private static List<String> objectsOf(String target, RealNexus nexus) throws IOException {
    Path root = directory.resolve(target);
    String history = historyOf(nexus);
    try (Stream<Path> files = Files.walk(root)) {
      return files.map(file -> root.relativize(file).toString()).filter(name -> name.contains(history)).toList();
    }
  }

  /** Returns a target where the successor stopped at this copy, and the old cluster accepted a write afterwards. */
  private static String withLaterWriteOfOldSite(String copy) throws IOException {
    String target = copy + "-returned";
    copy(directory.resolve(copy), directory.resolve(target));
    for (String name : objectsOf("forked", old)) {
      Files.copy(directory.resolve("forked", name), directory.resolve(target, name), REPLACE_EXISTING);
    }
    return target;
  }

  @Test
  void laterWriteOfOldSiteIsNoConsentToUndoBlock() throws IOException {
    String target = withLaterWriteOfOldSite("extended");
    String arguments = target + logKey + " --history " + historyOf(old);
    assertDryRun(arguments, ExitCode.VERIFICATION_FAILED, historyOf(successor), "--allow-superseded");
    assertDryRun(arguments + " --allow-superseded", ExitCode.OK, "was restored later");

    for (String name : objectsOf(target, successor)) {
      Files.writeString(directory.resolve(target, name), "damaged");
    }
    assertDryRun(arguments, ExitCode.VERIFICATION_FAILED, "--allow-superseded");
  }

  @Test
  void abandonedCopyWithoutChangesNeedsNoConsent() throws IOException {
    assertDryRun(withLaterWriteOfOldSite("unused") + logKey + " --history " + historyOf(old), ExitCode.OK,
        "was restored later");
  }

  @Test
  @Tag("clients")
  void deleteMarkersDoNotHideFork() throws Exception {
    try (MinioServer minio = new MinioServer(directory.resolve("minio"), "backups");
        S3Client s3 = VersionedBucketRestoreIT.connect(minio)) {
      VersionedBucketRestoreIT.enableVersioning(s3);
      for (RealNexus nexus : List.of(old, successor)) {
        objectsOf("forked", nexus).forEach(name -> s3.putObject(
            request -> request.bucket("backups").key("spike/" + name), directory.resolve("forked", name)));
      }
      List<String> beforeFork = objectsOf("extended", old);
      objectsOf("forked", old).stream().filter(name -> !beforeFork.contains(name))
          .forEach(name -> s3.deleteObject(request -> request.bucket("backups").key("spike/" + name)));
      Shell shell = old.shell();
      shell.directory = directory;
      shell.environment.put("SPIKE_NEXUS_BACKUP_CREDENTIALS", minio.credentials().toString());

      Shell.Result result = shell
          .run("operator backup restore --dry-run --from http://127.0.0.1:" + minio.port() + "/backups/spike" + logKey);

      assertThat(result.exitCode()).as(result.err()).isEqualTo(ExitCode.USAGE);
      assertThat(result.err()).contains("delete markers", "--original-versions");
    }
  }

  @Test
  void logKeySelectsSuccessorAndBlockHolds() throws Exception {
    try (RealNexus third = new RealNexus(directory.resolve("third"), Map.of(), false)) {
      restore(third, "extended" + logKey);

      assertThat(third.run("secret get db password").out()).contains("newest");
      assertThat(logIn(third)).isIn(400, 403);
    }
  }

  @Test
  void nothingIsSelectedWithoutTrustedKey() {
    assertDryRun("extended", ExitCode.USAGE, "several histories", "--log-key");
    assertDryRun("extended" + logKey + "AAAA", ExitCode.VERIFICATION_FAILED, "signed by another key");
  }

  @Test
  void supersededHistoryNeedsConsent() {
    String arguments = "extended" + logKey + " --history " + historyOf(old);
    assertDryRun(arguments, ExitCode.VERIFICATION_FAILED, historyOf(successor), "--allow-superseded");
    assertDryRun(arguments + " --allow-incomplete", ExitCode.VERIFICATION_FAILED, "--allow-superseded");
    assertDryRun(arguments + " --allow-superseded", ExitCode.OK, "was restored later");
  }

  @Test
  void forkIsLeftToOperator() {
    assertDryRun("forked" + logKey, ExitCode.USAGE, "history " + historyOf(old) + " has changes from", "--history");
    assertDryRun("forked" + logKey + " --history " + historyOf(successor), ExitCode.OK,
        "history " + historyOf(old) + " went on");
  }

  @Test
  void successorNoticesWritesOfOldSiteButNotReadsDuringMove() {
    assertThat(statusAfterMove).doesNotContain(SHARED_TARGET);
    InProcessCluster.await("the successor warns", () -> successor.run("status").out().contains(SHARED_TARGET));
  }
}
