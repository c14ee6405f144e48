package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.RowCipher;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.projection.TenantNames;
import io.spike.store.rocks.IndexDatabase;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects one atomic write to the audit index: encrypted records, their secondary index rows, and changes to
 * precomputed totals. Not thread-safe.
 */
final class IndexBatch {

  private final IndexDatabase index;
  private final IndexNameBlinder names;
  private final TenantNames tenants;
  private final List<IndexDatabase.Row> rows = new ArrayList<>();
  private final Map<ByteBuffer, Totals> totals = new HashMap<>();
  private final Map<TenantKeys, RowCipher> ciphers = new IdentityHashMap<>();
  private final Map<TenantKeys, List<IndexedRecord>> addedRecords = new IdentityHashMap<>();

  IndexBatch(IndexDatabase index, IndexNameBlinder names, TenantNames tenants) {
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
  void add(List<IndexedRecord> entryRecords, TenantKeys keys, Function<IndexedRecord, BlindedName> requests) {
    RowCipher cipher = ciphers.computeIfAbsent(keys, TenantKeys::indexRowCipher);
    addedRecords.computeIfAbsent(keys, _ -> new ArrayList<>()).addAll(entryRecords);
    Map<ByteBuffer, List<IndexedRecord>> blocks = new HashMap<>();
    Map<ByteBuffer, List<IndexedRecord>> secondaryIndexRows = new HashMap<>();
    Map<ByteBuffer, List<SharedRequestRows.Item>> sharedRequestRows = new HashMap<>();
    for (IndexedRecord record : entryRecords) {
      BlindedName request = requests.apply(record);
      recordsAt(RecordBlock.key(record.position()), blocks).add(record);
      for (SecondaryIndex secondaryIndex : secondaryIndexes(record, request)) {
        recordsAt(secondaryIndex.key(record.position()), secondaryIndexRows).add(record);
      }
      if (SharedRequestRows.holds(record)) {
        SharedRequestRows.Item item = new SharedRequestRows.Item(request, record.position());
        recordsAt(SharedRequestRows.key(record.tenant(), item), sharedRequestRows).add(item);
      }
      addToTotals(record, totals);
    }
    IndexedRecord first = entryRecords.getFirst();
    if (!first.node().isEmpty()) {
      totals.merge(ByteBuffer.wrap(Totals.nodeKey(first.node())), new Totals(1, 0, first.position(), 0), Totals::plus);
    }
    if (!first.recordKind().isEmpty()) {
      Optional<Integer> owner = first.targetTenant().isEmpty()
          ? Optional.of(first.tenant())
          : tenants.number(first.targetTenant());
      owner.ifPresent(tenant -> totals.merge(ByteBuffer.wrap(Totals.kindKey(tenant, first.recordKind(), names)),
          new Totals(1, 0, first.position(), 0), Totals::plus));
    }
    blocks.forEach((key, block) -> rows.add(new IndexDatabase.Row(key.array(),
        RecordBlock.encrypt(key.array(), block, cipher))));
    secondaryIndexRows
        .forEach((key, records) -> rows.add(new IndexDatabase.Row(key.array(), SecondaryIndex.row(records))));
    sharedRequestRows
        .forEach(
            (key, items) -> rows.add(new IndexDatabase.Row(key.array(), SharedRequestRows.row(first.tenant(), items))));
  }

  private static <T> List<T> recordsAt(byte[] row, Map<ByteBuffer, List<T>> rows) {
    return rows.computeIfAbsent(ByteBuffer.wrap(row), _ -> new ArrayList<>(2));
  }

  private void addToTotals(IndexedRecord record, Map<ByteBuffer, Totals> sums) {
    AccessRecord access = record.access();
    long actor = names.blind(SecondaryIndex.ACTOR, access.actor());
    List<byte[]> keys = new ArrayList<>();
    keys.add(Totals.identityKey(record.tenant(), actor, names.blind(Totals.IDENTITIES_TABLE, record.credentialKind())));
    if (record.isSecretUse()) {
      byte[] use = Totals.useKey(names.blind(SecondaryIndex.PATH, access.path()), actor, record.isRead(),
          access.version());
      keys.add(use);
      if (!access.presenter().isEmpty()) {
        keys.add(Totals.presenterUseKey(use, names.blind(SecondaryIndex.ACTOR, access.presenter())));
      }
    }
    if (access.outcome().isEmpty() && record.isAllowedByPolicy()) {
      keys.add(Totals.grantKey(names.blindPolicy(record.policyOwner(), access.policy())));
    }
    Totals one = new Totals(access.count(), access.time(), record.position(), access.keptUntil());
    keys.forEach(key -> sums.merge(ByteBuffer.wrap(key), one, Totals::plus));
  }

  /** The secondary indexes that list the record, in addition to its position. */
  private List<SecondaryIndex> secondaryIndexes(IndexedRecord record, BlindedName request) {
    AccessRecord access = record.access();
    List<SecondaryIndex> indexes = new ArrayList<>();
    indexes.add(SecondaryIndex.ALL);
    String tenant = record.targetTenant().isEmpty() ? tenants.name(record.tenant()).orElse("") : record.targetTenant();
    if (!tenant.isEmpty()) {
      indexes.add(SecondaryIndex.ofTenant(tenant, names));
    }
    if (access.operation().equals(IndexedRecord.GAP)) {
      indexes.add(SecondaryIndex.GAPS);
    } else if (access.operation().equals(IndexedRecord.OVERFLOW)) {
      indexes.addAll(DenialOverflows.secondaryIndexes(access, names));
    }
    indexes.add(new SecondaryIndex(SecondaryIndex.ACTOR, names.blind(SecondaryIndex.ACTOR, access.actor())));
    if (!access.presenter().isEmpty()) {
      indexes.add(new SecondaryIndex(SecondaryIndex.ACTOR, names.blind(SecondaryIndex.ACTOR, access.presenter())));
    }
    if (!access.login().isEmpty()) {
      indexes.add(new SecondaryIndex(SecondaryIndex.SUBJECT,
          names.blind(SecondaryIndex.SUBJECT, IndexedRecord.subjectOf(access.login()))));
    }
    indexes.add(new SecondaryIndex(SecondaryIndex.PATH, names.blind(SecondaryIndex.PATH, access.path())));
    if (!SharedRequestRows.holds(record)) {
      indexes.add(new SecondaryIndex(SecondaryIndex.REQUEST, request.high()));
    }
    for (String folder : SecondaryIndex.folders(access.path())) {
      indexes.add(new SecondaryIndex(SecondaryIndex.FOLDER, names.blind(SecondaryIndex.FOLDER, folder)));
    }
    return indexes;
  }

  /**
   * Deletes the records of whole entries and takes them out of the totals; the only change of this batch.
   *
   * @param summarized whether the summary has them, so that a total can outlive its newest record
   */
  void remove(List<IndexedRecord> entryRecords, boolean summarized, Function<IndexedRecord, BlindedName> requests) {
    Set<ByteBuffer> deleted = new HashSet<>();
    Map<ByteBuffer, Totals> removed = new HashMap<>();
    for (IndexedRecord record : entryRecords) {
      deleted.add(ByteBuffer.wrap(RecordBlock.key(record.position())));
      BlindedName request = requests.apply(record);
      if (SharedRequestRows.holds(record)) {
        deleted.add(
            ByteBuffer
                .wrap(SharedRequestRows.key(record.tenant(), new SharedRequestRows.Item(request, record.position()))));
      }
      secondaryIndexes(record, request)
          .forEach(secondaryIndex -> deleted.add(ByteBuffer.wrap(secondaryIndex.key(record.position()))));
      addToTotals(record, removed);
    }
    long lastRemoved = entryRecords.stream().mapToLong(record -> record.position().sequence()).max().orElse(0);
    removed.entrySet().forEach(each -> subtract(each.getKey().array(), each.getValue(), summarized, lastRemoved));
    deleted.forEach(key -> rows.add(IndexDatabase.Row.deletion(key.array())));
  }

  private void subtract(byte[] key, Totals removedTotals, boolean summarized, long lastRemoved) {
    byte[] row = index.get(key);
    if (row != null) {
      Totals known = Totals.decode(row);
      long newest = known.newestPosition().sequence();
      boolean isEmpty = summarized
          ? known.count() <= removedTotals.count() && newest <= lastRemoved
          : newest == removedTotals.newestPosition().sequence();
      // A record that reached the log late may be older than those that are packed.
      long removedUntil = summarized ? 0 : removedTotals.newestPosition().time();
      rows.add(isEmpty
          ? IndexDatabase.Row.deletion(key)
          : new IndexDatabase.Row(key, known.without(removedTotals, removedUntil).encode()));
    }
  }

  /** Adds a row of another kind. */
  void add(IndexDatabase.Row row) {
    rows.add(row);
  }

  /** Atomically writes the batch and one final row. */
  void write(IndexDatabase.Row last) {
    rows.add(last);
    List<Map.Entry<ByteBuffer, Totals>> added = new ArrayList<>(totals.entrySet());
    added.sort((one, other) -> Arrays.compareUnsigned(one.getKey().array(), other.getKey().array()));
    List<byte @Nullable []> before = index.getAll(added.stream().map(each -> each.getKey().array()).toList());
    for (int i = 0; i < added.size(); i++) {
      Totals sum = added.get(i).getValue();
      byte[] known = before.get(i);
      rows.add(new IndexDatabase.Row(added.get(i).getKey().array(),
          (known == null ? sum : Totals.decode(known).plus(sum)).encode()));
    }
    // Writing in key order is several times faster.
    rows.sort((one, other) -> Arrays.compareUnsigned(one.key(), other.key()));
    index.write(rows);
  }

  /** Call after {@link #write}. */
  void addTo(IdentityDirectory directory) {
    addedRecords.forEach((keys, records) -> {
      try {
        records.forEach(record -> directory.add(record, names, keys));
      } catch (IllegalStateException _) {
        // The keys were wiped meanwhile. The rows are written, so the batch must not fail and be repeated.
        directory.forget(records.getFirst().tenant());
      }
    });
  }
}
