package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AsOf;
import io.spike.api.AuditGap;
import io.spike.api.AuditPage;
import io.spike.api.Change;
import io.spike.api.Position;
import io.spike.api.RotateRequest;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.client.Changes;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.Watch;
import io.spike.identity.Roles;
import io.spike.store.segment.StorageState;
import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Audit results, past reads, watches and key management through a follower, while the leader compacts the log. */
@Tag("faults")
class CompactedLogQueriesIT {

  private static final String APP = "spiffe://spike.ist/workload/app";
  private static final String PATH = "tenants/acme/db";
  private static final String GET = "/v1/store/secrets?action=get";

  private final TestCluster cluster;
  private final AuditCaller admin;
  private final SpikeClient client;

  CompactedLogQueriesIT(@TempDir Path directory) throws Exception {
    cluster = TestCluster.ready(directory, 3, Map.of("SPIKE_NEXUS_ERASURE_INTERVAL", "1s"));
    admin = new AuditCaller(cluster, cluster.client(cluster.follower(), TestCluster.SUPERUSER));
    String follower = "https://127.0.0.1:" + cluster.port(cluster.follower());
    client = SpikeClient.open(ClientSettings
        .of(List.of(follower), cluster.identity(TestCluster.SUPERUSER), Roles.from(Map.of())::isNexus)
        .withOnly(List.of(URI.create(follower))));
  }

  @AfterEach
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  @Timeout(180)
  void resultsSurvivePackingRotationAndTrimming() throws Exception {
    admin.put(PATH, "{'password':'first'}");
    admin.allowRead("app", APP, PATH);
    AuditCaller app = new AuditCaller(cluster, APP);
    // The later read must not hide this copy.
    app.ok(Routes.SECRETS_OFFLINE_COPY,
        "{'maxAgeMillis':3600000,'secrets':{'" + PATH + "':'" + cluster.leaderStore().state().position() + "'}}");
    client.audit().setStorage(0L, false);
    client.audit().recording("acme", "strict");
    app.ok(GET, "{'path':'" + PATH + "'}");
    Position read = reads().records().getFirst().position();
    client.deletePolicy("app", OptionalLong.empty());
    String denial = app.post(GET, "{'path':'" + PATH + "'}").header("X-Spike-Request-Id");
    admin.put("later", "{'a':'1'}");

    // The old key is retired only after everything under it is packed.
    client.rotate(RotateRequest.tenant("acme"));
    TestCluster.await("the old key is retired", () -> !client.log(1, 0, "TenantKeyRetired").entries().isEmpty());
    assertThat(storage().packedUpTo()).isGreaterThan(read.sequence());
    assertThat(reads().records()).hasSize(2);
    assertThat(reads().gaps()).isEmpty();
    assertThat(admin.ok("/v1/audit/why", "{'reference':'" + denial + "'}").body()).contains(APP, "deleted");
    assertPermanentResults(read);

    client.audit().setStorage(64L << 10, false);
    Random random = new Random(1);
    byte[] name = new byte[200];
    while (storage().trimmedUpTo() < read.sequence()) {
      random.nextBytes(name);
      assertThat(admin.post(GET, "{'path':'" + HexFormat.of().formatHex(name) + "'}").status()).isEqualTo(404);
    }
    assertThat(reads().records()).isEmpty();
    assertThat(client.audit().storage().warnings()).anyMatch(warning -> warning.contains("less than a day old"));
    assertThat(reads().gaps()).extracting(AuditGap::reason).containsExactly(AuditGap.RECORDS_TRIMMED);
    assertPermanentResults(read);

    admin.put("copy", "{'password':'first'}");
    assertThat(admin.uses("{}").uses()).as("a read that only the summary has").extracting(SecretUse::path)
        .contains("copy");

    client.tenants().erase("acme");
    TestCluster.await("the erasure is certified", () -> client.tenants().get("acme").certificate() > 0);
  }

  private void assertPermanentResults(Position packed) throws Exception {
    for (String request : List.of("{'path':'" + PATH + "'}", "{'actor':'" + APP + "'}", "{}")) {
      SecretUsesAnswer uses = admin.uses(request);
      assertThat(uses.uses()).filteredOn(use -> use.actor().equals(APP)).extracting(SecretUse::count)
          .containsExactly(2L);
      assertThat(uses.uses()).filteredOn(use -> use.keptUntil() != null).extracting(SecretUse::actor)
          .containsExactly(APP);
      assertThat(uses.gaps()).isEmpty();
    }
    assertThat(client.audit().unused(null).secrets()).hasSize(1);
    SpikeClient past = client.with(client.options().withAsOf(new AsOf.At(packed)));
    assertThat(past.list()).containsExactly(PATH);
    assertThat(past.get(PATH)).isNotNull();
    assertThat(past.audit().whoCan(PATH, "read").toString()).contains(APP);
    assertThat(admin.ok("/v1/audit/diff", "{'from':'" + packed + "'}").body()).contains("PolicyDeleted", "later");
    try (Watch watch = client.changes().watch("later", packed, Set.of(Changes.Include.EXPIRY))) {
      assertThat(watch.stream().map(Change::path).findFirst()).contains("later");
    }
  }

  private AuditPage reads() throws Exception {
    return admin.query("{'actor':'" + APP + "','outcome':'done'}");
  }

  private StorageState storage() {
    return cluster.leaderStore().log().storage();
  }
}
