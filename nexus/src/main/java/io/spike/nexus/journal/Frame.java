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
final class Frame {

  /** A proposal must leave room for others in its Raft entry. */
  private static final int BYTES = 256 << 10;
  /** Each number costs two hashes, and an entry should be read quickly. */
  private static final int NUMBERS = 20_000;
  /** How many identical records are kept individually, as for denials. */
  private static final int SINGLE = 10;
  private static final byte[] FOLDED = {};

  private final boolean folds;
  private final List<byte[]> records = new ArrayList<>();
  private final Map<AccessRecord, Group> groups = new HashMap<>();
  private int bytes;

  private static final class Group {
    private int singles;
    private int index;
    private @Nullable AccessRecord aggregate;
  }

  Frame(boolean folds) {
    this.folds = folds;
  }

  boolean isFull() {
    return bytes >= BYTES || records.size() >= NUMBERS;
  }

  /** Adds the next record, as {@link AccessRecord#encode} wrote it. */
  void add(byte[] record) throws DecryptionException {
    if (folds && isFolded(AccessRecord.decode(record))) {
      records.add(FOLDED);
      return;
    }
    bytes += record.length;
    records.add(record);
  }

  private boolean isFolded(AccessRecord one) {
    Group group = groups.computeIfAbsent(one.kind(), _ -> new Group());
    AccessRecord aggregate = group.aggregate;
    if (group.singles < SINGLE) {
      group.singles++;
      return false;
    }
    if (aggregate == null) {
      group.index = records.size();
    }
    group.aggregate = aggregate == null ? one : aggregate.merge(one);
    return aggregate != null;
  }

  List<byte[]> records() {
    for (Group group : groups.values()) {
      if (group.aggregate != null && group.aggregate.count() > 1) {
        records.set(group.index, group.aggregate.encode());
      }
    }
    return records;
  }
}
