package io.spike.store.history;

import static io.spike.store.proposal.ProtoFields.wrap;

import com.google.protobuf.ByteString;
import io.spike.store.audit.AuditEvent;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proto.BlockItem;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.proto.StoredSection;
import io.spike.store.segment.AccessBatch;
import io.spike.store.segment.Section;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** The whole log, including its packed and archived entries. Thread-safe. */
public final class AuditLog {

  final LogStore log;
  final Supplier<UnsealedState> unsealed;
  private final ArchivedSegments archive;

  public AuditLog(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.archive = new ArchivedSegments(log);
    this.unsealed = unsealed;
  }

  public LogStore log() {
    return log;
  }

  public ArchivedSegments archive() {
    return archive;
  }

  public void useArchive(SegmentArchive target) {
    archive.use(target);
  }

  /** Reads the newest archived segment, if there is one; throws {@link ArchiveUnavailableException} if that fails. */
  public void checkArchive() {
    List<SegmentInfo> archived = log.segments().segments(segment -> segment.hasArchived() && !segment.getExpired());
    if (!archived.isEmpty()) {
      archive.download(archived.getLast().getArchived());
    }
  }

  /** A reader for one request. */
  public AuditLogReader newReader() {
    return new AuditLogReader(this);
  }

  public Segment open(SegmentInfo segment) {
    return new Segment(this, segment);
  }

  /** Reads the payloads of an entry of the log. They are missing if it has been packed meanwhile. */
  public LoggedEntry load(Entry entry) {
    Header header = entry.header();
    Map<BlockId, BlockItem> items = new HashMap<>();
    BiConsumer<BlockId, ByteString> add = (block, encrypted) -> items.put(block,
        BlockItem.newBuilder().setSequence(header.sequence()).setEncrypted(encrypted).build());
    List<Section> sections = new ArrayList<>();
    if (entry.event() instanceof AccessBatch) {
      for (StoredSection stored : log.segments().sections(header.sequence())) {
        sections.add(Section.decode(stored.getSection()));
        add.accept(BlockId.ofRecords(sections.getLast().tenant()), stored.getRecords());
      }
    } else {
      log.payload(header.sequence(), PayloadType.DESCRIPTOR)
          .ifPresent(stored -> add.accept(BlockId.ofDescriptor(header), wrap(stored)));
    }
    if (entry.event() instanceof AuditEvent.AccessRecorded) {
      log.payload(header.sequence(), PayloadType.VALUE)
          .ifPresent(stored -> add.accept(BlockId.ofRecords(header.tenant()), wrap(stored)));
    }
    return new LoggedEntry(this, entry, sections, new LoggedEntry.Items() {
      @Override
      public Optional<BlockItem> get(BlockId block, long sequence) {
        return Optional.ofNullable(items.get(block));
      }

      @Override
      public boolean has(BlockId block, long sequence) {
        return items.containsKey(block);
      }
    });
  }

  /** Throws {@link SealedException} if this node does not have them. */
  TenantKeys keys(int tenant) {
    return unsealed.get().keys().of(tenant)
        .orElseThrow(() -> new SealedException("the keys of tenant " + tenant + " are not loaded"));
  }

  /** The segment that begins at this sequence; empty if it was deleted. */
  public Optional<Segment> openSegment(long first) {
    return log.segments().segment(first).map(this::open);
  }
}
