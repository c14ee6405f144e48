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

/** Collects the rows and the changes to totals for one write to the index. Not thread-safe. */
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
   * @param told at least one record, ordered by ordinal
   * @param keys their tenant's keys
   * @param requests returns their blinded request IDs
   */
  void add(List<Indexed> told, TenantKeys keys, Function<Indexed, Blinded> requests) {
    RowCipher cipher = ciphers.computeIfAbsent(keys, TenantKeys::rows);
    Map<ByteBuffer, List<Indexed>> blocks = new HashMap<>();
    Map<ByteBuffer, List<Indexed>> found = new HashMap<>();
    for (Indexed record : told) {
      in(RecordBlock.key(record.place()), blocks).add(record);
      for (Lane lane : lanes(record, requests.apply(record))) {
        in(lane.key(record.place()), found).add(record);
      }
      sum(record, totals);
    }
    Indexed first = told.getFirst();
    if (!first.node().isEmpty()) {
      totals.merge(ByteBuffer.wrap(Totals.node(first.node())), new Totals(1, 0, first.place()), Totals::and);
    }
    blocks.forEach((key, block) -> rows.add(new SortedRows.Row(key.array(),
        RecordBlock.encrypt(key.array(), block, cipher))));
    found.forEach((key, records) -> rows.add(new SortedRows.Row(key.array(), Lane.row(records))));
  }

  private static List<Indexed> in(byte[] row, Map<ByteBuffer, List<Indexed>> rows) {
    return rows.computeIfAbsent(ByteBuffer.wrap(row), _ -> new ArrayList<>(2));
  }

  private void sum(Indexed record, Map<ByteBuffer, Totals> sums) {
    AccessRecord what = record.what();
    long actor = names.of(Lane.ACTOR, what.actor());
    List<byte[]> keys = new ArrayList<>();
    keys.add(Totals.seen(record.tenant(), actor));
    if (record.isUse()) {
      byte[] use = Totals.use(names.of(Lane.PATH, what.path()), actor, record.isRead(), what.version());
      keys.add(use);
      if (!what.presenter().isEmpty()) {
        keys.add(Totals.presented(use, names.of(Lane.ACTOR, what.presenter())));
      }
    }
    if (what.outcome().isEmpty() && record.isByPolicy()) {
      keys.add(Totals.granted(names.granted(record.policyOwner(), what.policy())));
    }
    Totals one = new Totals(what.count(), what.time(), record.place());
    keys.forEach(key -> sums.merge(ByteBuffer.wrap(key), one, Totals::and));
  }

  /** The lanes that index the record, in addition to its position. */
  private List<Lane> lanes(Indexed record, Blinded request) {
    AccessRecord what = record.what();
    List<Lane> lanes = new ArrayList<>();
    lanes.add(Lane.ALL);
    String tenant = record.target().isEmpty() ? tenants.name(record.tenant()).orElse("") : record.target();
    if (!tenant.isEmpty()) {
      lanes.add(Lane.ofTenant(tenant, names));
    }
    if (what.operation().equals(Indexed.GAP)) {
      lanes.add(Lane.GAPS);
    } else if (what.operation().equals(Indexed.OVERFLOW)) {
      lanes.addAll(Overflows.lanes(what, names));
    }
    lanes.add(new Lane(Lane.ACTOR, names.of(Lane.ACTOR, what.actor())));
    if (!what.presenter().isEmpty()) {
      lanes.add(new Lane(Lane.ACTOR, names.of(Lane.ACTOR, what.presenter())));
    }
    lanes.add(new Lane(Lane.PATH, names.of(Lane.PATH, what.path())));
    lanes.add(new Lane(Lane.REQUEST, request.high()));
    for (String folder : Lane.folders(what.path())) {
      lanes.add(new Lane(Lane.FOLDER, names.of(Lane.FOLDER, folder)));
    }
    return lanes;
  }

  /** Deletes the records of one entry and takes them out of the totals; the only change of this batch. */
  void remove(List<Indexed> told, Function<Indexed, Blinded> requests) {
    Set<ByteBuffer> gone = new HashSet<>();
    Map<ByteBuffer, Totals> removed = new HashMap<>();
    for (Indexed record : told) {
      gone.add(ByteBuffer.wrap(RecordBlock.key(record.place())));
      lanes(record, requests.apply(record)).forEach(lane -> gone.add(ByteBuffer.wrap(lane.key(record.place()))));
      sum(record, removed);
    }
    removed.entrySet().forEach(each -> subtract(each.getKey().array(), each.getValue()));
    gone.forEach(key -> rows.add(SortedRows.Row.gone(key.array())));
  }

  private void subtract(byte[] key, Totals less) {
    byte[] row = index.get(key);
    if (row != null) {
      Totals known = Totals.decode(row);
      rows.add(known.newest().sequence() == less.newest().sequence()
          ? SortedRows.Row.gone(key)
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
          (known == null ? sum : Totals.decode(known).and(sum)).encode()));
    }
    // Writing in key order is several times faster.
    rows.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
    index.write(rows);
  }
}
