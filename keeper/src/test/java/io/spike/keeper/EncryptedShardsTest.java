package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.KeeperState;
import io.spike.keeper.HeldShards.Contributor;
import io.spike.keeper.HeldShards.Outcome;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With an encrypter, a Keeper restores its shards after a restart. It starts empty if the file cannot be decrypted. */
class EncryptedShardsTest {

  private static final String WORKS = "case $1 in seal) base64 > \"$2\" ;; open) base64 -d \"$2\" ;; esac";

  @TempDir
  Path directory;
  private Path encrypter;
  private Path file;

  @BeforeEach
  void createWorkingEncrypter() throws Exception {
    encrypter = directory.resolve("encrypter");
    file = directory.resolve("shards");
    writeEncrypter(WORKS);
  }

  @Test
  void restartRestoresShardsUnlessFileIsCorrupt() throws Exception {
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = new EncryptedShards(encrypter, file, held)) {
      held.contribute(shard(7), Contributor.NEXUS, false, 1, 0);
      held.contribute(shard(8), Contributor.NEXUS, false, 2, 1);
      encrypted.save();
    }
    try (HeldShards held = new HeldShards(); EncryptedShards _ = new EncryptedShards(encrypter, file, held)) {
      assertThat(held.copy(1)).isEqualTo(shard(7));
      assertThat(held.copy(2)).isEqualTo(shard(8));
      assertThat(held.contribute(shard(9), Contributor.BOOTSTRAP, true, 0, 0)).isEqualTo(Outcome.REFUSED);
    }
    Files.writeString(file, "!");
    try (HeldShards held = new HeldShards(); EncryptedShards _ = new EncryptedShards(encrypter, file, held)) {
      assertThat(held.state()).isEqualTo(KeeperState.EMPTY);
    }
  }

  @Test
  void failedSaveIsRetriedWhenShardIsSentAgain() throws Exception {
    Path failed = directory.resolve("failed");
    writeEncrypter("mkdir " + failed + " 2>/dev/null && exit 1\n" + WORKS);
    try (KeeperFixture fixture = new KeeperFixture(); SecretBytes given = KeeperFixture.filled(7)) {
      KeeperServer keeper = keeper(fixture);
      KeeperClient nexus = fixture.client(fixture.nexus(), List.of(KeeperFixture.address(keeper)));
      nexus.contribute(1, given, 1, 0);
      Awaitility.await().atMost(KeeperFixture.TIMEOUT).until(() -> Files.exists(failed));
      nexus.contribute(1, given, 1, 0);
    }
    assertThat(restoredShards().copy(1)).isEqualTo(shard(7));
  }

  @Test
  void shardOfRetiredRootKeyIsRemovedFromFile() throws Exception {
    try (KeeperFixture fixture = new KeeperFixture();
        SecretBytes old = KeeperFixture.filled(7);
        SecretBytes next = KeeperFixture.filled(8)) {
      KeeperServer keeper = keeper(fixture);
      KeeperClient nexus = fixture.client(fixture.nexus(), List.of(KeeperFixture.address(keeper)));
      nexus.contribute(1, old, 1, 0);
      nexus.contribute(1, next, 2, 1);
      Awaitility.await().atMost(KeeperFixture.TIMEOUT)
          .until(() -> Files.exists(file) && restoredShards().copy(1) != null
              && restoredShards().copy(2) != null);
      nexus.contribute(1, next, 2, 0);
    }
    assertThat(restoredShards().copy(1)).isNull();
    assertThat(restoredShards().copy(2)).isEqualTo(shard(8));
  }

  @Test
  void bootstrapShardReloadedFromFileIsReplacedOnlyWithForce() throws Exception {
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = new EncryptedShards(encrypter, file, held)) {
      held.contribute(shard(7), Contributor.BOOTSTRAP, false, 0, 0);
      encrypted.save();
    }
    assertThat(restoredShards().contribute(shard(8), Contributor.BOOTSTRAP, false, 0, 0)).isEqualTo(Outcome.REFUSED);
    assertThat(restoredShards().contribute(shard(8), Contributor.BOOTSTRAP, true, 0, 0)).isEqualTo(Outcome.REPLACED);
  }

  @Test
  void hangingEncryptionCommandBlocksNeitherStartupNorShutdown() throws Exception {
    Files.writeString(file, "sealed");
    writeEncrypter("sleep 1000");
    try (HeldShards held = new HeldShards();
        EncryptedShards encrypted = new EncryptedShards(encrypter, file, held, Duration.ofMillis(50))) {
      assertThat(held.state()).isEqualTo(KeeperState.EMPTY);
      held.contribute(shard(7), Contributor.NEXUS, false, 1, 0);
      encrypted.save();
    }
    assertThat(file).hasContent("sealed");
  }

  private void writeEncrypter(String script) throws IOException {
    Files.writeString(encrypter, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(encrypter, PosixFilePermissions.fromString("rwx------"));
  }

  private KeeperServer keeper(KeeperFixture fixture) throws IOException {
    return fixture.manage(KeeperServer.start(KeeperFixture.loopback(0), null, fixture.identity("/spike/keeper"),
        fixture.roles, fixture.audit(),
        new KeeperSettings.Encrypter(encrypter, file)));
  }

  /** The shards that a Keeper would restore if it started now. */
  private HeldShards restoredShards() {
    HeldShards held = new HeldShards();
    new EncryptedShards(encrypter, file, held).close();
    return held;
  }

  private static byte[] shard(int value) {
    byte[] bytes = new byte[32];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }
}
