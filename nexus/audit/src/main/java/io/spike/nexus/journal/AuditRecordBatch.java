package io.spike.nexus.journal;

import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.DecryptionException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the audit records for one log entry, in the order of their record numbers. When identical records are
 * aggregated, the eleventh counts all later ones, which are left empty so that every number keeps its position. Not
 * thread-safe.
 */
final class AuditRecordBatch {

  /** A proposal must leave room for others in its Raft entry. */
  static final int MAX_BYTES = 256 << 10;
  /** Each number costs two hashes, and an entry should be read quickly. */
  private static final int MAX_RECORDS = 20_000;
  /** How many identical records are kept individually, as for denials. */
  private static final int MAX_INDIVIDUAL = 10;
  private static final byte[] AGGREGATED_PLACEHOLDER = {};

  private final boolean aggregatesIdentical;
  private final List<byte[]> records = new ArrayList<>();
  private final Map<AccessRecord, Group> groups = new HashMap<>();
  private int bytes;

  private static final class Group {
    private int individualCount;
    private int aggregateIndex;
    private @Nullable AccessRecord aggregate;
  }

  AuditRecordBatch(boolean aggregatesIdentical) {
    this.aggregatesIdentical = aggregatesIdentical;
  }

  boolean isFull(int maxBytes) {
    return bytes >= maxBytes || records.size() >= MAX_RECORDS;
  }

  /** Adds the next record, as {@link AccessRecord#encode} wrote it. */
  void add(byte[] record) throws DecryptionException {
    if (aggregatesIdentical && tryAggregate(AccessRecord.decode(record))) {
      records.add(AGGREGATED_PLACEHOLDER);
      return;
    }
    bytes += record.length;
    records.add(record);
  }

  private boolean tryAggregate(AccessRecord accessRecord) {
    Group group = groups.computeIfAbsent(accessRecord.mergeKey(), _ -> new Group());
    AccessRecord aggregate = group.aggregate;
    if (group.individualCount < MAX_INDIVIDUAL) {
      group.individualCount++;
      return false;
    }
    if (aggregate != null && !aggregate.canMerge(accessRecord)) {
      return false;
    }
    if (aggregate == null) {
      group.aggregateIndex = records.size();
    }
    group.aggregate = aggregate == null ? accessRecord : aggregate.merge(accessRecord);
    return aggregate != null;
  }

  List<byte[]> records() {
    for (Group group : groups.values()) {
      if (group.aggregate != null && group.aggregate.count() > 1) {
        records.set(group.aggregateIndex, group.aggregate.encode());
      }
    }
    return records;
  }
}
