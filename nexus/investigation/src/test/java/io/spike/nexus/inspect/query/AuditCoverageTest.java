package io.spike.nexus.inspect.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.journal.LostJournal;
import io.spike.nexus.journal.RecordingMode;
import io.spike.store.EventStore;
import io.spike.store.ExpiredRecords;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.audit.RetentionState.AuditKind;
import io.spike.store.cluster.ClusterProposals;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.DenialOverflows;
import io.spike.store.index.IndexedRecord;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.Replica.RaftPosition;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gaps other than sealed and erased tenants, and the queries that they do not affect. */
class AuditCoverageTest {

  private static final Caller NODE = new Caller("spiffe://spike.ist/spike/nexus", "role", "");
  private static final String APP = "spiffe://spike.ist/workload/app";
  private static final String OTHER = "spiffe://spike.ist/workload/other";

  @TempDir
  Path directory;
  private EventStore store;
  private long clock = 1_800_000_000_000_000_000L;
  private AuditIndex index;
  private int acme;

  @BeforeEach
  void open() throws IOException {
    store = EventStore.open(directory.resolve("store"));
    try (SecretBytes key = Crypto.randomKey(); RootKey root = new RootKey(key.duplicate(), Crypto.random(16), 1)) {
      apply(ClusterProposals.initialize(root, 2, List.of(Crypto.random(32), Crypto.random(32), Crypto.random(32)),
          Crypto.random(32), FeatureLevel.FIRST, NODE));
      store.sealManager().unseal(key.duplicate());
    }
    apply(store.controlProposals().recordShardsDistributed(NODE, 1));
    while (store.state().requireCluster().featureLevel() < 3) {
      apply(store.controlProposals().raiseFeatureLevel(NODE));
    }
    acme = createTenant("acme");
    index = store.auditIndex(directory.resolve("audit"));
  }

  @AfterEach
  void close() {
    store.close();
    index.close();
  }

  /** Returns the sequence of the new entry. */
  private long apply(byte[] proposal) throws IOException {
    byte[] response = store.replica().apply(new RaftPosition(1, store.replica().appliedPosition().index() + 1),
        BatchFrame.encode(clock++, List.of(proposal)));
    assertThat(Outcome.decode(BatchFrame.decodeOutcomes(response).getFirst())).isInstanceOf(Outcome.Accepted.class);
    return store.state().sequence();
  }

  private byte[] encrypt(int tenant, Mutation mutation) {
    return store.requestProposals().encrypt(tenant, NODE, "r" + clock, clock + 1_000_000_000, store.state(),
        List.of(mutation));
  }

  private int createTenant(String name) throws IOException {
    apply(encrypt(0, new TenantMutation.CreateTenant(name)));
    return store.tenants().number(name).orElseThrow();
  }

  private void put(int tenant, String path) throws IOException {
    apply(
        encrypt(tenant,
            Mutation.of(path, new SecretCommand.WriteSecret(OptionalLong.empty(), 10), "{}".getBytes(UTF_8))));
  }

  private long record(int tenant, long number, String operation, String path, String outcome) throws IOException {
    return apply(store.accessRecords().buildProposal(tenant, NODE, "nexus-1", 1, number,
        List.of(new AccessRecord("spiffe://a/b", operation, path, "", "", "r", clock, outcome).encode())));
  }

  private void catchUpIndex() {
    index.apply(store.log().readEntries(index.position() + 1, store.state().sequence(), Integer.MAX_VALUE));
  }

  private List<String> gaps(AuditFilter filter) {
    return new AuditCoverage(store).gaps(filter, index.newReader()).stream()
        .map(gap -> gap.reason() + " " + gap.tenant())
        .toList();
  }

  @Test
  void expiredRecordsMarkOnlyOverlappingQueriesIncomplete() throws IOException {
    long old = record(acme, 1, "secret get", "tenants/acme/db", "");
    apply(encrypt(acme, Mutation.of("acme", new AuditEvent.RetentionChanged(1, 0))));
    long later = clock;
    clock += Duration.ofDays(2).toNanos();
    put(0, "db/creds");
    apply(
        store.expiredRecords().buildRemovalProposal(new ExpiredRecords.Category(acme, AuditKind.ANSWERS), List.of(old),
            NODE));
    catchUpIndex();

    assertThat(gaps(AuditFilter.ALL)).containsExactly("records_expired acme");
    assertThat(gaps(AuditFilter.SUCCESSFUL.inTenant(acme))).containsExactly("records_expired acme");
    assertThat(gaps(AuditFilter.SUCCESSFUL.since(later))).isEmpty();
    assertThat(gaps(AuditFilter.ALL.withOutcome(IndexedRecord.DENIED))).isEmpty();
    assertThat(gaps(AuditFilter.ALL.onPath("db/creds"))).isEmpty();
  }

  @Test
  void lostRecordsMarkTheirTenantsAuditIncomplete() throws IOException {
    int other = createTenant("other");
    record(acme, 5, "secret get", "tenants/acme/db", "");
    record(0, 1, IndexedRecord.GAP, "record 1 of tenant " + other + " and start 1 to 3", "lost: no keys");
    catchUpIndex();
    assertThat(gaps(AuditFilter.ALL)).containsExactly("records_missing acme", "records_missing other");
    assertThat(gaps(AuditFilter.SUCCESSFUL.inTenant(other))).containsExactly("records_missing other");
    assertThat(gaps(AuditFilter.SUCCESSFUL.since(clock + 1))).isEmpty();
  }

  @Test
  void droppedDenialDetailsMarkOnlyQueriesNeedingThemIncomplete() throws IOException {
    createTenant("other");
    apply(
        encrypt(acme,
            new DenialMutation("", IndexedRecord.OVERFLOW, new AuditEvent.AccessDenied("nexus-1", 50, clock, clock))));
    catchUpIndex();
    assertThat(gaps(ofPath("tenants/acme/db", ""))).containsExactly("denials_aggregated ");
    assertThat(gaps(ofPath("tenants/acme/db", AuditFilter.DONE))).isEmpty();
    assertThat(gaps(ofPath("tenants/other/db", ""))).isEmpty();
    assertThat(gaps(AuditFilter.ALL)).as("the count is in the result").isEmpty();
  }

  private void overflow(int tenant, Caller caller) throws IOException {
    apply(store.requestProposals().encrypt(tenant, caller, "r" + clock, clock + 1_000_000_000, store.state(),
        List.of(
            new DenialMutation("", IndexedRecord.OVERFLOW, new AuditEvent.AccessDenied("nexus-1", 50, clock, clock)))));
    clock += 1_000_000_000;
  }

  private boolean isIncomplete(@Nullable Integer tenant, String actor, String path) {
    return !gaps(AuditFilter.ALL.inTenant(tenant).byActor(actor).onPath(path).withOperation("secret get")).isEmpty();
  }

  @Test
  void droppedSystemDenialsDoNotMarkTenantAuditIncomplete() throws IOException {
    overflow(0, new Caller(APP, DenialOverflows.OUTSIDE_TENANTS, ""));
    catchUpIndex();
    assertThat(isIncomplete(acme, "", "")).isFalse();
    assertThat(isIncomplete(acme, "", "tenants/acme/db")).isFalse();
    assertThat(isIncomplete(null, "", "tenants/acme/db")).isFalse();
    assertThat(isIncomplete(null, OTHER, "db")).isFalse();
    assertThat(isIncomplete(null, APP, "db")).isTrue();
    assertThat(isIncomplete(null, "", "")).isTrue();
  }

  @Test
  void droppedDenialsOfUnknownTenantMarkEveryTenantsAuditIncomplete() throws IOException {
    overflow(0, new Caller(APP, DenialOverflows.ANY_TENANT, "", "spiffe://spike.ist/presenter"));
    catchUpIndex();
    assertThat(isIncomplete(acme, "", "tenants/acme/db")).isTrue();
    assertThat(isIncomplete(acme, APP, "tenants/acme/db")).isTrue();
    assertThat(isIncomplete(acme, "spiffe://spike.ist/presenter", "tenants/acme/db")).isTrue();
    assertThat(isIncomplete(acme, OTHER, "tenants/acme/db")).isFalse();

    overflow(0, new Caller(NODE.spiffeId(), DenialOverflows.ANY_CALLER, ""));
    catchUpIndex();
    assertThat(isIncomplete(acme, OTHER, "tenants/acme/db")).isTrue();
  }

  @Test
  void droppedDenialsMarkQueriesByLoginNameIncomplete() throws IOException {
    overflow(acme, new Caller(APP, DenialOverflows.IN_TENANT, ""));
    catchUpIndex();
    assertThat(gaps(AuditFilter.ALL.byLogin("idp:alice"::equals)))
        .containsExactly("denials_aggregated ");
    assertThat(gaps(AuditFilter.ALL)).isEmpty();
  }

  @Test
  void searchForDroppedDenialsHonorsQueryFilterAndScanLimit() throws IOException {
    int other = createTenant("other");
    long before = clock;
    Caller app = new Caller(APP, DenialOverflows.IN_TENANT, "");
    overflow(acme, app);
    catchUpIndex();
    AuditFilter earlier = AuditFilter.ALL.onPath("tenants/acme/db").until(before);
    assertThat(gaps(earlier)).isEmpty();

    for (int i = 0; i < 1000; i++) {
      overflow(acme, app);
    }
    catchUpIndex();
    assertThat(gaps(earlier)).as("assumed past the limit").containsExactly("denials_aggregated ");
    assertThat(isIncomplete(acme, APP, "")).isTrue();
    assertThat(isIncomplete(acme, OTHER, "")).isFalse();
    assertThat(isIncomplete(other, "", "")).isFalse();
    assertThat(isIncomplete(null, "", "db")).isFalse();
    List<IndexedRecord> readByEveryQuery = new ArrayList<>();
    index.newReader().forEachGap(0, readByEveryQuery::add);
    assertThat(readByEveryQuery).isEmpty();
  }

  private static AuditFilter ofPath(String path, String outcome) {
    return AuditFilter.ALL.onPath(path).withOutcome(outcome);
  }

  @Test
  void auditOfUnsealedTenantIsIncompleteUntilIndexCatchesUp() throws IOException {
    put(acme, "db");
    seal(1);
    catchUpIndex();
    seal(0);
    assertThat(gaps(AuditFilter.ALL)).containsExactly("tenant_unavailable acme");
    catchUpIndex();
    assertThat(gaps(AuditFilter.ALL)).isEmpty();
  }

  private void seal(long value) throws IOException {
    apply(encrypt(0,
        Mutation.of("acme", new TenantEvent.TenantChanged(acme, TenantSettings.of(TenantSetting.SEALED, value)))));
  }

  @Test
  void lostJournalMarksOnlyAsynchronouslyAuditedExistingTenantsIncomplete() throws IOException {
    int strict = createTenant("strict");
    setStrict("strict", strict);
    long lastEntry = record(acme, 1, "secret get", "tenants/acme/db", "");
    setStrict("strict-since", createTenant("strict-since"));
    record(0, 1, IndexedRecord.GAP, new LostJournal("nexus-1", lastEntry).text(), "lost: its machine restarted");
    createTenant("later");
    catchUpIndex();

    assertThat(gaps(AuditFilter.ALL)).containsExactly("records_missing ", "records_missing acme",
        "records_missing strict-since");
    assertThat(gaps(AuditFilter.SUCCESSFUL.inTenant(acme))).containsExactly("records_missing acme");
    assertThat(gaps(AuditFilter.SUCCESSFUL.since(clock + 1))).isEmpty();
  }

  private void setStrict(String name, int tenant) throws IOException {
    apply(encrypt(0, Mutation.of(name, new TenantEvent.TenantChanged(tenant,
        TenantSettings.of(TenantSetting.RECORDING, RecordingMode.STRICT.ordinal())))));
  }
}
