package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.spike.api.AuditGap;
import io.spike.api.AuditRecord;
import io.spike.api.AuditSpan;
import io.spike.api.Difference;
import io.spike.api.Routes;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportRequest;
import io.spike.api.audit.AuditFindings;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.nexus.LifecycleCases.Case;
import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.backup.BackupFile;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogCopy;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.RecordKind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/** Takes one tenant with every kind of stored thing through every lifecycle operation, in order. */
@Tag("slow")
class RecordLifecycleIT {

  private static final List<Case> CASES = LifecycleCases.all();

  /** What the creation of one kind did. */
  private record Creation(long before, long after, Map<String, Long> usageBefore, Map<String, Long> usageAfter) {

    boolean raised(String quota) {
      return usageAfter.getOrDefault(quota, 0L) > usageBefore.getOrDefault(quota, 0L);
    }
  }

  @TempDir
  private Path data = Path.of("");
  private final Map<Case, Creation> creations = new HashMap<>();
  private final Deque<TestCluster> clusters = new ArrayDeque<>();
  private LifecycleTenant tenant;
  private String moveReport = "";

  @BeforeEach
  void start() throws Exception {
    clusters.push(TestCluster.ready(data.resolve("source"), 1, Map.of("SPIKE_NEXUS_PRUNING_DELAY", "1s")));
    tenant = new LifecycleTenant(clusters.element(), new TestIssuer(), Instant.now().minusSeconds(10), new HashMap<>());
  }

  @AfterEach
  void stop() throws Exception {
    for (TestCluster cluster : clusters) {
      cluster.close();
    }
  }

  @TestFactory
  Stream<DynamicContainer> everyKindFollowsItsDeclaration() {
    ThrowingConsumer<Case> inEffect = each -> assertInEffect(tenant, each, true);
    ThrowingConsumer<Case> unusable = each -> assertInEffect(tenant, each, false);
    return Stream.of(
        after("creation", this::createAll, inEffect),
        forEachKind("quotas", this::assertCounted),
        forEachKind("tenant-filtered queries", this::assertAudited),
        forEachKind("independent verifiers", this::assertProvable),
        forEachKind("audit diff", this::assertInDiff),
        after("suspension", () -> change("suspend"),
            each -> assertInEffect(tenant, each, each.expected().suspended() == LifecycleCases.Suspended.IN_EFFECT)),
        after("resumption", () -> change("resume"), inEffect),
        after("sealing", () -> change("seal"), unusable),
        after("unsealing", () -> change("unseal"), inEffect),
        after("compaction", this::compact, each -> {
          inEffect.accept(each);
          assertAudited(each);
          assertInDiff(each);
        }),
        after("key rotation", this::rotateKey, inEffect),
        after("export and import", this::move, this::assertMovedOrNamed),
        after("backup and restore", () -> restore("restored", backUp()), each -> assertInEffect(copy(), each, true)),
        after("restore to before the creator's block", this::blockCreatorAndRestore,
            each -> assertInEffect(copy(), each, true)),
        forEachKind("the creator's block",
            each -> assertInEffect(tenant, each, each.creatorLeaves() != RecordKind.CreatorLeaves.ENDS_WITH_BLOCK)),
        after("the history period", this::passHistoryPeriod, this::assertRetained),
        after("erasure", this::erase, unusable));
  }

  private static DynamicContainer forEachKind(String name, ThrowingConsumer<Case> check) {
    return dynamicContainer(name,
        CASES.stream().map(each -> dynamicTest(name + ": " + each.name(), () -> check.accept(each))));
  }

  private static DynamicContainer after(String name, Executable operation, ThrowingConsumer<Case> check) {
    return dynamicContainer(name, List.of(dynamicTest(name, operation), forEachKind("after " + name, check)));
  }

  private static void assertInEffect(LifecycleTenant where, Case each, boolean expected) throws Exception {
    assertThat(each.expected().probe().isInEffect(where)).as("%s is in effect", each.name()).isEqualTo(expected);
  }

  private EventStore store() {
    return tenant.cluster().leaderStore();
  }

  private LifecycleTenant copy() {
    return tenant.at(clusters.element());
  }

  private Creation creation(Case each) {
    return Objects.requireNonNull(creations.get(each));
  }

  private void change(String action) throws Exception {
    tenant.superuser().tenant(action, LifecycleTenant.NAME);
    if (action.equals("unseal")) {
      awaitIndex(tenant);
    }
  }

  private static void awaitIndex(LifecycleTenant where) {
    Awaitility.await().atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(where.superuser().query("{'tenant':'life'}").gaps())
            .noneMatch(gap -> gap.reason().equals(AuditGap.TENANT_UNAVAILABLE)));
  }

  private void createAll() throws Exception {
    tenant.superuser().ok(Routes.TENANTS, "{'name':'life'}");
    tenant.superuser().ok(Routes.TENANTS, "{'name':'other'}");
    for (Case each : CASES) {
      Map<String, Long> usage = tenant.usage();
      long before = store().state().sequence();
      each.expected().create().run(tenant);
      creations.put(each, new Creation(before, store().state().sequence(), usage, tenant.usage()));
    }
  }

  private void assertCounted(Case each) {
    assertThat(creation(each).raised("bytes")).isEqualTo(each.quota() == RecordKind.Quota.SECRETS_AND_BYTES);
    assertThat(creation(each).raised("stored-bytes")).isEqualTo(each.quota() != RecordKind.Quota.SYSTEM_TENANT);
  }

  private void assertAudited(Case each) throws Exception {
    String query = "{'operation':'%s','from':%d,'to':%d".formatted(each.auditName(), creation(each).before + 1,
        creation(each).after);
    List<AuditRecord> all = tenant.superuser().query(query + "}").records();
    assertThat(all).extracting(AuditRecord::recordKind).contains(each.recordKind());
    assertThat(tenant.superuser().query(query + ",'tenant':'life'}").records()).isEqualTo(all);
    assertThat(tenant.pilot().query(query + "}").records()).isEqualTo(all);
    assertThat(new AuditCaller(tenant.cluster(), AuditCaller.SCOPED + "other").query(query + "}").records()).isEmpty();
  }

  /** The verifiers derive a record's operation and tenant without {@link RecordKind}. */
  private void assertProvable(Case each) throws Exception {
    long first = creation(each).before + 1;
    long last = creation(each).after;
    AuditCaller auditor = tenant.superuser();
    List<AuditFindings.Found> found = auditor
        .query("{'tenant':'life','operation':'%s','from':%d,'to':%d}".formatted(each.auditName(), first, last))
        .records().stream()
        .map(record -> new AuditFindings.Found(record.position().sequence(), record.ordinal()))
        .sorted(Comparator.comparingLong(AuditFindings.Found::sequence)).toList();
    new BothVerifiers(auditor.client().get(Routes.AUDIT_KEY).body(), data)
        .accept(new AuditFindings(AuditFindings.FORMAT_3,
            "--tenant 'life' --operation '%s' --from %d --to %d".formatted(each.auditName(), first, last), found,
            auditor.call(Routes.AUDIT_SPAN, "{'first':%d,'last':%d,'support':true}".formatted(first, last),
                Codecs.of(AuditSpan.class))));
  }

  private void assertInDiff(Case each) throws Exception {
    List<String> subjects = PeopleFixture
        .call(tenant.pilot(), AuditEndpoints.AUDIT_DIFF,
            "{'from':'1.%d','to':'1.%d'}".formatted(creation(each).before, creation(each).after))
        .differences().stream().map(Difference::subject).toList();
    assertThat(subjects.isEmpty() ? List.of("") : subjects).contains(each.expected().diffSubject());
  }

  private void compact() throws Exception {
    long end = store().state().sequence();
    tenant.superuser().ok(AuditEndpoints.SET_AUDIT_STORAGE.target(), "{'sizeLimit':524288}");
    Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(10)).until(() -> {
      tenant.superuser().put("tenants/other/filler", "{}");
      return store().log().storage().packedUpTo() >= end;
    });
  }

  private void rotateKey() throws Exception {
    tenant.superuser().ok("/v1/operator/rotate", "{'key':'tenant','tenant':'life'}");
    TestCluster.await("the old key is retired",
        () -> entries().anyMatch(header -> header.kind() == EntryKind.TENANT_KEY_RETIRED));
  }

  private Stream<Header> entries() {
    EventStore store = store();
    return store.log().readEntries(1, store.state().sequence(), Integer.MAX_VALUE).stream().map(StoredEntry::header);
  }

  private void move() throws Exception {
    clusters.push(TestCluster.ready(data.resolve("destination"), 1));
    AuditCaller importer = copy().superuser();
    String recipient = importer.client().get("/v1/tenants/import-key").body().strip();
    String next = "";
    do {
      TenantExportAnswer chunk = tenant.superuser().call("/v1/tenants/export",
          new String(
              Codecs.of(TenantExportRequest.class)
                  .encode(new TenantExportRequest(LifecycleTenant.NAME, recipient, next, false)),
              UTF_8),
          Codecs.of(TenantExportAnswer.class));
      importer.ok("/v1/tenants/import", new String(Codecs.of(TenantImportRequest.class)
          .encode(new TenantImportRequest(Objects.requireNonNull(chunk.part()), "", false, List.of(), false)), UTF_8));
      moveReport += chunk.notCarried();
      next = chunk.next();
    } while (!next.isEmpty());
  }

  private void assertMovedOrNamed(Case each) throws Exception {
    assertInEffect(copy(), each, each.export() == RecordKind.Export.INCLUDED);
    assertThat(each.expected().omission().isEmpty()).isEqualTo(each.export() != RecordKind.Export.OMITTED);
    assertThat(moveReport).contains(each.expected().omission());
  }

  private byte[] backUp() throws Exception {
    return tenant.superuser().client().octets(Routes.BACKUP_SAVE, new byte[0]).bytes();
  }

  private void blockCreatorAndRestore() throws Exception {
    long position = store().state().sequence();
    assertThat(tenant.block("ann@x").status()).isEqualTo(200);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (EventStore full = EventStore.open(data.resolve("full"))) {
      Backups.restore(full.replica(), new ByteArrayInputStream(backUp()));
      try (LogCopy past = LogCopy.asOf(full.log(), position, data.resolve("scratch"))) {
        BackupFile.write(past, Optional.empty(), file);
      }
    }
    restore("past", file.toByteArray());
  }

  private void restore(String directory, byte[] backup) throws Exception {
    List<byte[]> chunks = new ArrayList<>();
    BackupFile.read(new ByteArrayInputStream(backup), (_, chunk) -> chunks.add(chunk));
    clusters.push(TestCluster.uninitialized(data.resolve(directory), 1));
    BackupIT.restore(copy().cluster(), Routes.BACKUP_RESTORE, chunks, BackupIT.shards(tenant.cluster()));
    awaitIndex(copy());
  }

  private void passHistoryPeriod() throws Exception {
    long end = store().state().sequence();
    tenant.cluster().advanceClock(Duration.ofDays(31));
    tenant.superuser().put("tenants/other/filler", "{}");
    TestCluster.await("the log is pruned", () -> store().metadata().read(0, RecordKind.PRUNING, "").value()
        .filter(progress -> progress.scannedUpTo() >= end).isPresent());
  }

  private void assertRetained(Case each) throws Exception {
    assertInEffect(tenant, each, each.creatorLeaves() != RecordKind.CreatorLeaves.ENDS_WITH_BLOCK);
    EventStore store = store();
    entries().filter(header -> header.kind() == EntryKind.NOTE_WRITTEN)
        .forEach(header -> store.history().descriptor(header.sequence())
            .flatMap(descriptor -> RecordKind.of(descriptor.path()))
            .filter(kind -> kind.label().equals(each.recordKind())).ifPresent(kind -> {
              if (kind.retention() == RecordKind.Retention.TEMPORARY) {
                assertThat(header.isTemporary()).isTrue();
              } else if (header.previousSequence() != 0) {
                assertThat(store.log().hasPayload(header.previousSequence(), PayloadType.VALUE))
                    .isEqualTo(kind.retention() == RecordKind.Retention.PERMANENT);
              }
            }));
  }

  private void erase() throws Exception {
    int number = store().tenants().number(LifecycleTenant.NAME).orElseThrow();
    tenant.superuser().ok(Routes.TENANTS + "?action=erase", "{'name':'life','confirm':'life'}");
    EventStore store = store();
    TestCluster.await("no content is left", () -> entries().filter(header -> header.tenant() == number)
        .noneMatch(header -> store.log().hasPayload(header.sequence(), PayloadType.VALUE)
            || store.log().hasPayload(header.sequence(), PayloadType.DESCRIPTOR)));
  }
}
