package io.spike.store.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.backup.BackupFile;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.ScrubRange;
import io.spike.store.history.AuditLogReader;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.log.BatchFrame;
import io.spike.store.log.EventLogReplay;
import io.spike.store.log.LogCopy;
import io.spike.store.log.Replica;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.merkle.Proofs;
import io.spike.store.merkle.TreeHash;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Outcome;
import io.spike.store.proto.Batch;
import io.spike.store.rocks.Family;
import io.spike.store.segment.StorageState;
import io.spike.store.testing.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compacts seeded random histories, and compares every answer with what was recorded before. */
class RandomCompactionTest {

  @TempDir
  private Path directory = Path.of("");
  private final Map<Long, byte[]> entries = new TreeMap<>();
  private final List<IndexedRecord> records = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 6000"})
  @Tag("slow")
  void packingAndArchivingChangeNoAnswer(long seed, long sizeLimit) throws Exception {
    try (CompactedStore c = run(seed, sizeLimit, true)) {
      assertThat(c.objects.isEmpty()).isEqualTo(sizeLimit == 0);
      assertSameRecords(c);
      assertSameReaders(c);
      c.index.rebuild(c.store.state());
      assertSameRecords(c);
      assertSameReaders(c);

      AuditLogReader reader = c.store.auditLog().newReader();
      long size = c.store.state().sequence();
      entries.forEach((sequence, bytes) -> {
        assertThat(reader.entry(sequence).orElseThrow().bytes()).isEqualTo(bytes);
        assertThat(reader.sequenceAt(EntryCodec.logTime(bytes), size)).isEqualTo(sequence);
        assertThat(Proofs.verifyInclusion(reader.tree().root(size), size, sequence - 1, TreeHash.leaf(bytes),
            reader.tree().inclusionProof(sequence - 1, size))).isTrue();
      });
      assertThat(c.store.backups().testRestore(backup(c), directory.resolve("test")).archivedSegments())
          .containsExactlyInAnyOrderElementsOf(c.objects.keySet());
    }
  }

  @Test
  void sizeLimitKeepsReadersChangesAndCheckpoints() throws Exception {
    try (CompactedStore c = run(3, 6000, false); EventStore restored = EventStore.open(directory.resolve("restored"))) {
      StorageState storage = c.store.log().storage();
      assertThat(storage.localBytes()).isBetween(1L, 6000L);
      assertThat(c.query(AuditFilter.ALL, 50)).hasSizeLessThan(records.size()).containsAll(records.stream()
          .filter(
              each -> each.position().time() > storage.trimmedTime() || each.access().operation().equals("secret put"))
          .toList());
      assertSameReaders(c);
      assertProvable(c, c.store, Long.MAX_VALUE);
      Backups.restore(restored.replica(), backup(c));
      assertProvable(c, restored, Long.MAX_VALUE);
    }
  }

  @Test
  @Tag("slow")
  void sealedReplicaStoresSameRowsWithAnyBatching() throws Exception {
    try (CompactedStore c = run(4, 6000, false); EventStore sealed = EventStore.open(directory.resolve("sealed"))) {
      List<byte[]> proposals = new ArrayList<>();
      long stamp = 0;
      long index = 0;
      for (StoreFixture.Applied applied : c.fixture.raftLog) {
        Batch batch = Batch.parseFrom(applied.batch());
        if (batch.getStamp() != stamp) {
          sealed.replica().apply(new Replica.RaftPosition(1, index++), BatchFrame.encode(stamp, proposals));
          proposals.clear();
        }
        stamp = batch.getStamp();
        proposals.add(batch.getProposals(0).toByteArray());
      }
      sealed.replica().apply(new Replica.RaftPosition(1, index), BatchFrame.encode(stamp, proposals));
      assertThat(index).isLessThan(c.fixture.raftLog.size() - 10L);
      assertThat(rows(sealed)).isEqualTo(rows(c.store));
      assertThat(String.join("", rows(sealed))).doesNotContain("reader-", "db/creds");
    }
  }

  @Test
  @Tag("slow")
  void backupRestoresToPackedPositions() throws Exception {
    try (CompactedStore c = run(5, 0, false)) {
      for (int fifth = 1; fifth < 5; fifth++) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (
            LogCopy copy = LogCopy.asOf(c.store.log(), c.store.state().sequence() * fifth / 5,
                directory.resolve("past" + fifth));
            EventStore restored = EventStore.open(directory.resolve("restored" + fifth))) {
          long last = BackupFile.write(copy, Optional.empty(), file).position().sequence();
          Backups.restore(restored.replica(), new ByteArrayInputStream(file.toByteArray()));
          c.fixture.unseal(restored);
          assertThat(restored.secrets().find(c.acme, "db/creds"))
              .isEqualTo(c.store.history().asOf(last).secret(c.acme, "db/creds"));
          assertThat(restored.log().storage().enabled()).isTrue();
          assertThat(restored.auditLog().newReader().entry(last).orElseThrow().bytes()).isEqualTo(entries.get(last));
          assertProvable(c, restored, last);
          assertThat(EventLogReplay.reproducesState(restored.log(), directory.resolve("replay" + fifth))).isTrue();
        }
      }
    }
  }

  /** Compaction starts a third into the history, so that it also meets the released formats. */
  private CompactedStore run(long seed, long sizeLimit, boolean archives) throws Exception {
    Random random = new Random(seed);
    CompactedStore c = new CompactedStore(directory);
    Compactor compactor = c.store.newCompactor(CompactedStore.NODE, proposal -> {
      // With the previous stamp, so that a replica can apply both in one batch.
      Outcome outcome = c.fixture.applyBatch(BatchFrame.encode(c.fixture.clock - 1, List.of(proposal))).getFirst();
      entries.put(c.store.state().sequence(), c.store.log().entryBytes(c.store.state().sequence()).orElseThrow());
      return outcome;
    });
    for (int step = 0; step < 210; step++) {
      c.advance(Duration.ofSeconds(random.nextInt(30)));
      if (step == 70) {
        c.configure(sizeLimit, archives);
      }
      String actor = "reader-" + random.nextInt(4);
      switch (random.nextInt(15)) {
        case 0 -> c.fixture.put(c.acme, "db/creds", "{}");
        case 1 -> c.fixture.accept(c.denial(random.nextInt(3)));
        case 2 -> c.writeMetadata("token/" + random.nextInt(3));
        case 3, 4 -> c.checkpoint();
        case 5 -> c.fixture.apply(c.store.controlProposals().requestStateComparison(Optional.empty()));
        case 6 -> c.flush(c.readIn(c.acme, actor, random.nextLong(Duration.ofMinutes(20).toNanos())));
        case 7, 8, 9 ->
          c.writeRecord(c.acme, RecordKind.SECRET_IDS.name("bucket-" + random.nextInt(6)), switch (random.nextInt(8)) {
            case 0 -> EntryLifetime.PERMANENT;
            case 1, 2 -> EntryLifetime.UNTIL_REPLACED;
            default -> c.lasting(Duration.ofSeconds(random.nextInt(300)));
          }, new byte[0]);
        default -> c.read(actor);
      }
      if (step % 50 == 25) {
        c.recordNumbers.merge(c.globex, 2L, Long::sum);
      }
      remember(c);
      if (step % 15 == 14) {
        compactor.packAll();
      }
      compactor.removeTemporaryEntries(c.fixture.clock - 1, c.fixture.clock);
    }
    records.sort(Comparator.comparing(IndexedRecord::position, Comparator.comparingLong(IndexedRecord.Position::time)
        .thenComparingLong(IndexedRecord.Position::sequence).thenComparingInt(IndexedRecord.Position::ordinal)
        .reversed()));
    return c;
  }

  private void remember(CompactedStore c) {
    long first = entries.size() + 1L;
    records.addAll(c.query(from(first), 100));
    for (long sequence = first; sequence <= c.store.state().sequence(); sequence++) {
      entries.put(sequence, c.store.log().entryBytes(sequence).orElseThrow());
    }
  }

  private static AuditFilter from(long sequence) {
    return AuditFilter.ALL.from(sequence);
  }

  private void assertSameRecords(CompactedStore c) {
    assertThat(c.query(AuditFilter.ALL, 17)).isEqualTo(records);
    assertThat(c.query(from(1), 23)).containsExactlyInAnyOrderElementsOf(records);
    assertThat(c.query(CompactedStore.filter(c.acme, "reader-1", CompactedStore.CREDS, ""), 5)).isNotEmpty()
        .isEqualTo(records.stream().filter(each -> each.tenant() == c.acme && each.access().isBy("reader-1")).toList());
    long since = records.get(200).position().time();
    long until = records.get(60).position().time();
    assertThat(c.query(AuditFilter.SUCCESSFUL.since(since).until(until), 31)).isEqualTo(records.stream().filter(
        each -> each.access().outcome().isEmpty() && each.position().time() >= since && each.position().time() < until)
        .toList());
    records.stream().filter(each -> each.access().request().endsWith("7")).forEach(
        each -> assertThat(c.query(CompactedStore.filter(null, "", "", each.access().request()), 9))
            .containsExactly(each));
  }

  private void assertSameReaders(CompactedStore c) {
    Map<String, Long> expected = records.stream()
        .filter(each -> each.tenant() == c.acme && each.isRead() && each.isSecretUse())
        .collect(Collectors.groupingBy(each -> each.access().actor(), Collectors.counting()));
    assertThat(c.whoRead()).hasSize(4).isEqualTo(expected);
    assertThat(c.reader().uses(CompactedStore.filter(c.acme, "reader-2", "", ""), null, 1000).uses())
        .extracting(SecretUseSummary::count).containsExactly(expected.get("reader-2"));
    assertThat(c.reader().lastGrantTime(c.acme, "policy readers version 1")).isPositive();
    List<IndexedRecord> gaps = new ArrayList<>();
    c.reader().forEachGap(0, gaps::add);
    assertThat(gaps).hasSize(4);
  }

  private static void assertProvable(CompactedStore c, EventStore store, long upTo) {
    MerkleTree tree = store.log().tree();
    long size = store.state().sequence();
    assertThat(c.checkpoints).filteredOn(old -> old.size() <= upTo).isNotEmpty().allMatch(old -> Proofs
        .verifyConsistency(old.root(), old.size(), tree.root(size), size, tree.consistencyProof(old.size(), size)));
    assertThat(store.log().readEntries(1, size, 1000)).allMatch(each -> Proofs.verifyInclusion(tree.root(size), size,
        each.header().sequence() - 1, TreeHash.leaf(EntryCodec.encode(each.entry())),
        tree.inclusionProof(each.header().sequence() - 1, size)));
  }

  private static InputStream backup(CompactedStore c) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    c.store.backups().write(file);
    return new ByteArrayInputStream(file.toByteArray());
  }

  private static List<String> rows(EventStore store) {
    List<String> rows = new ArrayList<>();
    for (int family = 1; family <= ScrubRange.FAMILIES; family++) {
      store.log().segments().rows().scan(Family.ofNumber(family), new byte[0], new byte[0],
          (key, value) -> rows.add(HexFormat.of().formatHex(key) + new String(value, StandardCharsets.ISO_8859_1)));
    }
    return rows;
  }
}
