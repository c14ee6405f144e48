package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.store.EventStore;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class BackupCommandsTest {

  private static final Caller NODE = new Caller("spiffe://spike.ist/spike/nexus", "role", "");
  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05Z");

  @RegisterExtension
  static final FakeNexus nexus = new FakeNexus();
  @TempDir
  Path directory;

  @Test
  void restoreWarnsOfLostRevocations() throws Exception {
    nexus.respond(Routes.BACKUP_SAVE, backup()).respond(Routes.BACKUP_RESTORE, 200, "{}");
    Shell shell = nexus.shell();
    shell.directory = directory;

    assertThat(shell.run("operator backup save spike.backup").exitCode()).isZero();
    assertThat(shell.run("operator backup restore spike.backup").err())
        .contains("everything after 2026-01-02T03:04:05", "including revocations");
  }

  @Test
  void damagedDownloadDoesNotReplaceTheEarlierBackup() throws Exception {
    byte[] intact = backup();
    byte[] flipped = intact.clone();
    flipped[flipped.length / 2] ^= 1;
    Path file = Files.write(directory.resolve("spike.backup"), intact);
    Shell shell = nexus.shell();
    shell.directory = directory;

    for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, intact.length - 1), new byte[1 << 20])) {
      nexus.respond(Routes.BACKUP_SAVE, damaged);

      assertThat(shell.run("operator backup save spike.backup").err()).contains("failed verification");
      assertThat(file).hasBinaryContent(intact);
    }
  }

  @Test
  void saveReplacesTargetOfSymbolicLink() throws Exception {
    byte[] backup = backup();
    Path file = Files.writeString(directory.resolve("spike.backup"), "older");
    Path link = Files.createSymbolicLink(directory.resolve("latest"), Path.of("spike.backup"));
    nexus.respond(Routes.BACKUP_SAVE, backup);

    assertThat(nexus.shell().run("operator backup save " + link).exitCode()).isZero();
    assertThat(file).hasBinaryContent(backup);
    assertThat(link).isSymbolicLink();

    Files.delete(file);
    nexus.respond(Routes.BACKUP_SAVE, backup);
    assertThat(nexus.shell().run("operator backup save " + link).err()).contains("link to a missing file");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void saveKeepsFileBehindDescriptor() throws Exception {
    Path log = Files.writeString(directory.resolve("log"), "earlier");
    nexus.respond(Routes.BACKUP_SAVE, backup());
    Process writer = new ProcessBuilder("cat").redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
    try {
      assertThat(nexus.shell().run("operator backup save /proc/" + writer.pid() + "/fd/1").err())
          .contains("is an open descriptor");
      assertThat(log).hasContent("earlier");
    } finally {
      writer.destroy();
    }
  }

  @Test
  void saveKeepsRecoveryShard() throws Exception {
    String shard = "spike:1:" + "ab".repeat(32);
    Path link = Files.createSymbolicLink(directory.resolve("latest"), Path.of("shard.txt"));
    byte[] backup = backup();
    for (String text : List.of(shard, "\ufeff" + shard + "\r\n")) {
      Path file = Files.writeString(directory.resolve("shard.txt"), text);
      for (Path name : List.of(file, link)) {
        nexus.respond(Routes.BACKUP_SAVE, backup);
        assertThat(nexus.shell().run("operator backup save " + name).err()).contains("holds a recovery shard");
        assertThat(Files.readString(file)).isEqualTo(text);
      }
    }
  }

  @Test
  void saveRefusesDevicesAndStandardOutput() {
    assertThat(nexus.shell().run("operator backup save /dev/null").err()).contains("is not a regular file");
    assertThat(nexus.shell().run("operator backup save /dev/stdout").err())
        .contains("cannot be saved to standard output");
  }

  private byte[] backup() throws Exception {
    try (EventStore store = EventStore.open(directory.resolve("store"));
        SecretBytes key = Crypto.randomKey();
        RootKey root = new RootKey(key.duplicate(), Crypto.random(16), 1)) {
      apply(store, ClusterProposals.initialize(root, 2,
          List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)), Crypto.random(32), FeatureLevel.NEWEST,
          NODE));
      store.sealManager().unseal(key.duplicate());
      apply(store, store.controlProposals().recordShardsDistributed(NODE, 1));
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      store.backups().write(file);
      return file.toByteArray();
    }
  }

  private static void apply(EventStore store, byte[] proposal) throws IOException {
    store.replica().apply(new RaftPosition(1, store.replica().appliedPosition().index() + 1),
        BatchFrame.encode(TimeUnit.SECONDS.toNanos(TIME.getEpochSecond()), List.of(proposal)));
  }
}
