package io.spike.store.history;

import static io.spike.store.proposal.ProtoFields.wrap;

import com.google.protobuf.ByteString;
import io.spike.store.audit.RetentionState;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.AuditEnvelope;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.PaddedCipher;
import io.spike.store.entry.Entry;
import io.spike.store.proto.BlockContent;
import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.BlockItem;
import io.spike.store.proto.BlockKind;
import io.spike.store.proto.PackedEntries;
import io.spike.store.proto.PackedEntry;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.Section;
import io.spike.store.segment.SegmentCatalog;
import io.spike.store.segment.SegmentCodec;
import io.spike.store.segment.SegmentKeys;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads one segment on demand, from this node or the archive. What compaction deletes meanwhile appears as removed.
 * Methods may throw {@link ArchiveUnavailableException}. Not thread-safe.
 */
public final class Segment implements LoggedEntry.Items {

  private final AuditLog source;
  private final SegmentCatalog catalog;
  private final SegmentInfo info;
  private final Map<BlockId, BlockInfo> blocks = new LinkedHashMap<>();
  private final Map<BlockId, Map<Long, BlockItem>> contents = new HashMap<>();
  private final Map<Integer, RetentionState> retention = new HashMap<>();
  private @Nullable NavigableMap<Long, LoggedEntry> entries;
  private @Nullable Map<ByteString, ByteString> archivedRows;
  private boolean includesExpired;

  Segment(AuditLog source, SegmentInfo info) {
    this.source = source;
    this.catalog = source.log.segments();
    this.info = info;
    catalog.blocks(info.getFirst()).forEach(block -> blocks.put(BlockId.of(block), block));
  }

  /** Also reads records that have expired but are not deleted yet. */
  public Segment includingExpired() {
    includesExpired = true;
    return this;
  }

  public SegmentInfo info() {
    return info;
  }

  public List<BlockInfo> blocks() {
    return List.copyOf(blocks.values());
  }

  /** False if it has no metadata record of these tenants. Never reads the archive. */
  public boolean mayHaveChangesOf(Set<Integer> tenants) {
    // A block without a key was packed while its tenant was sealed, so its records are not known.
    return blocks.values().stream()
        .anyMatch(block -> block.getKind() == BlockKind.DESCRIPTORS && tenants.contains(block.getTenant())
            && (block.getHasRecords() || block.getKey().isEmpty()));
  }

  /** By sequence. */
  public NavigableMap<Long, LoggedEntry> entries() {
    if (entries == null) {
      NavigableMap<Long, LoggedEntry> found = new TreeMap<>();
      for (PackedEntry packed : row(SegmentKeys.entries(info.getFirst()))
          .map(row -> SegmentCodec.parseCompressed(PackedEntries.parser(), row).getEntriesList()).orElse(List.of())) {
        Entry entry = EntryCodec.decode(packed.getEntry().toByteArray());
        found.put(entry.header().sequence(),
            new LoggedEntry(source, entry, packed.getSectionsList().stream().map(Section::decode).toList(), this));
      }
      // A restore to an earlier position may have cut the segment short.
      entries = found.headMap(info.getLast(), true);
    }
    return entries;
  }

  /** False only if the block has no record with all of these {@link BlockFilter} terms. Never reads the archive. */
  public boolean mayContain(BlockInfo block, List<String> terms) {
    byte[] key = SegmentKeys.filter(info.getFirst(), block);
    Optional<byte[]> row = terms.isEmpty() ? Optional.empty() : catalog.row(key);
    try {
      return row.isEmpty() || BlockFilter.mayContainAll(cipher(block).decrypt(key, row.get()), terms);
    } catch (DecryptionException _) {
      return true;
    }
  }

  @Override
  public boolean has(BlockId block, long sequence) {
    RetentionState periods = retention.computeIfAbsent(block.tenant(), source.log::retention);
    return blocks.containsKey(block)
        && (includesExpired || sequence > block.recordKind().map(periods::removedUpTo).orElse(0L));
  }

  @Override
  public Optional<BlockItem> get(BlockId block, long sequence) throws DecryptionException {
    if (!has(block, sequence)) {
      return Optional.empty();
    }
    Map<Long, BlockItem> items = contents.get(block);
    if (items == null) {
      items = read(Objects.requireNonNull(blocks.get(block))).stream()
          .collect(Collectors.toMap(BlockItem::getSequence, item -> item));
      contents.put(block, items);
    }
    return Optional.ofNullable(items.get(sequence));
  }

  private List<BlockItem> read(BlockInfo block) throws DecryptionException {
    byte[] key = SegmentKeys.block(info.getFirst(), block);
    byte[] row = row(key).orElse(null);
    if (row == null) {
      return List.of();
    }
    if (!block.getKey().isEmpty()) {
      return SegmentCodec.parseCompressed(BlockContent.parser(), cipher(block).decrypt(key, row)).getItemsList();
    }
    // A block without a key is the only kind whose row can be replaced.
    BlockInfo current = catalog.blocks(info.getFirst()).stream()
        .filter(each -> BlockId.of(each).equals(BlockId.of(block))).findFirst().orElse(block);
    return current.equals(block) ? SegmentCodec.parse(BlockContent.parser(), row).getItemsList() : read(current);
  }

  private PaddedCipher cipher(BlockInfo block) throws DecryptionException {
    return PaddedCipher.consuming(AuditEnvelope.decrypt(source.keys(block.getTenant()),
        SegmentKeys.block(info.getFirst(), block), block.getKey().toByteArray()));
  }

  private Optional<byte[]> row(byte[] key) {
    if (archivedRows == null) {
      Optional<byte[]> local = catalog.row(key);
      SegmentInfo current = local.isPresent() ? null : catalog.segment(info.getFirst()).orElse(null);
      if (current == null || !current.hasArchived() || current.getExpired()) {
        return local;
      }
      archivedRows = source.archive().rows(current);
    }
    return Optional.ofNullable(archivedRows.get(wrap(key))).map(ByteString::toByteArray);
  }
}
