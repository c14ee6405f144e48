package io.spike.store.compaction;

import static io.spike.store.compaction.CompactedStore.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.Backups;
import io.spike.store.EventStore;
import io.spike.store.PrunableValues;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogCopy;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.proto.Batch;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import io.spike.store.secret.SecretCommand;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.testing.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the running count of stored bytes with a count of all rows. */
class StoredBytesTest {

  @TempDir
  private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("slow")
  void countMatchesRowsAfterRandomOperations(long seed) throws Exception {
    Random random = new Random(seed);
    try (CompactedStore c = new CompactedStore(directory, 5)) {
      for (int step = 0; step < 300; step++) {
        switch (step) {
          case 40 -> c.configure(6000, false);
          case 100 -> c.fixture.accept(c.store.controlProposals().raiseFeatureLevel(NODE));
          case 150 -> rotateKey(c);
          case 220 -> erase(c);
          default -> change(c, random, step < 220 ? random.nextInt(3) : c.globex);
        }
        assertCounted(c.store);
      }
      assertThat(c.fixture.raftLog).flatMap(applied -> Batch.parseFrom(applied.batch()).getProposalsList())
          .map(proposal -> io.spike.store.proto.Proposal.parseFrom(proposal).getCommands(0).getCompactLog().getStep())
          .contains(CompactionStep.REMOVE_TEMPORARY.code(), CompactionStep.ERASE_REPLACED.code());
      assertRestoredAlike(c);
      try (EventStore sealed = EventStore.open(directory.resolve("replica"))) {
        for (StoreFixture.Applied applied : c.fixture.raftLog) {
          sealed.replica().apply(applied.at(), applied.batch());
        }
        assertThat(counts(sealed)).isEqualTo(counts(c.store));
      }
    }
  }

  private static void change(CompactedStore c, Random random, int tenant) throws Exception {
    StoreFixture f = c.fixture;
    String path = "db" + random.nextInt(2);
    Mutation put = StoreFixture.write(path, "{\"v\":\"" + "x".repeat(random.nextInt(3000)) + "\"}");
    List<Long> versions = List.of(random.nextLong(12), random.nextLong(12));
    Mutation destroy = Mutation.of(path, new SecretCommand.DestroyVersions(versions));
    switch (random.nextInt(16)) {
      case 0 -> f.apply(f.encrypt(tenant, destroy));
      case 1 -> f.apply(f.encrypt(tenant, Mutation.of(path, new SecretCommand.DeleteVersions(versions))));
      case 2 -> f.apply(f.encrypt(tenant, put),
          f.encrypt(tenant, Mutation.of(path, new SecretCommand.DestroyVersions(List.of()))), f.encrypt(tenant, put));
      case 3 -> f.apply(f.encrypt(tenant, "refused", put, Mutation.of("missing", destroy.command())));
      case 4 -> c.writeMetadata("token/" + random.nextInt(3));
      case 5 -> f.accept(c.denial(tenant));
      case 6 -> c.flush(c.readIn(c.globex, "ann", 0));
      case 7 -> {
        c.advance(Duration.ofDays(11));
        c.compact();
        c.compactor.runOnce(true);
        f.prune();
        removeSupersededRecords(c);
      }
      case 8 -> c.writeRecord(tenant, RecordKind.TRANSIT_KEY.name("a"), EntryLifetime.PERMANENT, new byte[0]);
      case 9, 10 -> {
        if (c.store.state().requireCluster().featureLevel() > 5) {
          c.writeRecord(tenant, RecordKind.SECRET_IDS.name(path), c.lasting(Duration.ZERO), new byte[0]);
        }
      }
      default -> f.accept(f.encrypt(tenant, put));
    }
  }

  private static void removeSupersededRecords(CompactedStore c) throws Exception {
    c.compactor.removeTemporaryEntries(c.fixture.clock, c.fixture.clock);
    PrunableValues prunable = c.store.prunableValues();
    long end = prunable.newestPrunableSequence(c.store.state());
    List<Long> replacing = end == 0 ? List.of() : prunable.scan(0, end, 1000).replacingEntries();
    if (!replacing.isEmpty() && c.store.state().requireCluster().featureLevel() >= FeatureLevel.RECORD_REMOVAL) {
      c.fixture.accept(prunable.proposeErasure(replacing));
    }
  }

  private static void rotateKey(CompactedStore c) {
    c.fixture.accept(c.fixture.encrypt(0, new TenantMutation.RotateTenantKey(c.acme, "acme", 2)));
    acceptAll(c, () -> c.store.tenantRotation().proposeReencrypt(c.acme, NODE, 20_000));
  }

  private static void erase(CompactedStore c) throws Exception {
    long before = c.store.log().storedBytes(c.acme);
    c.write(0, "acme", new TenantEvent.TenantErased(c.acme));
    acceptAll(c, () -> c.store.tenantErasure().proposeNextRemoval(c.acme(), NODE));
    c.checkpoint();
    c.compactor.runOnce(false);
    acceptAll(c, () -> c.store.tenantErasure().proposeNextRemoval(c.acme(), NODE));
    assertThat(c.store.log().storedBytes(c.acme)).isLessThan(before);
  }

  private static void acceptAll(CompactedStore c, Supplier<Optional<byte[]>> steps) {
    Stream.generate(steps).takeWhile(Optional::isPresent).forEach(step -> c.fixture.accept(step.orElseThrow()));
  }

  private void assertRestoredAlike(CompactedStore c) throws Exception {
    try (LogCopy whole = c.store.log().copy().orElseThrow();
        LogCopy past = LogCopy.asOf(c.store.log(), c.store.state().sequence() - 30, directory.resolve("replay"))) {
      assertThat(restore(whole, "whole").subList(1, 3)).isEqualTo(counts(c.store).subList(1, 3));
      restore(past, "past");
    }
  }

  private List<Long> restore(LogCopy copy, String name) throws Exception {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    BackupFile.write(copy, Optional.empty(), file);
    try (EventStore restored = EventStore.open(directory.resolve(name))) {
      Backups.restore(restored.replica(), new ByteArrayInputStream(file.toByteArray()));
      assertCounted(restored);
      return counts(restored);
    }
  }

  @Test
  void auditRecordsDoNotCount() throws Exception {
    try (CompactedStore c = new CompactedStore(directory)) {
      c.read("ann");
      c.fixture.accept(c.denial(c.acme));

      assertThat(c.store.log().storedBytes(c.acme)).isZero();
    }
  }

  /** Also fixes the format of the rows. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void countIsRepeatedOnlyAfterOlderVersionWrote(boolean olderVersionWrote) throws Exception {
    Path copy = directory.resolve("copy");
    try (CompactedStore c = new CompactedStore(directory, 5)) {
      // More entries than one scan reads.
      c.fixture.apply(IntStream.range(0, olderVersionWrote ? 8300 : 1)
          .mapToObj(i -> c.fixture.encrypt(c.acme, StoreFixture.write("db" + i, "{}"))).toArray(byte[][]::new));
      c.store.replica().copyTo(copy);
      try (Database database = Database.open(copy)) {
        database.write(List.of(metaRow("627974657300000001", 7)));
        if (olderVersionWrote) {
          database.write(List.of(metaRow("6279746573", 1)));
        }
        database.flush();
      }
      try (EventStore reopened = EventStore.open(copy)) {
        assertThat(reopened.log().storedBytes(c.acme))
            .isEqualTo(olderVersionWrote ? c.store.log().storedBytes(c.acme) : 7);
      }
    }
  }

  private static Change metaRow(String hexKey, long value) {
    return Change.put(Family.META, HexFormat.of().parseHex(hexKey), ByteBuffer.allocate(8).putLong(value).array());
  }

  @Test
  void limitNeedsLevelSix() throws Exception {
    try (CompactedStore c = new CompactedStore(directory, 5)) {
      TenantSettings limit = TenantSettings.of(TenantSetting.MAX_STORED_BYTES, 1);
      Mutation change = Mutation.of("acme", new TenantEvent.TenantChanged(c.acme, limit));

      c.fixture.refuse(c.fixture.encrypt(0, change), new Refusal.Malformed());
      c.fixture.accept(c.store.controlProposals().raiseFeatureLevel(NODE));
      c.fixture.accept(c.fixture.encrypt(0, change));
      assertThat(HexFormat.of().formatHex(c.acme().encode())).endsWith("0001" + "0016" + "0000000000000001");
    }
  }

  private static List<Long> counts(EventStore store) {
    return IntStream.range(0, 3).mapToObj(store.log()::storedBytes).toList();
  }

  private static void assertCounted(EventStore store) {
    long[] bytes = new long[3];
    Rows rows = store.log().segments().rows();
    for (byte[] entry : rows.entries(1, Long.MAX_VALUE, Integer.MAX_VALUE)) {
      Header header = EntryCodec.header(entry);
      if (!SegmentEvent.isPackable(header.kind())) {
        bytes[header.tenant()] += 8 + entry.length + 82;
        for (PayloadType type : List.of(PayloadType.DESCRIPTOR, PayloadType.VALUE, PayloadType.KEYS)) {
          byte[] payload = rows.get(type == PayloadType.KEYS ? Family.KEYS : Family.PAYLOADS,
              RowKeys.payload(header.sequence(), type));
          bytes[header.tenant()] += payload == null ? 0 : 9 + payload.length;
        }
      }
    }
    rows.scan(Family.HEADS, new byte[0], new byte[0], (key, head) -> {
      if (!Set.of(Subject.AUDIT, Subject.LOG, Subject.USE).contains(Subject.of(key[4]))) {
        bytes[ByteBuffer.wrap(key).getInt()] += key.length + head.length;
      }
      return true;
    });
    assertThat(counts(store)).containsExactly(bytes[0], bytes[1], bytes[2]);
  }
}
