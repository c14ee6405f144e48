package io.spike.cli;

import static io.spike.cli.RestartableSite.SUPERUSER;
import static io.spike.testkit.InProcessCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.KeeperState;
import io.spike.api.Routes;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.Identity;
import io.spike.identity.SvidSource;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.ServerReports;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code spike operator rotate all} by what someone can still do who has the old shards and a node's old certificate. */
@Tag("faults")
@SuppressWarnings("NullAway.Init")
class CompromiseRecoveryIT {

  private static final Duration CA_BACKDATING = Duration.ofSeconds(10);
  private static final int TENANTS = 100;
  private static final String RESTORER = "spike/pilot/role/restore";
  private static final String OLD_SHARD = "old/spike.recovery.1.txt";
  private static final byte[] TEXT = "card number".getBytes(UTF_8);

  @TempDir
  Path directory;
  private Instant isolatedAt;
  private String rotate;

  /** An identity that is never renewed, and that trusts the cluster's current CA. */
  private record StolenSvid(Identity stolen, SvidSource trust) implements SvidSource {

    @Override
    public Identity current() {
      return new Identity(1, stolen.id(), stolen.chain(), stolen.key(), trust.current().bundles());
    }

    @Override
    public void onChange(Consumer<Identity> listener) {}

    @Override
    public void close() {}
  }

  @Test
  void oldKeysReadNoNewDataAndForgeNoToken() throws Exception {
    try (Eavesdropper bucket = new Eavesdropper(directory.resolve("target"), directory.resolve("stolen"));
        RestartableSite forger = new RestartableSite(directory, 1, 1, "")) {
      String login;
      byte[] ciphertext;
      String consistency;
      try (RestartableSite site = new RestartableSite(directory, 1, 1, "target")) {
        prepare(site);
        site.run("auth issuer create approle --approle");
        site.run("auth role put approle web --spiffe-id /workload/web --role-id web");
        login = "{'role_id':'web','secret_id':'" + site.run("auth secret-id create approle web") + "'}";
        ciphertext = encrypt(site);
        awaitSafe(site);
        String earlier = site.node(0).state().logState().position().toString();
        SvidSource node = new StolenSvid(site.identityOf("spike/nexus").current(), site.identityOf("presenter"));

        bucket.copyNewFiles();
        RestoreFromTargetIT.copy(directory.resolve("target"), directory.resolve("before"));
        forger.restore("--from before", "old");
        String forged = logIn(forger);
        assertThat(forger.run("secret get tenants/acme/db password")).isEqualTo("first");
        assertThat(site.send("/v1/secret/data/db", "", forged).body()).contains("first");
        assertThat(decrypt(forger, encrypt(site))).isEqualTo(TEXT);
        assertThat(canReadNewValue(site, bucket)).isTrue();
        assertThat(canFetchShard(site, node)).isTrue();

        assertThat(site.runAs(SUPERUSER, rotate, 5).out()).contains("nexus-0, Keeper 1", "has the old CA's key");
        assertThat(site.runAs(SUPERUSER, "operator rotate all --isolated-at 2h --svid-lifetime 1h", 1).err())
            .contains("before this cluster was created");
        replaceAuthority(site);
        assertThat(site.send(Routes.COMPROMISE_RECOVER, "{}", forged).statusCode()).isEqualTo(401);
        assertThat(site.runAs(SUPERUSER, rotate + " --wait 1ms", 9).out()).contains("end all tokens", "NOT complete");
        assertThat(site.send("/v1/secret/data/db", "", forged).statusCode()).isEqualTo(403);
        assertThat(site.runAs(SUPERUSER, "operator backup save open.backup", 5).err()).contains("no backup is written");
        await("the status reports it", () -> site.shell(SUPERUSER).run("status").out().contains("keys-compromised"));
        site.exportShards("new");
        assertThat(site.run(rotate + " --wait 1m")).contains("keys are replaced", "replace every stored credential");
        assertThat(site.cluster().rootEpoch()).as("a repeated command only resumes").isEqualTo(2);

        consistency = "audit consistency "
            + Files.writeString(directory.resolve("head"), site.run("audit checkpoint") + "\n")
            + " --log-key " + site.run("audit key");
        assertThat(canFetchShard(site, node)).isFalse();
        assertRecovered(site, forger, bucket, login, ciphertext);
        awaitSafe(site);
        assertThat(site.runAs(RESTORER,
            "operator backup restore --from target --dry-run --shard old/spike.recovery.1.txt --to " + earlier, 8)
            .err())
            .contains("compromised keys", "--allow-compromised-keys");
      }
      try (RestartableSite restored = new RestartableSite(directory, 1, 1, "")) {
        restored.restore("--from target", "new");
        assertRecovered(restored, forger, bucket, login, ciphertext);
        restored.runAs(SUPERUSER, consistency, 8);
        restored.run(consistency + " --after-restore");
        forger.runAs(SUPERUSER, consistency + " --after-restore", 8);
      }
    }
  }

  private void assertRecovered(RestartableSite site, RestartableSite forger, Eavesdropper bucket, String login,
      byte[] ciphertext) throws IOException {
    assertThat(canReadNewValue(site, bucket)).isFalse();
    assertThat(site.send("/v1/secret/data/db", "", logIn(forger)).statusCode()).isEqualTo(403);
    byte[] newCiphertext = encrypt(site);
    assertThatThrownBy(() -> decrypt(forger, newCiphertext)).isInstanceOf(SpikeException.class);

    assertThat(site.send("/v1/secret/data/db", "", logIn(site)).body()).contains("first");
    assertThat(site.send("/v1/auth/approle/login", login, "").body()).contains("client_token");
    assertThat(decrypt(site, ciphertext)).isEqualTo(TEXT);
  }

  @Test
  void recoveryOnOneNodeSurvivesRestartAtEachStep() throws Exception {
    recoverWithRestarts(1);
  }

  @Test
  @Tag("nightly")
  void recoverySurvivesRestartAtEachStep() throws Exception {
    recoverWithRestarts(3);
  }

  @Test
  @Tag("nightly")
  void writerAtFollowerMovesItsTenantForward() throws Exception {
    try (RestartableSite site = new RestartableSite(directory, 3, 1, "");
        ExecutorService threads = Executors.newSingleThreadExecutor()) {
      prepare(site);
      String write = "{'path':'tenants/t%d/db','values':{'k':'v'}}";
      for (int i = 1; i <= TENANTS; i++) {
        site.run("secret put tenants/t" + i + "/db k=v");
      }
      replaceAuthority(site);
      await("all servers report", () -> site.shell(SUPERUSER).run(rotate + " --dry-run").exitCode() == 0);
      Supplier<List<Tenant>> tenants = () -> site.node(site.leader()).state().logState().tenants().values().stream()
          .sorted(Comparator.comparingInt(Tenant::number)).toList();
      int follower = (site.leader() + 1) % 3;
      Future<?> writer = threads.submit(() -> Awaitility.await().atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(1))
          .until(() -> site.send(follower, Routes.SECRETS, write.formatted(TENANTS), "")
              .statusCode() == 200 && tenants.get().getLast().keyEpoch() > 1));

      site.runAs(SUPERUSER, rotate + " --wait 1ms", 9);

      writer.get();
      await("all keys are replaced", () -> tenants.get().stream().allMatch(tenant -> tenant.keyEpoch() > 1));
      assertThat(tenants.get().getLast().rotationSequence()).isLessThan(tenants.get().get(TENANTS).rotationSequence());
      assertThat(site.run("secret get tenants/t" + TENANTS + "/db k")).isEqualTo("v");
    }
  }

  private void recoverWithRestarts(int nodes) throws Exception {
    try (RestartableSite site = new RestartableSite(directory, nodes, 3, "")) {
      prepare(site);
      site.run("tenant seal acme --yes");
      String old = logIn(site);
      replaceAuthority(site);
      site.stopKeeper(2);
      assertThat(site.runAs(SUPERUSER, rotate, 5).out()).containsPattern("Keeper 3 at .* is unreachable");
      site.startKeeper(2);
      await("all servers report", () -> site.shell(SUPERUSER).run(rotate + " --dry-run").exitCode() == 0);
      assertThat(site.send("/v1/secret/data/db", "", old).statusCode()).isEqualTo(200);

      site.runAs(SUPERUSER, rotate + " --wait 1ms", 9);
      String current = logIn(site);
      site.restartAfterEachStep("new");

      assertThat(site.runAs(SUPERUSER, "operator rotate all", 9).out()).containsPattern("unseal these tenants.*: acme");
      site.run("tenant unseal acme");
      site.run("secret put tenants/acme/db password=second");
      assertThat(site.node(site.leader()).state().logState().tenants().values()).as("a write waits for the new key")
          .allMatch(tenant -> tenant.keyEpoch() == 2);
      assertThat(site.run("operator rotate all")).contains("keys are replaced", "backup save");
      assertThat(site.send("/v1/secret/data/db", "", old).statusCode()).isEqualTo(403);
      assertThat(site.send("/v1/secret/data/db", "", current).statusCode()).isEqualTo(200);
    }
  }

  @Test
  @Tag("nightly")
  void clusterFromEarlierFileReportsItsKeysUntilTheyAreReplacedAgain() throws Exception {
    try (RestartableSite site = new RestartableSite(directory, 1, 1, "target")) {
      prepare(site);
      site.run("operator backup save earlier.backup");
      replaceAuthority(site);
      Files.createFile(
          directory.resolve("target/keys-replaced-" + HexFormat.of().formatHex(site.cluster().clusterId(), 0, 4)
              + "-" + Instant.now().plus(Duration.ofDays(365)).toEpochMilli()));
      recover(site, "new");
    }
    try (RestartableSite site = new RestartableSite(directory, 1, 1, "target")) {
      site.restore("earlier.backup", "old");
      await("the status reports it", () -> site.shell(SUPERUSER).run("status").out().contains("keys-compromised"));
      recover(site, "newer");
      await("the problem ends", () -> !site.shell(SUPERUSER).run("status").out().contains("keys-compromised"));
    }
  }

  private void recover(RestartableSite site, String shardDirectory) {
    site.runAs(SUPERUSER, rotate + " --wait 1ms", 9);
    site.exportShards(shardDirectory);
    site.run("operator rotate all");
  }

  private void prepare(RestartableSite site) throws Exception {
    site.bootstrap();
    isolatedAt = Instant.now();
    rotate = "operator rotate all --old-ca old-ca.crt --yes --isolated-at " + isolatedAt;
    site.exportShards("old");
    site.run("secret put db password=first");
    site.run("secret put tenants/acme/db password=first");
    Files.writeString(directory.resolve("old-ca.crt"), "-----BEGIN CERTIFICATE-----\n"
        + ServerReports.encode(site.authority().x509Bundle().getFirst()) + "\n-----END CERTIFICATE-----\n");
  }

  private void replaceAuthority(RestartableSite site) {
    await("a new CA would date from after the isolation", () -> Instant.now().isAfter(isolatedAt.plus(CA_BACKDATING)));
    site.authority().prepareAuthority();
    site.authority().rotateAuthority();
    site.authority().retireOldAuthorities();
  }

  private static void awaitSafe(RestartableSite site) {
    await("all changes are at the target",
        () -> site.shell(SUPERUSER).run("status").out().contains("no later changes"));
  }

  private boolean canReadNewValue(RestartableSite site, Eavesdropper bucket) throws IOException {
    String value = UUID.randomUUID().toString();
    site.run("secret put new password=" + value);
    site.run("secret put tenants/acme/new password=" + value);
    site.run("operator backup save " + value);
    return bucket.decryptValues(directory.resolve(OLD_SHARD), directory.resolve(value)).toString().contains(value);
  }

  private static boolean canFetchShard(RestartableSite site, SvidSource identity) throws InterruptedException {
    try (KeeperClient keepers = new KeeperClient(identity, RestartableSite.ROLES, site.keeperAddresses.subList(0, 1))) {
      return keepers.fetchStates().contains(KeeperState.HOLDS_SHARD);
    }
  }

  private static String logIn(RestartableSite site) {
    String body = site.send("/v1/auth/cert/login", "{}", "").body();
    assertThat(body).contains("client_token");
    return body.replaceFirst("(?s).*\"client_token\":\"([^\"]+)\".*", "$1");
  }

  private static byte[] encrypt(RestartableSite site) {
    try (SpikeClient client = site.client(SUPERUSER)) {
      return client.encrypt(TEXT);
    }
  }

  private static byte[] decrypt(RestartableSite site, byte[] ciphertext) {
    try (SpikeClient client = site.client(SUPERUSER)) {
      return client.decrypt(ciphertext);
    }
  }
}
