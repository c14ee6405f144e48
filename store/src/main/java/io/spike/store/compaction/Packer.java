package io.spike.store.compaction;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.history.LoggedEntry;
import io.spike.store.history.Segment;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.proto.PackedEntries;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.Section;
import io.spike.store.segment.SegmentCodec;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.StorageState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Chooses the next range of the log and packs it into a segment. */
final class Packer {

  private static final long MIN_INPUT_BYTES = 32 << 10;
  private static final long MAX_INPUT_BYTES = 4 << 20;
  /** The limit holds at least this many segments, so that it removes history in small steps. */
  private static final int SEGMENTS_PER_LIMIT = 8;
  /** About what an entry takes with its descriptor and hashes. */
  private static final int ENTRY_BYTES = 500;
  /** Below the size that Raft accepts. */
  private static final long MAX_STEP_BYTES = 3 << 20;
  /** Records expire by segment, so this much later than they could. */
  private static final long MAX_SPAN_NANOS = Duration.ofHours(6).toNanos();

  private final CompactionContext context;
  private final LogStore log;
  /** The argument and result of the last {@link #unbatchedBytes}. */
  private long unbatchedFrom;
  private long unbatchedBytes;

  Packer(CompactionContext context) {
    this.context = context;
    this.log = context.log();
  }

  /**
   * Returns false if no segment is due.
   *
   * @param required entries up to here are due regardless of their size and age
   */
  boolean packNext(long signedUpTo, long required) throws Exception {
    Step step = new Step(context, CompactionStep.PACK);
    StorageState storage = log.storage();
    long first = storage.packedUpTo() + 1;
    long targetBytes = storage.sizeLimit() == 0
        ? MAX_INPUT_BYTES
        : Math.clamp(storage.sizeLimit() / SEGMENTS_PER_LIMIT, MIN_INPUT_BYTES, MAX_INPUT_BYTES);
    long backlog = signedUpTo - storage.packedUpTo();
    if (backlog <= 0) {
      return false;
    }
    Header oldest = log.entryAtOrAfter(first).header();
    boolean canWait = first > required && log.state().logTime() - oldest.logTime() < MAX_SPAN_NANOS;
    if (canWait && backlog < CompactCommand.MAX_ENTRIES
        && storage.pendingBytes() + unbatchedBytes(first) + backlog * ENTRY_BYTES < targetBytes) {
      return false;
    }
    Range next = nextRange(first, signedUpTo, targetBytes);
    List<Entry> range = next.entries();
    if (canWait && new CheckpointSchedule(log).isDeferring()) {
      // The pending bytes include entries whose checkpoint is deferred.
      if (!next.isFull()) {
        return false;
      }
      range = range.subList(0, alignedLength(first, range.size()));
    }
    pack(step, range);
    while (step.bytes() > MAX_STEP_BYTES && range.size() > 1) {
      range = range.subList(0, range.size() / 2);
      step = new Step(context, CompactionStep.PACK);
      pack(step, range);
    }
    step.submit();
    return true;
  }

  /** The access records from before compaction was on, which the pending bytes omit. No more are written. */
  private long unbatchedBytes(long first) {
    if (first != unbatchedFrom) {
      unbatchedBytes = log.readEntries(first, log.state().sequence(), CompactCommand.MAX_ENTRIES).stream()
          .map(StoredEntry::header).filter(header -> header.kind() == EntryKind.ACCESS_RECORDED)
          .mapToLong(header -> header.payload(PayloadType.VALUE).map(PayloadInfo::size).orElse(0)).sum();
      unbatchedFrom = first;
    }
    return unbatchedBytes;
  }

  /**
   * Gives up at most a quarter of a range, so that it ends at a multiple of the largest possible power of two. Every
   * Merkle node that crosses the end is permanent, and so are its children.
   */
  private static int alignedLength(long first, int length) {
    long last = first + length - 1;
    long earliest = last - length / 4;
    while (last - Long.lowestOneBit(last) >= earliest) {
      last -= Long.lowestOneBit(last);
    }
    return (int) (last - first + 1);
  }

  private record Range(List<Entry> entries, boolean isFull) {}

  private Range nextRange(long first, long last, long targetBytes) {
    List<Entry> range = new ArrayList<>();
    long bytes = 0;
    for (StoredEntry each : log.readEntries(first, last, CompactCommand.MAX_ENTRIES)) {
      Header header = each.header();
      if (!range.isEmpty()
          && (bytes >= targetBytes || header.logTime() - range.getFirst().header().logTime() > MAX_SPAN_NANOS)) {
        break;
      }
      range.add(each.entry());
      bytes += ENTRY_BYTES + switch (header.kind()) {
        case ACCESS_BATCH ->
          context.catalog().row(SegmentKeys.sections(header.sequence())).map(row -> row.length).orElse(0);
        case ACCESS_RECORDED -> header.payload(PayloadType.VALUE).map(PayloadInfo::size).orElse(0);
        default -> 0;
      };
    }
    return new Range(range, bytes >= targetBytes || range.size() == CompactCommand.MAX_ENTRIES);
  }

  private void pack(Step step, List<Entry> range) throws DecryptionException {
    long first = range.getFirst().header().sequence();
    long last = range.getLast().header().sequence();
    SegmentWriter writer = new SegmentWriter(context, step.range(first, last), SegmentInfo.newBuilder().setFirst(first)
        .setLast(last).setArchiveKey(wrap(Crypto.random(Crypto.KEY_BYTES))).build());
    PackedEntries.Builder entries = PackedEntries.newBuilder();
    for (Entry entry : range) {
      if (!entry.header().isTemporary() && context.isTokenRecord(entry)) {
        step.addRecord(entry.header().sequence());
      } else if (!entry.header().isTemporary() && !SegmentEvent.isPackable(entry.event())) {
        continue;
      }
      LoggedEntry logged = context.auditLog().load(entry);
      entries.addEntriesBuilder().setEntry(wrap(logged.bytes()))
          .addAllSections(wrap(logged.sections().stream().map(Section::encode).toList()));
      for (int tenant : logged.tenants()) {
        writer.add(logged, tenant);
        logged.progress(tenant)
            .ifPresent(progress -> step.put(SegmentKeys.lastPacked(tenant, logged.node()), progress.encode()));
      }
    }
    step.put(SegmentKeys.entries(first), SegmentCodec.compress(entries.build().toByteArray()));
    writer.finish(List.of());
  }

  /** Replaces the blocks that were packed without a tenant's keys. */
  void repack(long first, int tenant) throws Exception {
    Step step = new Step(context, CompactionStep.REWRITE);
    Segment segment = context.auditLog().open(context.catalog().segment(first).orElseThrow());
    step.range(first, segment.info().getLast()).delete(SegmentKeys.unsummarized(first, tenant));
    segment.blocks().stream().filter(block -> block.getTenant() == tenant)
        .forEach(block -> step.deleteBlock(first, block));
    SegmentWriter writer = new SegmentWriter(context, step, segment.info());
    for (LoggedEntry entry : segment.entries().values()) {
      if (entry.tenants().contains(tenant)) {
        writer.add(entry, tenant);
      }
    }
    writer.finish(segment.blocks().stream().filter(block -> block.getTenant() != tenant).toList());
    step.submit();
  }
}
