package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.ClusterAnswer;
import io.spike.api.ErrorCode;
import io.spike.api.RootKeyStatus;
import io.spike.api.RotateRequest;
import io.spike.api.SecretValues;
import io.spike.chaos.load.GetLoad;
import io.spike.chaos.load.PutLoad;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.testkit.process.HealthChecks;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Root and tenant key rotations on real processes fail no request, and need no manual unseal after a crash. */
@ExtendWith(SharedCluster.class)
@Tag("nightly")
class KeyRotationIT {

  private static final List<String> NODES = List.of("nexus-1", "nexus-2", "nexus-3");
  private static final String RECOVER = "spiffe://spike.ist/spike/pilot/role/recover";
  private static final int KILLS = 10;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String WAITS = "waiting for 'spike operator shards export'";
  private static final String REWRAPS = "rewrapping the keys of";
  private static final int TENANTS = 1000;
  private static final String REENCRYPTED = "PayloadsResealed";
  private static final String RETIRED = "TenantKeyRetired";
  /** One entry re-encrypts 256 KiB. */
  private static final int LARGE = 40_000;
  private static final int LARGE_SECRETS = 40;
  private static final Duration POLL = Duration.ofMillis(10);

  @TempDir
  private Path directory = Path.of("");

  @Test
  void rotationUnderLoadFailsNoRequest(ProcessCluster cluster) throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      rotateUnderLoad(client.spike());
    }
  }

  /** Takes minutes, so it runs only nightly. The nexus module tests the same steps in one process. */
  @Test
  @EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true")
  void clusterUnsealsAfterKillAtEveryRotationStep() throws Exception {
    try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"));
        ProcessCluster.Client client = cluster.client()) {
      PutLoad load = PutLoad.start(client.spike(), "chaos/root-killed/", 2, Duration.ofMillis(100));
      try (load) {
        killAtEveryRootRotationStep(cluster, client.spike());
        killDuringRewrap(cluster, client.spike());
        killAtEveryTenantRotationStep(cluster, client.spike());
        killAtRandomTimes(cluster, client.spike());
      }
      load.verify();
    }
  }

  private static void rotateUnderLoad(SpikeClient client) throws Exception {
    int rotations = Scale.NIGHTLY ? 20 : 2;
    // Paced, because each rotation re-encrypts all that was written during the earlier ones.
    PutLoad puts = PutLoad.start(client, "chaos/root/", 8, Duration.ofMillis(100));
    try (puts) {
      await().atMost(TIMEOUT).until(() -> puts.count() > 100);
      long before = System.nanoTime();
      GetLoad gets = GetLoad.start(client, "chaos/root/1", 4, Duration.ofMillis(5));
      try (gets) {
        for (int i = 0; i < rotations; i++) {
          client.rotate(RotateRequest.root(true));
          awaitClosed(client);
          // Refused until the previous rotation's re-encryption is complete.
          await().atMost(TIMEOUT).until(() -> tryRotateTenantKey(client));
        }
        long written = puts.count();
        await().atMost(TIMEOUT).until(() -> puts.count() > written + 50);
      }
      assertThat(puts.failures()).isEmpty();
      assertThat(gets.failures()).isEmpty();
      Evidence.report("root key and a tenant's key rotated %d times each under load: %d puts and %d gets, none failed;"
          + " longest time without an acknowledged put %d ms", rotations, puts.count(), gets.count(),
          puts.longestGap(before).toMillis());
    }
    puts.verify();
  }

  /** A paused Keeper stalls the rotation: the others have their new shards, and it has only its old one. */
  private void killAtEveryRootRotationStep(ProcessCluster cluster, SpikeClient client) throws Exception {
    cluster.signal("keeper-3", "STOP");
    client.rotate(RotateRequest.root(false));
    await().atMost(TIMEOUT).until(() -> storedShardCount(cluster, "keeper-1") == storedShardCount(cluster, "keeper-2")
        && storedShardCount(cluster, "keeper-1") > storedShardCount(cluster, "keeper-3"));
    assertThat(rotation(client)).contains("distributing new shards to the Keepers");
    NODES.forEach(cluster::kill);
    cluster.kill("keeper-1");
    cluster.signal("keeper-3", "CONT");
    cluster.start("keeper-1");
    startAll(cluster, client);
    await().atMost(TIMEOUT).until(() -> rotation(client).contains(WAITS));
    killAndStart(cluster, client, "keeper-2");
    cluster.spikeAs(RECOVER, "operator", "recover", "--dir", directory.resolve("shards").toString()).orFail();
    awaitClosed(client);
    killAndStart(cluster, client, "keeper-3");
    Evidence.report("all Nexus nodes and a Keeper killed at every step of a root key rotation: unsealed automatically"
        + " each time");
  }

  /** Rewrapping this many tenants' keys takes several entries, so the nodes are killed midway. */
  private static void killDuringRewrap(ProcessCluster cluster, SpikeClient client) {
    try (SecretValues values = SecretValues.of(Map.of("k", "v"))) {
      for (int i = 0; i < TENANTS; i++) {
        client.put("tenants/rewrapped-" + i + "/a", values);
      }
      client.rotate(RotateRequest.root(true));
      await().atMost(TIMEOUT).until(() -> rotation(client).contains(REWRAPS));
      killAndStart(cluster, client, "keeper-2");
      awaitClosed(client);
      for (int i = 0; i < TENANTS; i++) {
        try (SecretValues read = client.get("tenants/rewrapped-" + i + "/a")) {
          assertThat(read).isEqualTo(values);
        }
      }
    }
    Evidence.report("the same while the keys of %d tenants are rewrapped: unsealed automatically, all of them readable",
        TENANTS);
  }

  /** For each kind of entry that a rotation writes, kills all nodes once the first such entry appears. */
  private static void killAtEveryTenantRotationStep(ProcessCluster cluster, SpikeClient client) {
    try (SecretValues values = SecretValues.of(Map.of("k", "v".repeat(LARGE)))) {
      for (int i = 0; i < LARGE_SECRETS; i++) {
        client.put("tenants/rotated/" + i, values);
      }
      StringBuilder steps = new StringBuilder();
      for (String step : List.of("TenantKeyRotated", REENCRYPTED, RETIRED)) {
        long from = client.log(1, 1, "").newest() + 1;
        client.rotate(RotateRequest.tenant("rotated"));
        await().atMost(TIMEOUT).pollInterval(POLL).until(() -> entries(client, from, step) > 0);
        int before = entries(client, from, REENCRYPTED);
        killAndStart(cluster, client, "keeper-1");
        await().atMost(TIMEOUT).until(() -> entries(client, from, RETIRED) == 1);
        steps.append(steps.isEmpty() ? "" : ", ").append(before).append(" of ")
            .append(entries(client, from, REENCRYPTED));
      }
      for (int i = 0; i < LARGE_SECRETS; i++) {
        try (SecretValues read = client.get("tenants/rotated/" + i)) {
          assertThat(read).isEqualTo(values);
        }
      }
      Evidence.report("the same at every step of a tenant key rotation; re-encryption entries at each kill: %s",
          steps);
    }
  }

  private static int entries(SpikeClient client, long from, String kind) {
    return client.log(from, 0, kind).entries().size();
  }

  private static void killAtRandomTimes(ProcessCluster cluster, SpikeClient client) {
    Random random = new Random(7);
    StringBuilder steps = new StringBuilder();
    int tenantRotations = 0;
    for (int i = 0; i < KILLS; i++) {
      // The load's writes are re-encrypted during the root key rotation.
      tenantRotations += tryRotateTenantKey(client) ? 1 : 0;
      client.rotate(RotateRequest.root(true));
      long until = System.nanoTime() + random.nextLong(1_500_000_000L);
      await().atMost(TIMEOUT).until(() -> System.nanoTime() >= until);
      steps.append(i == 0 ? "" : " / ")
          .append(rotation(client).isEmpty() ? "closed" : rotation(client).split("[,;]")[0]);
      killAndStart(cluster, client, "keeper-" + (1 + i % 3));
      awaitClosed(client);
    }
    await().atMost(TIMEOUT).until(() -> tryRotateTenantKey(client));
    Evidence.report("the same %d times at random moments, %d of them during a tenant key rotation: %s", KILLS,
        tenantRotations, steps);
  }

  private static void killAndStart(ProcessCluster cluster, SpikeClient client, String keeper) {
    NODES.forEach(cluster::kill);
    cluster.kill(keeper);
    cluster.start(keeper);
    startAll(cluster, client);
  }

  private static void startAll(ProcessCluster cluster, SpikeClient client) {
    NODES.forEach(cluster::start);
    HealthChecks.awaitHealthy(client);
  }

  private static boolean tryRotateTenantKey(SpikeClient client) {
    try {
      return client.rotate(RotateRequest.tenant("")).epoch() > 1;
    } catch (SpikeException e) {
      assertThat(e.code()).as(e.toString()).isEqualTo(ErrorCode.ENTITY_EXISTS);
      return false;
    }
  }

  private static void awaitClosed(SpikeClient client) {
    await().atMost(TIMEOUT).until(() -> rotation(client).isEmpty());
  }

  private static String rotation(SpikeClient client) {
    ClusterAnswer cluster = client.cluster();
    return Optional.ofNullable(cluster.rootKey()).map(RootKeyStatus::rotation).orElse("");
  }

  /** How many times a Keeper has logged that it stored a shard. */
  private static long storedShardCount(ProcessCluster cluster, String keeper) throws Exception {
    return cluster.log(keeper).lines().filter(line -> line.contains("stored a shard from")).count();
  }
}
