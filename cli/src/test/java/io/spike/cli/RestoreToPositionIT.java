package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.RecoverAnswer;
import io.spike.api.Routes;
import io.spike.api.wire.RecoveryText;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What {@code backup restore --to} reports about keys, for a backup of a real cluster. */
@Tag("faults")
class RestoreToPositionIT {

  @RegisterExtension
  static final FakeNexus target = new FakeNexus();

  @TempDir
  static Path directory;
  private static String beforeKeyChanges = "";
  private static String afterKeyChanges = "";

  private final Shell shell = target.shell();
  private final AtomicInteger uploads = new AtomicInteger();

  @BeforeAll
  static void saveBackup() throws Exception {
    try (RealNexus nexus = new RealNexus(directory.resolve("cluster"));
        SpikeClient recoverer = nexus.client("spike/pilot/role/recover");
        RecoverAnswer recovery = recoverer.recover()) {
      Files.write(directory.resolve("shard"),
          RecoveryText.print(1, Objects.requireNonNull(recovery.shards()).values().iterator().next()));
      nexus.run("tenant create acme", "tenant create sealed");
      String keys = "acme/transit/keys/";
      for (String key : List.of("rotated", "deleted", "recreated", "retired", "unchanged")) {
        nexus.callVault("POST", keys + key, "");
        nexus.callVault("POST", keys + key + "/config", "{'deletion_allowed':true}");
      }
      nexus.callVault("POST", keys + "retired/rotate", "");
      nexus.run("mount put sops --type transit --tenant acme", "mount put kv --tenant acme");
      beforeKeyChanges = position(nexus);
      nexus.run("mount delete sops --tenant acme", "mount delete kv --tenant acme");
      nexus.callVault("DELETE", keys + "deleted", "");
      nexus.callVault("DELETE", keys + "recreated", "");
      for (String path : List.of("rotated/rotate", "rotated/rotate", "recreated", "new")) {
        nexus.callVault("POST", keys + path, "");
      }
      nexus.callVault("POST", keys + "retired/config", "{'min_decryption_version':2}");
      nexus.callVault("POST", "sealed/transit/keys/hidden", "");
      nexus.run("operator rotate cipher acme", "tenant seal sealed", "tenant create later");
      afterKeyChanges = position(nexus);
      nexus.callVault("POST", "acme/secret/metadata/db", "{'max_versions':3}");
      nexus.callVault("POST", "acme/sys/auth/approle", "{'type':'approle'}");
      nexus.callVault("POST", "acme/auth/approle/role/web", "");
      nexus.callVault("POST", "acme/auth/approle/role/web/secret-id", "");
      nexus.run("operator backup save " + directory.resolve("spike.backup"));
    }
  }

  private static String position(RealNexus nexus) {
    nexus.admin.audit().storage();
    return Objects.requireNonNull(nexus.admin.position()).toString();
  }

  @BeforeEach
  void countUploads() {
    target.respond(Routes.BACKUP_RESTORE, 200, "{}").onRequest(_ -> uploads.incrementAndGet());
    shell.directory = directory;
  }

  private Shell.Result restore(String positionAndFlags) {
    return shell.run("operator backup restore spike.backup --shard shard --to " + positionAndFlags);
  }

  @Test
  void shardsNameEveryChangedKey() {
    Shell.Result result = restore(beforeKeyChanges + " --dry-run");
    assertThat(result.err().lines().filter(line -> line.matches("  (cipher|transit) key .*"))
        .map(line -> line.strip().replaceFirst(" at 1\\..*", "")))
        .as(result.err()).containsExactlyInAnyOrder("cipher key of tenant acme: loses version 2, created",
            "cipher key of tenant later: lost with the tenant, created",
            "transit key rotated of tenant acme: loses versions 2 to 3",
            "transit key new of tenant acme: is lost, with version 1",
            "transit key deleted of tenant acme: was deleted, and returns with version 1",
            "transit key recreated of tenant acme: loses version 1; decrypts again with version 1; returns to its earlier settings",
            "transit key retired of tenant acme: decrypts again with version 1; returns to its earlier settings",
            "transit key (name encrypted) of tenant sealed: versions may be lost, or deleted ones return; changed");
    assertThat(result.err()).contains("tenant sealed: sealed", "of tenant sealed: 2 unreadable changes");
    assertThat(result.exitCode()).isEqualTo(ExitCode.CHANGES);
    assertThat(uploads).hasValue(0);
  }

  @Test
  void deletedTransitMountIsAnUndoneRevocation() {
    assertThat(restore(beforeKeyChanges + " --dry-run").err())
        .contains("transit mount sops/ of tenant acme: deleted").doesNotContain("kv/");
  }

  @Test
  void restoreWithoutShardsIsRefused() {
    Shell.Result result = shell.run("operator backup restore spike.backup --yes --to " + beforeKeyChanges);
    assertThat(uploads).hasValue(0);
    assertThat(result.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(result.err()).contains("--shard");
  }

  @Test
  void revocationThatCannotBeReappliedFailsTheScript() {
    assertThat(restore(beforeKeyChanges).exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(uploads).hasValue(0);

    Shell.Result result = restore(beforeKeyChanges + " --yes");
    assertThat(result.out()).contains("is restored");
    assertThat(result.exitCode()).isEqualTo(ExitCode.CHANGES);
  }

  @Test
  void terminalPromptsBeforeUpload() {
    shell.terminal = true;
    shell.input = "n\n".getBytes(UTF_8);
    assertThat(restore(beforeKeyChanges).out()).contains("Operation canceled");
    assertThat(uploads).hasValue(0);
    assertThat(restore(beforeKeyChanges + " --yes").out()).contains("is restored");
  }

  @Test
  void otherRecordsCauseNoPrompt() {
    shell.terminal = true;
    Shell.Result result = restore(afterKeyChanges);
    assertThat(result.err()).doesNotContain("transit key");
    assertThat(result.out()).contains("is restored");
  }

  @Test
  void timeAfterLastEntryRestoresTheEnd() {
    Shell.Result result = restore("2200-01-01T00:00:00+02:00 --dry-run");
    assertThat(result.err()).contains("is after the last entry, so the restore ends at 20");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void badInputUploadsNothing() {
    assertThat(restore("2001-01-01T00:00:00Z").err()).contains("is before the log starts");
    assertThat(restore("yesterday").err()).contains("is not a log position or a time");
    assertThat(restore(beforeKeyChanges + " --except 1.9-1.8").err()).contains("ends before it starts");
    assertThat(restore(beforeKeyChanges + " --except 1.2").err()).contains("the restore keeps 1.2");
    shell.input = RecoveryText.print(1, "x".repeat(32).getBytes(UTF_8));
    assertThat(shell.run("operator backup restore spike.backup --shard=- --to " + beforeKeyChanges).err())
        .contains("shard 1 does not belong to this backup");
    assertThat(restore(beforeKeyChanges + " --shard missing").err()).contains("cannot read a shard file");
    assertThat(shell.run("operator backup restore spike.backup --dry-run").err()).contains("require --to");
    assertThat(uploads).hasValue(0);
  }
}
