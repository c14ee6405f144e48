package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.ListIncidentsResponse;
import io.spike.api.ListIncidentsResponse.SecretItem;
import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.query.AuditCoverage;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stored items that are about one secret. It runs for each view of a secret in the console, so it searches no
 * audit records and assesses no other items. Thread-safe.
 */
record SecretItemSearch(ScanContext.Services services) {

  /** @param scope the only tenant whose incidents the viewer may see; null for all */
  ListIncidentsResponse find(Principal viewer, @Nullable Integer scope, String path) throws Exception {
    IncidentRecords records = new IncidentRecords(services.store());
    String tenant = TenantPath.tenantOfPrefix(path);
    return services.trail().runAsNode((indexReader, view) -> {
      List<Long> itemIds = itemIds(path);
      IncidentScan.Request request = new IncidentScan.Request(viewer, IncidentScan.Depth.STATE, List.of(),
          item -> itemIds.contains(item.finding.id()));
      List<SecretItem> items = new ArrayList<>();
      List<String> unscanned = new ArrayList<>();
      List<AuditGap> gaps = new ArrayList<>(new AuditCoverage(services.store()).sealedTenants().stream()
          .filter(gap -> scope == null && gap.tenant().equals(tenant)).toList());
      LeakItemSearch leaks = new LeakItemSearch(services, viewer, path, indexReader, view);
      for (IncidentId id : records.list(scope)) {
        if (id.scope() != null && !id.tenantName().equals(tenant)) {
          continue;
        }
        StoredIncident incident = records.load(id);
        items.addAll(leaks.findItems(incident));
        leaks.findGap(incident).ifPresent(gaps::add);
        if (!incident.wasScanned()) {
          unscanned.add(id.toString());
        } else if (itemIds.stream().anyMatch(item -> incident.item(item).isPresent())) {
          IncidentScan.Result scan = IncidentScan.run(services, incident, request, indexReader, view);
          // An administrator sees a hidden copy without its name, which a match here would reveal.
          scan.sortedItems().stream().filter(item -> item.name().equals(path))
              .forEach(item -> items.add(new SecretItem(id.toString(), scan.summary().subject(), item)));
        }
      }
      return new ListIncidentsResponse(List.of(), gaps, "", null, items, unscanned);
    });
  }

  private List<Long> itemIds(String path) {
    EntryNames names = new EntryNames(services.store());
    return names.secretAt(path).stream().map(secret -> names.header(secret.firstSequence()))
        .flatMap(entry -> Stream.of(Kind.SECRET, Kind.COPY).map(kind -> Item.newFinding(kind, entry).id())).toList();
  }
}
