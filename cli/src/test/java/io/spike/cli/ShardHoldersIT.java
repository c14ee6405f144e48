package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.line.ExitCode;
import io.spike.testkit.Gpg;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Registers holders with real GnuPG keys, and restores from the backup target and their keys alone. */
@Tag("clients")
@SuppressWarnings("NullAway.Init")
class ShardHoldersIT {

  private static final String RECOVERER = "spike/pilot/role/recover";
  private static final String RESTORER = "spike/pilot/role/restore";
  private static final String RESTORE = "operator backup restore --yes --from target --shard -";

  @TempDir
  Path directory;
  private Gpg gpg;
  private RealNexus nexus;

  @BeforeEach
  void createHome() throws IOException {
    gpg = new Gpg(directory.resolve("gpg"));
  }

  @AfterEach
  void stopAgent() {
    gpg.close();
  }

  private RealNexus start(String name, String target, boolean bootstraps) throws Exception {
    nexus = new RealNexus(directory.resolve(name), Map.of("SPIKE_BACKUP_CONTINUOUS", "true",
        "SPIKE_NEXUS_BACKUP_TARGET", Files.createDirectories(directory.resolve(target)).toString()), bootstraps);
    return nexus;
  }

  private Shell.Result run(String identity, String command, String input, int exitCode) {
    Shell shell = nexus.shell(identity);
    shell.directory = directory;
    shell.input = input.getBytes(UTF_8);
    Shell.Result result = shell.run(command);
    assertThat(result.exitCode()).as("%s: %s", command, result).isEqualTo(exitCode);
    return result;
  }

  private String holders(String command, String input) {
    return run(RECOVERER, "operator holders " + command, input, 0).out();
  }

  private String refusal(String command, String input, int exitCode) {
    return run(RECOVERER, "operator holders " + command, input, exitCode).err();
  }

  private String register(String name) {
    String fingerprint = gpg.generate(name);
    assertThat(run("spike/pilot/role/superuser", "operator holders add " + name + " -", gpg.export(name), 3).err())
        .contains("needs the recover role", "spike init certificate NAME --role recover");
    assertThat(holders("add " + name + " -", gpg.export(name))).contains(fingerprint);
    holders("confirm -", gpg.decrypt(holders("challenge " + name, "")));
    return fingerprint;
  }

  private String shard(String nameAndFlags) {
    return gpg.decrypt(holders("shard --from target " + nameAndFlags, ""));
  }

  private String submit(String shard) {
    return run(RESTORER, "operator shards submit", shard, 0).out();
  }

  private void awaitStatus(String... texts) {
    Awaitility.await().atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(nexus.shell().run("status").out()).contains(texts));
  }

  private void awaitRootEpoch(int epoch) {
    awaitStatus("Root key  epoch " + epoch + "\n", "shards of root epoch " + epoch + " are at the backup target");
  }

  private List<Path> files(String folder) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve(folder))) {
      return files.sorted().toList();
    }
  }

  private String incident(String subject) {
    Shell.Result result = nexus.shell().run("incident open --dry-run " + subject);
    return result.out() + result.err();
  }

  @Test
  void twoHoldersRestoreAcrossRotationWithoutExport() throws Exception {
    String beforeRemoval;
    List<Path> firstBackup;
    try (RealNexus _ = start("original", "target", true)) {
      nexus.run("operator backup save " + directory.resolve("before-holders"));
      Stream.of("alice", "bob", "carol").forEach(this::register);
      awaitRootEpoch(1);
      RestoreFromTargetIT.writeSafely(nexus, "first");
      beforeRemoval = String.valueOf(nexus.admin.cluster().position());
      firstBackup = files("target");
      assertThat(incident("carol@example.org")).contains("spike operator holders remove carol").doesNotContain("alice");
      assertThat(incident("spiffe://spike.ist/" + RECOVERER)).contains("spike operator holders remove alice");

      holders("remove carol", "");
      awaitRootEpoch(2);
      RestoreFromTargetIT.writeSafely(nexus, "second");
      assertThat(nexus.run("status").out()).doesNotContain("shards export")
          .containsPattern("bob: confirmed, last proof \\d");
      assertThat(incident("carol@example.org")).contains("shard holder carol").doesNotContain("holders remove");
      assertThat(nexus.run("audit query --entries").out()).contains("HolderShardsStored")
          .doesNotContain("RecoveryShardsGiven");
    }
    // Without a later full backup, the restore must decrypt the rotation's increment.
    for (Path file : files("target")) {
      if (Files.isRegularFile(file) && !firstBackup.contains(file))
        Files.delete(file);
    }
    try (RealNexus _ = start("restored", "new-target", false)) {
      String alice = shard("alice");
      String bob = shard("bob");
      String old = shard("carol --root-epoch 1 --set 2");
      assertThat(refusal("shard carol --from target", "", ExitCode.NOT_FOUND)).contains("--root-epoch 1 --set 2");
      assertThat(run(RESTORER, "operator backup inspect before-holders --shard -", old, 0).err())
          .contains("takes 2 holders'");
      assertThat(run(RESTORER, "operator backup inspect before-holders --shard -", bob, 8).err())
          .contains("--root-epoch 1");
      String oldPair = old + shard("bob --root-epoch 1 --set 2");
      run(RESTORER, RESTORE + " --dry-run", oldPair + alice + alice, 8);
      assertThat(
          run(RESTORER, RESTORE + " --dry-run --to " + beforeRemoval, oldPair + alice + bob, ExitCode.CHANGES).err())
          .containsPattern("shard holder carol .*: removed");

      assertThat(run(RESTORER, RESTORE, alice + bob, 0).err()).contains("it takes 2 of alice, bob");
      assertBadShardsAreRefused(alice, old);
      assertThat(submit(alice)).contains("remaining:  1");
      assertThat(submit(alice)).contains("remaining:  1");
      assertThat(submit(bob)).contains("is now restored");
      assertThat(nexus.run("secret get db password").out()).contains("second");
      awaitRootEpoch(2);
      assertThat(gpg.decrypt(holders("shard alice --from new-target", ""))).isEqualTo(alice);

      nexus.run("operator rotate root --yes");
      awaitStatus("waiting for 'spike operator shards export'", "holders-not-approved");
      assertThat(files("new-target/shards")).hasSize(2);
      assertThat(holders("approve --yes", "")).contains("alice " + new String(
          gpg.run("--with-colons", "--list-keys", "alice"), UTF_8).replaceFirst("(?s).*\nfpr:+(\\w+):.*", "$1"));
      awaitRootEpoch(3);
    }
  }

  @Test
  void confirmedHoldersEndExportedShards() throws Exception {
    try (RealNexus _ = start("original", "target", true)) {
      nexus.exportShard(directory.resolve("plain"));
      Stream.of("alice", "bob").forEach(this::register);
      awaitRootEpoch(2);
      nexus.run("operator seal --yes");
      run(RESTORER, "operator shards submit", Files.readString(directory.resolve("plain")), 1);
      submit(shard("alice"));
      assertThat(submit(shard("bob"))).contains("is now restored");
    }
  }

  private void assertBadShardsAreRefused(String valid, String old) {
    Map.of(old, "belongs to root epoch 1", valid.replace("spike:1:", "spike:2:"), "damaged",
        valid.replace(".2.3.2.", ".2.3.1."), "damaged", valid.substring(0, 120), "cut off",
        holders("shard alice --from target", ""), "still encrypted")
        .forEach((shard, cause) -> assertThat(run(RESTORER, "operator shards submit", shard, 1).err()).contains(cause));
  }

  @Test
  void onlyRecoverRoleAndValidProofsChangeHolders() throws Exception {
    try (RealNexus _ = start("original", "target", true)) {
      String fingerprint = register("alice");
      gpg.generate("bob");
      run("spike/pilot/role/superuser", "operator holders add bob -", gpg.export("bob"), 3);
      assertThat(refusal("add bob -", gpg.export("alice"), 5)).contains("alice already has this key");
      assertThat(refusal("add alice -", gpg.export("bob"), 5)).contains("--replace");
      assertThat(refusal("add ../bob -", gpg.export("bob"), 1)).contains("name must match");
      assertThat(refusal("add bob -", new String(gpg.run("--armor", "--export-secret-keys", "bob"), UTF_8), 1))
          .contains("a private key");
      holders("add bob -", gpg.export("bob"));
      assertThat(refusal("confirm -", gpg.decrypt(holders("challenge alice", "")).replace("alice", "bob"), 1))
          .contains("another key");
      awaitStatus("too-few-holders", "shards-not-exported");
      assertThat(directory.resolve("target/shards")).doesNotExist();

      holders("confirm -", gpg.decrypt(holders("challenge bob", "")));
      awaitRootEpoch(1);
      assertThat(refusal("confirm -", shard("bob"), 1)).contains("not a decrypted challenge");
      assertThat(refusal("remove bob", "", 5)).contains("--force");
      assertThat(refusal("threshold 3", "", 5)).contains("too few");
      assertThat(refusal("remove nobody", "", ExitCode.NOT_FOUND)).contains("no holder nobody");

      gpg.revoke(fingerprint);
      holders("add alice -", gpg.export("alice"));
      awaitStatus("the key of alice is revoked", "holder-rotation-pending", "current holders cannot unseal");
      register("carol");
      awaitRootEpoch(2);
      assertThat(files("target/shards")).map(Path::toString).filteredOn(name -> name.contains("-root2-")).hasSize(2)
          .noneMatch(name -> name.contains("alice"));
    }
  }

  @Test
  @Tag("nightly")
  void statusNamesBackupsThatCurrentHoldersCannotUnseal() throws Exception {
    try (RealNexus _ = start("original", "target", true)) {
      nexus.exportShard(directory.resolve("plain"));
      awaitStatus("Backup    verified");
      nexus.run("operator rotate root --drop-old-recovery --yes");
      awaitStatus("1 older backup");
      Stream.of("alice", "bob").forEach(this::register);
      awaitRootEpoch(2);
      assertThat(nexus.run("operator rotate root").err()).doesNotContain("export");
      awaitRootEpoch(3);
      register("carol");
      holders("remove bob", "");
      awaitRootEpoch(4);
      awaitStatus("(root epoch 1) needs plain shards", "(root epoch 2) needs 2 of alice, bob (former)");

      Files.writeString(files("target/shards").getFirst(), "damaged");
      register("dave");
      awaitStatus("too few intact shards of root epochs [2]");
    }
  }

  @Test
  @Tag("nightly")
  void earlierRestoreRepeatsRemovalAndRehearsalStoresNothing() throws Exception {
    String restore;
    try (RealNexus _ = start("original", "target", true)) {
      Stream.of("alice", "bob", "carol").forEach(this::register);
      awaitRootEpoch(1);
      RestoreFromTargetIT.writeSafely(nexus, "first");
      restore = RESTORE + " --to " + nexus.admin.cluster().position();
      holders("remove carol", "");
      awaitRootEpoch(2);
      RestoreFromTargetIT.writeSafely(nexus, "second");
    }
    List<String> shards = Stream.of("alice --root-epoch 1", "bob --root-epoch 1", "alice", "bob").map(this::shard)
        .toList();
    try (RealNexus _ = start("rehearsal", "unused", false)) {
      run(RESTORER, restore + " --rehearsal", String.join("", shards), ExitCode.CHANGES);
      shards.subList(0, 2).forEach(this::submit);
      nexus.run("operator rotate root --yes");
      awaitStatus("a rehearsal stores no shards", "waiting for 'spike operator shards export'");
      assertThat(refusal("approve --yes", "", 1)).contains("rehearsal");
    }
    assertThat(directory.resolve("unused")).isEmptyDirectory();
    try (RealNexus _ = start("restored", "target", false)) {
      run(RESTORER, restore, String.join("", shards), ExitCode.CHANGES);
      shards.subList(0, 2).forEach(this::submit);
      assertThat(holders("approve --yes", "")).doesNotContain("carol");
      awaitRootEpoch(2);
      nexus.run("operator seal --yes");
      assertThat(run(RESTORER, "operator shards submit", shards.getLast(), 1).err()).contains("another history");
      submit(shard("alice"));
      assertThat(submit(shard("bob"))).contains("is now restored");
    }
  }

  @Test
  @Tag("nightly")
  void restoredRootKeyIsReplacedBecauseALaterHolderHasItsShard() throws Exception {
    String restore;
    try (RealNexus _ = start("original", "target", true)) {
      Stream.of("alice", "bob").forEach(this::register);
      awaitRootEpoch(1);
      RestoreFromTargetIT.writeSafely(nexus, "first");
      restore = RESTORE + " --to " + nexus.admin.cluster().position();
      register("carol");
      holders("remove carol", "");
      awaitStatus("1 older backup");
      awaitRootEpoch(2);
      RestoreFromTargetIT.writeSafely(nexus, "second");
    }
    List<String> shards = Stream.of("alice --root-epoch 1", "bob --root-epoch 1", "alice", "bob").map(this::shard)
        .toList();
    for (Path file : files("target/shards")) {
      if (file.toString().matches(".*-root2-.*-bob.asc"))
        Files.delete(file);
    }
    assertThat(run(RESTORER, "operator backup restore --from target --dry-run", "", 8).err())
        .contains("too few intact");
    assertThat(refusal("shard alice --from target", "", 0)).contains("warning", "root epoch 2");
    try (RealNexus _ = start("restored", "new-target", false)) {
      assertThat(run(RESTORER, restore, String.join("", shards), ExitCode.CHANGES).err())
          .contains("carol: added and removed");
      shards.subList(0, 2).forEach(this::submit);
      holders("approve --yes", "");
      awaitRootEpoch(2);
    }
  }
}
