package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.RecoverAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.wire.Codecs;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.KeeperException;
import io.spike.nexus.RawHttps.Response;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Root key rotation needs no downtime or manual unseal, and invalidates the old recovery shards. */
@Tag("faults")
class RootKeyRotationIT {

  private static final String RECOVERER = "spiffe://spike.ist/spike/pilot/role/recover";
  private static final String RESTORER = "spiffe://spike.ist/spike/pilot/role/restore";
  private static final String SECRETS = "/v1/store/secrets";
  private static final String ROTATE = "/v1/operator/rotate";

  @TempDir
  Path data;

  @Test
  @Tag("nightly")
  void rotationSurvivesOutageAtEveryStep() throws Exception {
    rotateWithOutageAtEveryStep(3);
  }

  @Test
  void rotationOnOneNodeSurvivesOutageAtEveryStep() throws Exception {
    rotateWithOutageAtEveryStep(1);
  }

  private void rotateWithOutageAtEveryStep(int nodes) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, nodes);
        KeeperClient keepers = new KeeperClient(cluster.identity("spiffe://spike.ist/spike/nexus/1"), cluster.roles,
            cluster.keeperUrls())) {
      put(cluster, "tenants/pepsi/db", 1);
      List<byte[]> old = recover(cluster);

      cluster.stopKeeper(2);
      Response started = rotate(cluster, false);
      assertThat(started.body()).isEqualTo("{\"epoch\":2,\"rotation\":\"distributing new shards to the Keepers, then"
          + " rewrapping keys and closing epoch 1; recovery shards of epoch 1 unseal this cluster until then, but restore no later change from a continuous backup\"}");
      Response second = rotate(cluster, false);
      assertThat(second.status()).isEqualTo(409);
      assertThat(second.header("X-Spike-Message")).contains("rotation to epoch 2 is already in progress");
      assertThat(rotate(cluster, true).header("X-Spike-Message")).contains("has not finished yet");
      TestCluster.await("two Keepers hold shards of both epochs",
          () -> holdsShard(keepers, 1, 1) && holdsShard(keepers, 1, 2)
              && holdsShard(keepers, 2, 1) && holdsShard(keepers, 2, 2));
      loseNodesAndKeeper(cluster, 2);
      assertThat(get(cluster, "tenants/pepsi/db")).isEqualTo("{\"data\":{\"v\":\"1\"}}");

      TestCluster.await("the rotation waits for recovery shards",
          () -> status(cluster).contains("\"rotation\":\"waiting for 'spike operator shards export'"));
      assertThat(holdsShard(keepers, 3, 1)).as("the old shard stays until the rotation is closed").isTrue();
      loseNodesAndKeeper(cluster, 0);
      assertThat(status(cluster)).contains("\"rootKey\":{\"epoch\":2,\"recovery\":1,\"rotation\":");
      put(cluster, "tenants/coke/db", 2);

      List<byte[]> fresh = recover(cluster);
      TestCluster.await("the rotation is closed", () -> !status(cluster).contains("\"rotation\":"));
      TestCluster.await("no Keeper holds an old shard",
          () -> !holdsShard(keepers, 1, 1) && !holdsShard(keepers, 2, 1) && !holdsShard(keepers, 3, 1));
      assertThat(status(cluster)).contains("\"rootKey\":{\"epoch\":2,\"recovery\":2}");
      TestCluster.await("all Keepers hold the new shard",
          () -> holdsShard(keepers, 1, 2) && holdsShard(keepers, 2, 2) && holdsShard(keepers, 3, 2));
      loseNodesAndKeeper(cluster, 1);
      assertThat(get(cluster, "tenants/coke/db")).isEqualTo("{\"data\":{\"v\":\"2\"}}");

      Response closed = restore(cluster, 1, old.get(0));
      assertThat(closed.status()).isEqualTo(400);
      assertThat(closed.header("X-Spike-Message")).isEqualTo(
          "shard 1 belongs to closed root epoch 1; use the shards of root epoch 2");
      assertThat(post(cluster, "/v1/operator/seal", "{}").status()).isEqualTo(200);
      assertThat(restore(cluster, 2, old.get(1)).status()).isEqualTo(400);
      assertThat(restore(cluster, 1, fresh.get(0)).status()).isEqualTo(200);
      assertThat(restore(cluster, 3, fresh.get(2)).body())
          .isEqualTo("{\"collected\":2,\"remaining\":0,\"restored\":true}");
      cluster.awaitServing();
      assertThat(get(cluster, "tenants/pepsi/db")).isEqualTo("{\"data\":{\"v\":\"1\"}}");
      assertThat(post(cluster, "/v1/audit/log", "{}").body()).contains("RootRotationStarted", "KeysRewrapped",
          "RootRotationClosed", TestCluster.SUPERUSER);
    }
  }

  @Test
  void oldRecoveryShardsWorkUntilRotationIsFinalized() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      put(cluster, "db", 1);
      List<byte[]> old = recover(cluster);
      assertThat(rotate(cluster, false).status()).isEqualTo(200);
      TestCluster.await("the rotation waits for recovery shards",
          () -> status(cluster).contains("waiting for 'spike operator shards export'"));
      assertThat(post(cluster, "/v1/operator/seal", "{}").status()).isEqualTo(200);
      assertThat(restore(cluster, 1, old.get(0)).status()).isEqualTo(200);
      assertThat(restore(cluster, 2, old.get(1)).body()).contains("\"restored\":true");
      cluster.awaitServing();
      assertThat(get(cluster, "db")).isEqualTo("{\"data\":{\"v\":\"1\"}}");
      assertThat(rotate(cluster, true).body()).as("an operator drops the old recovery shards")
          .isEqualTo("{\"epoch\":2}");
      assertThat(restore(cluster, 1, old.get(0)).header("X-Spike-Message")).contains("closed root epoch 1");
    }
  }

  @Test
  void rotationUnderLoadFailsNoRequest() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3); var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      AtomicBoolean finished = new AtomicBoolean();
      Tally tally = new Tally();
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        int worker = i;
        running.add(threads.submit(() -> {
          for (int n = 0; !finished.get(); n++) {
            String path = "tenants/t" + n % 7 + "/w" + worker;
            String value = "{\"v\":\"" + n + "\"}";
            String put = "{\"path\":\"" + path + "\",\"values\":" + value + "}";
            String get = "{\"path\":\"" + path + "\"}";
            String expected = "{\"data\":" + value + "}";
            RawHttps one = cluster.client(worker, TestCluster.SUPERUSER);
            RawHttps another = cluster.client((worker + 1) % 3, TestCluster.SUPERUSER);
            tally.count(() -> one.post(SECRETS, put), response -> response.status() == 200);
            tally.count(() -> another.post(SECRETS + "?action=get", get), response -> response.body().equals(expected));
          }
        }));
      }
      for (int epoch = 2; epoch <= 4; epoch++) {
        assertThat(rotate(cluster, true).body()).contains("\"epoch\":" + epoch);
        TestCluster.await("the rotation is closed", () -> !status(cluster).contains("\"rotation\":"));
      }
      finished.set(true);
      for (Future<?> worker : running) {
        worker.get();
      }
      tally.assertNoneFailed("three rotations of the root key");
    }
  }

  @Test
  void leaderRotatesExpiredRootKey() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_ROOT_ROTATION_INTERVAL", "1s"))) {
      TestCluster.await("the rotation waits for recovery shards",
          () -> status(cluster).contains("waiting for 'spike operator shards export'"));
      assertThat(status(cluster)).contains("\"epoch\":2,\"recovery\":0");
    }
  }

  @Test
  void retriedRequestRotatesOnce() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      String root = "{\"key\":\"root\"}";
      assertThat(sendTwice(cluster, "r1", root)).contains("{\"epoch\":2,");
      TestCluster.await("the rotation waits for recovery shards",
          () -> status(cluster).contains("waiting for 'spike operator shards export'"));
      assertThat(sendTwice(cluster, "r1", root)).contains("{\"epoch\":2,");
      Response another = cluster.client(0, TestCluster.SUPERUSER).post(ROTATE,
          "{\"key\":\"root\",\"dropOldRecovery\":true}", "X-Spike-Request-Id: r1");
      assertThat(another.status()).isEqualTo(409);
      assertThat(sendTwice(cluster, "r2", "{\"key\":\"root\",\"dropOldRecovery\":true}")).isEqualTo("{\"epoch\":2}");
      assertThat(sendTwice(cluster, "r1", root)).isEqualTo("{\"epoch\":2}");
      assertThat(sendTwice(cluster, "r3", "{\"key\":\"tenant\"}")).contains("{\"epoch\":2,");
    }
  }

  /** Sends the same request ID twice, asserts that the responses match, and returns the first. */
  private static String sendTwice(TestCluster cluster, String id, String body) throws IOException {
    Response first = cluster.client(0, TestCluster.SUPERUSER).post(ROTATE, body, "X-Spike-Request-Id: " + id);
    assertThat(first.status()).as(first.toString()).isEqualTo(200);
    Response again = cluster.client(0, TestCluster.SUPERUSER).post(ROTATE, body, "X-Spike-Request-Id: " + id);
    assertThat(again.status()).as(again.toString()).isEqualTo(200);
    assertThat(again.body().substring(0, 10)).isEqualTo(first.body().substring(0, 10));
    return first.body();
  }

  @Test
  void rotationRequiresSuperuserAndValidRequest() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      for (String id : List.of(TestCluster.OUTSIDER, RECOVERER, RESTORER)) {
        Response denied = cluster.client(0, id).post(ROTATE, "{\"key\":\"root\"}");
        assertThat(denied.status()).isEqualTo(401);
        assertThat(denied.body()).isEqualTo("{\"epoch\":0,\"err\":\"access_unauthorized\"}");
      }
      for (String body : List.of("", "{}", "{\"key\":\"tenants\"}", "{\"key\":1}",
          "{\"key\":\"root\",\"tenant\":\"pepsi\"}", "{\"key\":\"tenant\",\"dropOldRecovery\":true}")) {
        Response bad = post(cluster, ROTATE, body);
        assertThat(bad.status()).as(body).isEqualTo(400);
        assertThat(bad.body()).isEqualTo("{\"epoch\":0,\"err\":\"api_bad_request\"}");
      }
      assertThat(cluster.node(0).store().state().cluster()).extracting(Cluster::rootEpoch).isEqualTo(1);
    }
  }

  @Test
  void metricShowsWhetherValidRecoveryShardsWereExported() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      assertThat(metrics(cluster)).contains("\nspike_recovery_shards_exported 0.0\n");
      recover(cluster);
      assertThat(rotate(cluster, false).status()).isEqualTo(200);
      TestCluster.await("the rotation waits for recovery shards",
          () -> status(cluster).contains("waiting for 'spike operator shards export'"));
      assertThat(metrics(cluster)).contains("\nspike_recovery_shards_exported 1.0\n");

      assertThat(rotate(cluster, true).status()).isEqualTo(200);
      TestCluster.await("the rotation is closed", () -> !status(cluster).contains("\"rotation\":"));
      assertThat(metrics(cluster)).contains("\nspike_recovery_shards_exported 0.0\n");
    }
  }

  private static String metrics(TestCluster cluster) throws IOException {
    URI address = URI.create("http://127.0.0.1:" + cluster.node(0).healthPort().orElseThrow() + "/metrics");
    try (InputStream text = address.toURL().openStream()) {
      return new String(text.readAllBytes(), UTF_8);
    }
  }

  private static void loseNodesAndKeeper(TestCluster cluster, int keeper) throws IOException {
    List<Integer> nodes = List.copyOf(cluster.running());
    nodes.forEach(cluster::stop);
    cluster.restartKeeper(keeper);
    for (int node : nodes) {
      cluster.restart(node);
    }
    cluster.awaitServing();
  }

  private static boolean holdsShard(KeeperClient keepers, int index, int epoch) {
    try {
      Optional<SecretBytes> shard = keepers.fetchShard(index, epoch);
      shard.ifPresent(SecretBytes::close);
      return shard.isPresent();
    } catch (KeeperException _) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Response rotate(TestCluster cluster, boolean dropOldRecovery) throws IOException {
    return post(cluster, ROTATE, "{\"key\":\"root\",\"dropOldRecovery\":" + dropOldRecovery + "}");
  }

  private static void put(TestCluster cluster, String path, int value) throws IOException {
    assertThat(post(cluster, SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}").status())
        .isEqualTo(200);
  }

  private static String get(TestCluster cluster, String path) throws IOException {
    return post(cluster, SECRETS + "?action=get", "{\"path\":\"" + path + "\"}").body();
  }

  private static Response post(TestCluster cluster, String route, String body) throws IOException {
    return cluster.client(0, TestCluster.SUPERUSER).post(route, body);
  }

  private static String status(TestCluster cluster) {
    try {
      return cluster.client(0, TestCluster.SUPERUSER).get("/v1/cluster").body();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static List<byte[]> recover(TestCluster cluster) throws Exception {
    Response response = cluster.client(0, RECOVERER).post("/v1/operator/recover", "{}");
    assertThat(response.status()).isEqualTo(200);
    RecoverAnswer recovered = Codecs.of(RecoverAnswer.class).decode(response.body().getBytes(UTF_8));
    return List.copyOf(Objects.requireNonNull(recovered.shards()).values());
  }

  private static Response restore(TestCluster cluster, int id, byte[] shard) throws IOException {
    return cluster.client(0, RESTORER).post("/v1/operator/restore",
        new String(Codecs.of(RestoreRequest.class).encode(new RestoreRequest(id, shard, "")), UTF_8));
  }
}
