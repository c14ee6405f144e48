package io.spike.store.log;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.proto.AppliedBatch;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Finds the entries by which two copies of a cluster diverge. A copy that only runs and serves reads writes none. */
public final class DataChanges {

  private static final Set<EntryKind> OPERATIONAL_KINDS = EnumSet.of(EntryKind.SEALED, EntryKind.UNSEALED,
      EntryKind.SHARDS_DISTRIBUTED, EntryKind.RECOVERY_SHARDS_GIVEN, EntryKind.MEMBER_CHANGED,
      EntryKind.FEATURE_LEVEL_RAISED, EntryKind.RECORDS_REMOVED, EntryKind.HOLDER_SHARDS_STORED);

  private DataChanges() {}

  public static Optional<Header> findFirstAfter(LogStore log, long sequence) {
    for (long next = sequence + 1; next <= log.state().sequence();) {
      Header header = log.entryAtOrAfter(next).header();
      if (isDataChange(header.kind())) {
        return Optional.of(header);
      }
      next = header.sequence() + 1;
    }
    return Optional.empty();
  }

  public static boolean hasAny(AppliedBatch batch) {
    return BatchContent.kindsOf(batch).anyMatch(DataChanges::isDataChange);
  }

  private static boolean isDataChange(EntryKind kind) {
    return BatchContent.isChange(kind) && !OPERATIONAL_KINDS.contains(kind);
  }
}
