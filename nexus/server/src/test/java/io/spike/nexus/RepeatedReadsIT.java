package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.api.AuditGap;
import io.spike.api.AuditPage;
import io.spike.api.AuditRecord;
import io.spike.api.Routes;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.WhoCanAnswer;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.journal.Journal;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.cluster.FeatureLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeated reads reach the log as counts, and queries on every node include the counts that are still open. */
@Tag("faults")
class RepeatedReadsIT {

  private static final String DB = "tenants/acme/db";

  @TempDir
  Path data;

  private static void read(AuditCaller caller, String path, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      caller.read(path);
    }
  }

  private static AuditPage reads(AuditCaller caller, String path, String more) throws Exception {
    return caller.query("{'path':'" + path + "','operation':'secret get'" + more + "}");
  }

  /** Oldest first, without a query, which would close the open counts. */
  private static List<Integer> loggedCounts(TestCluster cluster, String path) {
    EventStore store = cluster.leaderStore();
    return LongStream.rangeClosed(1, store.state().sequence()).mapToObj(store.log()::requireEntry)
        .flatMap(entry -> LoggedRecords.of(store, entry))
        .filter(record -> record.isCountable() && record.path().equals(path)).map(AccessRecord::count).toList();
  }

  private static void awaitCounts(TestCluster cluster, String path, Integer... counts) {
    TestCluster.await("the counts " + List.of(counts), () -> loggedCounts(cluster, path).equals(List.of(counts)));
  }

  @Test
  void queriesOnOtherNodesIncludeOpenCounts() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      AuditCaller reader = new AuditCaller(cluster, TestCluster.SUPERUSER);
      AuditCaller other = new AuditCaller(cluster, cluster.client(1, TestCluster.SUPERUSER));
      reader.put(DB, "{'v':'1'}");
      reader.put("tenants/acme/unread", "{'v':'1'}");
      read(reader, DB, 2);
      Instant between = Instant.now();
      read(reader, DB, 2);
      String path = "{'path':'" + DB + "'";
      other.ok(SecretEndpoints.SECRET_DETAILS.target(), path + "}");
      other.ok(PolicyEndpoints.LIST_ACCESS.target(), path + "}");
      other.ok(Routes.AUDIT_WHO_CAN, path + "}");
      other.uses(path + ",'hint':true}");
      // These everyday requests leave the counts open.
      awaitCounts(cluster, DB, 1);

      AuditPage all = reads(other, DB, "");
      assertThat(all.records()).extracting(AuditRecord::count).map(Number::intValue).containsExactly(3, 1);
      assertThat(all.gaps()).isEmpty();
      assertThat(all.notes()).isEmpty();
      String instant = ",'since':'" + between + "','until':'" + between.plusNanos(1) + "'";
      AuditPage cut = reads(other, DB, instant);
      assertThat(cut.records()).containsExactly(all.records().getFirst());
      assertThat(cut.notes()).containsExactly(AuditTrail.CUT_COUNT_NOTE);
      SecretUsesAnswer cutUses = other.uses("{'path':'" + DB + "'" + instant + "}");
      assertThat(cutUses.uses()).singleElement().matches(SecretUse::read);
      assertThat(cutUses.notes()).containsExactly(AuditTrail.CUT_COUNT_NOTE);

      Instant beforeLast = Instant.now();
      read(reader, DB, 1);
      assertThat(other.uses("{'path':'" + DB + "'}").uses()).filteredOn(SecretUse::read).singleElement()
          .matches(use -> use.count() == 5 && use.last().isAfter(beforeLast));

      read(reader, DB, 2);
      assertThat(other.ok("/v1/audit/log", "{'closeCounts':true}").body()).containsPattern("\"count\":2,\"last\":");
      awaitCounts(cluster, DB, 1, 3, 1, 2);

      read(reader, DB, 2);
      other.tenant("seal", "acme");
      assertThat(cluster.node(0).journalBacklog().age()).isLessThan(Duration.ofSeconds(5));
      other.tenant("unseal", "acme");
      awaitCounts(cluster, DB, 1, 3, 1, 2, 2);

      cluster.stop(0);
      cluster.leaderAmong(List.of(1, 2));
      assertThat(reads(other, DB, "").gaps()).extracting(AuditGap::reason).containsExactly(AuditGap.NODE_UNREACHABLE);
      assertThat(reads(other, "tenants/acme/unread", "").gaps()).as("its first read may be missing too").hasSize(1);
      assertThat(other.query("{'operation':'secret put'}").gaps()).isEmpty();
      assertThat(other.ok("/v1/audit/log", "{'closeCounts':true}").body()).contains(AuditGap.NODE_UNREACHABLE);
      String key = other.client().get(Routes.TENANT_IMPORT_KEY).body().strip();
      assertThat(other.ok(Routes.TENANT_EXPORT, "{'name':'acme','taker':'" + key + "'}").body())
          .contains(AuditGap.NODE_UNREACHABLE);
    }
  }

  @Test
  void restartedNodeCountsAsSilentWhileSealed() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 3)) {
      AuditCaller other = new AuditCaller(cluster, cluster.client(1, TestCluster.SUPERUSER));
      other.put(DB, "{'v':'1'}");
      cluster.stop(0);
      cluster.leaderAmong(List.of(1, 2));
      for (int keeper = 0; keeper < cluster.keeperUrls().size(); keeper++) {
        cluster.stopKeeper(keeper);
      }
      cluster.start(0);

      assertThat(reads(other, DB, "").gaps()).extracting(AuditGap::reason).containsExactly(AuditGap.NODE_UNREACHABLE);
    }
  }

  @Test
  void lateCountDoesNotTurnLastSeenBack() throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1)) {
      AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
      admin.put("db", "{'v':'1'}");
      admin.put("db2", "{'v':'1'}");
      admin.allowRead("app", TestCluster.OUTSIDER, "db2?");
      AuditCaller app = new AuditCaller(cluster, TestCluster.OUTSIDER);
      read(app, "db", 3);
      Instant beforeLast = Instant.now();
      read(app, "db2", 1);
      awaitCounts(cluster, "db2", 1);
      assertThat(reads(admin, "db", "").records()).hasSize(2);
      assertThat(admin.call(Routes.AUDIT_WHO_CAN, "{'path':'db'}", Codecs.of(WhoCanAnswer.class)).identities())
          .filteredOn(identity -> identity.actor().equals(TestCluster.OUTSIDER)).singleElement()
          .matches(identity -> identity.seen().isAfter(beforeLast));
    }
  }

  @Test
  void countsFollowLevelVersionTimeAndMode() throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, FeatureLevel.COUNTED_REPEATS - 1)) {
      AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
      admin.put("old", "{'v':'1'}");
      read(admin, "old", 3);
      assertThat(reads(admin, "old", "").records()).hasSize(3);
      assertThat(admin.post("/v1/audit/recording", "{'tenant':'','mode':'full'}").status()).isEqualTo(503);
      cluster.upgrade(0, false);
      cluster.awaitFeatureLevel(FeatureLevel.NEWEST);
      cluster.awaitServing();

      admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
      admin.put("db", "{'v':'1'}");
      read(admin, "db", 3);
      admin.put("db", "{'v':'2'}");
      read(admin, "db", 4);
      assertThat(reads(admin, "db", "").records())
          .extracting(record -> (int) record.version(), record -> (int) record.count())
          .containsExactly(tuple(2, 3), tuple(2, 1), tuple(1, 2), tuple(1, 1));

      read(admin, "db", 2);
      assertThat(admin.ok("/v1/audit/recording", "{'tenant':'','mode':'full'}").body()).contains("full");
      read(admin, "db", 2);
      assertThat(reads(admin, "db", "").records()).extracting(record -> (int) record.count()).startsWith(1, 1, 2, 3);
      admin.ok("/v1/audit/recording", "{'tenant':'','mode':'folded'}");

      read(admin, "db", 5);
      assertThat(cluster.node(0).journalBacklog()).isEqualTo(Journal.Backlog.NONE);
      long before = cluster.leaderStore().log().accessRecordProgress(0, cluster.config(0).self().name())
          .highestNumber();
      cluster.advanceAllClocks(Duration.ofMinutes(10));
      TestCluster.await("the count is in the log", () -> cluster.leaderStore().log()
          .accessRecordProgress(0, cluster.config(0).self().name()).highestNumber() == before + 1);
    }
  }
}
