package io.spike.nexus.incident;

import io.spike.api.IncidentCounts;
import io.spike.api.IncidentItem;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The items and credentials of an incident as one viewer sees them.
 *
 * @param items by ID, in the order in which to resolve them
 * @param credentials by ID
 */
record ScanRows(Map<Long, IncidentItem> items, Map<Long, IncidentItem> credentials, List<String> notes) {

  /** Sources are assessed before their copies, those before the credentials, and an export after its contents. */
  static ScanRows of(ScanContext scan, ItemAssessor assessor, IncidentScan.Request request) {
    StoredIncident incident = scan.incident();
    Predicate<Item> selection = request.selection();
    // A credential can be in any secret, but a secret depends only on its own credentials.
    boolean needsAll = incident.items(Kind.CREDENTIAL).stream().anyMatch(selection);
    Map<Item, Status> statuses = new LinkedHashMap<>();
    Stream.of(Kind.SECRET, Kind.COPY).map(incident::items).flatMap(List::stream)
        .filter(item -> (needsAll || selection.test(item)) && assessor.isVisible(item))
        .forEach(item -> statuses.put(item, assessor.assess(item)));
    CredentialReview review = new CredentialReview(scan, assessor,
        needsAll ? incident.items(Kind.CREDENTIAL) : credentialsOf(scan, statuses.keySet()));
    review.run(statuses, request.depth());
    incident.items().stream().filter(item -> !Set.of(Kind.SECRET, Kind.COPY, Kind.CREDENTIAL).contains(item.kind()))
        .filter(selection)
        .sorted(Comparator.comparing((Item each) -> each.kind() == Kind.EXPORT).thenComparing(Item::kind))
        .forEach(item -> statuses.put(item, assessor.assess(item)));

    boolean listsValues = request.depth() == IncidentScan.Depth.COMPLETE && CredentialReview.canAddCredentials(scan);
    UnlistedValues unlisted = new UnlistedValues(scan);
    Map<Long, IncidentItem> items = review.describeAsItems(selection);
    statuses.keySet().removeIf(selection.negate());
    Set<Long> coveredLogins = new PersonLogins(scan).coveredItems();
    statuses.forEach((item, status) -> {
      IncidentItem row = assessor.describe(item, status);
      boolean needsReview = listsValues && item.kind() == Kind.SECRET && row.needsForce() && !review.covers(item);
      row = row.with(needsReview ? unlisted.placesIn(item) : List.of(),
          review.covers(item) || coveredLogins.contains(item.finding.id()));
      items.put(item.finding.id(), row.withSetting(listsValues && !row.covered() && unlisted.isSetting(item, row)));
    });
    return new ScanRows(sort(incident, items), review.describe(selection), listsValues
        ? unlisted.noteAbout(review).stream().toList()
        : List.of());
  }

  /** The stored credentials of the versions that these items come from. */
  private static List<Item> credentialsOf(ScanContext scan, Set<Item> secrets) {
    Set<Long> sources = secrets.stream().flatMap(item -> Stream.concat(item.finding.entries().stream(),
        item.finding.copies().stream().map(Finding.Copy::source))).collect(Collectors.toSet());
    return scan.incident().items(Kind.CREDENTIAL).stream()
        .filter(each -> !Collections.disjoint(sources, each.finding.entries())).toList();
  }

  private static Map<Long, IncidentItem> sort(StoredIncident incident, Map<Long, IncidentItem> items) {
    Map<Long, IncidentItem> sorted = new LinkedHashMap<>();
    items.entrySet().stream()
        .sorted(Comparator
            .comparing((Map.Entry<Long, IncidentItem> each) -> incident.item(each.getKey()).orElseThrow().kind())
            .thenComparing(each -> each.getValue().name()))
        .forEach(each -> sorted.put(each.getKey(), each.getValue()));
    return sorted;
  }

  /** Everything on which a person can decide, by ID. */
  Map<Long, IncidentItem> all() {
    Map<Long, IncidentItem> all = new LinkedHashMap<>(items);
    all.putAll(credentials);
    return all;
  }

  IncidentCounts countTasks() {
    return IncidentCounts.of(
        Stream.concat(items.values().stream().filter(item -> !item.covered()), credentials.values().stream()).toList());
  }
}
