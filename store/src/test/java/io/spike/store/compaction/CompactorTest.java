package io.spike.store.compaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.store.AccessRecordCrypto;
import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.backup.BackupFile;
import io.spike.store.history.ArchivedSegments;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.IndexReader;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogCopy;
import io.spike.store.log.RestoreMode;
import io.spike.store.log.RewriteRunner;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.proto.ArchivedRows;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.SegmentCatalog;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.testing.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompactorTest {

  private final CompactedStore c;
  private final Path directory;

  CompactorTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    c = new CompactedStore(directory);
    c.configure(0, false);
  }

  @AfterEach
  void stateIsReproducible() throws IOException {
    try (c) {
      assertThat(EventLogReplay.reproducesState(c.store.log(), directory.resolve("replay"))).isTrue();
    }
  }

  @Test
  void batchIsAcceptedOnceAndOnlyUnderCurrentKeys() {
    byte[] batch = c.store.accessRecords().buildBatchProposal("nexus-1", List.of(c.readIn(c.acme, "ann", 0)));
    byte[] later = c.store.accessRecords().buildBatchProposal("nexus-1", List.of(c.readIn(c.acme, "ann", 0)));
    c.fixture.accept(batch);
    c.fixture.refuse(batch, new Refusal.NothingNew());
    rotate();
    c.fixture.refuse(later, new Refusal.StaleEpoch());
  }

  @Test
  void stepIsAcceptedOnceAndOnlyAsSigned() throws Exception {
    c.read("ann");
    c.checkpoint();
    c.store.newCompactor(CompactedStore.NODE, proposal -> {
      var altered = io.spike.store.proto.Proposal.parseFrom(proposal).toBuilder();
      CompactLog.Builder body = altered.getCommandsBuilder(0).getCompactLogBuilder();
      body.removeRows(body.getRowsCount() - 1);
      c.fixture.refuse(altered.build().toByteArray(), new Refusal.Malformed());
      Outcome outcome = c.fixture.accept(proposal);
      c.fixture.refuse(proposal, new Refusal.NothingNew());
      return outcome;
    }).packAll();
    assertThat(c.store.log().storage().packedUpTo()).isPositive();
  }

  @Test
  void identitiesAreFoundByNameBeforeAndAfterPacking() throws Exception {
    c.read("ann");
    c.compact();
    c.read("Ann");
    assertThat(c.reader().idsNamed(c.acme, "ANN")).containsExactlyInAnyOrder("ann", "Ann");
    assertThat(c.reader().idsInGroup(c.acme, "OPS", id -> List.of(id.equals("ann") ? "ops" : "dev")))
        .containsExactly("ann");
    c.flush(c.readIn(c.acme, "bob", 0));
    assertThat(c.reader().idsNamed(c.acme, "Bob")).containsExactly("bob");
    c.compact();
    assertThat(c.reader().idsNamed(c.acme, "Bob")).containsExactly("bob");
    assertThat(c.reader().idsNamed(c.globex, "bob")).isEmpty();
  }

  @Test
  void idleLogDoesNotGrow() throws Exception {
    c.read("ann");
    c.compact();
    long end = c.store.state().sequence();
    c.advance(Duration.ofDays(9));
    c.compact();
    assertThat(c.store.state().sequence()).isEqualTo(end);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void canceledRewriteIsRepeatedAndDoesNotStopOthers(int canceled) throws Exception {
    c.read("ann");
    c.compact();
    AtomicInteger rewrites = new AtomicInteger();
    RewriteRunner runner = rewrite -> rewrites.getAndIncrement() != canceled && RewriteRunner.IMMEDIATE.run(rewrite);

    assertThat(c.store.log().reclaimSpace(runner)).isFalse();
    assertThat(rewrites).as("four ranges of packed rows and one of archived segments").hasValue(5);
    assertThat(c.store.log().reclaimSpace(runner)).isTrue();
    assertThat(rewrites).as("all five again").hasValue(10);
    assertThat(c.store.log().reclaimSpace(runner)).isTrue();
    assertThat(rewrites).as("only the archived segments again").hasValue(11);
  }

  @Test
  void retriedDenialIsRecognizedAfterPacking() throws Exception {
    byte[] denial = c.denial(c.acme);
    long sequence = c.fixture.accept(denial).sequence();
    c.compact();
    assertThat(c.store.log().entry(sequence)).isEmpty();
    assertThat(c.fixture.accept(denial).sequence()).isEqualTo(sequence);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void retentionRemovesSummaryUnlessKept(boolean keepsSummary) throws Exception {
    c.write(c.acme, "acme", new AuditEvent.RetentionChanged(1, 0, keepsSummary));
    c.read("ann");
    c.read("bob");
    c.fixture.accept(c.denial(c.acme));
    // The segment ends with this entry, so the removal names it.
    c.fixture.put(c.acme, "db/creds", "{}");
    c.compact();
    c.advance(Duration.ofDays(2));
    c.read("bob");
    c.compact();

    assertThat(c.recordedReaders(c.acme)).containsExactly("bob");
    assertThat(c.recordedReaders(c.globex)).hasSize(3);
    assertThat(c.whoRead()).isEqualTo(keepsSummary ? Map.of("ann", 1L, "bob", 2L) : Map.of("bob", 1L));
    assertThat(c.query(CompactedStore.filter(c.acme, StoreFixture.ALICE.spiffeId(), CompactedStore.CREDS, ""), 9))
        .hasSize(2);
    assertThat(c.fixture.value(c.acme, "db/creds", 0)).isEqualTo("{}");
    assertThat(c.store.state().requireCluster().lastRemovalSequence()).isPositive();
  }

  @Test
  void retentionRemovesSummaryOfTrimmedRecords() throws Exception {
    c.configure(1, false);
    c.write(c.acme, "acme", new AuditEvent.RetentionChanged(1, 1));
    c.read("ann");
    c.compact();
    assertThat(c.whoRead()).containsOnlyKeys("ann");
    c.advance(Duration.ofDays(2));
    c.flush(c.readIn(c.globex, "bob", 0));
    c.compact();
    assertThat(c.whoRead()).isEmpty();
    assertThat(summaryRowsOfAcme()).isEmpty();
  }

  @Test
  void expiredSegmentLeavesArchiveAfterOutage() throws Exception {
    c.configure(1, true);
    List.of(0, c.acme, c.globex).forEach(tenant -> c.write(tenant, "", new AuditEvent.RetentionChanged(1, 1)));
    long read = c.read("ann");
    c.compact();
    Set<String> old = Set.copyOf(c.objects.keySet());
    c.archiveIsDown = true;
    c.advance(Duration.ofDays(2));
    c.read("bob");
    c.compact();
    assertThat(c.whoRead()).containsOnlyKeys("bob");
    assertThat(c.store.auditLog().newReader().entry(read)).isEmpty();
    c.archiveIsDown = false;
    c.compact();
    assertThat(c.objects.keySet()).doesNotContainAnyElementsOf(old);
  }

  @ParameterizedTest
  @EnumSource
  void restoredCopyKeepsOriginalsArchiveObjects(RestoreMode mode) throws Exception {
    c.configure(1, true);
    c.read("ann");
    c.compact();
    Set<String> original = Set.copyOf(c.objects.keySet());
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    c.store.backups().write(file);
    try (StoreFixture copy = StoreFixture.uninitialized(directory.resolve("copy"))) {
      BackupFile.read(new ByteArrayInputStream(file.toByteArray()),
          (chunk, _) -> copy.accept(mode.mark(chunk).encode()));
      copy.store.auditLog().useArchive(c);
      ArchivedSegments archive = copy.store.auditLog().archive();
      SegmentInfo segment = copy.store.log().segments().findSegment(0, SegmentInfo::hasArchived).orElseThrow();

      archive.delete(segment.getArchived());
      if (mode == RestoreMode.REHEARSAL) {
        assertThatThrownBy(() -> archive.upload(segment, ArchivedRows.getDefaultInstance()))
            .hasMessageContaining("rehearsal");
      } else {
        archive.delete(archive.upload(segment, ArchivedRows.getDefaultInstance()));
      }

      assertThat(c.objects).containsOnlyKeys(original);
      copy.store.auditLog().checkArchive();
    }
  }

  @Test
  void unreachableOrDamagedArchiveIsReported() throws Exception {
    c.configure(1, true);
    c.archiveIsDown = true;
    c.read("ann");
    c.compact();
    assertThat(c.compactor.problem()).get().asString().contains("connection refused");
    assertThat(c.recordedReaders(c.acme)).containsExactly("ann");

    c.archiveIsDown = false;
    c.compact();
    assertThat(c.compactor.problem()).isEmpty();
    c.objects.values().forEach(object -> object[40] ^= 1);
    IndexReader reader = c.reader();
    reader.scan(AuditFilter.ALL, null, 100, _ -> true);
    assertThat(reader.archiveFailure()).get().asString().contains("checksum");
    assertThat(c.whoRead()).containsOnlyKeys("ann");
  }

  @Test
  void timeRangeOverTrimmedRecordsIsEstimated() throws Exception {
    c.configure(1, false);
    c.read("ann");
    long between = c.fixture.clock;
    c.read("ann");
    c.compact();
    IndexReader reader = c.reader();
    assertThat(
        reader.uses(AuditFilter.ALL.onPath(CompactedStore.CREDS).since(between), null, 9)
            .uses())
        .hasSize(1);
    assertThat(reader.hasEstimatedUses()).isTrue();
  }

  @Test
  void sealedTenantIsSummarizedBeforeItsRecordsGo() throws Exception {
    c.configure(1, false);
    c.fixture.put(c.acme, "db/creds", "{}");
    c.read("ann");
    c.fixture.accept(c.denial(c.acme));
    c.reader();
    c.setSealed(true);
    c.compact();
    assertThat(c.recordedReaders(c.globex)).containsExactly("ann");
    assertThat(c.compactor.problem()).get().asString().contains("sealed");

    c.setSealed(false);
    assertThat(c.reader().isUnavailable(c.acme)).isTrue();
    c.compact();
    assertThat(c.reader().isUnavailable(c.acme)).isFalse();
    assertThat(c.whoRead()).isEqualTo(Map.of("ann", 1L));
    assertThat(c.reader().usesOf(CompactedStore.CREDS)).extracting(SecretUseSummary::count).containsExactly(1L, 1L);
    c.compact();
    assertThat(c.store.log().storage().localBytes()).isZero();
  }

  @Test
  void fewLargeEntriesOfExistingLogArePacked() throws Exception {
    try (CompactedStore existing = new CompactedStore(Files.createDirectory(directory.resolve("existing")))) {
      for (int i = 0; i < 10; i++) {
        existing.read("a".repeat(2000));
      }
      existing.configure(64 << 10, false);
      existing.checkpoint();
      existing.compactor.runOnce(false);
      assertThat(existing.store.log().storage().packedUpTo()).isPositive();
    }
  }

  @Test
  void oldKeyIsRetiredOnlyAfterRewrapping() throws Exception {
    c.configure(1, true);
    c.read("ann");
    c.compact();
    c.read("bob");
    c.fixture.accept(c.denial(c.acme));
    rotate();
    c.fixture.accept(c.store.tenantRotation().proposeReencrypt(c.acme, CompactedStore.NODE, 1 << 20).orElseThrow());
    byte[] retirement = c.store.tenantRotation().proposeRetirement(c.acme, CompactedStore.NODE).orElseThrow();
    c.fixture.refuse(retirement, new Refusal.NotReady());

    c.archiveIsDown = true;
    c.checkpoint();
    c.compactor.runOnce(false);
    c.fixture.accept(retirement);
    c.archiveIsDown = false;
    c.store.sealManager().seal();
    c.fixture.unseal(c.store);
    assertThat(c.recordedReaders(c.acme)).containsExactly("bob", "ann");
    assertThat(c.whoRead()).containsOnlyKeys("ann", "bob");
  }

  @Test
  void erasureWaitsForBlocksAndSummary() throws Exception {
    c.fixture.put(c.acme, "db/creds", "{}");
    c.read("ann");
    c.compact();
    c.read("bob");
    c.write(0, "acme", new TenantEvent.TenantErased(c.acme));
    assertThat(continueErasure()).isFalse();
    assertThat(summaryRowsOfAcme()).isNotEmpty();

    c.checkpoint();
    c.compactor.runOnce(false);
    assertThat(continueErasure()).isTrue();
    assertThat(summaryRowsOfAcme()).isEmpty();
    assertThat(c.store.log().storage().pendingBytes()).isZero();
    SegmentCatalog catalog = c.store.log().segments();
    assertThat(catalog.segments(_ -> true)).flatMap(segment -> catalog.blocks(segment.getFirst()))
        .noneMatch(block -> block.getTenant() == c.acme);
    assertThat(c.recordedReaders(c.globex)).containsExactly("bob", "ann");
  }

  @Test
  void tokenRecordsLeaveLogAfterTwoDays() throws Exception {
    c.writeMetadata("token/revoked");
    long renewal = c.writeMetadata("token/renewed");
    c.writeMetadata("secret/db");
    c.compact();
    c.advance(Duration.ofHours(47));
    c.writeMetadata("token/renewed");
    c.compact();
    assertThat(c.store.metadata().find(0, "token/revoked")).isPresent();

    c.advance(Duration.ofHours(2));
    c.read("ann");
    c.compact();
    assertThat(c.store.metadata().find(0, "token/revoked")).isEmpty();
    assertThat(c.store.log().entry(renewal)).isEmpty();
    assertThat(c.store.metadata().find(0, "token/renewed")).isPresent();
    assertThat(c.store.metadata().find(0, "secret/db")).isPresent();
    assertThat(c.query(CompactedStore.filter(null, "", "token/renewed", ""), 9)).hasSize(2);
  }

  @Test
  @Tag("slow")
  void longLogIsPackedInSeveralSegments() throws Exception {
    // Far enough that the second byte of a tile's sequence is no valid level of the tree.
    for (int batch = 0; batch < 17; batch++) {
      c.fixture.apply(Stream
          .generate(() -> c.store.accessRecords().buildBatchProposal("nexus-1", List.of(c.readIn(c.acme, "ann", 0))))
          .limit(1000).toArray(byte[][]::new));
    }
    c.compact();
    assertThat(c.store.log().storage().packedUpTo()).isGreaterThan(17_000);
    assertThat(c.whoRead()).isEqualTo(Map.of("ann", 17_000L));
  }

  @Test
  void sealedTenantDoesNotCostOthersTheirNewRecords() throws Exception {
    c.configure(5000, false);
    IntStream.range(0, 50).forEach(_ -> c.read("ann"));
    c.setSealed(true);
    c.compact();
    c.flush(c.readIn(c.globex, "bob", 0));
    c.compact();
    assertThat(c.store.log().storage().isOverLimit()).isTrue();
    assertThat(c.recordedReaders(c.globex)).contains("bob");
  }

  @Test
  void gapAfterTrimmedRecordsIsKept() throws Exception {
    c.configure(1, false);
    c.read("ann");
    c.compact();
    c.fixture.accept(c.store.accessRecords().buildProposal(c.acme, CompactedStore.NODE, "nexus-1", 1, 5,
        c.readIn(c.acme, "ann", 0).records()));
    c.compact();
    List<String> gaps = new ArrayList<>();
    c.reader().forEachGap(0, gap -> gaps.add(gap.access().path()));
    assertThat(gaps).containsExactly("answers 2 to 4 of nexus-1");
  }

  @Test
  void lateRecordKeepsItsTimeWhenNewerOneIsPacked() throws Exception {
    c.read("ann");
    c.checkpoint();
    long early = c.fixture.clock - Duration.ofHours(1).toNanos();
    c.flush(c.readIn(c.acme, "ann", Duration.ofHours(1).toNanos()));
    c.reader();
    c.compactor.packAll();
    assertThat(c.reader().usesOf(CompactedStore.CREDS)).extracting(SecretUseSummary::firstTime).containsExactly(early);
    assertThat(c.whoRead()).isEqualTo(Map.of("ann", 2L));
  }

  @Test
  void indexResumesFromPackedPosition() throws Exception {
    c.read("ann");
    for (int start = 0; start < 2; start++) {
      try (AuditIndex index = c.store.auditIndex(directory.resolve("restarted"))) {
        index.apply(c.store.log().readEntries(index.position() + 1, c.store.state().sequence(), 100));
        assertThat(index.rebuildCount()).isZero();
      }
      c.compact();
    }
  }

  @Test
  void restoreToBeforeExpiryRemembersIt() throws Exception {
    c.write(c.acme, "acme", new AuditEvent.RetentionChanged(1, 1));
    long read = c.read("ann");
    c.compact();
    c.advance(Duration.ofDays(2));
    c.read("bob");
    c.compact();
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (LogCopy copy = LogCopy.asOf(c.store.log(), read, directory.resolve("past"));
        EventStore restored = EventStore.open(directory.resolve("restored"))) {
      BackupFile.write(copy, Optional.empty(), file);
      Backups.restore(restored.replica(), new ByteArrayInputStream(file.toByteArray()));
      assertThat(restored.log().segments().expiredBeforeRestore(c.acme)).isEqualTo(read);
      assertThat(restored.log().segments().expiredBeforeRestore(c.globex)).isZero();
    }
  }

  @Test
  void summaryTellsLoginsOfOneIdentityApart() throws Exception {
    c.configure(1, false);
    c.flush(new AccessRecordCrypto.TenantRecords(c.acme, 1, 1, Stream.of("sso:ann", "sso:bob", "sso:bob")
        .map(login -> new AccessRecord("team", "secret get", CompactedStore.CREDS, "", "", "id", 5, "", 1, 1, 5, "",
            login).encode())
        .toList()));
    c.compact();
    IndexReader reader = c.reader();
    assertThat(reader
        .uses(AuditFilter.ALL.byLogin("sso:ann"::equals), null, 99).uses())
        .extracting(SecretUseSummary::count).containsExactly(1L);
    assertThat(reader.hasEstimatedUses()).isFalse();
  }

  private void rotate() {
    c.fixture.accept(c.fixture.encrypt(0, new TenantMutation.RotateTenantKey(c.acme, "acme", 2)));
  }

  /** Returns whether only the nodes' own files are left to erase. */
  private boolean continueErasure() {
    Stream.generate(() -> c.store.tenantErasure().proposeNextRemoval(c.acme(), CompactedStore.NODE))
        .takeWhile(Optional::isPresent).forEach(step -> c.fixture.accept(step.orElseThrow()));
    return c.store.tenantErasure().proposeCertificate(c.acme(), CompactedStore.NODE, List.of()).isPresent();
  }

  private List<byte[]> summaryRowsOfAcme() {
    List<byte[]> keys = new ArrayList<>();
    byte[] prefix = SegmentKeys.prefix(SegmentKeys.SUMMARY);
    c.store.log().segments().scan(prefix, prefix,
        (key, _) -> SegmentKeys.tenantOfSummary(key) != c.acme || keys.add(key));
    return keys;
  }
}
