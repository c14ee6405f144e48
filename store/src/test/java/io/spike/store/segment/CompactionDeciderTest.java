package io.spike.store.segment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.StorageSettings;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Ed25519;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.ScrubRange;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.proposal.Refusal;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.PackedEntries;
import io.spike.store.proto.SectionList;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.proto.SegmentRow;
import io.spike.store.proto.TemporaryEntries;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.SecretEvent;
import io.spike.store.segment.StorageState.Counter;
import io.spike.store.testing.InMemoryLogView;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The limits that hold even for a step with a valid signature. CompactorTest covers the steps that a leader proposes. */
class CompactionDeciderTest {

  private static final Event RECORD = new MetadataEvent.MetadataWritten();

  private final InMemoryLogView log = new InMemoryLogView();
  private KeyPair logKey;

  @BeforeEach
  void enableCompaction() throws Exception {
    logKey = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    setFeatureLevel(FeatureLevel.RECORD_REMOVAL);
    log.enableCompaction();
  }

  @Test
  void stepNeedsItsFeatureLevel() {
    apply(step(CompactionStep.ERASE_REPLACED));
    setFeatureLevel(FeatureLevel.RECORD_REMOVAL - 1);
    assertMalformed(step(CompactionStep.ERASE_REPLACED));
  }

  @Test
  void stepNamesLimitedNumberOfEntries() {
    List<Long> entries = Collections.nCopies(CompactCommand.MAX_ENTRIES, 1L);
    apply(step(CompactionStep.REWRITE).addAllTokens(entries));
    assertMalformed(step(CompactionStep.REWRITE).addAllTokens(entries).addTokens(1));
  }

  @Test
  void outdatedStepIsRejected() {
    CompactLog.Builder otherKey = step(CompactionStep.REWRITE);
    otherKey.addEpochsBuilder().setEpoch(2);
    log.assertRefuses(sign(otherKey), new Refusal.NothingNew());
    CompactLog.Builder repeated = step(CompactionStep.REWRITE);
    repeated.addEpochsBuilder().setEpoch(1);
    apply(repeated);
    assertThat(storage().revision()).isEqualTo(log.sequence() + 1);
    log.assertRefuses(sign(repeated), new Refusal.NothingNew());
  }

  @Test
  void expiryMakesPurgeDue() {
    apply(step(CompactionStep.EXPIRE));
    assertThat(storage().isPurgeDue()).isTrue();
    apply(step(CompactionStep.PURGE));
    assertThat(storage().isPurgeDue()).isFalse();
  }

  @Test
  void stepWritesOnlySegmentRows() {
    apply(step(CompactionStep.REWRITE).addRows(row(SegmentKeys.unsummarized(1, 1), new byte[1]))
        .addRows(row(SegmentKeys.oldestEpoch(1), new byte[4])));
    for (byte[] key : List.of(RowKeys.payload(1, PayloadType.VALUE), SegmentKeys.tile(1),
        Arrays.copyOf(SegmentKeys.entries(1), ScrubRange.MAX_KEY))) {
      assertMalformed(step(CompactionStep.REWRITE).addRows(row(key, new byte[0])));
    }
  }

  @Test
  void onlyNextCheckpointedRangeIsPacked() {
    log.append(3, RECORD);
    setCheckpoint(2);
    assertMalformed(pack(2, 2));
    assertMalformed(pack(1, 3));
    apply(pack(1, 1));
    assertThat(storage().packedUpTo()).isOne();
    assertThat(catalog().temporaryEntries(1)).isEmpty();
  }

  @Test
  void packedRangeIsLimitedInLength() {
    int max = CompactCommand.MAX_ENTRIES;
    log.append(max + 1, RECORD);
    setCheckpoint(max + 1);
    assertMalformed(pack(1, max + 1));
    setPackedUpTo(max);
    apply(pack(max + 1, max + 1));
  }

  @Test
  void segmentNeedsItsInfoAndExactEntries() {
    log.append(1, RECORD);
    setCheckpoint(1);
    assertMalformed(pack(1, 1).removeRows(0));
    assertMalformed(pack(1, 1, log.append(RECORD, 0, 0)));
  }

  @Test
  void packingReplacesInnerHashesOfRange() {
    log.append(4, RECORD);
    setCheckpoint(4);
    assertThat(deletedKeys(apply(pack(1, 4)), Family.MERKLE))
        .containsExactly(RowKeys.merkleNode(1, 0), RowKeys.merkleNode(1, 1));
  }

  @Test
  void tokenRecordIsRemovedOnlyWhenOldAndPacked() {
    log.append(2, RECORD);
    setPackedUpTo(1);
    log.time += CompactCommand.TOKEN_AGE_NANOS - 1;
    assertMalformed(step(CompactionStep.REMOVE_TOKENS).setLast(1).addTokens(1));
    log.time++;
    assertMalformed(step(CompactionStep.REMOVE_TOKENS).setLast(2).addTokens(2));
    assertMalformed(step(CompactionStep.REMOVE_TOKENS).setLast(1).addTokens(2));
    List<Change> changes = apply(step(CompactionStep.REMOVE_TOKENS).setLast(1).addTokens(1));
    assertThat(deletedKeys(changes, Family.ENTRIES)).containsExactly(RowKeys.entry(1));
    assertThat(deletedKeys(changes, Family.MERKLE)).containsExactly(RowKeys.merkleNode(0, 0));
    assertMalformed(step(CompactionStep.REMOVE_TOKENS).setLast(1));
  }

  @Test
  void replacedContentIsErasedAfterHistoryPeriod() {
    log.append(1, RECORD);
    log.append(RECORD, 1, 0);
    log.time += PruneDecider.HISTORY_PERIOD_NANOS - 1;
    assertMalformed(step(CompactionStep.ERASE_REPLACED).setLast(2).addTokens(2));
    log.time++;
    assertThat(deletedKeys(apply(step(CompactionStep.ERASE_REPLACED).setLast(2).addTokens(2)), Family.PAYLOADS))
        .containsExactly(RowKeys.payload(1, PayloadType.VALUE));
  }

  @Test
  void secretVersionIsNeverErasedAsReplacedRecord() {
    Event version = new SecretEvent.SecretWritten(10, List.of());
    log.append(1, version);
    log.append(version, 1, 0);
    log.time += PruneDecider.HISTORY_PERIOD_NANOS;
    assertMalformed(step(CompactionStep.ERASE_REPLACED).setLast(2).addTokens(2));
  }

  @Test
  void temporaryEntryIsRemovedAfterMargin() {
    log.append(RECORD, 0, log.time);
    log.put(Family.PAYLOADS, SegmentKeys.temporary(1),
        TemporaryEntries.newBuilder().addSequences(1).addCheckpointSizes(5).build().toByteArray());
    log.put(Family.MERKLE, SegmentKeys.tile(1),
        new Tile(1, log.time, List.of(new MerkleTree.Node(0, 0, new byte[32]))).encode());
    log.time += EntryLifetime.MARGIN_NANOS - 1;
    assertMalformed(removeTemporary(1L));
    log.time++;
    assertThat(deletedKeys(apply(removeTemporary(1L)), Family.PAYLOADS))
        .containsExactly(SegmentKeys.temporary(1));
  }

  @Test
  void removalLeavesNoOlderContentOfRecord() {
    log.append(1, RECORD);
    Header second = log.append(RECORD, 1, log.time);
    Header third = log.append(RECORD, 2, log.time);
    Header current = log.append(RECORD, 3, log.time + 1);
    log.putHead(Subject.NOTE, log.stream(), MetadataHead.encode(4));
    setCheckpoint(4);
    apply(pack(1, 4, second, third, current));
    log.time += EntryLifetime.MARGIN_NANOS;

    assertMalformed(removeTemporary(3L));
    assertMalformed(removeTemporary(2L, 3L, 4L));
    List<Change> changes = apply(removeTemporary(2L, 3L));
    assertThat(deletedKeys(changes, Family.ENTRIES)).containsExactly(RowKeys.entry(2), RowKeys.entry(3));
    assertThat(deletedKeys(changes, Family.PAYLOADS)).containsExactly(RowKeys.payload(1, PayloadType.VALUE));
    assertThat(deletedKeys(changes, Family.HEADS)).isEmpty();
    assertThat(catalog().temporaryEntries(1).orElseThrow().getSequencesList()).containsExactly(4L);
  }

  @Test
  void expiredRecordLeavesOneHashAndNoHead() {
    Header first = log.append(RECORD, 0, log.time);
    Header second = log.append(RECORD, 1, log.time);
    log.putHead(Subject.NOTE, log.stream(), MetadataHead.encode(2));
    setCheckpoint(2);
    apply(pack(1, 2, first, second));
    log.time += EntryLifetime.MARGIN_NANOS;
    assertThat(deletedKeys(apply(removeTemporary(1L, 2L)), Family.HEADS)).hasSize(1);
    assertThat(hashBoundaries()).containsExactly(2L);
  }

  @Test
  void packingKeepsCheckpointsProvable() {
    Header[] denials = Stream.generate(() -> log.append(new AuditEvent.AccessDenied("nexus-1", 1, 1, 1), 0, 0)).limit(4)
        .toArray(Header[]::new);
    log.append(1, checkpoint(1));
    log.append(64, RECORD);
    log.append(1, checkpoint(3));
    log.append(1, checkpoint(6));
    setCheckpoint(6);
    List<Change> changes = apply(pack(1, 4, denials));
    assertThat(deletedKeys(changes, Family.ENTRIES)).hasSize(4);
    assertThat(hashBoundaries()).containsExactly(1L, 2L, 3L, 4L);
  }

  @Test
  void segmentIsTrimmedOnlyOverLimitAndWithoutArchive() {
    log.append(1, RECORD);
    setCheckpoint(1);
    apply(pack(1, 1));
    log.assertRefuses(sign(step(CompactionStep.TRIM).setFirst(1)), new Refusal.NothingNew());
    log.putHead(Subject.LOG, StorageSettings.STREAM, new StorageSettings(true, 1, true).encode());
    log.assertRefuses(sign(step(CompactionStep.TRIM).setFirst(1)), new Refusal.NothingNew());
    log.putHead(Subject.LOG, StorageSettings.STREAM, new StorageSettings(true, 1, false).encode());
    apply(step(CompactionStep.TRIM).setFirst(1));
    assertThat(storage().trimmedUpTo()).isOne();
    assertThat(storage().trimmedTime()).isEqualTo(log.time);
  }

  @Test
  void stepChangedAfterSigningIsRejected() {
    CompactLog signed = sign(step(CompactionStep.REWRITE)).body();
    log.assertRefuses(new CompactCommand(signed.toBuilder().setLast(1).build()), new Refusal.Malformed());
  }

  @Test
  void disabledCompactionAllowsOnlyErasure() {
    InMemoryLogView disabled = new InMemoryLogView();
    disabled.putHead(Subject.CLUSTER, BlindedName.NONE, Cluster.of(log).encode());
    disabled.assertAccepts(sign(step(CompactionStep.ERASE_REPLACED)));
    disabled.assertRefuses(sign(step(CompactionStep.EXPIRE)), new Refusal.Malformed());
  }

  @Test
  void packingMovesSectionsOfAccessRecords() {
    Header batch = log.append(new AccessBatch(new byte[32], "nexus-1"), 0, 0);
    setCheckpoint(1);
    assertThat(deletedKeys(log.assertAccepts(sign(pack(1, 1, batch))).rows(), Family.PAYLOADS))
        .containsExactly(SegmentKeys.sections(1));
    SectionList.Builder sections = SectionList.newBuilder();
    sections.addSectionsBuilder().setSection(ByteString.copyFromUtf8("missing from the segment"));
    log.put(Family.PAYLOADS, SegmentKeys.sections(1), sections.build().toByteArray());
    assertMalformed(pack(1, 1, batch));
  }

  private Event checkpoint(long size) {
    Checkpoint checkpoint = new Checkpoint(Checkpoint.origin(Cluster.of(log)), size, new byte[32]);
    return new LogEvent.Checkpointed(new SignedCheckpoint(checkpoint, new byte[4], new byte[64]).note());
  }

  private CompactLog.Builder removeTemporary(Long... entries) {
    return step(CompactionStep.REMOVE_TEMPORARY).setFirst(1).addAllTokens(List.of(entries));
  }

  private SegmentCatalog catalog() {
    return new SegmentCatalog(log.rows());
  }

  /** The tree sizes that the hashes of the first packed range can prove. */
  private List<Long> hashBoundaries() {
    return catalog().tile(1).orElseThrow().subtrees().stream().map(MerkleTree.Node::end).toList();
  }

  private void setFeatureLevel(int level) {
    byte[] encoded = logKey.getPublic().getEncoded();
    log.setCluster(level, null, Arrays.copyOfRange(encoded, encoded.length - Ed25519.PUBLIC_KEY_BYTES, encoded.length));
  }

  private void setCheckpoint(long size) {
    log.putHead(Subject.LOG, BlindedName.NONE, new CheckpointState(size, size, log.time, "").encode());
  }

  private void setPackedUpTo(long sequence) {
    log.put(Family.PAYLOADS, SegmentKeys.prefix(SegmentKeys.PROGRESS),
        StorageState.readProgress(log.rows()).putLong(Counter.PACKED_UP_TO.offset, sequence).array());
  }

  private StorageState storage() {
    return new StorageState(log.rows());
  }

  private CompactLog.Builder step(CompactionStep step) {
    return CompactLog.newBuilder().setStep(step.code()).setRevision(storage().revision());
  }

  /** @param copied the entries that the segment holds */
  private CompactLog.Builder pack(long first, long last, Header... copied) {
    PackedEntries.Builder entries = PackedEntries.newBuilder();
    for (Header entry : copied) {
      entries.addEntriesBuilder().setEntry(ByteString.copyFrom(RowKeys.entry(entry.sequence())));
    }
    return step(CompactionStep.PACK).setFirst(first).setLast(last)
        .addRows(row(SegmentKeys.info(first), SegmentInfo.newBuilder().setLast(last).build().toByteArray()))
        .addRows(row(SegmentKeys.entries(first), SegmentCodec.compress(entries.build().toByteArray())));
  }

  private static SegmentRow row(byte[] key, byte[] value) {
    return SegmentRow.newBuilder().setKey(ByteString.copyFrom(key)).setValue(ByteString.copyFrom(value)).build();
  }

  private CompactCommand sign(CompactLog.Builder step) {
    try (SecretBytes key = SecretBytes.copyOf(logKey.getPrivate().getEncoded())) {
      return CompactCommand.sign(step.build(), Cluster.of(log), key);
    }
  }

  /** Asserts that the step is accepted, and stores the rows that it writes. */
  private List<Change> apply(CompactLog.Builder step) {
    List<Change> changes = log.assertAccepts(sign(step)).rows();
    changes.stream().filter(change -> !change.isDelete())
        .forEach(change -> log.put(change.family(), change.key(), Objects.requireNonNull(change.value())));
    return changes;
  }

  private void assertMalformed(CompactLog.Builder step) {
    log.assertRefuses(sign(step), new Refusal.Malformed());
  }

  private static List<byte[]> deletedKeys(List<Change> changes, Family family) {
    return changes.stream().filter(change -> change.isDelete() && change.family() == family).map(Change::key).toList();
  }
}
