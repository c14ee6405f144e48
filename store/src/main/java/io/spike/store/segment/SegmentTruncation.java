package io.spike.store.segment;

import io.spike.store.audit.RetentionState;
import io.spike.store.audit.StorageSettings;
import io.spike.store.entry.Subject;
import io.spike.store.proto.BlockTable;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.proto.TemporaryEntries;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Copies the rows of compaction for a log that is cut off after an entry. The summary cannot be rolled back without
 * keys, so it keeps later reads, which did happen.
 *
 * @param last a sequence at which a tile can end, if it is packed
 * @param tenants those that existed then; the numbers of the others will be assigned again
 */
public record SegmentTruncation(SegmentCatalog source, long last, Set<Integer> tenants) {

  /** Adds the rows to a database that has the heads as of {@link #last}. */
  public void copyTo(Database target) throws IOException {
    StorageState state = source.state();
    ByteBuffer progress = ByteBuffer.allocate(StorageState.ROW_BYTES)
        .putLong(StorageState.Counter.PACKED_UP_TO.offset, Math.min(last, state.packedUpTo()))
        .putLong(StorageState.Counter.TRIMMED_UP_TO.offset, Math.min(last, state.trimmedUpTo()))
        .putLong(StorageState.Counter.TRIMMED_TIME.offset, state.trimmedTime())
        .putLong(StorageState.Counter.TOKENS_REMOVED_UP_TO.offset, Math.min(last, state.tokensRemovedUpTo()));
    for (Family family : List.of(Family.PAYLOADS, Family.MERKLE)) {
      source.rows().scan(family, new byte[0], SegmentKeys.prefix((byte) 0), (key, value) -> {
        truncate(key, value).ifPresent(row -> {
          SegmentChanges.count(progress, row.key(), row.value(), 1);
          write(target, row);
        });
        return true;
      });
    }
    target.write(List.of(Change.put(Family.PAYLOADS, SegmentKeys.prefix(SegmentKeys.PROGRESS), progress.array())));
    tenants.forEach(tenant -> markLaterExpiry(tenant, target));
    byte[] settings = RowKeys.head(0, Subject.LOG, StorageSettings.STREAM);
    if (state.packedUpTo() > 0 && target.get(Family.HEADS, settings) == null) {
      // Compaction was turned on later, but has packed these entries too.
      target
          .write(List.of(Change.put(Family.HEADS, settings, new StorageSettings(true, 0, state.archives()).encode())));
    }
  }

  /** The restored log lacks the entry that removed these records, but its results must still be marked incomplete. */
  private void markLaterExpiry(int tenant, Database target) {
    byte[] key = RowKeys.head(tenant, Subject.AUDIT, RetentionState.STREAM);
    RetentionState then = RetentionState.decodeOrEmpty(target.get(Family.HEADS, key));
    RetentionState now = RetentionState.decodeOrEmpty(source.rows().get(Family.HEADS, key));
    long upTo = Stream.of(RetentionState.AuditKind.values())
        .filter(kind -> now.removedUpTo(kind) > then.removedUpTo(kind)
            || now.summaryRemovedUpTo(kind) > then.summaryRemovedUpTo(kind))
        .mapToLong(now::removedUpTo).reduce(source.expiredBeforeRestore(tenant), Math::max);
    if (upTo > 0) {
      write(target, Change.put(Family.PAYLOADS, SegmentKeys.expiredBeforeRestore(tenant),
          ByteBuffer.allocate(8).putLong(Math.min(last, upTo)).array()));
    }
  }

  private Optional<Change> truncate(byte[] key, byte[] value) {
    if (SegmentKeys.table(key) == SegmentKeys.TILE) {
      return Tile.decode(value).upTo(last)
          .map(tile -> Change.put(Family.MERKLE, SegmentKeys.tile(tile.last()), tile.encode()));
    }
    return isKept(key) ? Optional.of(Change.put(Family.PAYLOADS, key, truncateValue(key, value))) : Optional.empty();
  }

  private boolean isKept(byte[] key) {
    ByteBuffer fields = SegmentKeys.fields(key);
    return switch (SegmentKeys.table(key)) {
      case SegmentKeys.PROGRESS, SegmentKeys.OLDEST_EPOCH, SegmentKeys.LAST_PACKED,
          SegmentKeys.EXPIRED_BEFORE_RESTORE ->
        false;
      case SegmentKeys.SUMMARY -> tenants.contains(SegmentKeys.tenantOfSummary(key));
      default -> fields.getLong() <= last && (!fields.hasRemaining() || tenants.contains(fields.getInt()));
    };
  }

  private byte[] truncateValue(byte[] key, byte[] value) {
    return switch (SegmentKeys.table(key)) {
      case SegmentKeys.INFO -> {
        SegmentInfo segment = SegmentCodec.parse(SegmentInfo.parser(), value);
        yield segment.toBuilder().setLast(Math.min(last, segment.getLast())).build().toByteArray();
      }
      case SegmentKeys.TEMPORARY -> {
        TemporaryEntries all = SegmentCodec.parse(TemporaryEntries.parser(), value);
        yield all.toBuilder().clearSequences()
            .addAllSequences(all.getSequencesList().stream().filter(sequence -> sequence <= last).toList()).build()
            .toByteArray();
      }
      case SegmentKeys.BLOCK_TABLE -> BlockTable.newBuilder()
          .addAllBlocks(SegmentCodec.parse(BlockTable.parser(), value)
              .getBlocksList().stream().filter(block -> tenants.contains(block.getTenant())).toList())
          .build().toByteArray();
      case SegmentKeys.SUMMARY -> {
        SummaryRow row = SummaryRow.decode(value);
        yield new SummaryRow(row.kind(), Math.min(last, row.sequence()), row.envelope()).encode();
      }
      default -> value;
    };
  }

  private static void write(Database target, Change row) {
    try {
      target.write(List.of(row));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
