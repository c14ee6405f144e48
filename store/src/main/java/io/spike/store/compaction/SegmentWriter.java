package io.spike.store.compaction;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.crypto.AuditEnvelope;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.PaddedCipher;
import io.spike.store.entry.PayloadType;
import io.spike.store.history.AuditKeys;
import io.spike.store.history.AuditLogReader;
import io.spike.store.history.BlockFilter;
import io.spike.store.history.BlockId;
import io.spike.store.history.LoggedEntry;
import io.spike.store.index.AuditRecordExtractor;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SegmentRecords;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.proto.BlockContent;
import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.BlockItem;
import io.spike.store.proto.BlockKind;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.SegmentCodec;
import io.spike.store.segment.SegmentKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sorts the payloads of entries into encrypted blocks, and adds their records to the summary. For one step. */
final class SegmentWriter {

  /**
   * A block without keys gains its summary rows later, in one step. Each record can add several rows that
   * repeat it, so the block counts this many times.
   */
  private static final int UNSUMMARIZED_FACTOR = 12;

  private final CompactionContext context;
  private final Step step;
  private final SegmentInfo.Builder info;
  private final AuditRecordExtractor extractor;
  private final AuditLogReader reader;
  private final Map<Integer, Boolean> hasKeys = new HashMap<>();
  private final Map<BlockId, BlockContent.Builder> contents = new LinkedHashMap<>();
  private final Map<BlockId, Set<String>> terms = new HashMap<>();
  private final List<IndexedRecord> records = new ArrayList<>();

  SegmentWriter(CompactionContext context, Step step, SegmentInfo info) {
    this.context = context;
    this.step = step;
    this.info = info.toBuilder();
    this.extractor = context.newExtractor();
    this.reader = context.auditLog().newReader();
  }

  /** Adds a tenant's part of an entry, unless the tenant is erased. */
  void add(LoggedEntry entry, int tenant) throws DecryptionException {
    if (context.isErased(tenant)) {
      return;
    }
    if (entry.section(tenant).isPresent()) {
      addItem(entry, BlockId.ofRecords(tenant));
    }
    if (entry.header().payload(PayloadType.DESCRIPTOR).isPresent()) {
      addItem(entry, BlockId.ofDescriptor(entry.header()));
    }
    for (IndexedRecord record : hasKeys(tenant) ? extractor.extract(entry, tenant) : List.<IndexedRecord>of()) {
      records.add(record);
      Set<String> blockTerms = terms.computeIfAbsent(AuditRecordExtractor.blockOf(entry, tenant), _ -> new HashSet<>());
      blockTerms.addAll(SegmentRecords.filterTerms(record.access()));
      if (record.access().request().isEmpty()) {
        blockTerms.add(entry.header().request().toString());
      }
      long time = record.position().time();
      info.setMinTime(info.getMaxTime() == 0 ? time : Math.min(time, info.getMinTime()))
          .setMaxTime(Math.max(time, info.getMaxTime()));
    }
  }

  /** Decided once, so that a block is not half decrypted. */
  private boolean hasKeys(int tenant) {
    return hasKeys.computeIfAbsent(tenant, context::hasKeys);
  }

  private void addItem(LoggedEntry entry, BlockId block) throws DecryptionException {
    BlockItem stored = entry.item(block).orElse(null);
    if (stored != null) {
      BlockItem.Builder item = stored.toBuilder();
      if (block.kind() == BlockKind.ACCESS_RECORDS && entry.sections().isEmpty()) {
        item.setMissing(reader.missingBefore(entry, block.tenant()));
      }
      if (hasKeys(block.tenant())) {
        decrypt(entry, block, item);
      }
      contents.computeIfAbsent(block, _ -> BlockContent.newBuilder()).addItems(item);
    }
  }

  private void decrypt(LoggedEntry entry, BlockId block, BlockItem.Builder item) {
    try {
      if (block.kind() == BlockKind.ACCESS_RECORDS) {
        item.setContent(wrap(entry.decryptFrame(block.tenant()).orElseThrow().encode()));
      } else {
        DecryptedDescriptor descriptor = entry.decryptDescriptor().orElseThrow();
        item.setSalt(wrap(descriptor.salt())).setContent(wrap(descriptor.content()));
      }
      item.clearEncrypted();
    } catch (DecryptionException _) {
      // Damaged ciphertext is kept, and reported as a gap. Missing keys end the step.
      AuditKeys.of(context.auditLog(), block.tenant());
    }
  }

  /** Adds the blocks, their table, the segment's description and the summary rows to the step. */
  void finish(List<BlockInfo> unchangedBlocks) {
    List<BlockInfo> blocks = new ArrayList<>(unchangedBlocks);
    contents.forEach((id, content) -> blocks.add(writeBlock(id, content.build().toByteArray())));
    step.putBlocks(info.getFirst(), blocks);
    step.put(SegmentKeys.info(info.getFirst()), info.build().toByteArray());
    new SummaryWriter(context, step).add(records);
  }

  private BlockInfo writeBlock(BlockId id, byte[] content) {
    BlockInfo block = BlockInfo.newBuilder().setTenant(id.tenant()).setKind(id.kind())
        .setHasRecords(terms.containsKey(id)).build();
    byte[] rowKey = SegmentKeys.block(info.getFirst(), block);
    if (!hasKeys(id.tenant())) {
      step.put(rowKey, content);
      step.put(SegmentKeys.unsummarized(info.getFirst(), id.tenant()), new byte[]{1});
      step.reserve((long) UNSUMMARIZED_FACTOR * content.length);
      return block;
    }
    byte[] key = Crypto.random(Crypto.KEY_BYTES);
    byte[] wrappedKey = AuditEnvelope.encrypt(step.keys(id.tenant()), rowKey, key);
    PaddedCipher cipher = PaddedCipher.consuming(key);
    step.put(rowKey, cipher.encrypt(rowKey, SegmentCodec.compress(content)));
    Set<String> blockTerms = terms.get(id);
    if (blockTerms != null) {
      byte[] filterKey = SegmentKeys.filter(info.getFirst(), block);
      step.put(filterKey, cipher.encrypt(filterKey, BlockFilter.of(blockTerms)));
    }
    return block.toBuilder().setKey(wrap(wrappedKey)).build();
  }
}
