package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.history.ArchiveUnavailableException;
import io.spike.store.history.AuditKeys;
import io.spike.store.history.AuditLog;
import io.spike.store.history.BlockId;
import io.spike.store.history.Segment;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.BlockKind;
import io.spike.store.proto.SegmentInfo;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the packed records that a filter selects, reading as few blocks as it can. For one query on one thread. */
public final class SegmentRecords {

  private static final int SYSTEM = 0;

  private final AuditLog log;
  private final UnsealedState unsealedState;
  private final AuditRecordExtractor extractor;
  private @Nullable String archiveFailure;

  SegmentRecords(AuditLog log, UnsealedState unsealedState, AuditIndex.PolicyOwners owners) {
    this.log = log;
    this.unsealedState = unsealedState;
    this.extractor = new AuditRecordExtractor(log, unsealedState, owners);
  }

  /** What a block's filter must have for a record. */
  public static List<String> filterTerms(AccessRecord record) {
    return List.of(record.actor(), record.presenter(), record.path(), record.request());
  }

  List<SegmentInfo> candidates(AuditFilter filter, long packedUpTo) {
    return log.log().segments()
        .segments(segment -> segment.getLast() <= packedUpTo && segment.getMaxTime() >= Math.max(1, filter.since())
            && (filter.until() == 0 || segment.getMinTime() < filter.lastTimeLimit())
            && segment.getLast() >= filter.from()
            && (filter.to() == 0 || segment.getFirst() <= filter.to()));
  }

  /** Passes on the matching records in no order, and returns how many were examined. */
  int read(SegmentInfo info, AuditFilter filter, Consumer<IndexedRecord> found) {
    if (info.hasArchived() && archiveFailure != null) {
      // Each further attempt could take a whole timeout.
      return 0;
    }
    Segment segment = log.open(info);
    try {
      List<IndexedRecord> records = extractor.extract(segment, segment.blocks().stream()
          .filter(block -> mayMatch(segment, block, filter)).map(BlockId::of).collect(Collectors.toSet()));
      records.stream()
          .filter(record -> filter.matchesEntry(record.position().sequence(), record.tenant())
              && filter.matches(record, unsealedState.tenants()) && hasRequestId(segment, record, filter.request()))
          .map(record -> filter.request().isEmpty() ? record : record.withRequestId(filter.request())).forEach(found);
      return records.size();
    } catch (ArchiveUnavailableException e) {
      archiveFailure = e.getMessage();
      return 0;
    }
  }

  private boolean mayMatch(Segment segment, BlockInfo block, AuditFilter filter) {
    int tenant = block.getTenant();
    boolean selectsKind = block.getKind() == BlockKind.DENIALS
        ? filter.matchesOutcome(IndexedRecord.DENIED) || filter.matchesOutcome(IndexedRecord.MISSING)
        : !filter.outcome().equals(IndexedRecord.DENIED);
    if (!selectsKind || !block.getHasRecords() || unsealedState.isUnavailable(tenant)
        || !(filter.tenant() == null || filter.tenant() == tenant || tenant == SYSTEM)) {
      return false;
    }
    // A token's record has its request ID only in blinded form.
    String request = block.getKind() == BlockKind.DESCRIPTORS && !filter.request().isEmpty()
        ? AuditKeys.of(log, tenant).blindRequestId(filter.request()).toString()
        : filter.request();
    return segment.mayContain(block,
        Stream.of(filter.actor(), filter.path(), request).filter(term -> !term.isEmpty()).toList());
  }

  private boolean hasRequestId(Segment segment, IndexedRecord record, String id) {
    String recorded = record.access().request();
    return id.isEmpty() || id.equals(recorded)
        || (recorded.isEmpty() && AuditKeys.of(log, record.tenant()).blindRequestId(id)
            .equals(Objects.requireNonNull(segment.entries().get(record.position().sequence())).header().request()));
  }

  Optional<String> archiveFailure() {
    return Optional.ofNullable(archiveFailure);
  }
}
