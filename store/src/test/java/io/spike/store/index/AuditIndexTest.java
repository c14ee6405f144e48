package io.spike.store.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.ExpiredRecords;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.audit.RetentionState.AuditKind;
import io.spike.store.entry.PayloadType;
import io.spike.store.projection.ProjectionProgress.State;
import io.spike.store.proposal.Mutation;
import io.spike.store.rocks.IndexDatabase;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries of the audit index, which follows the log. */
@Timeout(60)
class AuditIndexTest {

  private static final String APP = "spiffe://spike.ist/workload/app";
  private static final String OTHER = "spiffe://spike.ist/workload/other";
  private static final String READER = "policy reader version 1";

  @TempDir
  Path directory;
  private StoreFixture f;
  private AuditIndex index;
  private int pepsi;
  /** The number of each tenant's latest access record. */
  private final Map<Integer, Long> numbers = new HashMap<>();

  @BeforeEach
  void open() throws IOException {
    f = StoreFixture.initialized(directory.resolve("store"));
    pepsi = f.createTenant("pepsi");
    index = f.store.auditIndex(directory.resolve("audit"));
    f.store.projections().add(index);
  }

  @AfterEach
  void close() {
    f.close();
    index.close();
  }

  private static AccessRecord read(String actor, String path, long version, long time) {
    return new AccessRecord(actor, "secret get", path, READER, "10.0.0.1", "r" + time, time, "", version, 1, time);
  }

  private long recordAccesses(int tenant, AccessRecord... records) {
    long first = numbers.getOrDefault(tenant, 0L) + 1;
    numbers.put(tenant, first + records.length - 1);
    return f.accept(f.store.accessRecords().buildProposal(tenant, StoreFixture.ALICE, "nexus-1", 1, first,
        Stream.of(records).map(AccessRecord::encode).toList())).sequence();
  }

  private void awaitIndex() throws InterruptedException {
    while (f.store.projections().progress().stream()
        .anyMatch(each -> each.lag() > 0 || each.state() != State.FOLLOWING)) {
      Thread.sleep(5);
    }
  }

  private List<String> query(AuditFilter filter) throws InterruptedException {
    awaitIndex();
    List<String> found = new ArrayList<>();
    IndexedRecord.@Nullable Position after = null;
    do {
      // Two per page, so that each result spans several walks.
      after = index.newReader().scan(filter, after, 2, record -> found.add(record.access().operation() + " "
          + record.access().path() + " " + record.access().version()));
    } while (after != null);
    return found;
  }

  private static AuditFilter filter(@Nullable Integer tenant, String actor, String path, String prefix) {
    return AuditFilter.ALL.inTenant(tenant).byActor(actor).onPath(path).underPrefix(prefix);
  }

  private void seal(long value) {
    f.accept(f.encrypt(0, Mutation.of("pepsi",
        new TenantEvent.TenantChanged(pepsi, TenantSettings.of(TenantSetting.SEALED, value)))));
  }

  @Test
  @Tag("slow")
  void recordsAreIndexedAfterTenantUnseal() throws Exception {
    toLevel3();
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 1, 5));
    assertThat(query(filter(pepsi, APP, "", ""))).hasSize(1);
    seal(1);
    f.store.projections().rebuild(AuditIndex.NAME);
    awaitIndex();
    assertThat(query(filter(pepsi, APP, "", ""))).isEmpty();

    seal(0);
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 2, 6));
    assertThat(query(filter(pepsi, APP, "", ""))).containsExactly("secret get tenants/pepsi/db 2",
        "secret get tenants/pepsi/db 1");
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 3, 7));
    assertThat(query(filter(pepsi, APP, "", ""))).as("no duplicates").hasSize(3);
  }

  @Test
  void everyFilterFindsWritesReadsAndDenials() throws Exception {
    long written = f.clock;
    f.put(pepsi, "db/creds", "{}");
    long entry = recordAccesses(pepsi, read(APP, "tenants/pepsi/db/creds", 1, 5),
        read(OTHER, "tenants/pepsi/db/other", 1, 6));
    recordAccesses(0, read(APP, "db/creds", 3, 7));
    f.accept(f.encrypt(pepsi, new DenialMutation("db/creds", "secret put",
        new AuditEvent.AccessDenied("nexus-2", 4, written + 10, written + 20))));

    assertThat(query(filter(null, APP, "", ""))).containsExactly("secret get db/creds 3",
        "secret get tenants/pepsi/db/creds 1");
    assertThat(query(filter(pepsi, APP, "", ""))).containsExactly("secret get tenants/pepsi/db/creds 1");
    assertThat(query(filter(null, "", "tenants/pepsi/db/creds", ""))).containsExactly(
        "secret put tenants/pepsi/db/creds 0", "secret put tenants/pepsi/db/creds 1",
        "secret get tenants/pepsi/db/creds 1");
    assertThat(query(filter(null, "", "", "tenants/pepsi/db/o")))
        .containsExactly("secret get tenants/pepsi/db/other 1");
    for (String spanningTenants : List.of("tenants/", "tenants/pe")) {
      assertThat(query(filter(null, "", "", spanningTenants))).hasSize(4);
    }
    assertThat(query(filter(pepsi, "", "", ""))).hasSize(5).contains("tenant create pepsi 0");
    assertThat(query(AuditFilter.ALL.withOutcome("denied"))).hasSize(1);
    assertThat(query(AuditFilter.ALL.withOperation("secret").withPolicy("reader"))).hasSize(3);
    assertThat(query(AuditFilter.ALL.withRequest("r6")))
        .containsExactly("secret get tenants/pepsi/db/other 1");
    assertThat(query(AuditFilter.ALL.onNode("nexus-1"))).hasSize(3);
    assertThat(query(AuditFilter.ALL.since(6).until(8))).hasSize(2);
    assertThat(query(AuditFilter.ALL.from(entry).to(entry))).hasSize(2);
  }

  @Test
  @Tag("slow")
  void usageSummaryIsPaged() throws Exception {
    for (int first = 0; first <= IndexReader.MAX_USES; first += 200) {
      recordAccesses(0, IntStream.range(first, first + 200).mapToObj(i -> read(APP, "db" + i, 1, i + 1))
          .toArray(AccessRecord[]::new));
    }
    awaitIndex();

    IndexReader.Uses first = index.newReader().uses(filter(null, APP, "", ""), null, 100_000);
    IndexReader.Uses rest = index.newReader().uses(filter(null, APP, "", ""), first.next(), 100_000);

    assertThat(first.uses()).hasSize(IndexReader.MAX_USES);
    assertThat(rest.uses()).hasSize(200);
    assertThat(rest.next()).isNull();
  }

  @Test
  void usesOfManyPathsEqualThoseOfEach() throws Exception {
    Random random = new Random(1);
    for (int batch = 0; batch < 10; batch++) {
      recordAccesses(0, random.ints(100, 0, 400)
          .mapToObj(path -> read(APP + random.nextInt(5), "db/" + path, 1 + random.nextInt(2), 5))
          .toArray(AccessRecord[]::new));
    }
    awaitIndex();
    IndexReader reader = index.newReader();

    for (int count : List.of(0, 1, 20, 1000)) {
      List<String> paths = random.ints(count, 0, 500).distinct().mapToObj(path -> "db/" + path).toList();
      Map<String, List<SecretUseSummary>> expected = new HashMap<>();
      paths.forEach(path -> expected.put(path, reader.usesOf(path)));
      expected.values().removeIf(uses -> uses.size() > 3);
      assertThat(reader.usesOf(paths, 3)).isEqualTo(expected);
    }
  }

  @Test
  void rebuildDoesNotDoubleCountUsage() throws Exception {
    long written = f.clock;
    f.put(0, "db", "{}");
    recordAccesses(0, read(APP, "db", 1, 5), read(APP, "db", 1, 9), read(OTHER, "db", 1, 7));
    recordAccesses(0, read(APP, "db", 1, 8));
    for (int i = 0; i < 2; i++) {
      awaitIndex();
      assertThat(index.newReader().usesOf("db"))
          .extracting(use -> use.newestRecord().access().actor() + use.count() + " "
              + use.firstTime() + " " + (use.newestRecord().isRead() ? use.newestRecord().position().time() : 0))
          .containsExactlyInAnyOrder(APP + "3 5 9", OTHER + "1 7 7",
              StoreFixture.ALICE.spiffeId() + "1 " + written + " 0");
      assertThat(index.newReader().uses(filter(null, APP, "", ""), null, 100).uses())
          .extracting(SecretUseSummary::count)
          .containsExactly(3L);
      assertThat(index.newReader().newestRecordPerCredential(0, "")).hasSize(3);
      assertThat(index.newReader().lastGrantTime(0, READER)).isEqualTo(9);
      assertThat(index.newReader().lastGrantTime(pepsi, READER)).isZero();
      f.store.projections().rebuild(AuditIndex.NAME);
      f.put(0, "other", "{}");
    }
  }

  @Test
  void tenantQueryIncludesOperatorActionsAndAccessesWhileSealed() throws Exception {
    toLevel3();
    int other = f.createTenant("other");
    seal(1);
    recordAccesses(0, read(APP, "tenants/pepsi/db", 0, f.clock), read(APP, "db", 1, f.clock));
    seal(0);
    assertThat(query(filter(pepsi, "", "", ""))).containsExactlyInAnyOrder("tenant unseal pepsi 0",
        "secret get tenants/pepsi/db 0", "tenant seal pepsi 0", "tenant create pepsi 0");
    assertThat(query(filter(pepsi, APP, "", ""))).containsExactly("secret get tenants/pepsi/db 0");
    assertThat(query(filter(other, "", "", ""))).containsExactly("tenant create other 0");
    assertThat(query(filter(other, "", "pepsi", ""))).isEmpty();
  }

  @Test
  void queryByRequestIdFindsAllUsesAcrossPagesAndTenants() throws Exception {
    List<Long> expected = new ArrayList<>();
    for (int tenant : List.of(0, pepsi)) {
      AccessRecord[] records = new AccessRecord[250];
      for (int i = 0; i < records.length; i++) {
        long time = 10 + 2L * i + tenant;
        records[i] = new AccessRecord(APP, "secret get", "db", READER, "", "reused", time, "");
        expected.add(time);
      }
      recordAccesses(tenant, records);
    }
    awaitIndex();
    expected.sort(Comparator.reverseOrder());
    for (int page : new int[]{7, 1000}) {
      assertThat(times(AuditFilter.ALL.withRequest("reused"), page))
          .isEqualTo(expected);
    }
  }

  @Test
  @Tag("slow")
  void requestsThatShareRowsAreFoundAcrossEntriesAndTimes() throws Exception {
    Random random = new Random(7);
    Map<String, List<Long>> timesByRequest = new HashMap<>();
    for (int entry = 0; entry < 4; entry++) {
      AccessRecord[] records = new AccessRecord[200];
      for (int i = 0; i < records.length; i++) {
        long time = 1 + random.nextLong(Duration.ofSeconds(5).toNanos());
        String request = "r" + random.nextInt(40);
        records[i] = new AccessRecord(APP, "secret get", "db", READER, "", request, time, "");
        timesByRequest.computeIfAbsent(request, _ -> new ArrayList<>()).add(time);
      }
      recordAccesses(entry % 2 == 0 ? pepsi : 0, records);
    }
    awaitIndex();
    long since = Duration.ofMillis(1500).toNanos();
    long until = Duration.ofMillis(3700).toNanos();
    timesByRequest.forEach((request, times) -> {
      times.sort(Comparator.reverseOrder());
      assertThat(times(AuditFilter.ALL.withRequest(request), 3)).isEqualTo(times);
      assertThat(times(AuditFilter.ALL.withRequest(request).since(since).until(until), 100))
          .isEqualTo(times.stream().filter(time -> time >= since && time < until).toList());
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"expired", "erased"})
  @Tag("slow")
  void sharedRequestRowsAreRemovedWithTheirRecords(String how) throws Exception {
    toLevel3();
    long entry = recordAccesses(pepsi, LongStream.rangeClosed(1, 500)
        .mapToObj(time -> read(APP, "tenants/pepsi/db", 1, time)).toArray(AccessRecord[]::new));
    assertThat(storedRows(Set.of(SharedRequestRows.TABLE))).hasSizeBetween(1, 16);

    if (how.equals("erased")) {
      f.accept(f.encrypt(0, Mutation.of("pepsi", new TenantEvent.TenantErased(pepsi))));
    } else {
      expire(entry);
    }
    catchUp();
    assertThat(reopenAndRead(Set.of(SharedRequestRows.TABLE))).isEmpty();
  }

  private void toLevel3() {
    while (f.store.state().requireCluster().featureLevel() < 3) {
      f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    }
  }

  /** Closes the index to flush it, and returns its rows in these tables. */
  private List<IndexDatabase.Row> storedRows(Set<Byte> tables) throws Exception {
    awaitIndex();
    f.store.projections().close();
    return reopenAndRead(tables);
  }

  private List<IndexDatabase.Row> reopenAndRead(Set<Byte> tables) throws IOException {
    index.close();
    List<IndexDatabase.Row> found = new ArrayList<>();
    try (IndexDatabase rows = IndexDatabase.open(directory.resolve("audit"))) {
      rows.scan(new byte[0], new byte[0],
          (key, value) -> !tables.contains(key[0]) || found.add(new IndexDatabase.Row(key, value)));
    }
    index = f.store.auditIndex(directory.resolve("audit"));
    return found;
  }

  private void catchUp() {
    index.apply(f.store.log().readEntries(index.position() + 1, f.store.state().sequence(), Integer.MAX_VALUE));
  }

  private boolean isOnDisk(IndexDatabase.Row row) throws IOException {
    String expected = new String(Objects.requireNonNull(row.value()), StandardCharsets.ISO_8859_1);
    try (Stream<Path> files = Files.list(directory.resolve("audit"))) {
      for (Path file : files.toList()) {
        if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(expected)) {
          return true;
        }
      }
    }
    return false;
  }

  @ParameterizedTest
  @ValueSource(strings = {"expired", "expired, then sealed", "erased"})
  @Tag("slow")
  void removedRecordsAndCountersAreErasedFromDiskAfterRestart(String how) throws Exception {
    toLevel3();
    long old = recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 1, 5));
    List<IndexDatabase.Row> rows = storedRows(Set.of(RecordBlock.TABLE, Totals.USES_TABLE)).stream()
        .filter(row -> row.key()[0] == Totals.USES_TABLE
            || SecondaryIndex.tenant(Objects.requireNonNull(row.value())) == pepsi)
        .toList();
    assertThat(rows).hasSize(2);
    for (IndexDatabase.Row row : rows) {
      assertThat(isOnDisk(row)).isTrue();
    }

    if (how.equals("erased")) {
      f.accept(f.encrypt(0, Mutation.of("pepsi", new TenantEvent.TenantErased(pepsi))));
    } else {
      expire(old);
    }
    if (how.endsWith("sealed")) {
      seal(1);
      catchUp();
      seal(0);
    }
    catchUp();
    index.close();
    index = f.store.auditIndex(directory.resolve("audit"));
    index.purgeRemoved();

    for (IndexDatabase.Row row : rows) {
      assertThat(isOnDisk(row)).isFalse();
    }
  }

  private void expire(long entry) {
    f.accept(f.encrypt(pepsi, Mutation.of("pepsi", new AuditEvent.RetentionChanged(30, 0))));
    f.clock += Duration.ofDays(31).toNanos();
    f.put(0, "other", "{}");
    f.accept(f.store.expiredRecords().buildRemovalProposal(new ExpiredRecords.Category(pepsi, AuditKind.ANSWERS),
        List.of(entry),
        StoreFixture.ALICE));
  }

  @Test
  void expiredReadRecordsNoLongerCountTowardUsage() throws Exception {
    toLevel3();
    long old = recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 1, 5), read(APP, "tenants/pepsi/db", 1, 6));
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 1, 9));
    awaitIndex();
    expire(old);
    awaitIndex();
    assertThat(index.newReader().usesOf("tenants/pepsi/db")).extracting(SecretUseSummary::count).containsExactly(1L);
  }

  @Test
  void missingRecordNumbersAreIndexedAsGap() throws Exception {
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 1, 5));
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db", 1, 6));
    numbers.merge(pepsi, 3L, Long::sum);
    // The entry holds three records, of which only two are readable. The last one must keep its own position.
    f.accept(f.store.accessRecords().buildProposal(pepsi, StoreFixture.ALICE, "nexus-1", 1, 6,
        List.of(read(APP, "tenants/pepsi/db", 1, 7).encode(), new byte[0],
            read(OTHER, "tenants/pepsi/db", 1, 7).encode())));
    awaitIndex();
    assertThat(query(filter(pepsi, OTHER, "", ""))).hasSize(1);
    List<String> missing = new ArrayList<>();
    index.newReader().scan(AuditFilter.ALL.inTenant(pepsi).withOutcome("missing"), null, 100,
        record -> missing.add(record.access().count() + " " + record.access().path()));
    assertThat(missing).containsExactly("3 answers 3 to 5 of nexus-1");
    List<IndexedRecord> gaps = new ArrayList<>();
    index.newReader().forEachGap(f.clock + 1, gaps::add);
    assertThat(gaps).isEmpty();
    index.newReader().forEachGap(0, gaps::add);
    assertThat(gaps).extracting(IndexedRecord::tenant).containsExactly(pepsi);
  }

  @Test
  @Tag("slow")
  void recordsAreTimeOrderedAtAnyPageSize() throws Exception {
    Random random = new Random(7);
    List<AccessRecord> all = new ArrayList<>();
    for (int entry = 0; entry < 12; entry++) {
      AccessRecord[] records = new AccessRecord[1 + random.nextInt(60)];
      for (int i = 0; i < records.length; i++) {
        // The entries overlap: each covers the same three seconds.
        records[i] = read(random.nextBoolean() ? APP : OTHER, "tenants/pepsi/db/" + random.nextInt(3), 1,
            random.nextLong(3_000_000_000L));
        all.add(records[i]);
      }
      recordAccesses(pepsi, records);
    }
    awaitIndex();
    all.sort(Comparator.comparingLong(AccessRecord::time).reversed());
    for (int page : new int[]{1, 7, 1000}) {
      assertThat(times(filter(null, "", "", ""), page)).isEqualTo(times(all, _ -> true));
      assertThat(times(filter(pepsi, APP, "", ""), page)).isEqualTo(times(all, each -> each.actor().equals(APP)));
      assertThat(times(filter(null, "", "tenants/pepsi/db/2", ""), page))
          .isEqualTo(times(all, each -> each.path().endsWith("2")));
      assertThat(times(AuditFilter.ALL.since(1_000_000_000).until(2_000_000_000), page))
          .isEqualTo(times(all, each -> each.time() >= 1_000_000_000 && each.time() < 2_000_000_000));
      assertThat(times(AuditFilter.ALL.from(1).to(Long.MAX_VALUE), page))
          .containsExactlyInAnyOrderElementsOf(times(all, _ -> true));
    }
  }

  private static List<Long> times(List<AccessRecord> records, Predicate<AccessRecord> expected) {
    return records.stream().filter(expected).map(AccessRecord::time).toList();
  }

  /** The timestamps of the matching reads at this page size, excluding the fixture's own entries. */
  private List<Long> times(AuditFilter filter, int page) {
    List<Long> times = new ArrayList<>();
    IndexedRecord.@Nullable Position after = null;
    do {
      after = index.newReader().scan(filter, after, page,
          record -> !record.isRead() || times.add(record.access().time()));
    } while (after != null);
    return times;
  }

  @Test
  void retentionRemovesAuditRecordsButKeepsTheirLogEntries() throws Exception {
    f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    f.accept(f.store.controlProposals().raiseFeatureLevel(StoreFixture.ALICE));
    long old = recordAccesses(pepsi, read(APP, "tenants/pepsi/db/a", 1, 5), read(OTHER, "tenants/pepsi/db/b", 1, 6));
    f.accept(
        f.encrypt(pepsi, new DenialMutation("db/a", "secret put", new AuditEvent.AccessDenied("nexus-2", 1, 7, 8))));
    f.accept(f.encrypt(pepsi, Mutation.of("pepsi", new AuditEvent.RetentionChanged(30, 0))));
    f.clock += Duration.ofDays(29).toNanos();
    long kept = recordAccesses(pepsi, read(APP, "tenants/pepsi/db/a", 1, 9));
    f.clock += Duration.ofDays(1).toNanos();
    f.put(0, "other", "{}");
    assertThat(query(filter(pepsi, "", "", "tenants/pepsi/db/"))).hasSize(4);

    ExpiredRecords expired = f.store.expiredRecords();
    long end = expired.newestExpiredSequence(f.store.state(), 30);
    assertThat(end).isLessThan(kept);
    var due = expired.find(expired.retentionDays(), 30, 0, end);
    assertThat(due).isEqualTo(Map.of(new ExpiredRecords.Category(pepsi, AuditKind.ANSWERS), List.of(old)));
    f.accept(expired.buildRemovalProposal(due.keySet().iterator().next(), List.of(old), StoreFixture.ALICE));

    assertThat(query(filter(pepsi, "", "", "tenants/pepsi/db/"))).containsExactlyInAnyOrder(
        "secret put tenants/pepsi/db/a 0",
        "secret get tenants/pepsi/db/a 1");
    assertThat(query(filter(null, OTHER, "", ""))).isEmpty();
    assertThat(f.store.log().hasPayload(old, PayloadType.VALUE)).isFalse();
    assertThat(f.store.log().requireEntry(old).event()).isInstanceOf(AuditEvent.AccessRecorded.class);
    assertThat(expired.find(expired.retentionDays(), 30, 0, end)).isEmpty();
  }

  @Test
  void indexHasNoPlaintextAndResumesAfterReopen() throws Exception {
    f.put(pepsi, "db/creds", "{}");
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db/creds", 1, 5));
    awaitIndex();
    f.store.projections().close();
    long position = index.position();
    index.close();
    try (Stream<Path> files = Files.walk(directory.resolve("audit"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)).as(file.toString())
            .doesNotContain("creds", "workload", "reader", "secret get");
      }
    }
    index = f.store.auditIndex(directory.resolve("audit"));
    assertThat(index.position()).isEqualTo(position);
    assertThat(index.newReader().usesOf("tenants/pepsi/db/creds")).hasSize(2);
  }

  @Test
  void damagedIndexIsRebuilt() throws Exception {
    f.put(pepsi, "db/creds", "{}");
    recordAccesses(pepsi, read(APP, "tenants/pepsi/db/creds", 1, 5));
    awaitIndex();
    f.store.projections().close();
    index.close();
    try (Stream<Path> files = Files.list(directory.resolve("audit"))) {
      for (Path table : files.filter(file -> file.toString().endsWith(".sst")).toList()) {
        byte[] bytes = Files.readAllBytes(table);
        Arrays.fill(bytes, 0, 100, (byte) 0);
        Files.write(table, bytes);
      }
    }
    index = f.store.auditIndex(directory.resolve("audit"));
    while (index.position() < f.store.state().sequence()) {
      try {
        index.apply(f.store.log().readEntries(index.position() + 1, f.store.state().sequence(), Integer.MAX_VALUE));
      } catch (UncheckedIOException e) {
        assertThat(index.isDamaged()).isTrue();
      }
    }
    assertThat(index.newReader().usesOf("tenants/pepsi/db/creds")).hasSize(2);
  }
}
