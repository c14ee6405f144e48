package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.RowCipher;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.Blinded;
import io.spike.store.projection.TenantNames;
import io.spike.store.rocks.SortedRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects one atomic write to the audit index: encrypted records, their secondary index rows, and changes to
 * precomputed totals. Not thread-safe.
 */
final class IndexBatch {

  private final SortedRows index;
  private final Names names;
  private final TenantNames tenants;
  private final List<SortedRows.Row> rows = new ArrayList<>();
  private final Map<ByteBuffer, Totals> totals = new HashMap<>();
  private final Map<TenantKeys, RowCipher> ciphers = new IdentityHashMap<>();

  IndexBatch(SortedRows index, Names names, TenantNames tenants) {
    this.tenants = tenants;
    this.index = index;
    this.names = names;
  }

  int size() {
    return rows.size();
  }

  /**
   * Adds the records of one entry.
   *
   * @param entryRecords at least one record, ordered by ordinal
   * @param keys their tenant's keys
   * @param requests returns their blinded request IDs
   */
  void add(List<IndexedRecord> entryRecords, TenantKeys keys, Function<IndexedRecord, Blinded> requests) {
    RowCipher cipher = ciphers.computeIfAbsent(keys, TenantKeys::rows);
    Map<ByteBuffer, List<IndexedRecord>> blocks = new HashMap<>();
    Map<ByteBuffer, List<IndexedRecord>> found = new HashMap<>();
    for (IndexedRecord record : entryRecords) {
      in(RecordBlock.key(record.position()), blocks).add(record);
      for (Lane lane : lanes(record, requests.apply(record))) {
        in(lane.key(record.position()), found).add(record);
      }
      sum(record, totals);
    }
    IndexedRecord first = entryRecords.getFirst();
    if (!first.node().isEmpty()) {
      totals.merge(ByteBuffer.wrap(Totals.node(first.node())), new Totals(1, 0, first.position()), Totals::plus);
    }
    blocks.forEach((key, block) -> rows.add(new SortedRows.Row(key.array(),
        RecordBlock.encrypt(key.array(), block, cipher))));
    found.forEach((key, records) -> rows.add(new SortedRows.Row(key.array(), Lane.row(records))));
  }

  private static List<IndexedRecord> in(byte[] row, Map<ByteBuffer, List<IndexedRecord>> rows) {
    return rows.computeIfAbsent(ByteBuffer.wrap(row), _ -> new ArrayList<>(2));
  }

  private void sum(IndexedRecord record, Map<ByteBuffer, Totals> sums) {
    AccessRecord access = record.access();
    long actor = names.of(Lane.ACTOR, access.actor());
    List<byte[]> keys = new ArrayList<>();
    keys.add(Totals.seen(record.tenant(), actor));
    if (record.isUse()) {
      byte[] use = Totals.use(names.of(Lane.PATH, access.path()), actor, record.isRead(), access.version());
      keys.add(use);
      if (!access.presenter().isEmpty()) {
        keys.add(Totals.presented(use, names.of(Lane.ACTOR, access.presenter())));
      }
    }
    if (access.outcome().isEmpty() && record.isByPolicy()) {
      keys.add(Totals.granted(names.granted(record.policyOwner(), access.policy())));
    }
    Totals one = new Totals(access.count(), access.time(), record.position());
    keys.forEach(key -> sums.merge(ByteBuffer.wrap(key), one, Totals::plus));
  }

  /** The secondary indexes that list the record, in addition to its position. */
  private List<Lane> lanes(IndexedRecord record, Blinded request) {
    AccessRecord access = record.access();
    List<Lane> lanes = new ArrayList<>();
    lanes.add(Lane.ALL);
    String tenant = record.target().isEmpty() ? tenants.name(record.tenant()).orElse("") : record.target();
    if (!tenant.isEmpty()) {
      lanes.add(Lane.ofTenant(tenant, names));
    }
    if (access.operation().equals(IndexedRecord.GAP)) {
      lanes.add(Lane.GAPS);
    } else if (access.operation().equals(IndexedRecord.OVERFLOW)) {
      lanes.addAll(Overflows.lanes(access, names));
    }
    lanes.add(new Lane(Lane.ACTOR, names.of(Lane.ACTOR, access.actor())));
    if (!access.presenter().isEmpty()) {
      lanes.add(new Lane(Lane.ACTOR, names.of(Lane.ACTOR, access.presenter())));
    }
    lanes.add(new Lane(Lane.PATH, names.of(Lane.PATH, access.path())));
    lanes.add(new Lane(Lane.REQUEST, request.high()));
    for (String folder : Lane.folders(access.path())) {
      lanes.add(new Lane(Lane.FOLDER, names.of(Lane.FOLDER, folder)));
    }
    return lanes;
  }

  /** Deletes the records of one entry and takes them out of the totals; the only change of this batch. */
  void remove(List<IndexedRecord> entryRecords, Function<IndexedRecord, Blinded> requests) {
    Set<ByteBuffer> deleted = new HashSet<>();
    Map<ByteBuffer, Totals> removed = new HashMap<>();
    for (IndexedRecord record : entryRecords) {
      deleted.add(ByteBuffer.wrap(RecordBlock.key(record.position())));
      lanes(record, requests.apply(record)).forEach(lane -> deleted.add(ByteBuffer.wrap(lane.key(record.position()))));
      sum(record, removed);
    }
    removed.entrySet().forEach(each -> subtract(each.getKey().array(), each.getValue()));
    deleted.forEach(key -> rows.add(SortedRows.Row.deletion(key.array())));
  }

  private void subtract(byte[] key, Totals less) {
    byte[] row = index.get(key);
    if (row != null) {
      Totals known = Totals.decode(row);
      rows.add(known.newest().sequence() == less.newest().sequence()
          ? SortedRows.Row.deletion(key)
          : new SortedRows.Row(key, known.without(less, less.newest().time()).encode()));
    }
  }

  /** Adds a row of another kind. */
  void add(SortedRows.Row row) {
    rows.add(row);
  }

  /** Atomically writes the batch and one final row. */
  void write(SortedRows.Row last) {
    rows.add(last);
    List<Map.Entry<ByteBuffer, Totals>> added = new ArrayList<>(totals.entrySet());
    added.sort((one, other) -> Arrays.compareUnsigned(one.getKey().array(), other.getKey().array()));
    List<byte @Nullable []> before = index.getAll(added.stream().map(each -> each.getKey().array()).toList());
    for (int i = 0; i < added.size(); i++) {
      Totals sum = added.get(i).getValue();
      byte[] known = before.get(i);
      rows.add(new SortedRows.Row(added.get(i).getKey().array(),
          (known == null ? sum : Totals.decode(known).plus(sum)).encode()));
    }
    // Writing in key order is several times faster.
    rows.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
    index.write(rows);
  }
}
