package io.spike.store.log;

import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.segment.SegmentKeys;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the bytes of each tenant's entries, payloads and heads, from the rows that are written and deleted. Audit
 * records have their own limit and do not count, so that a denied outsider cannot use up a tenant's space.
 *
 * <p>The counts are a function of the replicated rows, but are kept in {@link Family#META}, and no decider may read
 * them: a replay cannot know the size of what was removed. Written by the apply thread, read by any.
 */
final class StoredBytes {

  /** Followed by a u32 tenant, the key of its u64 count. Alone, the key of the u64 sequence that the counts are for. */
  private static final byte[] PREFIX = {'b', 'y', 't', 'e', 's'};
  /** A leaf of the Merkle tree and, on average, one inner node, with their keys. */
  private static final int TREE_BYTES_PER_ENTRY = 2 * (9 + 32);
  private static final int PAYLOAD_KEY_BYTES = Long.BYTES + 1;
  private static final int ENTRIES_PER_SCAN = 8192;

  private final Map<Integer, Long> byTenant;

  StoredBytes(Map<Integer, Long> byTenant) {
    this.byTenant = new ConcurrentHashMap<>(byTenant);
  }

  /** Counts again if the rows come from a backup, or were last written by a version that does not count. */
  static StoredBytes load(GuardedDatabase rows, long sequence) throws IOException {
    Map<Integer, Long> counts = new HashMap<>();
    if (sequence == 0) {
      return new StoredBytes(counts);
    }
    rows.scan(Family.META, PREFIX, key(0), (key, value) -> {
      counts.put(ByteBuffer.wrap(key).getInt(PREFIX.length), ByteBuffer.wrap(value).getLong());
      return true;
    });
    if (!Arrays.equals(rows.get(Family.META, PREFIX), encode(sequence))) {
      counts.replaceAll((_, _) -> 0L);
      counts.putAll(count(rows, sequence));
      rows.write(toRows(counts, sequence));
    }
    return new StoredBytes(counts);
  }

  long of(int tenant) {
    return byTenant.getOrDefault(tenant, 0L);
  }

  /**
   * Counts the changes of a transaction, and adds the new counts to it. Appending an entry reads nothing from the
   * database.
   *
   * @param before the last sequence before the transaction
   * @param after its own last sequence
   */
  void update(Transaction transaction, long before, long after) {
    Map<Integer, Long> counts = new HashMap<>();
    Map<Long, OptionalInt> owners = new HashMap<>();
    for (Family family : List.of(Family.ENTRIES, Family.PAYLOADS, Family.KEYS)) {
      for (Change change : transaction.changes(family)) {
        if (family == Family.ENTRIES || isCountedPayload(change.key())) {
          long sequence = sequenceOf(change.key());
          owners.computeIfAbsent(sequence, _ -> ownerOfEntry(transaction, sequence)).ifPresent(tenant -> add(counts,
              tenant, growth(change, sequence > before ? null : transaction.getOriginal(family, change.key()))));
        }
      }
    }
    for (Change change : transaction.changes(Family.HEADS)) {
      ownerOfHead(change.key())
          .ifPresent(
              tenant -> add(counts, tenant, growth(change, transaction.getOriginal(Family.HEADS, change.key()))));
    }
    counts.replaceAll((tenant, growth) -> of(tenant) + growth);
    toRows(counts, after).forEach(transaction::stage);
    byTenant.putAll(counts);
  }

  private static Map<Integer, Long> count(Rows rows, long lastSequence) {
    Map<Integer, Long> counts = new HashMap<>();
    rows.scan(Family.HEADS, new byte[0], new byte[0], (key, value) -> {
      ownerOfHead(key).ifPresent(tenant -> add(counts, tenant, size(Family.HEADS, key, value)));
      return true;
    });
    for (long next = 1; next <= lastSequence;) {
      NavigableMap<Long, Integer> owners = new TreeMap<>();
      rows.scan(Family.ENTRIES, new byte[0], RowKeys.entry(next), (key, value) -> {
        ownerOfEntry(value).ifPresent(tenant -> {
          owners.put(sequenceOf(key), tenant);
          add(counts, tenant, size(Family.ENTRIES, key, value));
        });
        return owners.size() < ENTRIES_PER_SCAN;
      });
      if (owners.isEmpty()) {
        break;
      }
      countPayloads(rows, owners, counts);
      next = owners.lastKey() + 1;
    }
    return counts;
  }

  private static void countPayloads(Rows rows, NavigableMap<Long, Integer> owners, Map<Integer, Long> counts) {
    byte[] end = RowKeys.entry(owners.lastKey() + 1);
    for (Family family : List.of(Family.PAYLOADS, Family.KEYS)) {
      rows.scan(family, new byte[0], RowKeys.entry(owners.firstKey()), (key, value) -> {
        Integer tenant = isCountedPayload(key) ? owners.get(sequenceOf(key)) : null;
        if (tenant != null) {
          add(counts, tenant, size(family, key, value));
        }
        return Arrays.compareUnsigned(key, end) < 0;
      });
    }
  }

  /** A request's fingerprint leaves with the deduplication window, within minutes. */
  private static boolean isCountedPayload(byte[] key) {
    return key.length == PAYLOAD_KEY_BYTES && SegmentKeys.table(key) == 0
        && key[Long.BYTES] != PayloadType.REQUEST.code();
  }

  private static OptionalInt ownerOfEntry(Transaction transaction, long sequence) {
    byte[] key = RowKeys.entry(sequence);
    byte[] current = transaction.get(Family.ENTRIES, key);
    byte[] entry = current == null ? transaction.getOriginal(Family.ENTRIES, key) : current;
    return entry == null ? OptionalInt.empty() : ownerOfEntry(entry);
  }

  private static OptionalInt ownerOfEntry(byte[] entry) {
    try {
      Header header = EntryCodec.header(entry);
      return SegmentEvent.isPackable(header.kind()) ? OptionalInt.empty() : OptionalInt.of(header.tenant());
    } catch (IllegalArgumentException | BufferUnderflowException _) {
      // An unsigned backup can hold any bytes, and applying it must have a defined result.
      return OptionalInt.empty();
    }
  }

  /** Leaves out the few heads that change with reads, or with the writes of other tenants. */
  private static OptionalInt ownerOfHead(byte[] key) {
    if (key.length <= Integer.BYTES) {
      return OptionalInt.empty();
    }
    int subject = key[Integer.BYTES];
    return subject == Subject.AUDIT.code() || subject == Subject.LOG.code() || subject == Subject.USE.code()
        ? OptionalInt.empty()
        : OptionalInt.of(ByteBuffer.wrap(key).getInt());
  }

  private static long growth(Change change, byte @Nullable [] original) {
    return size(change.family(), change.key(), change.value()) - size(change.family(), change.key(), original);
  }

  private static long size(Family family, byte[] key, byte @Nullable [] value) {
    return value == null ? 0 : (long) key.length + value.length + (family == Family.ENTRIES ? TREE_BYTES_PER_ENTRY : 0);
  }

  private static void add(Map<Integer, Long> counts, int tenant, long bytes) {
    counts.merge(tenant, bytes, Long::sum);
  }

  private static long sequenceOf(byte[] key) {
    return ByteBuffer.wrap(key).getLong();
  }

  private static List<Change> toRows(Map<Integer, Long> counts, long sequence) {
    List<Change> rows = new ArrayList<>();
    rows.add(Change.put(Family.META, PREFIX, encode(sequence)));
    counts.forEach((tenant, bytes) -> rows.add(Change.put(Family.META, key(tenant), encode(bytes))));
    return rows;
  }

  private static byte[] key(int tenant) {
    return ByteBuffer.allocate(PREFIX.length + Integer.BYTES).put(PREFIX).putInt(tenant).array();
  }

  private static byte[] encode(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }
}
