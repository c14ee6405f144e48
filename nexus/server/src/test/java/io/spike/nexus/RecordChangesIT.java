package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.DiffAnswer;
import io.spike.api.Difference;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.wire.ReportCodecs;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.compaction.Compactor;
import io.spike.store.log.LogStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.segment.StorageConfigured;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** How the diff, queries and the log listing show metadata records. */
@ExtendWith(SharedCluster.class)
class RecordChangesIT {

  private static final String MOUNTS = "/v1/secrets/mounts";
  private static final String ROLE = "auth/approle/role/web";
  private static final Caller CALLER = new Caller(TestCluster.SUPERUSER, "superuser", "");

  private static RawHttps.Response vault(PeopleFixture tenant, String path, String body) throws Exception {
    RawHttps.Response response = tenant.pilot.post("/v1/" + tenant.name + "/" + path, body);
    assertThat(response.status()).as(response.body()).isIn(200, 204);
    return response;
  }

  private static String mark(PeopleFixture tenant) throws Exception {
    return tenant.pilot.put(tenant.path("mark"), "{}");
  }

  private static DiffAnswer diff(AuditCaller caller, String from) throws Exception {
    return caller.call(Routes.AUDIT_DIFF, "{'from':'" + from + "'}", ReportCodecs.DIFF_ANSWER);
  }

  private static List<String> lines(AuditCaller caller, String from) throws Exception {
    return diff(caller, from).differences().stream().filter(each -> each.kinds().contains("NoteWritten"))
        .map(each -> each.subject() + " " + each.name() + " [" + each.before() + "] [" + each.after() + "]")
        .map(line -> line.replaceAll(", newest from [^]]*", "")).toList();
  }

  @Test
  void diffShowsKeysMountsAndDefaults(TestCluster cluster) throws Exception {
    PeopleFixture tenant = new PeopleFixture(cluster, "changes-keys");
    vault(tenant, "transit/keys/old", "");
    vault(tenant, "transit/keys/orders", "");
    for (String mount : List.of("kept", "gone")) {
      tenant.pilot.ok(MOUNTS, "{'tenant':'changes-keys','path':'" + mount + "','folder':'web'}");
    }
    String from = mark(tenant);
    vault(tenant, "transit/keys/orders/rotate", "");
    vault(tenant, "transit/keys/orders/config", "{'min_decryption_version':2}");
    vault(tenant, "transit/keys/old/config", "{'deletion_allowed':true}");
    VaultCalls.call(tenant.pilot.client(), 204, "DELETE", "changes-keys/transit/keys/old", "");
    tenant.pilot.ok(MOUNTS + "?action=delete", "{'tenant':'changes-keys','path':'gone'}");
    tenant.pilot.ok(MOUNTS, "{'tenant':'changes-keys','path':'kv','folder':'pay'}");
    vault(tenant, "secret/config", "{'max_versions':3}");

    assertThat(lines(tenant.pilot, from)).containsExactly(
        "transit-key orders [version 1] [versions 1 to 2, decrypts from 2]", "transit-key old [version 1] []",
        "mount gone/ [folder /web/] []", "mount kv/ [] [folder /pay/]", "defaults  [] []");
    assertThat(diff(tenant.pilot, from).differences()).allMatch(each -> each.tenant().equals(tenant.name)
        && each.actors().equals(List.of(AuditCaller.SCOPED + tenant.name)));
    assertThat(lines(new PeopleFixture(cluster, "changes-other").pilot, from)).isEmpty();
    assertThat(new AuditCaller(cluster, AuditCaller.SCOPED + "changes-keys/pay")
        .post(Routes.AUDIT_DIFF, "{'from':'" + from + "'}").body())
        .doesNotContain("orders", "kv/");
    tenant.admin.tenant("seal", tenant.name);
    assertThat(lines(tenant.admin, from)).noneMatch(line -> line.contains("orders"));
    assertThat(diff(tenant.admin, from).gaps()).extracting(AuditGap::reason).contains(AuditGap.TENANT_SEALED);
    tenant.admin.tenant("unseal", tenant.name);
  }

  @Test
  void onlyChangedGroupsAreShown(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "changes-groups");
    people.logIn("ann", Duration.ofSeconds(20), "web");
    people.logIn("bob", Duration.ofSeconds(20), "web");
    String from = mark(people);
    people.logIn("ann", "pay", "web");
    people.logIn("bob", "web");

    assertThat(lines(people.admin, from)).filteredOn(line -> line.contains(people.name))
        .containsExactly("groups " + people.id("ann") + " [changes-groups: web] [changes-groups: pay, web]");
    assertThat(lines(people.pilot, from)).as("the groups of a system issuer").isEmpty();
    assertThat(
        people.admin.ok(Routes.AUDIT_QUERY, "{'operation':'token change','actor':'" + people.id("ann") + "'}").body())
        .contains("\"recordKind\":\"groups\"");
    assertThat(people.admin.ok("/v1/audit/log", "{'kind':'NoteWritten','from':" + Position.parse(from).sequence() + "}")
        .body())
        .contains("\"recordKind\":\"groups\"");
  }

  @Test
  @Tag("faults")
  void secretIdsAreShownOrReportedMissing(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.atFeatureLevel(data, 1, FeatureLevel.NEWEST)) {
      PeopleFixture tenant = new PeopleFixture(cluster, "acme");
      PeopleFixture other = new PeopleFixture(cluster, "other");
      LogStore log = cluster.leaderStore().log();
      compact(cluster, new StorageConfigured(0, false), () -> true);
      vault(tenant, "sys/auth/approle", "{'type':'approle'}");
      vault(tenant, ROLE, "{'role_id':'web-id','secret_id_num_uses':1}");
      String revoked = VaultCalls.text(vault(tenant, ROLE + "/secret-id", ""), "data", "secret_id_accessor");
      String from = mark(tenant);
      vault(tenant, ROLE + "/secret-id-accessor/destroy", "{'secret_id_accessor':'" + revoked + "'}");
      RawHttps.Response used = vault(tenant, ROLE + "/secret-id", "");
      long creation = diff(tenant.pilot, from).differences().getLast().position().sequence();
      vault(tenant, "auth/approle/login",
          "{'role_id':'web-id','secret_id':'" + VaultCalls.text(used, "data", "secret_id") + "'}");
      List<String> expected = List.of("secret-id approle/web " + revoked + " [valid] []",
          "secret-id approle/web " + VaultCalls.text(used, "data", "secret_id_accessor") + " [] [used]");
      assertThat(lines(tenant.pilot, from)).isEqualTo(expected);
      cluster.advanceClock(Duration.ofMinutes(1));
      mark(tenant);
      List<Difference> beforeCompaction = diff(tenant.pilot, from).differences();

      compact(cluster, new StorageConfigured(0, false), () -> log.storage().packedUpTo() >= creation
          && log.entry(creation).isEmpty());
      assertThat(diff(tenant.pilot, from).differences()).isEqualTo(beforeCompaction);
      assertThat(diff(tenant.pilot, from).gaps()).isEmpty();
      assertThat(lines(other.pilot, from)).isEmpty();
      assertThat(tenant.pilot.ok(Routes.AUDIT_QUERY, "{'from':" + creation + ",'to':" + creation + "}").body())
          .contains("\"recordKind\":\"secret IDs\"");

      compact(cluster, new StorageConfigured(1, false), () -> log.storage().trimmedUpTo() >= creation);
      assertThat(diff(tenant.pilot, from).gaps()).extracting(AuditGap::reason)
          .containsExactly(AuditGap.RECORDS_TRIMMED);
      assertThat(diff(other.pilot, from).gaps()).isEmpty();
    }
  }

  @Test
  @Tag("faults")
  void archivedAndErasedChangesAreNotDropped(@TempDir Path data) throws Exception {
    try (TestCluster cluster = TestCluster.ready(data, 1, Map.of("SPIKE_NEXUS_PRUNING_DELAY", "1s"))) {
      PeopleFixture tenant = new PeopleFixture(cluster, "acme");
      EventStore store = cluster.leaderStore();
      store.auditLog().useArchive(new CompactedLogProofsIT.MemoryArchive(new ConcurrentHashMap<>()));
      compact(cluster, new StorageConfigured(1, true), () -> true);
      vault(tenant, "transit/keys/orders", "");
      vault(tenant, "sys/auth/approle", "{'type':'approle'}");
      vault(tenant, ROLE, "{'secret_id_num_uses':1}");
      String from = mark(tenant);
      String accessor = VaultCalls.text(vault(tenant, ROLE + "/secret-id", ""), "data", "secret_id_accessor");
      long creation = diff(tenant.pilot, from).differences().getLast().position().sequence();
      vault(tenant, ROLE + "/secret-id-accessor/destroy", "{'secret_id_accessor':'" + accessor + "'}");
      vault(tenant, "transit/keys/orders/rotate", "");
      cluster.advanceClock(Duration.ofMinutes(1));
      mark(tenant);
      List<Difference> all = diff(tenant.pilot, from).differences();

      compact(cluster, new StorageConfigured(1, true),
          () -> store.log().entry(creation).isEmpty() && !store.log().storage().isOverLimit());
      assertThat(diff(tenant.pilot, from).differences()).isEqualTo(all);
      store.auditLog().useArchive(new CompactedLogProofsIT.MemoryArchive(new ConcurrentHashMap<>()));
      assertThat(diff(tenant.pilot, from).gaps()).extracting(AuditGap::reason)
          .containsExactly(AuditGap.ARCHIVE_UNAVAILABLE);

      cluster.advanceClock(Duration.ofDays(31));
      mark(tenant);
      Awaitility.await().atMost(TestCluster.TIMEOUT).untilAsserted(() -> assertThat(lines(tenant.pilot, from)).contains(
          "transit-key orders [unknown: erased after the history period; its last change was 'create'] [versions 1 to 2]"));
    }
  }

  private static void compact(TestCluster cluster, StorageConfigured settings, BooleanSupplier isDone)
      throws Exception {
    LogWriter writer = new LogWriter(cluster.leaderStore(), cluster.node(0).raft()::submit, InstantSource.system());
    // The API has a minimum limit, which would take far more records to exceed.
    writer.write(UUID.randomUUID().toString(), List.of(Mutation.of("", settings)),
        Instant.now().plus(TestCluster.TIMEOUT), _ -> new LogWriter.Authorized(0, CALLER));
    Compactor compactor = cluster.leaderStore().newCompactor(CALLER,
        proposal -> writer.submitControlEntry(() -> proposal, Instant.now().plus(TestCluster.TIMEOUT)));
    AtomicLong minutes = new AtomicLong();
    Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> {
      compactor.packAll();
      long ahead = TimeUnit.MINUTES.toNanos(minutes.incrementAndGet());
      compactor.removeTemporaryEntries(0, System.nanoTime() + ahead);
      return isDone.getAsBoolean();
    });
  }
}
