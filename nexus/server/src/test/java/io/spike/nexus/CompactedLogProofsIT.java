package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.AuditQuery;
import io.spike.api.AuditSpan;
import io.spike.api.AuditSpan.BatchSection;
import io.spike.api.ConsistencyProof;
import io.spike.api.ErrorCode;
import io.spike.api.LogEntry;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.TenantImportAnswer;
import io.spike.api.audit.AuditFindings;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.Codecs;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.client.audit.TreeHead;
import io.spike.client.audit.VerifierKey;
import io.spike.identity.Roles;
import io.spike.nexus.log.LogWriter;
import io.spike.store.history.AuditLogReader;
import io.spike.store.history.SegmentArchive;
import io.spike.store.log.LogStore;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.segment.StorageConfigured;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proofs, listings and tenant exports through a follower, while entries are shared, packed, removed and archived. */
@Tag("faults")
@SuppressWarnings("NullAway.Init") // each test calls start
class CompactedLogProofsIT {

  private static final List<String> TENANTS = List.of("coca", "pepsi");
  private static final String AUDITOR = AuditCaller.SCOPED + "pepsi/role/auditor";
  private static final Caller CALLER = new Caller(TestCluster.SUPERUSER, "superuser", "");

  private TestCluster cluster;
  private SpikeClient admin;
  private SpikeClient auditor;
  private BothVerifiers verifiers;
  private long write;
  private final ScheduledExecutorService signer = Executors.newSingleThreadScheduledExecutor();
  private int follower;

  @TempDir
  private Path directory;

  private void start(int nodes) throws Exception {
    cluster = TestCluster.ready(directory, nodes);
    follower = nodes == 1 ? 0 : cluster.follower();
    admin = connect(TestCluster.SUPERUSER);
    auditor = connect(AUDITOR);
    verifiers = new BothVerifiers(admin.logKey(), directory);
    for (String tenant : TENANTS) {
      write = Position.parse(caller().put("tenants/" + tenant + "/db", "{'a':'1'}")).sequence();
      admin.audit().recording(tenant, "full");
    }
  }

  @AfterEach
  void stop() {
    signer.close();
    admin.close();
    auditor.close();
    cluster.close();
  }

  @Test
  void proofsAndListingsFollowEntriesThroughCompaction() throws Exception {
    start(3);
    assertThat(admin.reports().span(write, write).format()).isEqualTo(AuditSpan.FORMAT_WITH_SUPPORT);
    configure(0, false);
    long batch = recordSharedBatch();
    assertProvable(batch);
    assertTamperingIsRejected(batch);
    String checkpoint = admin.prove(batch).checkpoint();

    compactUntil(() -> followerLog().storage().packedUpTo() >= batch);
    assertProvable(batch);
    verifiers.accept(admin.reports().span(1, batch));
    verifiers.accept(exportHistory(false));

    configure(1, false);
    long oldSize = head(checkpoint).size();
    compactUntil(() -> followerLog().storage().trimmedUpTo() > oldSize);
    assertRemovalIsReported(batch);
    assertPermanentProofs(checkpoint);

    Map<String, byte[]> objects = new ConcurrentHashMap<>();
    useArchive(objects);
    configure(1, true);
    long archived = recordSharedBatch();
    compactUntil(() -> followerLog().storage().packedUpTo() >= archived && !followerLog().storage().isOverLimit());
    assertProvable(archived);
    assertSealedAndErasedTenant(archived);

    useArchive(new ConcurrentHashMap<>());
    assertThat(caller().post(Routes.AUDIT_PROVE, "{'sequence':" + archived + "}").status()).isEqualTo(503);
    assertThat(caller().post(Routes.AUDIT_LOG, "{}").status()).isEqualTo(503);
    assertPermanentProofs(checkpoint);
    assertExportWorksWithoutHistory();
  }

  private void assertExportWorksWithoutHistory() throws Exception {
    assertThatThrownBy(() -> exportHistory(true)).hasMessageContaining("audit archive");
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    assertThat(admin.tenants().exportWithoutHistory("pepsi", admin.tenants().importKey(), file).notCarried())
        .anyMatch(loss -> loss.what().equals("audit history"));
    List<TenantImportAnswer> chunks = new ArrayList<>();
    admin.tenants().take(new ByteArrayInputStream(file.toByteArray()), "", true, chunks::add);
    assertThat(chunks.getFirst().versionsThere()).isPositive();
    assertThat(chunks.getLast().warnings()).anyMatch(warning -> warning.contains("no audit history"));
  }

  @Test
  @Tag("nightly")
  void expiredSectionIsProvenRemoved() throws Exception {
    start(1);
    configure(0, false);
    long batch = recordSharedBatch();
    admin.audit().retention("pepsi", 1L, 1L);

    cluster.advanceClock(Duration.ofDays(3));
    // The node's own checkpoint task does not see the advanced clock.
    var _ = signer.scheduleWithFixedDelay(() -> cluster.node(0).raft()
        .submit(cluster.leaderStore().controlProposals().checkpoint(CALLER), Instant.now().plus(TestCluster.TIMEOUT))
        .join(), 0, 500, TimeUnit.MILLISECONDS);
    caller().put("later", "{'a':'1'}");
    compactUntil(() -> followerLog().retention(2).accessRemovedUpTo() >= batch);

    assertThat(withheld(batch)).containsEntry(1L, "").containsEntry(2L, LogEntry.REMOVED);
    assertThat(verifiers.runPython(admin.reports().span(batch, batch))).startsWith("not proven ");
    verifiers.accept(admin.reports().span(batch, batch), "--removed");
    verifiers.accept(auditor.reports().span(batch, batch), "--removed");
    verifiers.accept(exportHistory(false), "--removed");
  }

  private void assertProvable(long batch) throws Exception {
    verifiers.accept(auditor.prove(batch));
    verifiers.accept(findings(admin, "", batch));
    AuditFindings own = findings(auditor, "--tenant 'pepsi' ", batch);
    assertThat(verifiers.accept(own)).contains("covers only the records of tenant 2");
    assertThat(batchOf(own.span()).sections()).hasSize(1);
    assertThat(own.span().support()).hasSize(1);

    assertThat(auditor.log(batch, batch, "").entries()).extracting(LogEntry::tenantName).containsExactly("pepsi");
    List<LogEntry> items = admin.log(batch, batch, "AccessRecorded").entries();
    assertThat(items).allMatch(item -> item.kind().equals("AccessRecorded") && item.withheld().isEmpty())
        .flatExtracting(LogEntry::accesses).extracting(LogEntry.Access::number).hasSizeGreaterThan(1)
        .doesNotHaveDuplicates();
  }

  private void assertTamperingIsRejected(long batch) throws Exception {
    AuditSpan full = admin.reports().span(batch, batch);
    AuditSpan own = auditor.reports().span(batch, batch);
    BatchSection section = batchOf(own).sections().getFirst();

    verifiers.reject(edit(full, 0, null), "the span does not belong");
    verifiers.reject(edit(full, 0, batchOf(own)), "every section");
    verifiers.reject(edit(own, 1, batchOf(own)), "its tenant's section");
    verifiers.reject(edit(full, 0, new AuditSpan.Batch(1, List.of(), batchOf(full).sections().subList(0, 1))),
        "sections do not match");
    verifiers.reject(edit(own, new byte[section.section().length], section.records()), "sections do not match");
    verifiers.reject(edit(own, section.section(), List.of(new byte[0])), "access records do not match");
    verifiers.reject(edit(own, section.section(), List.of()), "no evidence");
    verifiers.reject(findings(auditor, "", batch), "not limited to it");
    AuditFindings all = findings(admin, "", batch);
    verifiers.reject(new AuditFindings(all.format(), all.query(), all.found().subList(0, 1), full),
        "missing from the results");
  }

  private void assertRemovalIsReported(long batch) throws Exception {
    assertThatThrownBy(() -> admin.reports().span(write, batch)).hasMessageContaining("spike audit query --entries")
        .isInstanceOfSatisfying(SpikeException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.ENTRY_REMOVED));
    assertThat(admin.log(1, batch, "").entries().stream().mapToLong(item -> Math.max(1, item.removedEntries())).sum())
        .isEqualTo(batch);
    assertThat(auditor.log(batch, batch, "").entries()).extracting(LogEntry::kind)
        .containsExactly(LogEntry.ENTRIES_REMOVED);

    AuditHistory page = exportHistory(true);
    verifiers.accept(page, "--removed");
    assertThat(verifiers.runPython(page)).startsWith("not proven ");
    verifiers.reject(new AuditHistory(AuditHistory.formatFor(page.entries(), 0), page.logKey(), page.checkpoint(),
        page.tenant(), page.first(), page.last(), page.beside(), page.entries(), page.signature(), 0),
        "signed history");
  }

  private void assertPermanentProofs(String checkpoint) throws Exception {
    ConsistencyProof proof = admin.consistency(head(checkpoint).size());
    head(proof.checkpoint()).checkExtends(head(checkpoint), proof.consistency());
    verifiers.accept(admin.prove(write));
    assertThat(admin.log(1, 0, "SecretWritten").entries()).hasSameSizeAs(TENANTS);
  }

  private void assertSealedAndErasedTenant(long batch) throws Exception {
    admin.tenants().seal("coca");
    assertThat(withheld(batch)).containsEntry(1L, LogEntry.SEALED).containsEntry(2L, "");
    assertThatThrownBy(() -> admin.reports().span(batch, batch)).hasMessageContaining("coca, which is sealed");
    verifiers.accept(auditor.reports().span(batch, batch));

    admin.tenants().erase("coca");
    assertThat(withheld(batch)).containsEntry(1L, LogEntry.ERASED);
    verifiers.accept(admin.reports().span(batch, batch), "--removed");
  }

  private Map<Long, String> withheld(long batch) {
    return admin.log(batch, batch, "").entries().stream()
        .collect(Collectors.toMap(LogEntry::tenant, LogEntry::withheld));
  }

  private AuditHistory exportHistory(boolean lacksEntries) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    assertThat(admin.tenants().export("pepsi", admin.tenants().importKey(), file).notCarried().stream()
        .anyMatch(loss -> loss.what().equals("older reads and denials"))).isEqualTo(lacksEntries);
    List<TenantImportAnswer> chunks = new ArrayList<>();
    admin.tenants().take(new ByteArrayInputStream(file.toByteArray()), "", true, chunks::add);
    return Codecs.of(AuditHistory.class).decode(Objects.requireNonNull(chunks.getLast().history()));
  }

  private static AuditFindings findings(SpikeClient client, String flags, long batch) {
    List<AuditFindings.Found> found = new ArrayList<>();
    client.audit().query(new AuditQuery(null, "", "", "", "", "", "", "", "", null, null, batch, batch, "", 0, ""),
        record -> found.add(new AuditFindings.Found(batch, record.ordinal())));
    return new AuditFindings(AuditFindings.FORMAT_2, flags + "--from " + batch + " --to " + batch, found,
        client.reports().span(batch, batch));
  }

  private static AuditSpan.Batch batchOf(AuditSpan span) {
    return Objects.requireNonNull(span.entries().getFirst().batch());
  }

  private static AuditSpan edit(AuditSpan span, byte[] section, List<byte[]> records) {
    AuditSpan.Batch batch = batchOf(span);
    BatchSection old = batch.sections().getFirst();
    return edit(span, span.tenant(), new AuditSpan.Batch(batch.size(), batch.beside(),
        List.of(new BatchSection(old.index(), section, old.seed(), records))));
  }

  private static AuditSpan edit(AuditSpan span, long tenant, AuditSpan.@Nullable Batch batch) {
    return new AuditSpan(span.format(), span.logKey(), span.checkpoint(), span.first(), span.beside(),
        List.of(new AuditSpan.Entry(span.entries().getFirst().entry(), List.of(), new byte[0], List.of(), batch)),
        span.support(), tenant);
  }

  /** Reads until both tenants' records are in one entry, and returns its sequence. */
  private long recordSharedBatch() {
    long from = followerLog().state().sequence() + 1;
    return Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> {
      for (String tenant : TENANTS) {
        caller().ok(Routes.SECRETS + "?action=get", "{'path':'tenants/" + tenant + "/db'}");
      }
      AuditLogReader log = cluster.leaderStore().auditLog().newReader();
      return LongStream.rangeClosed(from, followerLog().state().sequence())
          .filter(at -> log.entry(at).filter(entry -> entry.tenants().containsAll(List.of(1, 2))).isPresent())
          .findFirst();
    }, OptionalLong::isPresent).orElseThrow();
  }

  private void configure(long limit, boolean archives) throws Exception {
    // The API has a minimum limit, which would take far more records to exceed.
    writer().write(UUID.randomUUID().toString(), List.of(Mutation.of("", new StorageConfigured(limit, archives))),
        Instant.now().plus(TestCluster.TIMEOUT), _ -> new LogWriter.Authorized(0, CALLER));
  }

  private void compactUntil(BooleanSupplier isDone) {
    Awaitility.await().atMost(TestCluster.TIMEOUT).until(() -> {
      cluster.leaderStore().newCompactor(CALLER, proposal -> writer().submitControlEntry(() -> proposal,
          Instant.now().plus(TestCluster.TIMEOUT))).packAll();
      return isDone.getAsBoolean();
    });
  }

  private LogWriter writer() {
    return new LogWriter(cluster.leaderStore(), cluster.node(cluster.leader()).raft()::submit, InstantSource.system());
  }

  private void useArchive(Map<String, byte[]> objects) {
    for (int node = 0; node < 3; node++) {
      cluster.node(node).store().auditLog().useArchive(new MemoryArchive(objects));
    }
  }

  record MemoryArchive(Map<String, byte[]> objects) implements SegmentArchive {

    @Override
    public void put(String name, byte[] content) {
      objects.put(name, content);
    }

    @Override
    public byte[] get(String name) throws IOException {
      return Optional.ofNullable(objects.get(name)).orElseThrow(() -> new NoSuchFileException(name));
    }

    @Override
    public void delete(String name) {
      objects.remove(name);
    }
  }

  private TreeHead head(String checkpoint) throws Exception {
    return TreeHead.of(checkpoint, VerifierKey.parse(verifiers.logKey()));
  }

  private LogStore followerLog() {
    return cluster.node(follower).store().log();
  }

  private AuditCaller caller() {
    return new AuditCaller(cluster, cluster.client(follower, TestCluster.SUPERUSER));
  }

  private SpikeClient connect(String id) {
    String address = "https://127.0.0.1:" + cluster.port(follower);
    return SpikeClient.open(ClientSettings.of(List.of(address), cluster.identity(id), Roles.from(Map.of())::isNexus)
        .withOnly(List.of(URI.create(address))));
  }
}
