package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.seal.TenantRotations;
import io.spike.store.EventStore;
import io.spike.store.codec.ProposalReader;
import io.spike.store.entry.PayloadType;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Proposal;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tenant key rotation needs no downtime and survives a leader change. */
@Tag("faults")
class TenantKeyRotationIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String ROTATE = "/v1/operator/rotate";
  private static final int PEPSI = 1;
  private static final int PATHS = 40;

  @TempDir
  Path data;

  @Test
  @Tag("nightly")
  void rotationUnderLoadSurvivesLeaderChange() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3); var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // One step re-encrypts about 256 KiB, so this takes several.
      for (int i = 0; i < PATHS; i++) {
        put(cluster, 0, "tenants/pepsi/large" + i, "x".repeat(40_000) + i);
      }
      AtomicBoolean finished = new AtomicBoolean();
      Tally tally = new Tally();
      var load = threads.submit(() -> {
        for (int n = 0; !finished.get(); n++) {
          String value = "v" + n;
          String expected = "{\"data\":{\"v\":\"" + value + "\"}}";
          int node = n % 3;
          int next = (n + 1) % 3;
          tally.count(() -> sendPut(cluster, node, "tenants/pepsi/w", value), response -> response.status() == 200);
          tally.count(() -> sendGet(cluster, next, "tenants/pepsi/w"), response -> response.body().equals(expected));
        }
      });
      Response started = rotate(cluster, "pepsi");
      assertThat(started.body()).startsWith("{\"epoch\":2,\"rotation\":\"existing data is being re-encrypted");
      Response again = rotate(cluster, "pepsi");
      assertThat(again.status()).as(again.toString()).isEqualTo(409);
      assertThat(again.header("X-Spike-Message")).contains("is still being re-encrypted", "epoch 2");
      TestCluster.await("re-encryption has started", () -> tenant(cluster, 0).reencryptedUpTo() > 0);
      cluster.node(cluster.leader()).raft().transferLeadership(null, TestCluster.TIMEOUT).join();
      for (int node = 0; node < 3; node++) {
        int each = node;
        TestCluster.await("re-encryption has finished", () -> !tenant(cluster, each).isReencrypting());
      }
      finished.set(true);
      load.get();
      tally.assertNoneFailed("a rotation of a tenant's key and a change of leader");
      TestCluster.await("the old key is gone", () -> entries(cluster, "TenantKeyRetired").contains("key epoch 1"));
      for (int i = 0; i < PATHS; i++) {
        assertThat(get(cluster, i % 3, "tenants/pepsi/large" + i)).endsWith("x" + i + "\"}}");
      }
      assertThat(entries(cluster, "PayloadsResealed")).contains("tenant 1, key epoch 2");
    }
  }

  @Test
  @Tag("nightly")
  void leaderRotatesExpiredKeysOfAllTenants() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_TENANT_ROTATION_INTERVAL", "2s"))) {
      put(cluster, 0, "tenants/pepsi/db", "1");
      put(cluster, 0, "db", "2");
      TestCluster.await("two rotations of each", () -> cluster.node(0).store().state().tenants().values().stream()
          .allMatch(tenant -> tenant.keyEpoch() > 2));
      TestCluster.await("old keys are gone",
          () -> entries(cluster, "TenantKeyRetired").contains("tenant 0, key epoch 2")
              && entries(cluster, "TenantKeyRetired").contains("tenant 1, key epoch 2"));
      cluster.stop(0);
      cluster.start(0);
      cluster.awaitServing();
      assertThat(get(cluster, 0, "tenants/pepsi/db")).isEqualTo("{\"data\":{\"v\":\"1\"}}");
      assertThat(get(cluster, 0, "db")).isEqualTo("{\"data\":{\"v\":\"2\"}}");
    }
  }

  @Test
  void failingReencryptionDoesNotBlockOtherTenants() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_TENANT_ROTATION_INTERVAL", "2s"))) {
      put(cluster, 0, "tenants/pepsi/db", "1");
      EventStore store = cluster.node(0).store();
      LogWriter damaging = new LogWriter(store,
          (proposal, deadline) -> cluster.node(0).raft().submit(withDamagedValue(proposal), deadline),
          InstantSource.system());
      damaging.write("damaged", List.of(Mutation.of("damaged", new SecretCommand.WriteSecret(OptionalLong.empty(), 1),
          "{}".getBytes(UTF_8))), Instant.now().plus(TestCluster.TIMEOUT),
          _ -> new LogWriter.Authorized(PEPSI, new Caller(TestCluster.SUPERUSER, "a test", "")));
      TestCluster.await("the damaged tenant's key is rotated", () -> tenant(cluster, 0).isReencrypting());
      int epoch = system(cluster).keyEpoch();
      TestCluster.await("the system tenant's key keeps rotating", () -> system(cluster).keyEpoch() > epoch + 1);
      assertThat(tenant(cluster, 0).isReencrypting()).isTrue();
    }
  }

  private static byte[] withDamagedValue(byte[] proposal) {
    Proposal read = ProposalReader.decode(ByteString.copyFrom(proposal)).orElseThrow();
    byte[] value = read.commands().getFirst().payload(PayloadType.VALUE).orElseThrow().stored();
    value[value.length - 1] ^= 1;
    return read.encode();
  }

  @Test
  void tenantKeyRotatesAfterConfiguredNumberOfLogEntries() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      EventStore store = cluster.node(0).store();
      InstantSource clock = InstantSource.system();
      long entries = store.state().sequence() + 40;
      TenantRotations rotations = new TenantRotations(store,
          new LogWriter(store, cluster.node(0).raft()::submit, clock),
          clock,
          Duration.ZERO, entries, "spiffe://spike.ist/spike/nexus/1");
      rotations.step();
      assertThat(system(cluster).keyEpoch()).isEqualTo(1);
      for (int i = 0; i < 40; i++) {
        put(cluster, 0, "db", "v" + i);
      }
      // A write can be answered before the node's view includes it.
      TestCluster.await("the view has all entries", () -> store.state().sequence() >= entries);
      rotations.step();
      assertThat(system(cluster).keyEpoch()).isEqualTo(2);
      TestCluster.await("re-encryption has finished", () -> !system(cluster).isReencrypting());
      rotations.step();
      assertThat(system(cluster).keyEpoch()).as("the count restarts at each rotation").isEqualTo(2);
    }
  }

  @Test
  void rotationRejectsBadRequestsAndWorksForSystemTenant() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      assertThat(cluster.client(0, TestCluster.OUTSIDER).post(ROTATE, "{\"key\":\"tenant\"}").status()).isEqualTo(401);
      assertThat(rotate(cluster, "nobody").status()).isEqualTo(404);
      assertThat(rotate(cluster, "No").status()).isEqualTo(400);
      AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
      admin.ok("/v1/secrets/mounts", "{'path':'kv','folder':'kv'}");
      assertThat(rotate(cluster, "").body()).startsWith("{\"epoch\":2,");
      TestCluster.await("the system tenant is re-encrypted", () -> {
        Tenant system = system(cluster);
        return system.keyEpoch() == 2 && !system.isReencrypting();
      });
      put(cluster, 0, "db", "1");
      for (String action : new String[]{"seal", "unseal"}) {
        assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/operator/" + action, "{}").status()).as(action)
            .isEqualTo(200);
      }
      cluster.stop(0);
      cluster.start(0);
      cluster.awaitServing();
      assertThat(get(cluster, 0, "db")).isEqualTo("{\"data\":{\"v\":\"1\"}}");
      assertThat(admin.client().get("/v1/kv/config").status()).as("a mount alias is re-encrypted").isEqualTo(200);
    }
  }

  private static Tenant system(TestCluster cluster) {
    return Objects.requireNonNull(cluster.node(0).store().state().tenants().get(0));
  }

  private static Tenant tenant(TestCluster cluster, int node) {
    return Objects.requireNonNull(cluster.node(node).store().state().tenants().get(PEPSI));
  }

  private static String entries(TestCluster cluster, String kind) {
    try {
      return cluster.client(0, TestCluster.SUPERUSER).post("/v1/audit/log", "{\"kind\":\"" + kind + "\"}").body();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Response rotate(TestCluster cluster, String tenant) throws IOException {
    return cluster.client(0, TestCluster.SUPERUSER).post(ROTATE, "{\"key\":\"tenant\",\"tenant\":\"" + tenant + "\"}");
  }

  private static void put(TestCluster cluster, int node, String path, String value) throws IOException {
    Response response = sendPut(cluster, node, path, value);
    assertThat(response.status()).as(response.toString()).isEqualTo(200);
  }

  private static Response sendPut(TestCluster cluster, int node, String path, String value) throws IOException {
    return cluster.client(node, TestCluster.SUPERUSER).post(SECRETS,
        "{\"path\":\"" + path + "\",\"values\":{\"v\":\"" + value + "\"}}");
  }

  private static String get(TestCluster cluster, int node, String path) throws IOException {
    return sendGet(cluster, node, path).body();
  }

  private static Response sendGet(TestCluster cluster, int node, String path) throws IOException {
    return cluster.client(node, TestCluster.SUPERUSER).post(SECRETS + "?action=get", "{\"path\":\"" + path + "\"}");
  }
}
