package io.spike.store.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.AccessRecordCrypto;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.DenialMutation;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.history.SegmentArchive;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.TokenExpiry;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.testing.StoreFixture;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A store at the newest feature level with two tenants, its audit index, a compactor and an archive in memory. */
final class CompactedStore implements AutoCloseable, SegmentArchive {

  static final Caller NODE = new Caller("spiffe://spike.ist/spike/nexus", "test", "");
  static final String CREDS = "tenants/acme/db/creds";

  final StoreFixture fixture;
  final EventStore store;
  final AuditIndex index;
  final Compactor compactor;
  final int acme;
  final int globex;
  final Map<String, byte[]> objects = new HashMap<>();
  final List<Checkpoint> checkpoints = new ArrayList<>();
  final Map<Integer, Long> recordNumbers = new HashMap<>();
  boolean archiveIsDown;
  private int requests;

  CompactedStore(Path directory) throws IOException {
    this(directory, FeatureLevel.NEWEST);
  }

  CompactedStore(Path directory, int featureLevel) throws IOException {
    fixture = StoreFixture.initialized(directory.resolve("store"));
    store = fixture.store;
    while (store.state().requireCluster().featureLevel() < featureLevel) {
      fixture.accept(store.controlProposals().raiseFeatureLevel(NODE));
    }
    acme = fixture.createTenant("acme");
    globex = fixture.createTenant("globex");
    index = store.auditIndex(directory.resolve("index"));
    compactor = store.newCompactor(NODE, proposal -> fixture.apply(proposal).getFirst());
    store.auditLog().useArchive(this);
  }

  long write(int tenant, String path, Command command) {
    return fixture.accept(fixture.encrypt(tenant, Mutation.of(path, command))).sequence();
  }

  void configure(long sizeLimit, boolean archives) {
    write(0, "", new StorageConfigured(sizeLimit, archives));
  }

  void setSealed(boolean sealed) {
    write(0, "acme", new TenantEvent.TenantChanged(acme, TenantSettings.of(TenantSetting.SEALED, sealed ? 1 : 0)));
  }

  /** One read of {@code db/creds} in a tenant, this long before its flush. */
  AccessRecordCrypto.TenantRecords readIn(int tenant, String actor, long delayNanos) {
    return new AccessRecordCrypto.TenantRecords(tenant, 1, recordNumbers.merge(tenant, 1L, Long::sum),
        List.of(
            new AccessRecord(actor, "secret get", "tenants/" + store.tenants().name(tenant).orElseThrow() + "/db/creds",
                "policy readers version 1", "10.0.0.1", "read-" + ++requests, fixture.clock - delayNanos, "", 1, 1,
                fixture.clock - delayNanos).encode()));
  }

  /** Records a read in each tenant, and returns the last entry. */
  long read(String actor) {
    return flush(readIn(acme, actor, 0), readIn(globex, actor, 0));
  }

  long flush(AccessRecordCrypto.TenantRecords... records) {
    if (store.log().storage().enabled()) {
      return fixture.accept(store.accessRecords().buildBatchProposal("nexus-1", List.of(records))).sequence();
    }
    Stream.of(records).forEach(each -> fixture.accept(
        store.accessRecords().buildProposal(each.tenant(), NODE, "nexus-1", 1, each.firstNumber(), each.records())));
    return store.state().sequence();
  }

  byte[] denial(int tenant) {
    return fixture.encrypt(tenant, new DenialMutation("db/creds", "secret get", "denied-" + ++requests,
        new AuditEvent.AccessDenied("nexus-1", 1, fixture.clock, fixture.clock)));
  }

  long writeMetadata(String name) {
    return fixture.accept(fixture.encrypt(0, Mutation.of(name,
        new MetadataCommand.WriteMetadata(store.metadata().sequence(0, name)), new TokenExpiry(0).encode())))
        .sequence();
  }

  long writeRecord(int tenant, String name, EntryLifetime lifetime, byte[] content) {
    return fixture.accept(recordProposal(tenant, name, lifetime, content)).sequence();
  }

  byte[] recordProposal(int tenant, String name, EntryLifetime lifetime, byte[] content) {
    return store.requestProposals().encrypt(tenant, NODE, "record-" + ++requests,
        fixture.clock + EntryLifetime.PROPOSAL_VALIDITY_NANOS, store.state(),
        List.of(Mutation.of(name, new MetadataCommand.WriteMetadata(store.metadata().sequence(tenant, name), lifetime),
            content)));
  }

  EntryLifetime lasting(Duration time) {
    return new EntryLifetime(fixture.clock + time.toNanos(), time.toNanos());
  }

  void advance(Duration time) {
    fixture.clock += time.toNanos();
  }

  void checkpoint() {
    advance(Duration.ofSeconds(2));
    if (new CheckpointSchedule(store.log()).interval(0).isPresent()
        && fixture.apply(store.controlProposals().checkpoint(NODE)).getFirst() instanceof Outcome.Accepted) {
      checkpoints.add(SignedCheckpoint.parse(store.log().checkpointState().checkpoint()).orElseThrow().checkpoint());
    }
  }

  void compact() throws Exception {
    checkpoint();
    compactor.packAll();
  }

  IndexReader reader() {
    while (index.position() < store.state().sequence()) {
      // An interrupt ends the index's wait for more entries.
      Thread.currentThread().interrupt();
      try {
        index.apply(store.log().readEntries(index.position() + 1, store.state().sequence(), 1000));
      } finally {
        assertThat(Thread.interrupted()).isTrue();
      }
    }
    return index.newReader();
  }

  List<IndexedRecord> query(AuditFilter filter, int pageSize) {
    List<IndexedRecord> found = new ArrayList<>();
    IndexedRecord.Position next = null;
    do {
      next = reader().scan(filter, next, pageSize, record -> found.add(record) && found.size() % pageSize != 0);
    } while (next != null);
    return found;
  }

  static AuditFilter filter(@Nullable Integer tenant, String actor, String path, String request) {
    return AuditFilter.ALL.inTenant(tenant).byActor(actor).onPath(path).withRequest(request);
  }

  /** The actors of a tenant's remaining read records, newest first. */
  List<String> recordedReaders(int tenant) {
    return query(filter(tenant, "", "", ""), 100).stream()
        .filter(record -> record.isRead() && record.isSecretUse()).map(record -> record.access().actor()).toList();
  }

  Map<String, Long> whoRead() {
    assertThat(reader().usesOf(List.of(CREDS), Integer.MAX_VALUE)).containsEntry(CREDS, reader().usesOf(CREDS));
    return reader().usesOf(CREDS).stream().filter(use -> use.newestRecord().isRead())
        .collect(Collectors.toMap(SecretUseSummary::identity, SecretUseSummary::count));
  }

  Tenant acme() {
    return Objects.requireNonNull(store.state().tenants().get(acme));
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    requireArchive();
    objects.put(name, content);
  }

  @Override
  public byte[] get(String name) throws IOException {
    requireArchive();
    return Optional.ofNullable(objects.get(name)).orElseThrow(() -> new NoSuchFileException(name));
  }

  @Override
  public void delete(String name) throws IOException {
    requireArchive();
    objects.remove(name);
  }

  private void requireArchive() throws IOException {
    if (archiveIsDown) {
      throw new IOException("connection refused");
    }
  }

  @Override
  public void close() {
    store.close();
    index.close();
  }
}
