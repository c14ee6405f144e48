package io.spike.nexus.inspect.query;

import io.spike.api.AsOf;
import io.spike.api.AuditGap;
import io.spike.api.Position;
import io.spike.nexus.journal.LostJournal;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.audit.RetentionState;
import io.spike.store.audit.RetentionState.AuditKind;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.log.LogState;
import io.spike.store.segment.StorageState;
import io.spike.store.tenant.PastSetting;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the reasons why an audit query's result may be incomplete ("gaps"): sealed or erased tenants, expired or lost
 * records, moves and restores, and denials that were only counted. Thread-safe.
 */
public final class AuditCoverage {

  private static final int SYSTEM = 0;
  /** A node reports lost records in the system tenant, and names their tenant in this form. */
  private static final Pattern LOST_RECORDS_TENANT = Pattern.compile(" of tenant (\\d{1,9}) ");

  /** Requests from shortly before a backup's last entry may still have been in a node's journal. */
  private static final long JOURNAL_DELAY_NANOS = Duration.ofMinutes(1).toNanos();

  private final EventStore store;

  public AuditCoverage(EventStore store) {
    this.store = store;
  }

  /**
   * The gaps among the records that {@code filter} selects; call after reading the index. A filter confined to a tenant
   * gets only that tenant's gaps.
   */
  List<AuditGap> gaps(AuditFilter filter, IndexReader indexReader) {
    boolean filtersOnDetails = Stream
        .of(filter.operation(), filter.path(), filter.prefix(), filter.request(), filter.policy())
        .anyMatch(detail -> !detail.isEmpty()) || filter.caller() != null;
    return gaps(filter, indexReader, filtersOnDetails && !filter.operation().startsWith("denial"));
  }

  /** @param needsDenialDetails whether the query needs more than a count of denials */
  List<AuditGap> gaps(AuditFilter filter, IndexReader indexReader, boolean needsDenialDetails) {
    return gaps(filter, indexReader, needsDenialDetails, false);
  }

  /** For successful requests, counted with the help of the summary. */
  List<AuditGap> gapsInUses(AuditFilter filter, IndexReader indexReader) {
    return gaps(filter, indexReader, false, !indexReader.hasEstimatedUses());
  }

  private List<AuditGap> gaps(AuditFilter filter, IndexReader indexReader, boolean needsDenialDetails,
      boolean summarySuffices) {
    LogState state = store.state();
    List<IndexedRecord> lostJournals = new ArrayList<>();
    Map<Integer, IndexedRecord> missing = newestGapByTenant(filter, indexReader, lostJournals);
    List<AuditGap> gaps = new ArrayList<>();
    for (int number : affectedTenants(filter, state)) {
      Tenant tenant = state.tenants().get(number);
      if (tenant == null || !existedDuring(tenant, filter)) {
        continue;
      }
      if (indexReader.isUnavailable(number)) {
        gaps.add(unavailableGap(tenant));
      } else {
        retentionGap(number, filter, summarySuffices).ifPresent(gaps::add);
        Stream.concat(Stream.ofNullable(missing.get(number)),
            lostJournals.stream().filter(lost -> mayAffect(lost, tenant)).limit(1))
            .max(Comparator.comparingLong(gap -> gap.position().time()))
            .ifPresent(newest -> gaps.add(missingRecordsGap(number, newest)));
      }
    }
    if (needsDenialDetails && selects(filter, AuditKind.DENIALS)) {
      indexReader.newestOverflowTime(filter).ifPresent(time -> gaps.add(aggregatedDenialsGap(filter, time)));
    }
    if (!summarySuffices) {
      trimmedGap(filter, state).ifPresent(gaps::add);
    }
    gaps.addAll(historyGaps(
        filter.until() == 0
            ? filter
            : filter
                .until(Math.min(filter.lastTimeLimit(), Long.MAX_VALUE - JOURNAL_DELAY_NANOS) + JOURNAL_DELAY_NANOS),
        indexReader));
    gaps.addAll(silentNodeGaps(indexReader.nodesWithOpenCounts(filter)));
    indexReader.archiveFailure().ifPresent(cause -> gaps.add(archiveGap(filter, cause)));
    return gaps;
  }

  /** One gap for all nodes that did not commit their open counts; empty for none. */
  static List<AuditGap> silentNodeGaps(List<String> nodes) {
    return nodes.isEmpty()
        ? List.of()
        : List.of(new AuditGap(AuditGap.NODE_UNREACHABLE, "", "up to ten minutes of repeated reads on "
            + String.join(", ", nodes)
            + " may not be counted yet; retry when 'spike status' shows all nodes as ready"));
  }

  /** The cause names the archive's location, which is not for a tenant's users. */
  AuditGap archiveGap(AuditFilter filter, String cause) {
    return new AuditGap(AuditGap.ARCHIVE_UNAVAILABLE, filteredTenant(filter),
        "archived records are omitted: " + (filter.tenant() == null ? cause : "the audit archive is unavailable")
            + "; retry later, or use a later --since");
  }

  /** The gaps that moves and restores leave in the changes, or states, between two points in time. */
  public List<AuditGap> historyGaps(AuditFilter filter, AsOf from, Optional<AsOf> to, IndexReader indexReader) {
    AuditFilter started = switch (from) {
      case AsOf.At(Position position) -> filter.from(position.sequence() + 1);
      case AsOf.When(Instant time) -> filter.since(Clocks.nanos(time));
    };
    return historyGaps(to.map(end -> switch (end) {
      case AsOf.At(Position position) -> started.to(Math.max(1, position.sequence()));
      case AsOf.When(Instant time) -> started.until(Math.max(1, Clocks.nanos(time)));
    }).orElse(started), indexReader);
  }

  private List<AuditGap> historyGaps(AuditFilter filter, IndexReader indexReader) {
    LogState state = store.state();
    HistoryGaps history = new HistoryGaps(store);
    List<Tenant> tenants = affectedTenants(filter, state).stream()
        .flatMap(number -> Stream.ofNullable(state.tenants().get(number))).toList();
    return Stream.concat(tenants.stream().flatMap(tenant -> history.beforeMove(tenant, filter, indexReader).stream()),
        history.beforeRestores(tenants, filter, filteredTenant(filter)).stream()).toList();
  }

  /** For the changes of secret IDs from {@code filter.from()} on, which are deleted with their segments. */
  List<AuditGap> gapsInSecretIds(AuditFilter filter) {
    // Only the system tenant's retention deletes whole segments.
    return Stream.of(Map.entry(AuditGap.RECORDS_TRIMMED, store.log().storage().trimmedUpTo()),
        Map.entry(AuditGap.RECORDS_EXPIRED, Math.min(store.log().storage().packedUpTo(),
            Math.max(store.log().retention(SYSTEM).accessRemovedUpTo(),
                store.log().segments().expiredBeforeRestore(SYSTEM)))))
        .filter(removed -> removed.getValue() >= filter.from())
        .map(removed -> new AuditGap(removed.getKey(), filteredTenant(filter),
            "changes of short-lived secret IDs up to "
                + Clocks.instant(logTime(removed.getValue()))
                + " may have been removed with the audit records; use a later --from"))
        .toList();
  }

  private Optional<AuditGap> trimmedGap(AuditFilter filter, LogState state) {
    StorageState storage = store.log().storage();
    boolean isAffected = storage.trimmedUpTo() >= Math.max(1, filter.from()) && filter.since() <= storage.trimmedTime()
        && affectedTenants(filter, state).stream().map(state.tenants()::get)
            .anyMatch(tenant -> tenant != null && tenant.firstSequence() <= storage.trimmedUpTo());
    return isAffected
        ? Optional.of(new AuditGap(AuditGap.RECORDS_TRIMMED, filteredTenant(filter),
            "the audit size limit removed records up to "
                + Clocks.instant(storage.trimmedTime()) + "; only later times are complete"))
        : Optional.empty();
  }

  private String filteredTenant(AuditFilter filter) {
    Integer tenant = filter.tenant();
    return tenant == null ? "" : tenantName(tenant);
  }

  /** The gap of a tenant whose entries do not decrypt on this node; empty if they do. */
  public Optional<AuditGap> gapIfUnavailable(int tenant) {
    return store.keys().isTenantLoaded(tenant)
        ? Optional.empty()
        : Optional.ofNullable(store.state().tenants().get(tenant)).map(this::unavailableGap);
  }

  /** The gaps of the tenants that still have data, but whose entries do not decrypt on this node. */
  public List<AuditGap> sealedTenants() {
    return store.state().tenants().values().stream().filter(tenant -> tenant.state() != Tenant.State.ERASED)
        .flatMap(tenant -> gapIfUnavailable(tenant.number()).stream()).toList();
  }

  private Collection<Integer> affectedTenants(AuditFilter filter, LogState state) {
    if (filter.tenant() != null) {
      return List.of(filter.tenant());
    }
    String pathOrPrefix = filter.path().isEmpty() ? filter.prefix() : filter.path();
    String namedTenant = TenantPath.tenantOfPrefix(pathOrPrefix);
    if (!namedTenant.isEmpty()) {
      // Requests that failed because the tenant had no keys are in the system tenant.
      Set<Integer> tenants = new TreeSet<>(filter.outcome().equals(AuditFilter.DONE) ? Set.of() : Set.of(SYSTEM));
      store.tenants().number(namedTenant).ifPresent(tenants::add);
      return tenants;
    }
    return selectsOnlySystemSecrets(filter, pathOrPrefix) ? List.of(SYSTEM) : new TreeSet<>(state.tenants().keySet());
  }

  /** A path outside of {@code tenants/} may also be the name of any tenant's policy. */
  private boolean selectsOnlySystemSecrets(AuditFilter filter, String pathOrPrefix) {
    boolean ofSecrets = AuditFilter.matchesOperation("secret", filter.operation());
    return filter.path().isEmpty()
        ? ofSecrets && !"tenants/".startsWith(pathOrPrefix) && !pathOrPrefix.startsWith("tenants/")
        : ofSecrets
            || (filter.operation().isEmpty() && pathOrPrefix.contains("/")
                && store.secrets().find(SYSTEM, pathOrPrefix).isPresent());
  }

  private boolean existedDuring(Tenant tenant, AuditFilter filter) {
    long erased = tenant.lifecycle().erasureSequence();
    return (filter.until() == 0 || tenant.created() < filter.until())
        && (filter.to() == 0 || tenant.firstSequence() <= filter.to())
        && (erased == 0 || reachesBackTo(erased, filter));
  }

  private boolean reachesBackTo(long sequence, AuditFilter filter) {
    return filter.from() <= sequence && filter.since() <= logTime(sequence);
  }

  private AuditGap unavailableGap(Tenant tenant) {
    String name = tenantName(tenant.number());
    return switch (tenant.state()) {
      case SEALED -> new AuditGap(AuditGap.TENANT_SEALED, name,
          "tenant " + name + " is sealed, so its records are omitted; run 'spike tenant unseal " + name
              + "' to include them");
      case ERASED -> new AuditGap(AuditGap.TENANT_ERASED, name, "tenant " + name + " was erased at "
          + Clocks.instant(logTime(tenant.lifecycle().erasureSequence()))
          + " with all its records; only later times are complete");
      case ACTIVE, SUSPENDED -> new AuditGap(AuditGap.TENANT_UNAVAILABLE, name, "tenant " + name
          + " is omitted: this node does not have its keys or has not indexed it yet; retry, or unseal the tenant");
    };
  }

  private Optional<AuditGap> retentionGap(int tenant, AuditFilter filter, boolean summarySuffices) {
    RetentionState retention = store.log().retention(tenant);
    long newest = Stream.of(AuditKind.values()).filter(category -> selects(filter, category))
        .mapToLong(kind -> summarySuffices ? retention.summaryRemovedUpTo(kind) : retention.removedUpTo(kind))
        .reduce(store.log().segments().expiredBeforeRestore(tenant), Math::max);
    return newest == 0 || !reachesBackTo(newest, filter)
        ? Optional.empty()
        : Optional.of(new AuditGap(AuditGap.RECORDS_EXPIRED, tenantName(tenant), "retention removed records of "
            + describe(tenant) + " up to " + Clocks.instant(logTime(newest)) + "; only later times are complete"));
  }

  private static boolean selects(AuditFilter filter, AuditKind category) {
    return category == AuditKind.ANSWERS
        ? !filter.outcome().equals(IndexedRecord.DENIED)
        : List.of("", AuditFilter.FAILED, IndexedRecord.DENIED).contains(filter.outcome());
  }

  /**
   * The newest gap of each tenant. When the missing requests began is not known, so the end of the filter excludes none.
   *
   * @param lostJournals receives the gaps that name no tenant, newest first
   */
  private static Map<Integer, IndexedRecord> newestGapByTenant(AuditFilter filter, IndexReader indexReader,
      List<IndexedRecord> lostJournals) {
    Map<Integer, IndexedRecord> newest = new HashMap<>();
    indexReader.forEachGap(filter.since(), gap -> {
      if (gap.position().sequence() < filter.from()) {
        return;
      }
      if (LostJournal.parse(gap.access().path()).isPresent()) {
        lostJournals.add(gap);
      } else {
        Matcher lost = LOST_RECORDS_TENANT.matcher(gap.access().path());
        newest.putIfAbsent(lost.find() ? Integer.parseInt(lost.group(1)) : gap.tenant(), gap);
      }
    });
    return newest;
  }

  /**
   * Whether the loss of a node's journal (its local buffer of audit records) may affect a tenant. It does not if the
   * node has committed records since the tenant's recording mode became strict.
   */
  private boolean mayAffect(IndexedRecord lostJournal, Tenant tenant) {
    long reported = lostJournal.position().sequence();
    if (tenant.firstSequence() > reported) {
      return false;
    }
    if (tenant.number() == SYSTEM) {
      // A sealed node cannot commit its records, even in strict mode.
      return true;
    }
    PastSetting mode = PastSetting.of(tenant, TenantSetting.RECORDING, reported, store.log()::requireEntry);
    return mode.value() != RecordingMode.STRICT.ordinal()
        || mode.setAtSequence() > LostJournal.parse(lostJournal.access().path()).orElseThrow().lastEntry();
  }

  private AuditGap missingRecordsGap(int tenant, IndexedRecord newest) {
    String verb = LostJournal.parse(newest.access().path()).isPresent() ? " may be" : " are";
    return new AuditGap(AuditGap.RECORDS_MISSING, tenantName(tenant),
        "records of " + describe(tenant) + " from before " + Clocks.instant(newest.position().time())
            + verb + " missing from the log; spike audit query --operation '" + IndexedRecord.GAP + "' lists them");
  }

  private AuditGap aggregatedDenialsGap(AuditFilter filter, long time) {
    return new AuditGap(AuditGap.DENIALS_AGGREGATED, filteredTenant(filter),
        "a burst of denials at " + Clocks.instant(time)
            + " was counted without paths, operations and logins; --outcome done or a later --since gives a complete result");
  }

  private long logTime(long sequence) {
    return store.log().latestTimeOf(sequence);
  }

  private String tenantName(int tenant) {
    return store.tenants().name(tenant).orElse("#" + Integer.toUnsignedString(tenant));
  }

  private String describe(int tenant) {
    return tenant == SYSTEM ? "the system tenant" : "tenant " + tenantName(tenant);
  }
}
