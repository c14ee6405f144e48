package io.spike.cli;

import static io.spike.cli.RestoreFromTargetIT.copy;
import static io.spike.cli.RestoreFromTargetIT.writeSafely;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import io.spike.testkit.InProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  /** Leaves the target in {@code extended} while the old cluster is frozen, and in {@code forked} after its next write. */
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
    assertThat(logIn(successor)).isEqualTo(200);
    assertThat(successor.shell().run("auth block approle:leaver").out()).contains("is blocked");
    writeSafely(successor, "new");
    // Sealing ships the audit records at once.
    old.run("secret get db", "operator seal --yes", "operator unseal");
    writeSafely(successor, "newest");
    statusAfterMove = successor.run("status").out();
    copy(target, directory.resolve("extended"));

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
    Shell.Result result = shell.run("operator backup restore --from " + arguments);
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
