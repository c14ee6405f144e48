package io.spike.nexus.incident;

import io.spike.nexus.access.Principal;
import io.spike.nexus.incident.ClosedIncidentCache.Closed;
import io.spike.nexus.incident.ClosedIncidentCache.Snapshot;
import io.spike.nexus.incident.ClosedIncidentCache.TenantAccess;
import io.spike.nexus.incident.LogChanges.Effect;
import io.spike.nexus.inspect.exposure.ChangedValues;
import io.spike.nexus.inspect.exposure.ExposedValues;
import io.spike.nexus.inspect.exposure.ValueDependencies;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.log.ReadView;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.index.IndexReader;
import io.spike.store.log.LogPosition;
import io.spike.store.tenant.TenantPath;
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
 * Reviews all incidents for one run of the rotation debt. A closed one is scanned again only if a change since the viewer's
 * last run could reopen it. Not thread-safe.
 */
final class DebtScan {
  private static final Set<Kind> VALUE_KINDS = Set.of(Kind.SECRET, Kind.COPY, Kind.CREDENTIAL);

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

  DebtReview run(ClosedIncidentCache cache, IncidentScan.Depth depth) {
    ClosedIncidentCache.View key = ClosedIncidentCache.View.of(viewer, depth);
    LogPosition position = view.state().position();
    Map<Integer, TenantAccess> tenants = (scope == null ? view.state().tenants().keySet() : Set.of(scope)).stream()
        .collect(Collectors.toUnmodifiableMap(tenant -> tenant, this::accessTo));
    Map<IncidentId, Closed> closed = new HashMap<>(cache.get(key)
        .filter(last -> !last.incidents().isEmpty() && last.position().clusterEpoch() == position.clusterEpoch()
            && tenants.entrySet().containsAll(last.tenants().entrySet()))
        .map(this::unaffectedSince).orElse(Map.of()));
    List<DebtReview> reviews = new ArrayList<>();
    for (IncidentId id : records.list(scope)) {
      Closed known = closed.get(id);
      if (known != null) {
        reviews.add(known.review());
        continue;
      }
      StoredIncident incident = records.load(id);
      IncidentScan.Result scan = scan(incident, incident.wasScanned() ? depth : IncidentScan.Depth.RECORDS, _ -> true);
      reviews.add(DebtReview.of(Stream.of(scan), names, scope == null));
      if (!scan.summary().isOpen()) {
        closed.put(id, new Closed(incident.head(),
            incident.items().stream().map(Item::kind).collect(Collectors.toUnmodifiableSet()), dependenciesOf(incident),
            reviews.getLast()));
      }
    }
    cache.put(key, new Snapshot(position, tenants, Map.copyOf(closed)));
    return DebtReview.merge(reviews);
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

  private Map<IncidentId, Closed> unaffectedSince(Snapshot last) {
    LogChanges changes = new LogChanges(services.store(), scope, last.position().sequence(), view.state().sequence());
    if (changes.has(Effect.ANYTHING) || (changes.has(Effect.POLICIES) && !viewer.isAdministrator())) {
      return Map.of();
    }
    Predicate<Long> isCopied = new ChangedValues(values, changes.secrets())::mayServeValueOf;
    Predicate<Long> isLive = changes.has(Effect.SECRET_IDS) && viewer.isAdministrator()
        ? isCopied.or(secretIdTest())
        : isCopied;
    Map<IncidentId, Closed> unaffected = new HashMap<>();
    last.incidents().forEach((id, closed) -> {
      if (records.head(id) == closed.head() && Collections.disjoint(changes.secrets(), closed.dependencies().paths())
          && closed.dependencies().versions().stream().noneMatch(isLive) && !hasRegainedAccess(id, closed, changes)) {
        unaffected.put(id, closed);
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
  private boolean hasRegainedAccess(IncidentId id, Closed closed, LogChanges changes) {
    boolean isAffected = changes.has(Effect.ACCESS)
        || (changes.has(Effect.POLICIES) && closed.kinds().contains(Kind.POLICY))
        || (changes.has(Effect.SECRET_IDS) && closed.kinds().contains(Kind.SECRET_IDS));
    return isAffected && scan(records.load(id), IncidentScan.Depth.STATE,
        item -> !VALUE_KINDS.contains(item.kind()) && item.kind() != Kind.EXPORT).summary().isOpen();
  }

  private IncidentScan.Result scan(StoredIncident incident, IncidentScan.Depth depth, Predicate<Item> selection) {
    return IncidentScan.run(services, incident, new IncidentScan.Request(viewer, depth, List.of(), selection),
        indexReader,
        view);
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
