package io.spike.store.index;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RowCipher;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.projection.UnsealedState;
import io.spike.store.rocks.IndexDatabase;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds records in the {@linkplain AuditIndex audit index}. A gap record marks audit records that are missing; an
 * overflow record only counts denials that were too many to record. Serves one query on one thread.
 */
final class IndexScanner {

  private static final int SYSTEM = 0;
  /** Number of records decrypted together. */
  private static final int BATCH_SIZE = 200;
  /** Maximum overflow records that a query examines per secondary index. */
  static final int MAX_OVERFLOWS = 1000;

  private final IndexDatabase rows;
  private final UnsealedState unsealedState;
  private final Set<Integer> tenants;

  private final IndexNameBlinder names;
  private final Map<Integer, Optional<RowCipher>> ciphers = new HashMap<>();

  /** {@code tenants} has all tenant numbers. */
  IndexScanner(IndexDatabase rows, UnsealedState unsealedState, Set<Integer> tenants) {
    this.rows = rows;
    this.tenants = tenants;
    this.unsealedState = unsealedState;
    this.names = new IndexNameBlinder(
        unsealedState.keys().of(SYSTEM).orElseThrow(() -> new SealedException("the keys are not loaded")));
  }

  /**
   * Passes records to {@code visitor}, newest first, until it returns false.
   *
   * @param after start after this record; null to start with the newest
   * @param limit maximum records to scan, matching or not
   * @return the cursor for the next call; null at the end
   */
  IndexedRecord.@Nullable Position scan(AuditFilter filter, IndexedRecord.@Nullable Position after, int limit,
      Predicate<IndexedRecord> visitor) {
    return filter.request().isEmpty()
        ? scan(chooseIndex(filter), filter, after, limit, visitor)
        : scanByRequestId(filter, after, limit, visitor);
  }

  /** Passes {@code visitor} the records of the logins with this {@link IndexedRecord#subjectOf subject}. */
  void forEachOfSubject(String subject, AuditFilter filter, Consumer<IndexedRecord> visitor) {
    forEach(new SecondaryIndex(SecondaryIndex.SUBJECT, names.blind(SecondaryIndex.SUBJECT, subject)), filter, visitor);
  }

  /** Passes {@code visitor} the records that have this actor or presenter. */
  void forEachOfActor(String id, AuditFilter filter, Consumer<IndexedRecord> visitor) {
    forEach(new SecondaryIndex(SecondaryIndex.ACTOR, names.blind(SecondaryIndex.ACTOR, id)), filter, visitor);
  }

  /** Whether a scan is ordered by position and not by time. */
  boolean scansByPosition(AuditFilter filter) {
    return filter.request().isEmpty() && chooseIndex(filter).isEmpty();
  }

  /** Passes {@code visitor} the gap records that are not older than {@code since}, newest first. */
  void forEachGap(long since, Consumer<IndexedRecord> visitor) {
    forEach(SecondaryIndex.GAPS, since(since), visitor);
  }

  private void forEach(SecondaryIndex secondaryIndex, AuditFilter filter, Consumer<IndexedRecord> visitor) {
    IndexedRecord.Position last = null;
    do {
      last = scan(Optional.of(secondaryIndex), filter, last, BATCH_SIZE, record -> {
        visitor.accept(record);
        return true;
      });
    } while (last != null);
  }

  /**
   * The time of the newest overflow record that may count denials which {@code filter} selects; empty if there is none.
   * The search is bounded: if it gives up, a match is assumed where it stopped.
   */
  OptionalLong newestOverflowTime(AuditFilter filter) {
    return DenialOverflows.secondaryIndexes(filter, unsealedState.tenants(), names).stream()
        .flatMap(secondaryIndex -> Stream
            .ofNullable(scan(Optional.of(secondaryIndex), since(filter.since()), null, MAX_OVERFLOWS,
                overflow -> !overlaps(overflow, filter))))
        .mapToLong(IndexedRecord.Position::time).max();
  }

  /** Whether an overflow record may count denials for the filter's tenant, paths and actor. */
  boolean mayCount(IndexedRecord overflow, AuditFilter filter) {
    return !Collections.disjoint(DenialOverflows.secondaryIndexes(overflow.access(), names),
        DenialOverflows.secondaryIndexes(filter, unsealedState.tenants(), names));
  }

  /** A record that ends after {@code until} may begin before it, so the search cannot start there. */
  private static boolean overlaps(IndexedRecord overflow, AuditFilter filter) {
    return (filter.until() == 0 || overflow.access().time() < filter.until())
        && filter.matchesEntry(overflow.position().sequence(), overflow.tenant());
  }

  private static AuditFilter since(long since) {
    return AuditFilter.ALL.since(since);
  }

  private IndexedRecord.@Nullable Position scan(Optional<SecondaryIndex> secondaryIndex, AuditFilter filter,
      IndexedRecord.@Nullable Position after, int limit,
      Predicate<IndexedRecord> visitor) {
    IndexedRecord.Position last = after;
    for (int scanned = 0; scanned < limit;) {
      int batchSize = Math.min(BATCH_SIZE, limit - scanned);
      Chunk chunk = secondaryIndex.isPresent()
          ? scanByTime(secondaryIndex.get(), filter, last, batchSize)
          : scanByPosition(filter, last, batchSize);
      for (IndexedRecord record : records(chunk.positions)) {
        last = record.position();
        if (filter.matches(record, unsealedState.tenants()) && !visitor.test(record)) {
          return last;
        }
      }
      last = chunk.last;
      if (last == null) {
        return null;
      }
      scanned += BATCH_SIZE;
    }
    return last;
  }

  /** Each tenant blinds a request id differently, so the results for all tenants are merged. */
  private IndexedRecord.@Nullable Position scanByRequestId(AuditFilter filter, IndexedRecord.@Nullable Position after,
      int limit,
      Predicate<IndexedRecord> visitor) {
    List<IndexedRecord.Position> positions = new ArrayList<>();
    IndexedRecord.Position end = null;
    for (int tenant : filter.tenant() == null ? tenants : Set.copyOf(List.of(SYSTEM, filter.tenant()))) {
      Optional<TenantKeys> keys = unsealedState.keys().of(tenant);
      if (keys.isPresent()) {
        BlindedName request = keys.get().blindRequestId(filter.request());
        for (Chunk chunk : List.of(
            scanByTime(new SecondaryIndex(SecondaryIndex.REQUEST, request.high()), filter, after, limit),
            scanSharedRows(tenant, request, filter, after, limit))) {
          positions.addAll(chunk.positions);
          if (chunk.last != null && (end == null || IndexedRecord.Position.NEWEST_FIRST.compare(chunk.last, end) < 0)) {
            end = chunk.last;
          }
        }
      }
    }
    positions.sort(IndexedRecord.Position.NEWEST_FIRST);
    for (IndexedRecord record : records(positions)) {
      if (end != null && IndexedRecord.Position.NEWEST_FIRST.compare(record.position(), end) > 0) {
        break;
      }
      if (filter.matches(record, unsealedState.tenants()) && !visitor.test(record.withRequestId(filter.request()))) {
        return record.position();
      }
    }
    return end;
  }

  /** @param withoutKeys receives the tenants whose records are left out */
  List<IndexedRecord> recordsOfEntries(long first, long last, IntConsumer withoutKeys) {
    List<IndexedRecord> records = new ArrayList<>();
    rows.scanRange(RecordBlock.prefix(last), RecordBlock.prefix(first - 1), (key, row) -> {
      if (!records.addAll(decrypt(key, row, _ -> true))) {
        withoutKeys.accept(SecondaryIndex.tenant(row));
      }
      return true;
    });
    return records;
  }

  /** The most selective secondary index for the filter; empty if scanning by position is better. */
  private Optional<SecondaryIndex> chooseIndex(AuditFilter filter) {
    if (!filter.path().isEmpty()) {
      return Optional.of(new SecondaryIndex(SecondaryIndex.PATH, names.blind(SecondaryIndex.PATH, filter.path())));
    }
    if (!filter.actor().isEmpty()) {
      return Optional.of(new SecondaryIndex(SecondaryIndex.ACTOR, names.blind(SecondaryIndex.ACTOR, filter.actor())));
    }
    List<String> folders = SecondaryIndex.folders(filter.prefix());
    if (!folders.isEmpty()) {
      return Optional
          .of(new SecondaryIndex(SecondaryIndex.FOLDER, names.blind(SecondaryIndex.FOLDER, folders.getLast())));
    }
    if (filter.from() > 0 || filter.to() > 0) {
      return Optional.empty();
    }
    Integer tenant = filter.tenant();
    return Optional.of(tenant == null
        ? SecondaryIndex.ALL
        : SecondaryIndex.ofTenant(unsealedState.tenants().name(tenant).orElse(""), names));
  }

  /**
   * The next records of a scan.
   *
   * @param positions positions of the candidates
   * @param last the last position scanned; null at the end
   */
  private record Chunk(List<IndexedRecord.Position> positions, IndexedRecord.@Nullable Position last) {

    /** {@code next} must hold at least {@code limit} records unless the scan is at its end. */
    static Chunk of(List<ScannedPosition> next, int limit) {
      List<ScannedPosition> scanned = next.subList(0, Math.min(limit, next.size()));
      return new Chunk(scanned.stream().filter(ScannedPosition::candidate).map(ScannedPosition::position).toList(),
          scanned.size() < limit ? null : scanned.getLast().position);
    }
  }

  /** @param candidate whether its entry may match */
  private record ScannedPosition(IndexedRecord.Position position, boolean candidate) {}

  private Chunk scanByTime(SecondaryIndex secondaryIndex, AuditFilter filter, IndexedRecord.@Nullable Position after,
      int limit) {
    List<ScannedPosition> scanned = new ArrayList<>();
    // Several entries may have records in the same time bucket; they are sorted together.
    List<ScannedPosition> bucket = new ArrayList<>();
    long newest = newestTime(filter, after);
    rows.scan(secondaryIndex.prefix(), secondaryIndex.startKey(newest), (key, row) -> {
      List<IndexedRecord.Position> positions = SecondaryIndex.positions(key, row);
      if (!bucket.isEmpty()
          && SecondaryIndex.timeBucket(bucket.getFirst().position.time()) != SecondaryIndex
              .timeBucket(positions.getFirst().time())) {
        flushTimeBucket(bucket, scanned);
      }
      boolean candidate = filter.matchesEntry(positions.getFirst().sequence(), SecondaryIndex.tenant(row));
      for (IndexedRecord.Position position : positions) {
        if (isInRange(position, filter, after)) {
          bucket.add(new ScannedPosition(position, candidate));
        }
      }
      return scanned.size() < limit
          && SecondaryIndex.timeBucket(positions.getFirst().time()) >= SecondaryIndex.timeBucket(filter.since());
    });
    flushTimeBucket(bucket, scanned);
    return Chunk.of(scanned, limit);
  }

  private Chunk scanSharedRows(int tenant, BlindedName request, AuditFilter filter,
      IndexedRecord.@Nullable Position after, int limit) {
    return Chunk.of(SharedRequestRows
        .find(rows, tenant, request, newestTime(filter, after), filter.since(),
            position -> isInRange(position, filter, after), limit)
        .stream().map(position -> new ScannedPosition(position, filter.matchesEntry(position.sequence(), tenant)))
        .toList(), limit);
  }

  private static long newestTime(AuditFilter filter, IndexedRecord.@Nullable Position after) {
    return after != null ? after.time() : filter.until() > 0 ? filter.lastTimeLimit() - 1 : Long.MAX_VALUE;
  }

  private static boolean isInRange(IndexedRecord.Position position, AuditFilter filter,
      IndexedRecord.@Nullable Position after) {
    return position.time() <= newestTime(filter, after) && position.time() >= filter.since()
        && (after == null || IndexedRecord.Position.NEWEST_FIRST.compare(after, position) < 0);
  }

  private static void flushTimeBucket(List<ScannedPosition> bucket, List<ScannedPosition> scanned) {
    bucket.sort(Comparator.comparing(ScannedPosition::position, IndexedRecord.Position.NEWEST_FIRST));
    scanned.addAll(bucket);
    bucket.clear();
  }

  private Chunk scanByPosition(AuditFilter filter, IndexedRecord.@Nullable Position after, int limit) {
    List<ScannedPosition> scanned = new ArrayList<>();
    byte[] all = {RecordBlock.TABLE};
    byte[] begin = after != null
        ? RecordBlock.key(after)
        : filter.to() > 0 ? RecordBlock.prefix(filter.to()) : all;
    rows.scan(all, begin, (key, row) -> {
      for (IndexedRecord.Position position : RecordBlock.positions(key, row)) {
        if (position.sequence() < filter.from()) {
          return false;
        }
        if (after == null || IndexedRecord.Position.NEWEST_FIRST.compare(after.withoutTime(), position) < 0) {
          scanned
              .add(new ScannedPosition(position, filter.matchesEntry(position.sequence(), SecondaryIndex.tenant(row))));
        }
      }
      return scanned.size() < limit;
    });
    return Chunk.of(scanned, limit);
  }

  /** The records that can be decrypted, in the order of {@code positions}; a tenant's keys may be gone. */
  private List<IndexedRecord> records(List<IndexedRecord.Position> positions) {
    Map<ByteBuffer, Set<Integer>> blocks = new LinkedHashMap<>();
    for (IndexedRecord.Position position : positions) {
      blocks.computeIfAbsent(ByteBuffer.wrap(RecordBlock.key(position)), _ -> new HashSet<>()).add(position.ordinal());
    }
    Iterator<byte @Nullable []> stored = rows.getAll(blocks.keySet().stream().map(ByteBuffer::array).toList())
        .iterator();
    Map<IndexedRecord.Position, IndexedRecord> found = new HashMap<>();
    blocks.forEach((key, ordinals) -> {
      byte[] row = stored.next();
      if (row != null) {
        decrypt(key.array(), row, ordinals::contains)
            .forEach(record -> found.put(record.position().withoutTime(), record));
      }
    });
    return positions.stream().flatMap(position -> Stream.ofNullable(found.get(position.withoutTime()))).toList();
  }

  private List<IndexedRecord> decrypt(byte[] key, byte[] row, IntPredicate ordinals) {
    Optional<RowCipher> cipher = ciphers.computeIfAbsent(SecondaryIndex.tenant(row),
        number -> unsealedState.keys().of(number).map(TenantKeys::indexRowCipher));
    if (cipher.isEmpty()) {
      return List.of();
    }
    try {
      return RecordBlock.decrypt(key, row, cipher.get(), ordinals);
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot decrypt a row of the audit index: " + e.getMessage(), e);
    }
  }

  /**
   * All-time uses of the secret at a path, by identity and version.
   *
   * @param packed finds a record that has left the index while older ones of the same use remain
   */
  List<SecretUseSummary> usesOf(String path, Function<IndexedRecord.Position, Optional<IndexedRecord>> packed) {
    return uses(Totals.usesPrefix(names.blind(SecondaryIndex.PATH, path)), packed);
  }

  /** The same for those of the paths that have at most {@code maxUses}. */
  Map<String, List<SecretUseSummary>> usesOf(List<String> paths, int maxUses,
      BiFunction<String, IndexedRecord.Position, Optional<IndexedRecord>> packed) {
    Map<Long, List<UseRow>> byPath = new HashMap<>();
    paths.forEach(path -> byPath.put(names.blind(SecondaryIndex.PATH, path), new ArrayList<>()));
    rows.scanEach(byPath.keySet().stream().sorted(Long::compareUnsigned).map(Totals::usesPrefix).toList(),
        (key, value) -> {
          List<UseRow> found = Objects.requireNonNull(byPath.get(Totals.pathOfUseKey(key)));
          found.add(UseRow.of(key, value));
          return found.size() <= maxUses;
        });
    byPath.values().removeIf(found -> found.size() > maxUses);
    Map<IndexedRecord.Position, IndexedRecord> newest = newestRecords(
        byPath.values().stream().flatMap(List::stream).toList());
    Map<String, List<SecretUseSummary>> uses = new HashMap<>();
    for (String path : paths) {
      List<UseRow> found = byPath.get(names.blind(SecondaryIndex.PATH, path));
      if (found != null) {
        uses.put(path, summarize(found, newest, position -> packed.apply(path, position)));
      }
    }
    return uses;
  }

  /** All nodes that records have ever named. */
  List<String> nodes() {
    List<String> nodes = new ArrayList<>();
    byte[] prefix = {Totals.NODES_TABLE};
    rows.scan(prefix, prefix, (key, _) -> nodes.add(new String(key, 1, key.length - 1, StandardCharsets.US_ASCII)));
    return nodes;
  }

  IndexNameBlinder names() {
    return names;
  }

  /** The records of one blinded actor in a tenant, summed up by credential. */
  List<SecretUseSummary> identities(int tenant, long actor) {
    return uses(Totals.identityKey(tenant, actor), _ -> Optional.empty());
  }

  /** See {@link IndexReader#newestRecordPerCredential}. */
  List<IndexedRecord> newestRecordPerCredential(int tenant, String actor) {
    byte[] prefix = actor.isEmpty()
        ? Totals.identityKey(tenant)
        : Totals.identityKey(tenant, names.blind(SecondaryIndex.ACTOR, actor));
    return uses(prefix, _ -> Optional.empty()).stream().map(SecretUseSummary::newestRecord).toList();
  }

  /**
   * When a tenant's policy last allowed a request, in nanoseconds since 1970; 0 for never. {@code rule} is the name
   * used in records.
   */
  long lastGrantTime(int owner, String rule) {
    byte[] row = rows.get(Totals.grantKey(names.blindPolicy(owner, rule)));
    return row == null ? 0 : Totals.decode(row).newestPosition().time();
  }

  Optional<IndexedRecord.Position> newestOfKind(int tenant, String recordKind) {
    return Optional.ofNullable(rows.get(Totals.kindKey(tenant, recordKind, names)))
        .map(row -> Totals.decode(row).newestPosition());
  }

  private List<SecretUseSummary> uses(byte[] prefix, Function<IndexedRecord.Position, Optional<IndexedRecord>> packed) {
    List<UseRow> found = new ArrayList<>();
    rows.scan(prefix, prefix, (key, value) -> found.add(UseRow.of(key, value)));
    return summarize(found, newestRecords(found), packed);
  }

  private record UseRow(Totals totals, boolean presented) {

    static UseRow of(byte[] key, byte[] value) {
      return new UseRow(Totals.decode(value), Totals.isPresenterUseKey(key));
    }
  }

  private Map<IndexedRecord.Position, IndexedRecord> newestRecords(List<UseRow> found) {
    // In log order, neighbors share blocks.
    List<IndexedRecord.Position> positions = found.stream().map(row -> row.totals.newestPosition())
        .sorted(Comparator.comparingLong(IndexedRecord.Position::sequence)).toList();
    Map<IndexedRecord.Position, IndexedRecord> newest = new HashMap<>();
    for (int from = 0; from < positions.size(); from += BATCH_SIZE) {
      records(positions.subList(from, Math.min(positions.size(), from + BATCH_SIZE)))
          .forEach(record -> newest.put(record.position(), record));
    }
    return newest;
  }

  private static List<SecretUseSummary> summarize(List<UseRow> found, Map<IndexedRecord.Position, IndexedRecord> newest,
      Function<IndexedRecord.Position, Optional<IndexedRecord>> packed) {
    List<SecretUseSummary> uses = new ArrayList<>();
    for (UseRow row : found) {
      Optional.ofNullable(newest.get(row.totals.newestPosition())).or(() -> packed.apply(row.totals.newestPosition()))
          .ifPresent(record -> uses
              .add(new SecretUseSummary(record, row.totals.count(), row.totals.firstTime(), row.presented,
                  row.totals.keptUntil())));
    }
    return uses;
  }
}
