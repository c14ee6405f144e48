package io.spike.store.compaction;

import static io.spike.store.proposal.ProtoFields.wrap;

import com.google.protobuf.ByteString;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.history.AuditKeys;
import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.BlockTable;
import io.spike.store.proto.CompactLog;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.SegmentKeys;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the rows of one compaction step. Create it before reading what it depends on: the log rejects it if another
 * step, or a change of a tenant's key, comes first. Not thread-safe.
 */
final class Step {

  /** Work that can be split is submitted at this size. */
  private static final int FULL_BYTES = 512 << 10;

  private final CompactionContext context;
  private final CompactLog.Builder command;
  private final Map<ByteString, ByteString> rows = new LinkedHashMap<>();
  private final Map<Integer, TenantKeys> keys = new HashMap<>();
  private long bytes;

  Step(CompactionContext context, CompactionStep step) {
    this.context = context;
    this.command = CompactLog.newBuilder().setStep(step.code()).setRevision(context.log().storage().revision());
  }

  Step range(long first, long last) {
    command.setFirst(first).setLast(last);
    return this;
  }

  TenantKeys keys(int tenant) {
    return keys.computeIfAbsent(tenant, number -> AuditKeys.of(context.auditLog(), number));
  }

  void put(byte[] key, byte[] value) {
    ByteString replaced = rows.put(wrap(key), wrap(value));
    bytes += value.length + (replaced == null ? key.length : -replaced.size());
  }

  void delete(byte[] key) {
    put(key, new byte[0]);
  }

  void addRecord(long sequence) {
    command.addTokens(sequence);
  }

  void putBlocks(long segment, List<BlockInfo> blocks) {
    put(SegmentKeys.blockTable(segment), BlockTable.newBuilder().addAllBlocks(blocks).build().toByteArray());
  }

  /** The caller takes the block out of its table. */
  void deleteBlock(long segment, BlockInfo block) {
    delete(SegmentKeys.block(segment, block));
    delete(SegmentKeys.filter(segment, block));
  }

  void deleteLocalCopy(long segment) {
    delete(SegmentKeys.entries(segment));
    context.catalog().blocks(segment).forEach(block -> deleteBlock(segment, block));
  }

  /** Counts bytes that a later step for the same range will need. */
  void reserve(long more) {
    bytes += more;
  }

  long bytes() {
    return bytes;
  }

  boolean isFull() {
    return bytes >= FULL_BYTES;
  }

  void submitUnlessEmpty() throws Exception {
    if (!rows.isEmpty()) {
      submit();
    }
  }

  void submit() throws Exception {
    rows.forEach((key, value) -> command.addRowsBuilder().setKey(key).setValue(value));
    keys.forEach((tenant, used) -> command.addEpochsBuilder().setTenant(tenant).setEpoch(used.epoch()));
    byte[] proposal;
    try (SecretBytes logKey = context.unsealed().get().keys().logKey()) {
      proposal = CompactCommand.propose(command.build(), context.log().state().requireCluster(), logKey);
    }
    context.submit(proposal);
  }
}
