package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.DerivedKey;
import io.spike.api.IncidentItem;
import io.spike.api.MarkPlanRequest;
import io.spike.api.MarkPlanResponse;
import io.spike.api.MarkStep;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.store.EventStore;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plans the non-secret marks that cover some rows of an incident, and none of its other credentials. The client sets them
 * with ordinary requests. Thread-safe.
 */
public final class MarkPlans {

  private final EventStore store;
  private final Incidents incidents;

  MarkPlans(EventStore store, Incidents incidents) {
    this.store = store;
    this.incidents = incidents;
  }

  public Result<MarkPlanResponse> preview(Call call, MarkPlanRequest request) throws Exception {
    return new Result<>(scanAndPlan(call, incidents.require(call, request.id()), request, new ArrayList<>()),
        store.state().position());
  }

  public Result<MarkPlanResponse> plan(Call call, MarkPlanRequest request) throws Exception {
    IncidentId id = incidents.require(call, request.id());
    Incidents.requireValid(request.reason(), false);
    incidents.requireImpartial(call, id);
    List<Long> covered = new ArrayList<>();
    MarkPlanResponse plan = scanAndPlan(call, id, request, covered);
    if (request.reason().isBlank() && !plan.needsReason().isEmpty()) {
      throw Failure.badRequest("nothing was marked: a value that looks like a credential needs a reason; say why it is"
          + " not secret with --reason");
    }
    if (!request.reason().isBlank() && !covered.isEmpty()) {
      incidents.recordMarking(call, id, covered, request.reason());
    }
    return new Result<>(plan, store.state().position());
  }

  /** @param covered gets the rows that the steps cover */
  private MarkPlanResponse scanAndPlan(Call call, IncidentId id, MarkPlanRequest request, List<Long> covered)
      throws Exception {
    String job = ScanJobs.idOf(request.after());
    IncidentScan.Result scan = incidents.scan(call, id, job).map(IncidentScanner.Outcome::scan).orElse(null);
    if (scan == null) {
      return new MarkPlanResponse(List.of(), List.of(), List.of(), job, null);
    }
    Set<String> selected = Set.copyOf(request.items());
    Map<Long, IncidentItem> rows = scan.itemsAndCredentials();
    rows.values().removeIf(row -> !selected.contains(row.id()));
    if (rows.size() < selected.size()) {
      throw Failure.notFound("the incident has no item with one of these IDs; see 'spike incident get " + id + "'");
    }
    rows.values().removeIf(row -> row.state() == IncidentItem.State.RESOLVED && row.places().isEmpty());
    Marks marks = new Marks(scan.credentials().values(), selected, request.local());
    List<String> refused = new ArrayList<>();
    List<String> needsReason = new ArrayList<>();
    rows.forEach((item, row) -> marks.findObstacle(row).ifPresentOrElse(
        obstacle -> refused.add(row.name() + " " + obstacle), () -> {
          marks.add(row);
          covered.add(item);
          if (!row.setting()) {
            needsReason.add(row.name());
          }
        }));
    return new MarkPlanResponse(marks.namesByScope.entrySet().stream()
        .map(each -> stepOf(each.getKey(), each.getValue())).toList(), refused, needsReason, "", null);
  }

  private MarkStep stepOf(String scope, Set<String> names) {
    String tenant = TenantPath.tenantOfPrefix(scope);
    boolean isTenant = scope.equals(DerivedKey.tenantRoot(scope));
    Set<String> existing = new MarkHistory(store).entriesByName(scope).keySet();
    return new MarkStep(tenant, isTenant ? "" : scope,
        !isTenant ? scope : tenant.isEmpty() ? "all secrets outside tenants" : "all secrets of tenant " + tenant,
        names.stream().filter(existing::contains).toList(), List.copyOf(names));
  }

  /** Chooses the scope of each mark. */
  private static final class Marks {

    /** By the path of a secret, or the root of a tenant. */
    final SortedMap<String, Set<String>> namesByScope = new TreeMap<>();
    /** The secrets in which a name covers a credential that is not selected. */
    private final Map<String, Set<String>> otherPaths = new TreeMap<>();
    /** A replaced credential has no places, but its new value has the same name. */
    private final Set<String> replaced;
    private final boolean isLocal;

    Marks(Collection<IncidentItem> credentials, Set<String> selected, boolean isLocal) {
      this.isLocal = isLocal;
      credentials.stream().filter(row -> !selected.contains(row.id())).flatMap(row -> row.places().stream())
          .forEach(place -> List.of(place.key(), place.field())
              .forEach(name -> otherPaths.computeIfAbsent(name, _ -> new TreeSet<>()).add(place.path())));
      replaced = credentials.stream()
          .filter(row -> row.places().isEmpty() && !row.basis().equals(IncidentItem.EVIDENCE))
          .map(IncidentItem::name).collect(Collectors.toSet());
    }

    Optional<String> findObstacle(IncidentItem row) {
      return namedPlaces(row).isEmpty()
          ? Optional.of("has no current value with a name of its own")
          : namedPlaces(row).stream().filter(place -> othersWithNameOf(place).contains(place.path())).findFirst()
              .map(place -> "has the same name as another credential in " + place.path());
    }

    void add(IncidentItem row) {
      for (CredentialPlace place : namedPlaces(row)) {
        String root = DerivedKey.tenantRoot(place.path());
        boolean staysInSecret = isLocal || place.localMark() || replaced.contains(place.mark())
            || othersWithNameOf(place).stream().map(DerivedKey::tenantRoot).anyMatch(root::equals);
        namesByScope.computeIfAbsent(staysInSecret ? place.path() : root, _ -> new TreeSet<>()).add(place.mark());
      }
    }

    private Set<String> othersWithNameOf(CredentialPlace place) {
      return otherPaths.getOrDefault(place.mark(), Set.of());
    }

    private static List<CredentialPlace> namedPlaces(IncidentItem row) {
      return row.places().stream().filter(place -> !place.mark().isEmpty()).toList();
    }
  }
}
