package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ConsistencyProof;
import io.spike.api.Routes;
import io.spike.api.TenantImportAnswer;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.Codecs;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.audit.TreeHead;
import io.spike.client.audit.VerifierKey;
import io.spike.identity.Roles;
import io.spike.nexus.log.LogWriter;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.log.LogStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.segment.AccessBatch;
import io.spike.store.segment.StorageConfigured;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checkpoints are current when a caller gets them, and provable after their entries are gone. */
@Tag("faults")
@SuppressWarnings("NullAway.Init") // the test starts the cluster
class DeferredCheckpointsIT {

  private static final int SEALED = 2;
  private static final Caller CALLER = new Caller(TestCluster.SUPERUSER, "superuser", "");
  private static final Pattern NOTE = Pattern.compile("spike/[0-9a-f]{32}/1\n\\d+\n\\S+\n\n\u2014 \\S+ \\S+\n");

  private final List<SpikeClient> clients = new ArrayList<>();
  private final List<TreeHead> handedOut = new ArrayList<>();
  private TestCluster cluster;
  private VerifierKey key;

  @AfterEach
  void stop() {
    clients.forEach(SpikeClient::close);
    cluster.close();
  }

  @Test
  void everyCheckpointHandedOutStaysConsistent(@TempDir Path directory) throws Exception {
    start(directory);
    collectFromEveryApi();
    int follower = 1 - cluster.leader();
    cluster.node(cluster.leader()).raft()
        .transferLeadership(cluster.node(follower).raft().status().self(), TestCluster.TIMEOUT).join();
    assertCovers(read(), clients.get(SEALED).checkpoint());
    for (String checkpoint : loggedCheckpoints()) {
      handedOut.add(TreeHead.of(checkpoint, key));
    }

    removeEntriesUpTo(read());
    for (TreeHead old : handedOut) {
      ConsistencyProof proof = clients.get(SEALED).consistency(old.size());
      TreeHead.of(proof.checkpoint(), key).checkExtends(old, proof.consistency());
    }

    setSizeLimit(0);
    clients.getFirst().checkpoint();
    long beforeSeal = read();
    clients.getFirst().seal();
    assertCovers(beforeSeal, clients.get(SEALED).prove(beforeSeal).checkpoint());
    cluster.stop(0);
    cluster.stop(1);
    assertCovers(beforeSeal, clients.get(SEALED).checkpoint());
  }

  private void start(Path directory) throws Exception {
    cluster = TestCluster.withSealed(directory, 3, SEALED);
    TestCluster.await("an unsealed node leads", () -> cluster.leader() != SEALED);
    for (int node = 0; node < 3; node++) {
      String address = "https://127.0.0.1:" + cluster.port(node);
      clients.add(SpikeClient.open(
          ClientSettings.of(List.of(address), cluster.identity(TestCluster.SUPERUSER), Roles.from(Map.of())::isNexus)
              .withOnly(List.of(URI.create(address)))));
    }
    key = VerifierKey.parse(clients.getFirst().logKey());
    setSizeLimit(0);
    new AuditCaller(cluster, TestCluster.SUPERUSER).put("tenants/pepsi/db", "{'a':'1'}");
    clients.getFirst().audit().recording("pepsi", "full");
  }

  private void collectFromEveryApi() throws Exception {
    SpikeClient follower = clients.get(1 - cluster.leader());
    for (SpikeClient client : List.of(follower, clients.get(cluster.leader()))) {
      assertCovers(read(), backupCheckpoint(client));
      assertThat(loggedCheckpoints()).map(note -> TreeHead.of(note, key).size()).contains(handedOut.getLast().size());
      assertCovers(read(), client.checkpoint());
    }
    assertCovers(read(), clients.get(SEALED).consistency(1).checkpoint());
    long entry = read();
    assertCovers(entry, clients.get(SEALED).prove(entry).checkpoint());
    entry = read();
    assertCovers(entry, follower.reports().span(entry, entry).checkpoint());
    assertCovers(read(), exportCheckpoint(follower));
  }

  private void assertCovers(long sequence, String checkpoint) throws Exception {
    handedOut.add(TreeHead.of(checkpoint, key));
    assertThat(handedOut.getLast().size()).isGreaterThanOrEqualTo(sequence);
  }

  /** Reads until all nodes have a new entry with access records, and returns its sequence. */
  private long read() {
    long from = log().state().sequence() + 1;
    long batch = Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> {
      for (int node = 0; node < SEALED; node++) {
        new AuditCaller(cluster, cluster.client(node, TestCluster.SUPERUSER)).ok(Routes.SECRETS + "?action=get",
            "{'path':'tenants/pepsi/db'}");
      }
      return LongStream.rangeClosed(from, log().state().sequence())
          .filter(at -> log().entry(at).filter(entry -> entry.event() instanceof AccessBatch).isPresent()).max()
          .orElse(0);
    }, found -> found > 0);
    TestCluster.await("all nodes have the entry",
        () -> cluster.running().stream().allMatch(node -> cluster.node(node).store().state().sequence() >= batch));
    return batch;
  }

  /** Those that a span or an export of the log discloses as entries. */
  private List<String> loggedCheckpoints() {
    List<String> notes = new ArrayList<>();
    for (long at = 1; at <= log().state().sequence(); at++) {
      if (log().entry(at).orElseThrow().event() instanceof LogEvent.Checkpointed signed) {
        notes.add(signed.checkpoint());
      }
    }
    return notes;
  }

  private static String backupCheckpoint(SpikeClient client) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    client.backups().save(file);
    return NOTE.matcher(file.toString(UTF_8)).results().toList().getLast().group();
  }

  private static String exportCheckpoint(SpikeClient client) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    client.tenants().export("pepsi", client.tenants().importKey(), file);
    List<TenantImportAnswer> chunks = new ArrayList<>();
    client.tenants().take(new ByteArrayInputStream(file.toByteArray()), "", true, chunks::add);
    return Codecs.of(AuditHistory.class).decode(Objects.requireNonNull(chunks.getLast().history())).checkpoint();
  }

  private void removeEntriesUpTo(long sequence) throws Exception {
    setSizeLimit(1);
    Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> {
      cluster.leaderStore().newCompactor(CALLER,
          proposal -> writer().submitControlEntry(() -> proposal, Instant.now().plus(TestCluster.TIMEOUT))).packAll();
      return cluster.node(SEALED).store().log().storage().trimmedUpTo() >= sequence;
    });
  }

  /** Bypasses the API, whose minimum would take far more records to exceed. */
  private void setSizeLimit(long bytes) throws Exception {
    writer().write(UUID.randomUUID().toString(), List.of(Mutation.of("", new StorageConfigured(bytes, false))),
        Instant.now().plus(TestCluster.TIMEOUT), _ -> new LogWriter.Authorized(0, CALLER));
  }

  private LogWriter writer() {
    return new LogWriter(cluster.leaderStore(), cluster.node(cluster.leader()).raft()::submit, InstantSource.system());
  }

  private LogStore log() {
    return cluster.leaderStore().log();
  }
}
