package io.spike.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Backoff;
import io.spike.api.KeeperState;
import io.spike.api.ShardStorage;
import io.spike.keeper.EncryptedShards.Timing;
import io.spike.keeper.HeldShards.Contributor;
import io.spike.keeper.HeldShards.Outcome;
import io.spike.keeper.sealer.SealerAddress;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a sealer, a Keeper restores its shards after a restart, and reports when it could not. */
class EncryptedShardsTest {

  private static final String WORKS = "case $1 in seal) base64 > \"$2\" ;; open) base64 -d \"$2\" ;; esac";
  private static final Duration NEVER = Duration.ofDays(1);
  private static final Backoff RETRY = Backoff.of(Duration.ofMillis(20), Duration.ofMillis(100));
  private static final Timing QUICK_RETRY = new Timing(KeeperFixture.TIMEOUT, KeeperFixture.TIMEOUT, NEVER, RETRY);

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
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(program(), held)) {
      held.contribute(shard(7), Contributor.NEXUS, false, 1, 0);
      held.contribute(shard(8), Contributor.NEXUS, false, 2, 1);
      encrypted.save();
    }
    try (HeldShards held = new HeldShards(); EncryptedShards _ = start(program(), held)) {
      assertThat(held.copy(1)).isEqualTo(shard(7));
      assertThat(held.copy(2)).isEqualTo(shard(8));
      assertThat(held.contribute(shard(9), Contributor.BOOTSTRAP, true, 0, 0)).isEqualTo(Outcome.REFUSED);
    }
    Files.writeString(file, "!");
    try (HeldShards held = new HeldShards(); EncryptedShards _ = start(program(), held)) {
      assertThat(held.state()).isEqualTo(KeeperState.EMPTY);
    }
  }

  @Test
  @Tag("slow")
  void brokenSealerIsReportedUntilRepaired() throws Exception {
    writeEncrypter("exit 127");
    try (KeeperFixture fixture = new KeeperFixture(); SecretBytes given = KeeperFixture.filled(7)) {
      KeeperServer keeper = keeper(fixture);
      KeeperClient nexus = fixture.client(fixture.nexus(), List.of(KeeperFixture.address(keeper)));
      assertThat(fetchStorage(nexus).state()).as("before it has a shard").isEqualTo(ShardStorage.FAILED);
      nexus.contribute(1, given, 1, 0);
      assertThat(fetchStorage(nexus).problem()).contains("seal failed with exit status 127");
      assertThat(get(keeper, "/ready").statusCode()).isEqualTo(503);
      assertThat(get(keeper, "/health").body()).isEqualTo("{\"state\":\"holds-shard\",\"storage\":\"failed\"}");
      assertThat(get(keeper, "/metrics").body()).contains("\nspike_keeper_shard_saved 0\n");

      writeEncrypter(WORKS);
      await().until(() -> fetchStorage(nexus).equals(StorageReport.SAVED));
      assertThat(get(keeper, "/ready").statusCode()).isEqualTo(200);
      assertThat(get(keeper, "/metrics").body()).contains("\nspike_keeper_shard_saved 1\n");
    }
    assertThat(restoredShards().copy(1)).isEqualTo(shard(7));
  }

  @Test
  void sealerThatCannotDecryptNeverReplacesFile() throws Exception {
    byte[] saved = save(program(), 7);
    writeEncrypter("case $1 in seal) cat > /dev/null; echo lost > \"$2\" ;; open) head -c 36 /dev/zero ;; esac");
    try (HeldShards held = new HeldShards()) {
      held.contribute(shard(8), Contributor.NEXUS, false, 2, 0);
      try (EncryptedShards encrypted = start(program(), held)) {
        assertThat(encrypted.report().problem()).contains("decrypted something other");
      }
    }
    assertThat(file).hasBinaryContent(saved);
  }

  @Test
  void savedShardSurvivesSealerOutageAndBootstrap() throws Exception {
    byte[] saved = save(program(), 7);
    writeEncrypter("[ $1 = seal ] || exit 1\n" + WORKS);
    try (KeeperFixture fixture = new KeeperFixture(); SecretBytes other = KeeperFixture.filled(9)) {
      List<URI> address = List.of(KeeperFixture.address(keeper(fixture)));
      KeeperClient nexus = fixture.client(fixture.nexus(), address);
      assertThat(nexus.fetchStates()).as("not known to be empty").containsExactly(KeeperState.UNKNOWN);
      assertThat(nexus.storage(1).state()).isEqualTo(ShardStorage.UNREADABLE);
      assertThatThrownBy(() -> fixture.client(fixture.bootstrap(), address).contribute(1, other, true))
          .hasMessageContaining("has a saved shard that it cannot decrypt");
      assertThat(file).hasBinaryContent(saved);

      writeEncrypter(WORKS);
      await().until(() -> fetchStorage(nexus).equals(StorageReport.SAVED));
      assertThat(nexus.fetchShard(1, 1).orElseThrow().copy()).isEqualTo(shard(7));
    }
  }

  @Test
  void wrongKeyKeepsFileUntilNexusSendsShard() throws Exception {
    byte[] saved = save(keyFile("right", null), 7);
    SealerSettings wrong = keyFile("wrong", null);
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(wrong, held)) {
      assertThat(encrypted.report().problem()).contains("is not the one that encrypted the file");
      assertThat(file).hasBinaryContent(saved);
      held.contribute(shard(7), Contributor.NEXUS, false, 1, 0);
      encrypted.save();
    }
    assertThat(restoredShards(wrong).copy(1)).isEqualTo(shard(7));
  }

  @Test
  void previousSealerMigratesFileWithoutNexus() throws Exception {
    // As an earlier release saved it: root epoch 1, then the shard.
    Files.write(file, Base64.getEncoder().encode(ByteBuffer.allocate(36).putInt(1).put(shard(7)).array()));
    SealerSettings changing = keyFile("key", new SealerAddress.Program(encrypter));
    SealerSettings changed = new SealerSettings(changing.current(), null, changing.keeperName(), file);
    assertThat(restoredShards(changed).state()).isEqualTo(KeeperState.EMPTY);
    assertThat(restoredShards(changing).copy(1)).isEqualTo(shard(7));
    assertThat(restoredShards(changed).copy(1)).isEqualTo(shard(7));
  }

  @Test
  void periodicCheckFindsLostKeyAndRepairsLostFile() throws Exception {
    SealerSettings settings = keyFile("key", null);
    save(settings, 7);
    Timing often = new Timing(KeeperFixture.TIMEOUT, KeeperFixture.TIMEOUT, Duration.ofMillis(20), RETRY);
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = EncryptedShards.start(settings, held, often)) {
      Files.delete(directory.resolve("key"));
      await().until(() -> encrypted.report().problem().contains("does not exist"));
      assertThat(encrypted.hasSaved()).as("stays ready").isTrue();
      Files.delete(file);
      keyFile("key", null);
      await().until(() -> encrypted.report().state() == ShardStorage.KEY_CHANGED);
    }
    assertThat(restoredShards(settings).copy(1)).isEqualTo(shard(7));
  }

  @Test
  void replacedKeyIsUsedAndReportedUntilPutBack() throws Exception {
    SealerSettings settings = keyFile("key", null);
    save(settings, 7);
    byte[] oldKey = Files.readAllBytes(directory.resolve("key"));
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(settings, held)) {
      keyFile("key", null);
      assertNextReport(encrypted, ShardStorage.KEY_CHANGED);
      assertThat(shardAfterPowerCut(settings)).isEqualTo(shard(7));

      Files.write(directory.resolve("key"), oldKey);
      await().until(() -> encrypted.report().equals(StorageReport.SAVED));
      assertThat(shardAfterPowerCut(settings)).isEqualTo(shard(7));
      keyFile("key", null);
    }
    try (HeldShards held = new HeldShards(); EncryptedShards restarted = start(settings, held)) {
      assertThat(held.copy(1)).as("saved under the last key at shutdown").isEqualTo(shard(7));
      await().until(() -> restarted.report().equals(StorageReport.SAVED));
    }
  }

  @Test
  void outdatedOrDamagedKeyIsNotSaved() throws Exception {
    SealerSettings settings = keyFile("key", null);
    save(settings, 7);
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(settings, held)) {
      Path marker = Files.createFile(directory.resolve("key.outdated"));
      assertNextReport(encrypted, ShardStorage.KEY_CHANGED);
      Files.delete(marker);
      await().until(() -> encrypted.report().equals(StorageReport.SAVED));
      Files.writeString(directory.resolve("key"), "damaged");
      assertNextReport(encrypted, ShardStorage.FAILED);
    }
  }

  @Test
  void damagedFileIsRepairedOrNotSaved() throws Exception {
    save(program(), 7);
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(program(), held)) {
      Files.writeString(file, "damaged");
      await().until(() -> encrypted.report().equals(StorageReport.SAVED));
      assertThat(shardAfterPowerCut(program())).isEqualTo(shard(7));
      writeEncrypter("exit 1");
      Files.delete(file);
      assertNextReport(encrypted, ShardStorage.FAILED);
    }
  }

  /** On a slow disk, the state is pending first. */
  private static void assertNextReport(EncryptedShards encrypted, ShardStorage expected) {
    assertThat(encrypted.report().state()).isIn(expected, ShardStorage.PENDING);
    await().until(() -> encrypted.report().state() == expected);
  }

  private byte @Nullable [] shardAfterPowerCut(SealerSettings settings) throws IOException {
    Path copy = Files.copy(file, directory.resolve("copy"), StandardCopyOption.REPLACE_EXISTING);
    return restoredShards(new SealerSettings(settings.current(), null, settings.keeperName(), copy)).copy(1);
  }

  @Test
  void newShardIsPendingUntilSaved() throws Exception {
    save(program(), 7);
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(program(), held)) {
      assertThat(encrypted.report()).isEqualTo(StorageReport.SAVED);
      held.contribute(shard(8), Contributor.NEXUS, false, 2, 1);
      assertThat(encrypted.report()).isEqualTo(StorageReport.PENDING);
    }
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
      await().until(() -> fetchStorage(nexus).equals(StorageReport.SAVED));
      nexus.contribute(1, next, 2, 0);
    }
    assertThat(restoredShards().copy(1)).isNull();
    assertThat(restoredShards().copy(2)).isEqualTo(shard(8));
  }

  @Test
  void bootstrapShardReloadedFromFileIsReplacedOnlyWithForce() throws Exception {
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(program(), held)) {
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
        EncryptedShards encrypted = EncryptedShards.start(program(), held,
            new Timing(Duration.ofMillis(50), KeeperFixture.TIMEOUT, NEVER, RETRY))) {
      assertThat(held.state()).isEqualTo(KeeperState.EMPTY);
      held.contribute(shard(7), Contributor.NEXUS, false, 1, 0);
      encrypted.save();
    }
    assertThat(file).hasContent("sealed");
  }

  private void writeEncrypter(String script) throws IOException {
    Path next = Files.writeString(directory.resolve("next"), "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwx------"));
    Files.move(next, encrypter, StandardCopyOption.ATOMIC_MOVE);
  }

  private SealerSettings program() {
    return new SealerSettings(new SealerAddress.Program(encrypter), null, "", file);
  }

  /** Writes a new key. */
  private SealerSettings keyFile(String name, @Nullable SealerAddress previous) throws IOException {
    FileTrees.write(directory.resolve(name), Base64.getEncoder().encode(Crypto.random(32)));
    return new SealerSettings(new SealerAddress.KeyFile(directory.resolve(name)), previous, "keeper-1", file);
  }

  private static EncryptedShards start(SealerSettings settings, HeldShards held) {
    return EncryptedShards.start(settings, held, QUICK_RETRY);
  }

  /** Returns the file's content. */
  private byte[] save(SealerSettings settings, int value) throws IOException {
    try (HeldShards held = new HeldShards(); EncryptedShards encrypted = start(settings, held)) {
      held.contribute(shard(value), Contributor.NEXUS, false, 1, 0);
      encrypted.save();
    }
    return Files.readAllBytes(file);
  }

  private static StorageReport fetchStorage(KeeperClient nexus) throws InterruptedException {
    nexus.fetchStates();
    return nexus.storage(1);
  }

  private static HttpResponse<String> get(KeeperServer keeper, String path) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + keeper.healthPort() + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  private static ConditionFactory await() {
    return Awaitility.await().atMost(KeeperFixture.TIMEOUT);
  }

  private KeeperServer keeper(KeeperFixture fixture) throws IOException {
    return fixture.manage(
        KeeperServer.start(KeeperFixture.loopback(0), KeeperFixture.loopback(0), fixture.identity("/spike/keeper"),
            fixture.roles, fixture.audit(),
            program(), QUICK_RETRY));
  }

  /** The shards that a Keeper would restore if it started now. */
  private HeldShards restoredShards() {
    return restoredShards(program());
  }

  private static HeldShards restoredShards(SealerSettings settings) {
    HeldShards held = new HeldShards();
    start(settings, held).close();
    return held;
  }

  private static byte[] shard(int value) {
    byte[] bytes = new byte[32];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }
}
