package io.spike.nexus.inspect.query;

import io.spike.api.AsOf;
import io.spike.api.AuditGap;
import io.spike.api.DiffAnswer;
import io.spike.api.Difference;
import io.spike.api.LogEntry;
import io.spike.api.Position;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.IssuerSummary;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.VisibleEntries;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.Subject;
import io.spike.store.history.LoggedEntry;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.log.LogState;
import io.spike.store.metadata.RecordKind;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports what changed between two points in time and who changed it, without values. A caller confined to a tenant
 * sees only that tenant. Thread-safe.
 */
public final class ChangeReport {

  /** Changes per page. */
  private static final int MAX_CHANGES = 1000;
  /** Maintenance entries with no visible effect. */
  private static final Set<EntryKind> MAINTENANCE_KINDS = Set.of(EntryKind.PAYLOADS_ENCRYPTED_ANEW,
      EntryKind.KEYS_REWRAPPED,
      EntryKind.TENANT_KEY_RETIRED, EntryKind.SHARDS_DISTRIBUTED, EntryKind.SCOPE_COUNTED);
  private static final Set<Subject> REPORTED_SUBJECTS = Set.of(Subject.CLUSTER, Subject.TENANT, Subject.SECRET,
      Subject.POLICY,
      Subject.SCOPE, Subject.NOTE, Subject.ISSUER);

  private static final Set<Subject> SUBJECTS_WITH_STATE = Set.of(Subject.SECRET, Subject.POLICY, Subject.ISSUER);
  /** Shown in place of the earlier state. */
  private static final String STATE_UNAVAILABLE = "unknown: the tenant is sealed or erased";

  private final EventStore store;
  private final LogReader reader;
  private final AuditTrail trail;
  private final EntryDescriber describer;
  private final AuditCoverage coverage;

  public ChangeReport(EventStore store, LogReader reader, AuditTrail trail) {
    this.trail = trail;
    this.store = store;
    this.reader = reader;
    this.describer = new EntryDescriber(store);
    this.coverage = new AuditCoverage(store);
  }

  /**
   * Returns a page of changes.
   *
   * @param to empty for now
   * @param next where the page begins; 0 for the first
   */
  public Result<DiffAnswer> between(Call call, AsOf from, Optional<AsOf> to, long next) throws Exception {
    Result<DiffAnswer> page = trail.runAsOf(call, (indexReader, view) -> {
      long first = sequenceAt(view.state(), from);
      long last = to.isEmpty() ? view.state().sequence() : sequenceAt(view.state(), to.get());
      if (first > last) {
        throw Failure.badRequest("'from' must not be later than 'to'");
      }
      PageBuilder builder = new PageBuilder(first, last, VisibleEntries.filterFor(call.principal(), store));
      // A caller whose tenant does not exist gets the gaps of the system tenant, which name no other.
      AuditFilter visible = AuditFilter.ALL.inTenant(
          call.principal().scope().map(scope -> store.tenants().number(scope.tenant()).orElse(0)).orElse(null));
      builder.gaps.addAll(coverage.historyGaps(visible, from, to, indexReader));
      Set<Integer> tenants = call.principal().scope().filter(Scope::isNested).isPresent()
          ? Set.of()
          : tenantsWithRemovableSecretIds(visible, indexReader);
      ChangeScanner scanner = new ChangeScanner(store, tenants, Math.max(first + 1, next), last);
      builder.fill(scanner);
      scanner.archiveFailure().ifPresent(cause -> builder.gaps.add(coverage.archiveGap(visible, cause)));
      if (!tenants.isEmpty()) {
        builder.gaps.addAll(coverage.gapsInSecretIds(visible.from(first + 1)));
      }
      return builder.toResponse(scanner.cursor());
    });
    call.audit().setNamesDecrypted();
    return page;
  }

  /** Every secret ID leaves a permanent entry of one of the two kinds, which the index knows if it has the tenant's keys. */
  private Set<Integer> tenantsWithRemovableSecretIds(AuditFilter visible, IndexReader indexReader) {
    if (!store.log().storage().enabled()) {
      return Set.of();
    }
    Integer only = visible.tenant();
    return (only == null ? store.state().tenants().keySet() : Set.of(only)).stream()
        .filter(tenant -> (indexReader.isUnavailable(tenant) && !store.log().issuers(tenant).isEmpty())
            || Stream.of(RecordKind.SECRET_IDS, RecordKind.SECRET_ID_CREATOR)
                .anyMatch(kind -> indexReader.newestOfKind(tenant, kind.label()).isPresent()))
        .collect(Collectors.toSet());
  }

  /** The sequence number of the last entry at that time; 0 before the first. */
  private long sequenceAt(LogState view, AsOf moment) throws Exception {
    return switch (moment) {
      case AsOf.At(Position position) ->
        position.sequence() == 0 ? 0 : reader.asOf(view, position).sequence();
      case AsOf.When(var instant) -> {
        long found = store.history().sequenceAt(Clocks.nanos(instant), view);
        yield found == 0 ? 0 : store.history().asOf(found).sequence();
      }
    };
  }

  /** What an entry changed. The hashed name in its header would suffice, except that all members share one. */
  private record Item(String subject, String tenant, String name) {}

  private final class PageBuilder {

    private final long first;
    private final long last;
    private final RecordChanges records;
    private final Predicate<Entry> isVisibleToCaller;
    private final Map<Item, Difference> differences = new LinkedHashMap<>();
    private final Set<AuditGap> gaps = new LinkedHashSet<>();

    PageBuilder(long first, long last, Predicate<Entry> isVisibleToCaller) {
      this.first = first;
      this.last = last;
      this.records = new RecordChanges(store, first, last);
      this.isVisibleToCaller = isVisibleToCaller;
    }

    void fill(ChangeScanner scanner) {
      while (differences.size() < MAX_CHANGES) {
        LoggedEntry logged = scanner.next(this::isReported).orElse(null);
        if (logged == null) {
          return;
        }
        add(logged.entry(), describer.describe(logged));
        coverage.gapIfUnavailable(logged.header().tenant()).ifPresent(gaps::add);
      }
    }

    private boolean isReported(Entry entry) {
      EntryKind kind = entry.header().kind();
      return REPORTED_SUBJECTS.contains(kind.subject()) && !MAINTENANCE_KINDS.contains(kind)
          && isVisibleToCaller.test(entry);
    }

    DiffAnswer toResponse(long next) {
      long epoch = store.state().position().clusterEpoch();
      return new DiffAnswer(new Position(epoch, first), new Position(epoch, last), List.copyOf(differences.values()),
          next, null, List.copyOf(gaps));
    }

    private void add(Entry entry, LogEntry logEntry) {
      LogEntry.Descriptor descriptor = logEntry.descriptor();
      String described = descriptor == null ? "" : descriptor.path();
      String tenant = logEntry.tenantName() == null ? "" : logEntry.tenantName();
      boolean isMetadata = entry.header().kind().subject() == Subject.NOTE;
      Optional<String> metadataPath = isMetadata ? RecordKind.SECRET_METADATA.keyOf(described) : Optional.empty();
      if (isMetadata && metadataPath.isEmpty()) {
        addRecord(entry.header(), tenant, logEntry);
        return;
      }
      String path = metadataPath.orElse(described);
      Subject subject = isMetadata ? Subject.SECRET : entry.header().kind().subject();
      Item item = new Item(subjectName(entry.header().kind()),
          subject == Subject.POLICY || subject == Subject.ISSUER ? tenant : "", switch (subject) {
            case SECRET -> new TenantPath(tenant, path).fullPath();
            case SCOPE -> tenant + "/" + path;
            default -> path;
          });
      Difference known = differences.get(item);
      int number = entry.header().tenant();
      String after = !SUBJECTS_WITH_STATE.contains(subject)
          ? logEntry.facts()
          : known == null ? stateAt(subject, number, path, last) : known.after();
      merge(item, known == null ? stateAt(subject, number, path, first) : known.before(), after, logEntry);
    }

    private void addRecord(Header header, String tenant, LogEntry logEntry) {
      LogEntry.Descriptor descriptor = logEntry.descriptor();
      if (descriptor != null) {
        RecordKind.of(descriptor.path()).ifPresent(kind -> records.of(kind, header, descriptor)
            .forEach(change -> merge(new Item(change.subject(), tenant, change.name()), change.before(), change.after(),
                logEntry)));
      } else if (coverage.gapIfUnavailable(header.tenant()).isEmpty()) {
        gaps.add(new AuditGap(AuditGap.RECORDS_MISSING, tenant,
            "some changes cannot be read; 'spike audit query --kind NoteWritten' lists their entries"));
      }
    }

    /** Keeps the {@code before} of an item's first entry, and the {@code after} of its last. */
    private void merge(Item item, String before, String after, LogEntry logEntry) {
      LogEntry.Descriptor descriptor = logEntry.descriptor();
      Difference known = differences.getOrDefault(item, new Difference(item.subject, item.name, item.tenant, before,
          after, List.of(), List.of(), 0, logEntry.position(), logEntry.time()));
      differences.put(item,
          new Difference(item.subject, item.name, item.tenant, known.before(), after,
              appendDistinct(known.kinds(), logEntry.kind()),
              appendDistinct(known.actors(), descriptor == null ? "" : descriptor.actor()), known.entries() + 1,
              logEntry.position(), logEntry.time()));
    }
  }

  private static List<String> appendDistinct(List<String> known, String next) {
    Set<String> all = new LinkedHashSet<>(known);
    if (!next.isEmpty()) {
      all.add(next);
    }
    return new ArrayList<>(all);
  }

  private static String subjectName(EntryKind kind) {
    return switch (kind) {
      case ROOT_ROTATION_STARTED, ROOT_ROTATION_CLOSED, RECOVERY_SHARDS_GIVEN, TENANT_KEY_ROTATED, CIPHER_KEY_ROTATED,
          CIPHER_KEY_IMPORTED, HOLDER_SHARDS_STORED ->
        "key";
      case MEMBER_CHANGED -> "member";
      default -> switch (kind.subject()) {
        case SECRET, NOTE -> "secret";
        case POLICY -> "policy";
        case ISSUER -> "issuer";
        case TENANT, SCOPE -> "tenant";
        default -> "cluster";
      };
    };
  }

  /**
   * The state that readers saw after the entry at {@code sequence}; empty for nothing, {@link #STATE_UNAVAILABLE} without the
   * tenant's keys.
   */
  private String stateAt(Subject subject, int tenant, String path, long sequence) {
    if (sequence == 0 || !SUBJECTS_WITH_STATE.contains(subject)) {
      return "";
    }
    try {
      if (subject == Subject.ISSUER) {
        return IssuerSummary.asOf(store, tenant, path, sequence);
      }
      PointInTimeView past = store.history().asOf(sequence);
      return subject == Subject.SECRET
          ? past.version(tenant, path, 0).map(version -> "version " + version.number()).orElse("")
          : past.policy(tenant, path).map(ChangeReport::describe).orElse("");
    } catch (SealedException e) {
      if (!store.sealManager().isUnsealed()) {
        throw e;
      }
      return STATE_UNAVAILABLE;
    }
  }

  private static String describe(ActivePolicy policy) {
    return "version " + policy.version() + ": " + policy.text().describe();
  }
}
