package io.spike.store.segment;

import static io.spike.store.proposal.ProtoFields.require;

import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.proposal.LogView;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.TemporaryEntries;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.secret.PruneDecider;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Decides the compaction steps that remove metadata records. Pure. A command that would remove something too early
 * throws {@link IllegalArgumentException}.
 */
record RecordRemoval(CompactLog command, LogView log, SegmentChanges changes) {

  /** For entries that state no lifetime, so only the leader can tell that they belong to tokens. */
  void removeTokens() {
    StorageState storage = new StorageState(log.rows());
    require(command.getLast() > storage.tokensRemovedUpTo() && command.getLast() <= storage.packedUpTo());
    for (long sequence : command.getTokensList()) {
      Header header = requireRecord(sequence);
      require(header.tenant() == 0 && sequence <= command.getLast()
          && log.logTime() - header.logTime() >= CompactCommand.TOKEN_AGE_NANOS);
      remove(header);
    }
    changes.set(StorageState.Counter.TOKENS_REMOVED_UP_TO, command.getLast());
  }

  void removeTemporary() {
    SegmentCatalog catalog = new SegmentCatalog(log.rows());
    TemporaryEntries listed = catalog.temporaryEntries(command.getFirst()).orElseThrow(IllegalArgumentException::new);
    Tile tile = catalog.tile(command.getFirst()).orElseThrow(IllegalArgumentException::new);
    Set<Long> removed = new HashSet<>();
    for (long sequence : command.getTokensList()) {
      Header header = requireRecord(sequence);
      require(header.isTemporary() && sequence >= tile.first() && sequence <= tile.last() && removed.add(sequence)
          && log.logTime() >= EntryLifetime.removableFrom(header, !isCurrent(header)));
      // No older content may remain, or a restore to an earlier position could take it for the record of that time.
      log.entry(header.previousSequence()).map(Entry::header).filter(previous -> !removed.contains(previous.sequence()))
          .ifPresent(previous -> {
            require(!previous.isTemporary());
            eraseValue(previous.sequence());
          });
      remove(header);
    }
    shrink(tile, listed, removed);
  }

  /** Merges the hashes of removed entries, which would otherwise be permanent. */
  private void shrink(Tile tile, TemporaryEntries listed, Set<Long> removed) {
    SortedSet<Long> cuts = new TreeSet<>(listed.getCheckpointSizesList());
    cuts.tailSet(tile.last()).clear();
    cuts.add(tile.last());
    TemporaryEntries.Builder left = listed.toBuilder().clearSequences();
    for (Entry entry : log.entries(tile.first(), tile.last(), CompactCommand.MAX_ENTRIES)) {
      long sequence = entry.header().sequence();
      if (!removed.contains(sequence)) {
        cuts.addAll(List.of(sequence - 1, sequence));
        if (entry.header().isTemporary()) {
          left.addSequences(sequence);
        }
      }
    }
    changes.put(SegmentKeys.tile(tile.last()),
        Tile.of(new MerkleTree(tile::hash), tile.first(), tile.time(), cuts).encode());
    changes.put(SegmentKeys.temporary(tile.first()), left.getSequencesCount() == 0 ? null : left.build().toByteArray());
  }

  /** The command names the entries that replaced them, as evidence. */
  void eraseReplaced() {
    for (long sequence : command.getTokensList()) {
      Header header = requireRecord(sequence);
      require(header.previousSequence() != 0 && sequence <= command.getLast()
          && log.logTime() - header.logTime() >= PruneDecider.HISTORY_PERIOD_NANOS);
      eraseValue(header.previousSequence());
    }
  }

  private Header requireRecord(long sequence) {
    return log.entry(sequence).map(Entry::header).filter(header -> header.kind() == EntryKind.NOTE_WRITTEN)
        .orElseThrow(IllegalArgumentException::new);
  }

  private void eraseValue(long sequence) {
    changes.add(Change.delete(Family.PAYLOADS, RowKeys.payload(sequence, PayloadType.VALUE)));
  }

  private void remove(Header header) {
    changes.removeEntry(header);
    changes.add(Change.delete(Family.MERKLE, RowKeys.merkleNode(0, header.sequence() - 1)));
    if (isCurrent(header)) {
      changes.add(Change.delete(Family.HEADS, headKey(header)));
    }
  }

  private boolean isCurrent(Header header) {
    byte[] head = log.rows().get(Family.HEADS, headKey(header));
    return head != null && MetadataHead.decode(head) == header.sequence();
  }

  private static byte[] headKey(Header header) {
    return RowKeys.head(header.tenant(), Subject.NOTE, header.stream());
  }
}
