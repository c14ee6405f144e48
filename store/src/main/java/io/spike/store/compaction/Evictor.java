package io.spike.store.compaction;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.history.ArchiveUnavailableException;
import io.spike.store.proto.ArchivedRows;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.SegmentKeys;
import io.spike.store.segment.StorageState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Meets the size limit by archiving or deleting the oldest segments, and deletes archive objects that have expired. */
final class Evictor {

  private final CompactionContext context;
  private final Map<Long, Long> pinnedBytes = new HashMap<>();
  private volatile @Nullable String problem;
  /** The revision at which no expired object was left. */
  private long cleanRevision;

  Evictor(CompactionContext context) {
    this.context = context;
  }

  Optional<String> problem() {
    return Optional.ofNullable(problem);
  }

  /** Returns false if the archive failed. */
  boolean run() throws Exception {
    long from = 0;
    for (StorageState storage = context.log().storage(); storage.isOverLimit(); storage = context.log().storage()) {
      Step step = new Step(context, storage.archives() ? CompactionStep.ARCHIVE : CompactionStep.TRIM);
      Set<Long> pinned = context.catalog().unsummarized().values().stream().flatMap(List::stream)
          .collect(Collectors.toSet());
      SegmentInfo oldest = context.catalog()
          .findSegment(from, segment -> !segment.hasArchived() && !pinned.contains(segment.getFirst())).orElse(null);
      // Deleting every new segment to make up for pinned ones would leave no tenant any history.
      if (oldest == null || (!storage.archives() && storage.localBytes() - bytesOf(pinned) <= storage.sizeLimit())) {
        problem = "the audit size limit is exceeded by segments with records of sealed tenants; unseal or erase them";
        return true;
      }
      from = oldest.getFirst();
      try {
        evict(step.range(from, oldest.getLast()), oldest, storage.archives());
      } catch (ArchiveUnavailableException e) {
        problem = "the audit size limit is exceeded: " + e.getMessage();
        return false;
      }
    }
    problem = null;
    return true;
  }

  /** Approximate, because sizes are cached while blocks may expire. */
  private long bytesOf(Set<Long> pinned) {
    pinnedBytes.keySet().retainAll(pinned);
    return pinned.stream().mapToLong(first -> pinnedBytes.computeIfAbsent(first,
        _ -> localRows(first).getRowsList().stream().mapToLong(row -> row.getKey().size() + row.getValue().size())
            .sum()))
        .sum();
  }

  private ArchivedRows localRows(long segment) {
    ArchivedRows.Builder rows = ArchivedRows.newBuilder();
    context.catalog().scan(SegmentKeys.entries(segment), SegmentKeys.entries(segment), (key, value) -> {
      rows.addRowsBuilder().setKey(wrap(key)).setValue(wrap(value));
      return true;
    });
    return rows.build();
  }

  private void evict(Step step, SegmentInfo segment, boolean archives) throws Exception {
    long first = segment.getFirst();
    step.deleteLocalCopy(first);
    if (archives) {
      step.put(SegmentKeys.info(first), segment.toBuilder()
          .setArchived(context.auditLog().archive().upload(segment, localRows(first))).build().toByteArray());
    } else {
      step.delete(SegmentKeys.info(first));
      step.delete(SegmentKeys.blockTable(first));
    }
    step.submit();
  }

  void deleteExpiredObjects() throws Exception {
    long revision = context.log().storage().revision();
    if (revision == cleanRevision) {
      return;
    }
    try {
      for (SegmentInfo segment : context.catalog().segments(SegmentInfo::getExpired)) {
        Step step = new Step(context, CompactionStep.REWRITE).range(segment.getFirst(), segment.getLast());
        context.auditLog().archive().delete(segment.getArchived());
        step.delete(SegmentKeys.info(segment.getFirst()));
        step.submit();
      }
      cleanRevision = revision;
    } catch (ArchiveUnavailableException e) {
      problem = e.getMessage();
    }
  }
}
