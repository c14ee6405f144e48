package io.spike.store.segment;

import static io.spike.store.proposal.ProtoFields.require;
import static io.spike.store.proposal.ProtoFields.wrap;

import com.google.protobuf.ByteString;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Ed25519;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.ScrubRange;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.ProtoFields;
import io.spike.store.proposal.Refusal;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.PackedEntries;
import io.spike.store.proto.PackedEntry;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.proto.SegmentRow;
import io.spike.store.proto.TemporaryEntries;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Accepts or rejects one step of compaction. The leader supplies the encrypted rows; which entries and hashes leave the
 * log is decided here. Pure. A malformed command throws {@link IllegalArgumentException}.
 */
final class CompactionDecider {

  private final CompactLog command;
  private final LogView log;
  private final SegmentCatalog catalog;
  private final StorageState storage;
  private final SegmentChanges changes;
  private final Map<ByteString, ByteString> proposedRows = new HashMap<>();

  CompactionDecider(CompactLog command, LogView log) {
    this.command = command;
    this.log = log;
    this.catalog = new SegmentCatalog(log.rows());
    this.storage = catalog.state();
    this.changes = new SegmentChanges(log.rows());
  }

  Decision decide() {
    CompactionStep step = CompactionStep.of(command.getStep());
    require(Cluster.of(log).featureLevel() >= step.minFeatureLevel());
    require((storage.enabled() || step == CompactionStep.ERASE_REPLACED)
        && command.getTokensCount() <= CompactCommand.MAX_ENTRIES);
    boolean evicts = step == CompactionStep.TRIM || step == CompactionStep.ARCHIVE;
    if (command.getRevision() != storage.revision()
        || (evicts && (!storage.isOverLimit() || storage.archives() != (step == CompactionStep.ARCHIVE)))) {
      return Decision.refuse(new Refusal.NothingNew());
    }
    if (!command.getEpochsList().stream()
        .allMatch(used -> log.keyEpoch(used.getTenant()).equals(OptionalInt.of(used.getEpoch())))) {
      return Decision.refuse(new Refusal.NothingNew());
    }
    byte[] hash = CompactCommand.hash(command);
    Cluster cluster = Cluster.of(log);
    require(Ed25519.verify(cluster.logPublicKey(), CompactCommand.signedText(cluster, hash),
        ProtoFields.requireLength(command.getSignature(), Ed25519.SIGNATURE_BYTES)));
    stageProposedRows();
    RecordRemoval removal = new RecordRemoval(command, log, changes);
    switch (step) {
      case PACK -> pack(command.getFirst(), command.getLast());
      case TRIM -> trim();
      case REMOVE_TOKENS -> removal.removeTokens();
      case REMOVE_TEMPORARY -> removal.removeTemporary();
      case ERASE_REPLACED -> removal.eraseReplaced();
      case EXPIRE -> changes.set(StorageState.Counter.PURGE_DUE, 1);
      case PURGE -> changes.set(StorageState.Counter.PURGE_DUE, 0);
      case ARCHIVE, REWRITE -> {
      }
    }
    changes.set(StorageState.Counter.REVISION, log.sequence() + 1);
    return changes.accept(new LogCompacted(step, command.getFirst(), command.getLast(), hash));
  }

  private void stageProposedRows() {
    for (SegmentRow row : command.getRowsList()) {
      byte[] key = row.getKey().toByteArray();
      byte[] value = row.getValue().toByteArray();
      require(isWritable(key, value) && proposedRows.put(row.getKey(), row.getValue()) == null);
      changes.put(key, value.length == 0 ? null : value);
    }
  }

  private static boolean isWritable(byte[] key, byte[] value) {
    return switch (SegmentKeys.table(key)) {
      case SegmentKeys.DATA, SegmentKeys.INFO, SegmentKeys.BLOCK_TABLE, SegmentKeys.LAST_PACKED, SegmentKeys.SUMMARY ->
        key.length >= 2 + 8 && key.length < ScrubRange.MAX_KEY;
      case SegmentKeys.UNSUMMARIZED -> key.length == 2 + 8 + 4;
      case SegmentKeys.OLDEST_EPOCH -> key.length == 2 + 4 && value.length == 4;
      default -> false;
    };
  }

  private void pack(long first, long last) {
    require(first == storage.packedUpTo() + 1 && last >= first && last - first < CompactCommand.MAX_ENTRIES);
    byte[] checkpoint = log.head(Subject.LOG, BlindedName.NONE);
    require(checkpoint != null && last <= CheckpointState.decode(checkpoint).treeSize());

    List<Entry> entries = log.entries(first, last, CompactCommand.MAX_ENTRIES);
    List<byte[]> bytes = log.rows().entries(first, last, CompactCommand.MAX_ENTRIES);
    Set<Long> tokens = Set.copyOf(command.getTokensList());
    Set<Long> remaining = new HashSet<>();
    SortedSet<Long> cuts = checkpointSizes(entries, last);
    TemporaryEntries.Builder temporary = TemporaryEntries.newBuilder().addAllCheckpointSizes(cuts);
    PackedEntries.Builder packed = PackedEntries.newBuilder();
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      long sequence = entry.header().sequence();
      boolean leavesLog = SegmentEvent.isPackable(entry.event());
      if (entry.header().isTemporary()) {
        temporary.addSequences(sequence);
      }
      if (leavesLog || entry.header().isTemporary() || tokens.contains(sequence)) {
        PackedEntry.Builder copy = packed.addEntriesBuilder().setEntry(wrap(bytes.get(i)));
        if (entry.event() instanceof AccessBatch) {
          catalog.sections(sequence).forEach(section -> copy.addSections(section.getSection()));
          changes.put(SegmentKeys.sections(sequence), null);
        }
      }
      if (leavesLog) {
        changes.removeEntry(entry.header());
      } else {
        remaining.add(sequence);
        cuts.addAll(List.of(sequence - 1, sequence));
      }
    }
    require(proposedRows.containsKey(wrap(SegmentKeys.info(first))));
    require(packed.build().equals(SegmentCodec.parseCompressed(PackedEntries.parser(),
        proposedRows.getOrDefault(wrap(SegmentKeys.entries(first)), ByteString.EMPTY).toByteArray())));
    replaceNodes(Tile.of(log.tree(), first, entries.getLast().header().logTime(), cuts), remaining);
    if (temporary.getSequencesCount() > 0) {
      changes.put(SegmentKeys.temporary(first), temporary.build().toByteArray());
    }
    changes.set(StorageState.Counter.PACKED_UP_TO, last);
  }

  /** The signed tree sizes up to {@code last}, and that size itself. A checkpoint's entry may follow the range. */
  private SortedSet<Long> checkpointSizes(List<Entry> range, long last) {
    SortedSet<Long> sizes = new TreeSet<>();
    List<Entry> entries = range;
    while (!entries.isEmpty() && (sizes.isEmpty() || sizes.last() < last)) {
      for (Entry entry : entries) {
        if (entry.event() instanceof LogEvent.Checkpointed signed) {
          sizes.add(SignedCheckpoint.parse(signed.checkpoint()).orElseThrow().checkpoint().size());
        }
      }
      entries = log.entries(entries.getLast().header().sequence() + 1, log.sequence(), 64);
    }
    sizes.tailSet(last).clear();
    sizes.add(last);
    return sizes;
  }

  /** Remaining entries keep their leaves, against which the row comparison checks them. */
  private void replaceNodes(Tile tile, Set<Long> remaining) {
    changes.put(SegmentKeys.tile(tile.last()), tile.encode());
    for (long end = tile.first(); end <= tile.last(); end++) {
      for (int level = remaining.contains(end) ? 1 : 0; level <= Long.numberOfTrailingZeros(end); level++) {
        if (tile.replaces(level, (end >> level) - 1)) {
          changes.add(Change.delete(Family.MERKLE, RowKeys.merkleNode(level, (end >> level) - 1)));
        }
      }
    }
  }

  private void trim() {
    SegmentInfo segment = catalog.segment(command.getFirst()).orElseThrow(IllegalArgumentException::new);
    long logTime = log.packedRangeEndTime(segment.getLast()).orElseThrow(IllegalArgumentException::new);
    changes.set(StorageState.Counter.TRIMMED_UP_TO, Math.max(storage.trimmedUpTo(), segment.getLast()));
    changes.set(StorageState.Counter.TRIMMED_TIME,
        Math.max(storage.trimmedTime(), Math.max(logTime, segment.getMaxTime())));
  }
}
