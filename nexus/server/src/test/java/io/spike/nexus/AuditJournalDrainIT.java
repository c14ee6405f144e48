package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.AuditGap;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.journal.JournalMarkers;
import io.spike.nexus.journal.JournalTask;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.files.FileTrees;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A request that cannot be recorded is not served. One tenant's stuck records do not block those of others, and lost
 * records are logged as gaps.
 */
@Tag("faults")
class AuditJournalDrainIT {

  private static final String NODE = "another-node";
  private static final int SYSTEM = 0;
  /** A tenant ID without keys, which is drained before all others. */
  private static final int KEYLESS_TENANT = -1;
  private static final int KEYLESS_RECORD_BYTES = 31;

  @TempDir
  Path data;

  private static byte[] encrypted(EventStore store, String tenant, String request) {
    return store.accessRecords()
        .encrypt(tenant, new AccessRecord("spiffe://spike.ist/app", "cipher encrypt", "a", "policy p",
            "127.0.0.1", request, 1, ""))
        .encrypted();
  }

  private static List<AccessRecord> recorded(EventStore store) {
    return LongStream.rangeClosed(1, store.state().sequence()).mapToObj(store.log()::requireEntry)
        .flatMap(entry -> LoggedRecords.of(store, entry)).toList();
  }

  private static void awaitNumber(EventStore store, int tenant, long number) {
    TestCluster.await("record " + number + " of tenant " + tenant,
        () -> store.log().accessRecordProgress(tenant, NODE).highestNumber() == number);
  }

  @Test
  void stuckTenantDoesNotBlockOthersAndLostRecordsAreReported() throws Exception {
    AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
    InstantSource clock = () -> Instant.now().plus(ahead.get());
    AtomicBoolean refuseNext = new AtomicBoolean();
    try (TestCluster cluster = TestCluster.ready(data.resolve("cluster"), 1)) {
      EventStore store = cluster.leaderStore();
      assertThat(cluster.client(0, TestCluster.SUPERUSER).post("/v1/store/secrets",
          "{\"path\":\"tenants/acme/a\",\"values\":{}}").status()).isEqualTo(200);
      int acme = store.tenants().number("acme").orElseThrow();
      LogWriter writer = new LogWriter(store, (proposal, deadline) -> refuseNext.getAndSet(false)
          ? CompletableFuture.completedFuture(
              new Outcome.Refused(new Refusal.Malformed(), store.state().sequence(), store.state().logTime()).encode())
          : cluster.node(0).raft().submit(proposal, deadline), clock);
      try (Journal journal = Journal.open(data.resolve("journal"), clock, _ -> 0);
          JournalTask _ = new JournalTask(journal, store, writer, clock, NODE, "spiffe://spike.ist/spike/nexus/9",
              _ -> RecordingMode.FULL)) {
        journal.append(KEYLESS_TENANT, new byte[]{1, 2, 3});
        journal.append(SYSTEM, encrypted(store, "", "first"));
        awaitNumber(store, SYSTEM, 1);
        TestCluster.await("only the record without keys is pending",
            () -> journal.backlog().bytes() == KEYLESS_RECORD_BYTES);

        refuseNext.set(true);
        journal.append(acme, encrypted(store, "acme", "refused"));
        awaitNumber(store, SYSTEM, 2);
        journal.append(acme, encrypted(store, "acme", "second"));
        awaitNumber(store, acme, 2);

        ahead.set(Duration.ofHours(2));
        awaitNumber(store, SYSTEM, 3);
        TestCluster.await("the backlog is empty", () -> journal.backlog().equals(Journal.Backlog.NONE));
      }

      List<AccessRecord> records = recorded(store);
      assertThat(records).extracting(AccessRecord::request).contains("first", "second").doesNotContain("refused");
      assertThat(records).filteredOn(record -> record.operation().equals("record answers")).satisfiesExactly(
          refused -> {
            assertThat(refused.path()).startsWith("record 1 of tenant " + acme + " ");
            assertThat(refused.outcome()).startsWith("lost: the log refuses");
          }, closed -> {
            assertThat(closed.path())
                .startsWith("record 1 of tenant " + Integer.toUnsignedString(KEYLESS_TENANT) + " ");
            assertThat(closed.outcome()).isEqualTo("lost: its tenant's keys did not open");
          });
    }
  }

  @Test
  @Tag("nightly")
  void corruptJournalTailIsReportedEvenWhileEarlierRecordIsPending() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data.resolve("cluster"), 1)) {
      EventStore store = cluster.leaderStore();
      Path journalDirectory = data.resolve("journal");
      try (Journal journal = Journal.open(journalDirectory, Instant::now, _ -> 0)) {
        journal.append(KEYLESS_TENANT, new byte[]{1, 2, 3});
        journal.append(SYSTEM, encrypted(store, "", "whole"));
      }
      try (DirectoryStream<Path> files = Files.newDirectoryStream(journalDirectory)) {
        Files.write(files.iterator().next(), new byte[5], StandardOpenOption.APPEND);
      }
      LogWriter writer = new LogWriter(store, cluster.node(0).raft()::submit, Instant::now);
      try (Journal journal = Journal.open(journalDirectory, Instant::now, _ -> 0);
          JournalTask _ = new JournalTask(journal, store, writer, Instant::now, NODE,
              "spiffe://spike.ist/spike/nexus/9", _ -> RecordingMode.FULL)) {
        TestCluster.await("only the record without keys is pending",
            () -> journal.backlog().bytes() == KEYLESS_RECORD_BYTES);
      }
      assertThat(recorded(store)).filteredOn(record -> record.operation().equals("record answers"))
          .extracting(AccessRecord::path)
          .containsExactly("what 5 damaged bytes of a file held, behind 2 records");
    }
  }

  @Test
  void unwritableJournalReturns503WithoutLosingRecords() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data.resolve("cluster"), 1)) {
      RawHttps client = cluster.client(0, TestCluster.SUPERUSER);
      assertThat(
          client.post("/v1/store/secrets", "{\"path\":\"tenants/full/a\",\"values\":{\"v\":\"canary\"}}").status())
          .isEqualTo(200);
      assertThat(client.post("/v1/audit/recording", "{\"tenant\":\"full\",\"mode\":\"full\"}").status()).isEqualTo(200);
      Path journal = cluster.config(0).dataDirectory().resolve("journal");
      Path moved = journal.resolveSibling("away");
      Files.move(journal, moved);
      Files.createFile(journal);
      List<String> served = new ArrayList<>();
      RawHttps.Response response = read(client, served);
      // The open file accepts records a little longer.
      while (response.status() == 200) {
        response = read(client, served);
      }
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.header("X-Spike-Reason")).isEqualTo("overloaded");
      assertThat(response.header("X-Spike-Message")).isEqualTo(
          "this node cannot write access records because its audit journal is full or not writable; retry on another node");
      assertThat(response.body()).doesNotContain("canary");

      Files.delete(journal);
      Files.move(moved, journal);
      assertThat(read(client, served).status()).isEqualTo(200);
      TestCluster.await("the backlog is empty", () -> cluster.node(0).journalBacklog().equals(Journal.Backlog.NONE));
      assertThat(recorded(cluster.leaderStore())).filteredOn(record -> record.path().equals("tenants/full/a"))
          .extracting(AccessRecord::request).containsExactlyElementsOf(served);
    }
  }

  /** Adds the request ID to the list if the read succeeds. */
  private static RawHttps.Response read(RawHttps client, List<String> served) throws IOException {
    String request = "read-" + served.size();
    RawHttps.Response response = client.post("/v1/store/secrets?action=get", "{\"path\":\"tenants/full/a\"}",
        "X-Spike-Request-Id: " + request);
    if (response.status() == 200) {
      served.add(request);
    }
    return response;
  }

  @Test
  void deletedJournalAndMachineCrashMakeAuditResultsIncomplete() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data.resolve("cluster"), 1)) {
      Path journal = cluster.config(0).dataDirectory().resolve("journal");
      new AuditCaller(cluster, TestCluster.SUPERUSER).put("tenants/acme/db", "{}");
      assertThat(gapsAfterRead(cluster)).isEmpty();

      cluster.stop(0);
      FileTrees.delete(journal);
      cluster.restart(0);
      assertThat(gapsAfterRead(cluster)).singleElement().asString().contains("journal directory was deleted");

      cluster.stop(0);
      JournalMarkers.open(journal, "earlier-boot");
      cluster.restart(0);
      assertThat(gapsAfterRead(cluster)).hasSize(2).last().asString().contains("without a clean shutdown");
      assertThat(new AuditCaller(cluster, TestCluster.SUPERUSER).uses("{'path':'tenants/acme/db'}").gaps())
          .extracting(AuditGap::reason, AuditGap::tenant).contains(tuple(AuditGap.RECORDS_MISSING, "acme"));
    }
  }

  private static List<String> gapsAfterRead(TestCluster cluster) throws Exception {
    cluster.awaitServing();
    new AuditCaller(cluster, TestCluster.SUPERUSER).read("tenants/acme/db");
    return recorded(cluster.leaderStore()).stream().filter(record -> record.operation().equals("record answers"))
        .map(AccessRecord::outcome).toList();
  }
}
