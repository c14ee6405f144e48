package io.spike.nexus.incident;

import io.spike.api.IncidentItem;
import io.spike.api.SecretUsesRequest;
import io.spike.nexus.access.Principal;
import io.spike.nexus.incident.DebtReviewCache.Open;
import io.spike.nexus.incident.DebtReviewCache.Reviewed;
import io.spike.nexus.incident.DebtReviewCache.Snapshot;
import io.spike.nexus.incident.DebtReviewCache.TenantAccess;
import io.spike.nexus.incident.LogChanges.Effect;
import io.spike.nexus.inspect.exposure.ChangedValues;
import io.spike.nexus.inspect.exposure.ExposedValues;
import io.spike.nexus.inspect.exposure.ValueDependencies;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.log.ReadView;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.index.IndexReader;
import io.spike.store.log.LogPosition;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reviews all incidents for one run of the rotation debt. An incident is scanned again only if a change since the
 * viewer's last run could affect it. Not thread-safe.
 */
final class DebtScan {
  private static final Set<Kind> VALUE_KINDS = Set.of(Kind.SECRET, Kind.COPY, Kind.CREDENTIAL);
  /** Limits how long an item stays listed after its version has expired, which leaves no entry. */
  private static final Duration MAX_AGE_IF_OPEN = Duration.ofMinutes(10);

  private final ScanContext.Services services;
  private final Principal viewer;
  private final @Nullable Integer scope;
  private final IndexReader indexReader;
  private final ReadView view;
  private final IncidentRecords records;
  private final EntryNames names;
  private final ExposedValues values;
  private final Map<Long, ValueDependencies> dependenciesByEntry = new HashMap<>();

  DebtScan(ScanContext.Services services, Principal viewer, @Nullable Integer scope, IndexReader indexReader,
      ReadView view) {
    this.services = services;
    this.viewer = viewer;
    this.scope = scope;
    this.indexReader = indexReader;
    this.view = view;
    this.records = new IncidentRecords(services.store());
    this.names = new EntryNames(services.store());
    // Without marks, because each incident disregards others.
    this.values = services.exposure().values(viewer, view, indexReader, scope, (_, _) -> true);
  }

  DebtReview run(DebtReviewCache cache, IncidentScan.Depth depth, SecretUsesRequest request) {
    DebtReviewCache.View key = DebtReviewCache.View.of(viewer, depth);
    LogPosition position = view.state().position();
    Map<Integer, TenantAccess> tenants = (scope == null ? view.state().tenants().keySet() : Set.of(scope)).stream()
        .collect(Collectors.toUnmodifiableMap(tenant -> tenant, this::accessTo));
    Map<IncidentId, Reviewed> reviewed = new HashMap<>(cache.get(key)
        .filter(last -> !last.incidents().isEmpty() && last.position().clusterEpoch() == position.clusterEpoch()
            && tenants.entrySet().containsAll(last.tenants().entrySet()))
        .map(this::unaffectedSince).orElse(Map.of()));
    List<DebtReview> reviews = new ArrayList<>();
    for (IncidentId id : records.list(scope)) {
      Reviewed known = reviewed.get(id);
      if (known != null) {
        reviews.add(known.review());
        continue;
      }
      StoredIncident incident = records.load(id);
      if (!request.within().isEmpty() && canScanInPart(incident)) {
        reviews.add(reviewOf(scan(incident, depth, item -> affects(item, request), request::reaches)));
        continue;
      }
      boolean wasScanned = incident.wasScanned();
      IncidentScan.Result scan = scan(incident, wasScanned ? depth : IncidentScan.Depth.RECORDS, _ -> true, _ -> true);
      reviews.add(reviewOf(scan));
      boolean isOpen = scan.summary().isOpen();
      if (wasScanned || !isOpen) {
        reviewed.put(id, new Reviewed(incident.head(),
            incident.items().stream().map(Item::kind).collect(Collectors.toUnmodifiableSet()), dependenciesOf(incident),
            reviews.getLast(), isOpen ? new Open(services.clock().instant(), accessStatesOf(scan)) : null));
      }
    }
    cache.put(key, new Snapshot(position, tenants, Map.copyOf(reviewed)));
    return DebtReview.merge(reviews);
  }

  private DebtReview reviewOf(IncidentScan.Result scan) {
    return DebtReview.of(Stream.of(scan), names, scope == null);
  }

  /** Any item can reopen a closed incident, and an accepted credential counts only with all its secrets. */
  private static boolean canScanInPart(StoredIncident incident) {
    return incident.wasScanned() && !incident.isClosed() && !incident.isDiscarded()
        && incident.items(Kind.CREDENTIAL).stream().noneMatch(Item::isAccepted);
  }

  /** An item outside the requested paths can settle rows and gaps inside them, if it is accepted or has a removed value. */
  private boolean affects(Item item, SecretUsesRequest request) {
    if (item.kind() != Kind.SECRET && item.kind() != Kind.COPY) {
      return isAboutAccess(item);
    }
    return item.isAccepted()
        || !Stream.concat(item.finding.entries().stream(), item.finding.copies().stream().map(Finding.Copy::holder))
            .allMatch(names::hasValue)
        || request.includes(names.fullPath(item.secretEntry()));
  }

  private static boolean isAboutAccess(Item item) {
    return !VALUE_KINDS.contains(item.kind()) && item.kind() != Kind.EXPORT;
  }

  private static Map<Long, IncidentItem.State> accessStatesOf(IncidentScan.Result scan) {
    return scan.items().entrySet().stream()
        .filter(each -> isAboutAccess(scan.incident().item(each.getKey()).orElseThrow()))
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> each.getValue().state()));
  }

  private TenantAccess accessTo(int tenant) {
    if (!names.hasKeys(tenant)) {
      return TenantAccess.NO_KEYS;
    }
    String anyPath = new TenantPath(names.tenantName(tenant), "-").fullPath();
    if (!services.authorizer().isClosedToOperators(anyPath)) {
      return TenantAccess.OPEN;
    }
    return values.mayRead(anyPath) ? TenantAccess.CLOSED_BUT_READABLE : TenantAccess.CLOSED;
  }

  private Map<IncidentId, Reviewed> unaffectedSince(Snapshot last) {
    LogChanges changes = new LogChanges(services.store(), scope, last.position().sequence(), view.state().sequence());
    if (changes.has(Effect.ANYTHING) || (changes.has(Effect.POLICIES) && !viewer.isAdministrator())) {
      return Map.of();
    }
    Predicate<Long> isCopied = new ChangedValues(values, changes.secrets())::mayServeValueOf;
    Predicate<Long> isLive = changes.has(Effect.SECRET_IDS) && viewer.isAdministrator()
        ? isCopied.or(secretIdTest())
        : isCopied;
    Map<IncidentId, Reviewed> unaffected = new HashMap<>();
    last.incidents().forEach((id, known) -> {
      if (records.head(id) == known.head() && Collections.disjoint(changes.secrets(), known.dependencies().paths())
          && !hasAccessChanged(id, known, changes) && known.dependencies().versions().stream().noneMatch(isLive)) {
        unaffected.put(id, known);
      }
    });
    return unaffected;
  }

  /** Tests whether a version has a secret ID that is or was registered. */
  private Predicate<Long> secretIdTest() {
    var finder = services.issuers().secretIdFinder(names.tenantsIn(scope));
    Map<Long, Boolean> results = new HashMap<>();
    return version -> results.computeIfAbsent(version, _ -> {
      List<IssuerHistory.FoundSecretId> found = new ArrayList<>();
      if (values.mayRead(names.fullPath(version))) {
        values.forEachCredential(version, text -> finder.apply(text).ifPresent(found::add));
      }
      return !found.isEmpty();
    });
  }

  /** Compares no values. */
  private boolean hasAccessChanged(IncidentId id, Reviewed known, LogChanges changes) {
    Open open = known.open();
    if (open != null) {
      // Tokens and grants also end without an entry.
      return changes.has(Effect.ACCESS) || changes.has(Effect.SECRET_IDS)
          || services.clock().instant().isAfter(open.scannedAt().plus(MAX_AGE_IF_OPEN))
          || !accessStatesOf(scanAccess(id)).equals(open.accessStates());
    }
    boolean isAffected = changes.has(Effect.ACCESS)
        || (changes.has(Effect.POLICIES) && known.kinds().contains(Kind.POLICY))
        || (changes.has(Effect.SECRET_IDS) && known.kinds().contains(Kind.SECRET_IDS));
    return isAffected && scanAccess(id).summary().isOpen();
  }

  private IncidentScan.Result scanAccess(IncidentId id) {
    return scan(records.load(id), IncidentScan.Depth.STATE, DebtScan::isAboutAccess, _ -> true);
  }

  private IncidentScan.Result scan(StoredIncident incident, IncidentScan.Depth depth, Predicate<Item> selection,
      Predicate<String> listsCopiesIn) {
    return IncidentScan.run(services, incident,
        new IncidentScan.Request(viewer, depth, List.of(), selection, listsCopiesIn), indexReader, view);
  }

  private ValueDependencies dependenciesOf(StoredIncident incident) {
    Set<Long> entries = new HashSet<>();
    for (Item item : incident.items(VALUE_KINDS.toArray(Kind[]::new))) {
      entries.addAll(item.finding.entries());
      item.finding.copies().forEach(copy -> entries.addAll(List.of(copy.source(), copy.holder())));
      item.finding.references().forEach(reference -> entries.add(reference.entry()));
    }
    return ValueDependencies.union(entries.stream().filter(entry -> names.hasKeys(names.header(entry).tenant()))
        .map(entry -> dependenciesByEntry.computeIfAbsent(entry, _ -> ValueDependencies.of(values, entry))).toList());
  }
}
