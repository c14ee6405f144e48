package io.spike.store.index;

import io.spike.store.audit.AccessRecord;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.history.AuditLog;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.rocks.IndexDatabase;
import io.spike.store.segment.StorageState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers one audit query from the {@linkplain AuditIndex index}, the segments and the summary. A gap record marks audit
 * records that are missing; an overflow record only counts denials that were too many to record. Not thread-safe.
 *
 * <p>Packing moves records out of the index at any time. Every method reads the index first, so it misses none.
 */
public final class IndexReader {

  /** Keeps a page of uses below about 10 MB. */
  static final int MAX_USES = 20_000;
  /** Records of the index that are merged with segments at a time. */
  private static final int MERGED_RECORDS = 200;
  /** The time of a cursor into the summary. */
  private static final long IN_SUMMARY = Long.MIN_VALUE;

  private final LogStore log;
  private final UnsealedState unsealedState;
  private final IndexScanner index;
  private final SegmentRecords segments;
  private final Summary summary;
  private final IdentityDirectory directory;
  /** A tenant's only identities in a {@linkplain #narrowedTo narrowed} reader; null for all. */
  private final @Nullable IntFunction<Stream<String>> onlyIds;
  /** Tenants whose records were unavailable when the query began. */
  private final Set<Integer> unavailableTenants;
  private @Nullable Set<Integer> unsummarizedTenants;
  private boolean hasEstimatedUses;
  private List<String> silentNodes = List.of();

  IndexReader(IndexDatabase rows, AuditLog auditLog, UnsealedState unsealedState, AuditIndex.PolicyOwners owners,
      Set<Integer> unindexedTenants, IdentityDirectory directory) {
    this.directory = directory;
    this.onlyIds = null;
    this.log = auditLog.log();
    this.unsealedState = unsealedState;
    Set<Integer> tenants = log.state().tenants().keySet();
    this.unavailableTenants = new HashSet<>(unindexedTenants);
    tenants.stream().filter(unsealedState::isUnavailable).forEach(unavailableTenants::add);
    unavailableTenants.addAll(log.segments().unsummarized().keySet());
    this.index = new IndexScanner(rows, unsealedState, tenants);
    this.segments = new SegmentRecords(auditLog, unsealedState, owners);
    this.summary = new Summary(log, unsealedState);
  }

  private IndexReader(IndexReader base, IntFunction<Stream<String>> onlyIds) {
    this.directory = base.directory;
    this.onlyIds = onlyIds;
    this.log = base.log;
    this.unsealedState = base.unsealedState;
    this.unavailableTenants = base.unavailableTenants;
    this.index = base.index;
    this.segments = base.segments;
    this.summary = base.summary;
    this.silentNodes = base.silentNodes;
  }

  /** Names the nodes that could not commit their open counts of repeated reads for this query. */
  public void setSilentNodes(List<String> nodes) {
    silentNodes = nodes;
  }

  /** The silent nodes that may hold repeats which {@code filter} selects. Their first reads may be missing too. */
  public List<String> nodesWithOpenCounts(AuditFilter filter) {
    return silentNodes.stream()
        .filter(node -> filter.maySelectCounts() && (filter.node().isEmpty() || filter.node().equals(node))).toList();
  }

  /** A reader for which all identities of a tenant, in {@link #newestRecordPerCredential}, are only these. */
  public IndexReader narrowedTo(IntFunction<Stream<String>> idsOfTenant) {
    return new IndexReader(this, idsOfTenant);
  }

  /**
   * Passes records to {@code visitor}, newest first, until it returns false.
   *
   * @param after start after this record; null to start with the newest
   * @param limit about the maximum records to scan, matching or not
   * @return the cursor for the next call; null at the end
   */
  public IndexedRecord.@Nullable Position scan(AuditFilter filter, IndexedRecord.@Nullable Position after, int limit,
      Predicate<IndexedRecord> visitor) {
    MergedScan merged = null;
    IndexedRecord.Position cursor = after;
    for (long scanned = 0; scanned < limit; scanned += MERGED_RECORDS) {
      List<IndexedRecord> indexed = new ArrayList<>();
      IndexedRecord.Position end = index.scan(filter, cursor, (int) Math.min(MERGED_RECORDS, limit - scanned),
          indexed::add);
      long packedUpTo = log.storage().packedUpTo();
      if (merged == null || merged.packedUpTo() != packedUpTo) {
        merged = new MergedScan(segments, filter, index.scansByPosition(filter), cursor, packedUpTo, limit);
      }
      indexed.removeIf(record -> record.isPacked(log, packedUpTo));
      IndexedRecord.Position stopped = merged.advance(indexed, end, visitor);
      if (stopped != null || end == null) {
        return stopped;
      }
      cursor = end;
    }
    return cursor;
  }

  /** Whether a tenant's records were unavailable at any time since the query began. Call after reading them. */
  public boolean isUnavailable(int tenant) {
    if (unsummarizedTenants == null) {
      unsummarizedTenants = log.segments().unsummarized().keySet();
    }
    return unavailableTenants.contains(tenant) || unsummarizedTenants.contains(tenant)
        || unsealedState.isUnavailable(tenant);
  }

  /** Why archived records were left out, as a clause; empty if none were. */
  public Optional<String> archiveFailure() {
    return segments.archiveFailure();
  }

  /** Whether {@link #uses} counted some outside its time range, because the records that would tell are removed. */
  public boolean hasEstimatedUses() {
    return hasEstimatedUses;
  }

  /** Passes {@code visitor} the gap records that are not older than {@code since}, newest first. */
  public void forEachGap(long since, Consumer<IndexedRecord> visitor) {
    List<IndexedRecord> gaps = new ArrayList<>();
    index.forEachGap(since, gaps::add);
    newestFirst(gaps,
        summary.all(SummaryTable.GAPS).stream().filter(gap -> gap.newestRecord().position().time() >= since))
        .forEach(visitor);
  }

  /** The tenant exports that {@code filter} selects by path and time, newest first, even if their records are removed. */
  public List<IndexedRecord> exports(AuditFilter filter) {
    List<IndexedRecord> exports = new ArrayList<>();
    index.scan(filter, null, Integer.MAX_VALUE, exports::add);
    return newestFirst(exports,
        summary.usesOf(filter.path()).stream().filter(use -> use.newestRecord().isExport() && use.overlaps(filter)));
  }

  private static List<IndexedRecord> newestFirst(List<IndexedRecord> indexed, Stream<SecretUseSummary> summarized) {
    return Stream.concat(indexed.stream(), summarized.map(SecretUseSummary::newestRecord)).distinct()
        .sorted(Comparator.comparing(IndexedRecord::position, IndexedRecord.Position.NEWEST_FIRST)).toList();
  }

  /** The time of the newest overflow record that may count denials which {@code filter} selects; empty if there is none. */
  public OptionalLong newestOverflowTime(AuditFilter filter) {
    OptionalLong indexed = index.newestOverflowTime(filter);
    return indexed.isPresent()
        ? indexed
        : summary.all(SummaryTable.OVERFLOWS).stream().filter(each -> each.overlaps(filter))
            .map(SecretUseSummary::newestRecord)
            .filter(overflow -> overflow.position().sequence() >= filter.from() && index.mayCount(overflow, filter))
            .mapToLong(overflow -> overflow.position().time()).max();
  }

  /** A page of secret uses; {@code next} is the cursor for further uses to add to these, null at the end. */
  public record Uses(List<SecretUseSummary> uses, IndexedRecord.@Nullable Position next) {}

  /**
   * Who used a path, or what an actor used, in the filter's time range; counts {@code limit} records per call, or
   * fewer if they make up {@link #MAX_USES} uses. All-time uses of a path are precomputed.
   */
  public Uses uses(AuditFilter filter, IndexedRecord.@Nullable Position after, int limit) {
    return uses(filter, after, limit, _ -> {});
  }

  /** For a filter without a path, also passes on the records that are no use of a secret, some of them twice. */
  public Uses uses(AuditFilter filter, IndexedRecord.@Nullable Position after, int limit,
      Consumer<IndexedRecord> otherRecords) {
    if (after == null && !filter.path().isEmpty()) {
      List<SecretUseSummary> all = usesOf(filter.path()).stream().filter(use -> use.overlaps(filter)).toList();
      if (all.stream().allMatch(use -> use.isWithin(filter))) {
        return new Uses(all, null);
      }
    }
    Map<SecretUseSummary.Key, SecretUseSummary> counted = new HashMap<>();
    Consumer<SecretUseSummary> count = use -> counted.merge(use.key(), use, SecretUseSummary::plus);
    Predicate<IndexedRecord> visitor = record -> {
      if (record.isSecretUse()) {
        SecretUseSummary.of(record).forEach(count);
      } else {
        otherRecords.accept(record);
      }
      return counted.size() < MAX_USES;
    };
    IndexedRecord.Position next;
    if (after != null && after.time() == IN_SUMMARY) {
      next = countSummarized(filter, new Summary.Cursor(after.ordinal(), after.sequence()), count);
    } else {
      boolean skipsSegments = needsSummary(filter);
      next = skipsSegments ? index.scan(filter, after, limit, visitor) : scan(filter, after, limit, visitor);
      // Asked again, because segments may have been deleted during the scan.
      if (next == null && (skipsSegments || needsSummary(filter))) {
        next = countSummarized(filter, Summary.Cursor.START, count);
        if (filter.path().isEmpty()) {
          AuditFilter atAnyTime = filter.since(0).until(0);
          forEachOtherUse(filter.tenant(), use -> {
            if (use.overlaps(filter) && atAnyTime.matches(use.newestRecord(), unsealedState.tenants())) {
              otherRecords.accept(use.newestRecord());
            }
          });
        }
      }
    }
    return new Uses(List.copyOf(counted.values()), next);
  }

  /** Whether the time range is unbounded, or includes removed records that the summary still counts. */
  private boolean needsSummary(AuditFilter filter) {
    StorageState storage = log.storage();
    return (filter.since() == 0 && filter.until() == 0)
        || (storage.trimmedUpTo() > 0 && filter.since() <= storage.trimmedTime())
        || (storage.enabled() && log.state().tenants().keySet().stream().map(log::retention)
            .anyMatch(retention -> retention.summaryRemovedUpTo() < retention.accessRemovedUpTo()
                && filter.since() <= log.latestTimeOf(retention.accessRemovedUpTo())));
  }

  private IndexedRecord.@Nullable Position countSummarized(AuditFilter filter, Summary.Cursor from,
      Consumer<SecretUseSummary> count) {
    Predicate<AccessRecord> caller = filter.caller();
    Consumer<SecretUseSummary> countIfSelected = use -> {
      if (caller != null && !caller.test(use.newestRecord().access())) {
        return;
      }
      if (use.overlaps(filter) && (filter.actor().isEmpty() || filter.actor().equals(use.identity()))) {
        hasEstimatedUses |= !use.isWithin(filter);
        count.accept(use);
      }
    };
    if (!filter.path().isEmpty()) {
      summary.usesOf(filter.path()).forEach(countIfSelected);
      return null;
    }
    return summary.scanUses(filter.tenant(), from, MAX_USES, countIfSelected)
        .map(next -> new IndexedRecord.Position(IN_SUMMARY, next.path(), next.tenant())).orElse(null);
  }

  /**
   * Passes on at least every change and every use by these SPIFFE IDs and {@linkplain IndexedRecord#subjectOf subjects},
   * even if its records are removed. The caller selects among them, and may get one twice.
   *
   * @param tenant the only tenant to search; null for all
   */
  public void forEachActivity(@Nullable Integer tenant, Collection<String> ids, Collection<String> subjects,
      Consumer<SecretUseSummary> visitor) {
    AuditFilter filter = AuditFilter.ALL.inTenant(tenant);
    Consumer<IndexedRecord> each = record -> visitor.accept(SecretUseSummary.of(record).getFirst());
    ids.forEach(id -> index.forEachOfActor(id, filter, each));
    subjects.forEach(subject -> index.forEachOfSubject(subject, filter, each));
    Consumer<SecretUseSummary> summarized = use -> {
      if (!use.byPresenter() && filter.matches(use.newestRecord(), unsealedState.tenants())) {
        visitor.accept(use);
      }
    };
    summary.forEach(SummaryTable.USES, tenant, summarized);
    forEachOtherUse(tenant, summarized);
  }

  private void forEachOtherUse(@Nullable Integer tenant, Consumer<SecretUseSummary> visitor) {
    summary.forEach(SummaryTable.OTHER_USES, tenant, visitor);
    if (tenant != null && tenant != 0) {
      // The system tenant records the shards that unseal another.
      summary.forEach(SummaryTable.OTHER_USES, 0, visitor);
    }
  }

  /** All-time uses of the secret at a path, by identity and version. */
  public List<SecretUseSummary> usesOf(String path) {
    return merge(index.usesOf(path, position -> recordAt(position, summary.usesOf(path))), summary.usesOf(path));
  }

  /** The same for many paths, and faster. To bound its memory, it omits those with more than {@code maxUses}. */
  public Map<String, List<SecretUseSummary>> usesOf(List<String> paths, int maxUses) {
    // Read after the index, so that a record which is packed meanwhile is in one of them.
    AtomicReference<Map<String, List<SecretUseSummary>>> summarized = new AtomicReference<>();
    Function<String, List<SecretUseSummary>> packed = path -> {
      if (summarized.get() == null) {
        summarized.set(summary.usesOf(paths, maxUses));
      }
      List<SecretUseSummary> found = summarized.get().getOrDefault(path, List.of());
      return found.size() <= maxUses ? found : summary.usesOf(path);
    };
    Map<String, List<SecretUseSummary>> uses = new HashMap<>();
    index.usesOf(paths, maxUses, (path, position) -> recordAt(position, packed.apply(path))).forEach((path, found) -> {
      List<SecretUseSummary> all = merge(found, packed.apply(path));
      if (all.size() <= maxUses) {
        uses.put(path, all);
      }
    });
    return uses;
  }

  private static Optional<IndexedRecord> recordAt(IndexedRecord.Position position, List<SecretUseSummary> uses) {
    return uses.stream().map(SecretUseSummary::newestRecord).filter(record -> record.position().equals(position))
        .findFirst();
  }

  private List<SecretUseSummary> merge(List<SecretUseSummary> indexed, List<SecretUseSummary> packed) {
    Map<SecretUseSummary.Key, SecretUseSummary> uses = new LinkedHashMap<>();
    indexed.forEach(use -> uses.merge(use.key(), withoutExpiredTime(use), SecretUseSummary::plus));
    packed.forEach(use -> uses.merge(use.key(), use, SecretUseSummary::plus));
    return List.copyOf(uses.values());
  }

  /** The index keeps the time of a first read after it is packed, and does not see it expire. */
  private SecretUseSummary withoutExpiredTime(SecretUseSummary use) {
    return use.newestRecord().isRead() ? use.without(0, summary.expiredUntil(use.newestRecord().tenant())) : use;
  }

  /** A tenant's newest entry with this {@link IndexedRecord#recordKind}. It may miss those that compaction removes. */
  public Optional<IndexedRecord.Position> newestOfKind(int tenant, String recordKind) {
    return index.newestOfKind(tenant, recordKind);
  }

  /** All nodes that records have ever named. */
  public List<String> nodes() {
    return Stream.concat(index.nodes().stream(),
        summary.all(SummaryTable.NODES).stream().map(each -> each.newestRecord().node())).distinct().toList();
  }

  /** The packed records of a tenant, summed up by identity and issuer. */
  public List<SecretUseSummary> packedIdentities(int tenant) {
    return summary.identities(tenant, "");
  }

  /**
   * For each identity seen in a tenant, its newest record with an SVID and its newest through each issuer.
   *
   * @param actor the only identity to look up; empty for all
   */
  public List<IndexedRecord> newestRecordPerCredential(int tenant, String actor) {
    if (actor.isEmpty() && onlyIds != null) {
      return onlyIds.apply(tenant).filter(id -> !id.isEmpty())
          .flatMap(id -> newestRecordPerCredential(tenant, id).stream())
          .sorted(Comparator.comparing(IndexedRecord::position, IndexedRecord.Position.NEWEST_FIRST)).toList();
    }
    return readNewestPerCredential(tenant, actor);
  }

  /**
   * At least the identities of a tenant whose SPIFFE ID, or whose subject in a {@linkplain #newestRecordPerCredential newest record},
   * equals a name in any letter case. Only a node's first call reads the other identities.
   */
  public Stream<String> idsNamed(int tenant, String name) {
    return lookUp(tenant, source -> directory.findByName(tenant, name, index.names(), source));
  }

  /**
   * The same for the members of a group.
   *
   * @param groupsOf the groups in an ID's current {@link RecordKind#GROUPS} record of this tenant
   */
  public Stream<String> idsInGroup(int tenant, String group, Function<String, List<String>> groupsOf) {
    return lookUp(tenant, source -> directory.findByGroup(tenant, group, groupsOf, index.names(), source));
  }

  private Stream<String> lookUp(int tenant, Function<IdentityDirectory.Source, Stream<String>> query) {
    Stream<String> ids = unsealedState.keys().of(tenant).map(keys -> query.apply(new TenantIdentities(tenant, keys)))
        .orElseGet(Stream::empty);
    if (isUnavailable(tenant)) {
      // What was loaded may be incomplete.
      directory.forget(tenant);
    }
    return ids;
  }

  private final class TenantIdentities implements IdentityDirectory.Source {

    private final int tenant;
    private final TenantKeys keys;

    TenantIdentities(int tenant, TenantKeys keys) {
      this.tenant = tenant;
      this.keys = keys;
    }

    @Override
    public List<IndexedRecord> readAll() {
      return readNewestPerCredential(tenant, "");
    }

    @Override
    public Stream<String> readId(IdentityDirectory.Actor actor) {
      return Stream
          .concat(index.identities(tenant, actor.inIndex()).stream(),
              summary.identities(tenant, actor.inSummary()).stream())
          .map(each -> each.newestRecord().access().actor()).distinct();
    }

    @Override
    public IdentityDirectory.Actor blind(String id) {
      return IdentityDirectory.Actor.of(id, index.names(), keys);
    }
  }

  private List<IndexedRecord> readNewestPerCredential(int tenant, String actor) {
    Map<List<String>, IndexedRecord> newest = new LinkedHashMap<>();
    newestFirst(index.newestRecordPerCredential(tenant, actor), summary.identities(tenant, actor).stream()).stream()
        .filter(record -> actor.isEmpty() || record.access().actor().equals(actor))
        .forEach(record -> newest.putIfAbsent(List.of(record.access().actor(), record.credentialKind()), record));
    return List.copyOf(newest.values());
  }

  /**
   * When a tenant's policy last allowed a request, in nanoseconds since 1970; 0 for never. {@code rule} is the name
   * used in records.
   */
  public long lastGrantTime(int owner, String rule) {
    return Math.max(index.lastGrantTime(owner, rule), summary.lastGrantTime(owner, rule));
  }
}
