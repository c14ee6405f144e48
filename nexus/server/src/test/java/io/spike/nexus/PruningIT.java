package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditSpan;
import io.spike.api.Routes;
import io.spike.api.audit.AuditFindings;
import io.spike.api.wire.Codecs;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.metadata.PruningProgress;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.SecretCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader prunes values that have been unreadable for thirty days, and records past their tenant's retention. */
@Tag("faults")
class PruningIT {

  private static final String SECRETS = "/v1/store/secrets";

  @TempDir
  private Path directory = Path.of("");

  @Test
  void leaderPrunesDeletedValuesAndAuditRecordsAfterThirtyDays() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 1, Map.of("SPIKE_NEXUS_PRUNING_DELAY", "1s"))) {
      RawHttps client = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
      fillFirstScanStep(cluster.node(0));
      long old = put(cluster, client, "tenants/acme/db");
      long kept = put(cluster, client, "tenants/acme/db");
      assertThat(client.post(SECRETS + "?action=delete", "{\"path\":\"tenants/acme/db\",\"versions\":[1]}").status())
          .isEqualTo(200);
      assertThat(client.post("/v1/audit/retention", "{\"tenant\":\"acme\",\"answers\":30}").body())
          .isEqualTo("{\"tenant\":\"acme\",\"answers\":30,\"denials\":0}");
      assertThat(client.post("/v1/audit/recording", "{\"tenant\":\"acme\",\"mode\":\"full\"}").status()).isEqualTo(200);
      long oldRecord = recordRead(cluster, client, 0);
      cluster.advanceClock(Duration.ofDays(29));
      long recentRecord = recordRead(cluster, client, oldRecord);
      long later = put(cluster, client, "tenants/acme/db");
      assertThat(client.post(SECRETS + "?action=delete", "{\"path\":\"tenants/acme/db\",\"versions\":[2]}").status())
          .isEqualTo(200);
      cluster.advanceClock(Duration.ofDays(2));
      put(cluster, client, "other");
      EventStore store = cluster.node(0).store();
      TestCluster.await("the old value is gone", () -> !store.log().hasPayload(old, PayloadType.VALUE));
      TestCluster.await("the old access records are gone", () -> !store.log().hasPayload(oldRecord, PayloadType.VALUE));
      assertThat(store.log().hasPayload(recentRecord, PayloadType.VALUE)).isTrue();
      assertThat(client.post("/v1/audit/retention", "{\"tenant\":\"\",\"denials\":-1}").header("X-Spike-Message"))
          .isEqualTo("the retention periods 'answers' and 'denials' must be a number of days from 0 to 36500");
      assertThat(store.log().hasPayload(kept, PayloadType.VALUE)).as("hidden for two days").isTrue();
      assertThat(store.log().hasPayload(later, PayloadType.VALUE)).isTrue();
    }
  }

  @Test
  void newLeaderResumesScanAndRevisitsSuspendedTenant() throws Exception {
    try (TestCluster cluster = TestCluster.ready(directory, 1, Map.of("SPIKE_NEXUS_PRUNING_DELAY", "1s"))) {
      RawHttps client = cluster.client(0, TestCluster.SUPERUSER);
      long old = put(cluster, client, "tenants/acme/db");
      assertThat(client.post(SECRETS + "?action=delete", "{\"path\":\"tenants/acme/db\",\"versions\":[1]}").status())
          .isEqualTo(200);
      assertThat(client.post("/v1/tenants?action=suspend", "{\"name\":\"acme\"}").status()).isEqualTo(200);
      cluster.advanceClock(Duration.ofDays(31));
      put(cluster, client, "other");
      TestCluster.await("the progress is stored", () -> progress(cluster).scannedUpTo() > old);
      assertThat(progress(cluster).deferred()).hasSize(1);
      assertProgressIsProvable(cluster, client);
      assertThat(client.post("/v1/tenants?action=resume", "{\"name\":\"acme\"}").status()).isEqualTo(200);

      cluster.stop(0);
      cluster.restart(0);
      cluster.awaitServing();
      TestCluster.await("the tenant was revisited", () -> progress(cluster).deferred().isEmpty());
      assertThat(cluster.node(0).store().log().hasPayload(old, PayloadType.VALUE)).isFalse();
    }
  }

  /** Writes as many entries as one step scans, so that only a later step finds what follows them. */
  private static void fillFirstScanStep(NexusNode node) throws Exception {
    List<Mutation> puts = IntStream.range(0, 1000).mapToObj(i -> Mutation.of("filler/" + i,
        new SecretCommand.WriteSecret(OptionalLong.empty(), 1), "{}".getBytes(UTF_8))).toList();
    new LogWriter(node.store(), node.raft()::submit, InstantSource.system()).write("filler", puts,
        Instant.now().plus(TestCluster.TIMEOUT),
        _ -> new LogWriter.Authorized(0, new Caller("spiffe://spike.ist/workload/filler", "test", "")));
  }

  private void assertProgressIsProvable(TestCluster cluster, RawHttps client) throws Exception {
    long entry = cluster.node(0).store().metadata().sequence(0, RecordKind.PRUNING.name());
    // The log is ahead of the node's clock, so only a later entry makes a checkpoint due.
    cluster.advanceClock(Duration.ofMinutes(1));
    put(cluster, client, "other");
    AuditSpan span = new AuditCaller(cluster, client).call(Routes.AUDIT_SPAN,
        "{'first':" + entry + ",'last':" + entry + ",'support':true}", Codecs.of(AuditSpan.class));
    new BothVerifiers(client.get(Routes.AUDIT_KEY).body(), directory).accept(new AuditFindings(AuditFindings.FORMAT_2,
        "--operation '" + RecordKind.PRUNING.auditName() + "' --from " + entry + " --to " + entry,
        List.of(new AuditFindings.Found(entry, 0)), span));
  }

  private static PruningProgress progress(TestCluster cluster) {
    return cluster.node(0).store().metadata().find(0, RecordKind.PRUNING.name())
        .map(record -> PruningProgress.decode(record.content())).orElse(PruningProgress.NONE);
  }

  /** Performs a read and returns the sequence of the first access record entry after {@code after}. */
  private static long recordRead(TestCluster cluster, RawHttps client, long after) throws Exception {
    assertThat(client.post(SECRETS + "?action=get", "{\"path\":\"tenants/acme/db\",\"version\":2}").status())
        .isEqualTo(200);
    EventStore store = cluster.node(cluster.leader()).store();
    int acme = store.tenants().number("acme").orElseThrow();
    TestCluster.await("the read is in the log", () -> recorded(store, acme, after).isPresent());
    return recorded(store, acme, after).getAsLong();
  }

  private static OptionalLong recorded(EventStore store, int tenant, long after) {
    return LongStream.rangeClosed(after + 1, store.state().sequence()).filter(sequence -> {
      Header header = store.log().requireEntry(sequence).header();
      return header.kind() == EntryKind.ACCESS_RECORDED && header.tenant() == tenant;
    }).findFirst();
  }

  private static long put(TestCluster cluster, RawHttps client, String path) throws Exception {
    RawHttps.Response response = client.post(SECRETS, "{\"path\":\"" + path + "\",\"values\":{\"v\":\"x\"}}");
    assertThat(response.status()).isEqualTo(200);
    String position = response.header("X-Spike-Position");
    long sequence = Long.parseLong(position.substring(position.indexOf('.') + 1));
    cluster.node(cluster.leader()).store().log().await(sequence).get();
    return sequence;
  }
}
