package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.ComparisonRules.Zone;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.exposure.ValueIndex.Candidate;
import io.spike.nexus.inspect.exposure.VersionOrigins.Origin;
import io.spike.store.EventStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reports what a search for a version's copies leaves out. No gap depends on a match. For one page; not thread-safe. */
final class SearchCoverage {

  private final EventStore store;
  private final ComparisonRules rules;
  private final CopyGaps gaps;
  private final List<Origin> indexedOrigins;
  /** The zones that contain every indexed version. */
  private final Set<Zone> commonZones = new HashSet<>();
  private final Map<Origin, Boolean> isCoveredByOrigin = new HashMap<>();
  private final List<String> unreportedTenants;
  private final Map<Integer, VersionAt> tooLarge = new TreeMap<>();

  /** @param eligible loads a version, if the search would list it */
  SearchCoverage(EventStore store, ValueIndex index, ComparisonRules rules, CopyGaps gaps,
      Function<Candidate, Optional<VersionAt>> eligible) {
    this.store = store;
    this.rules = rules;
    this.gaps = gaps;
    this.indexedOrigins = index.origins().stream().sorted(Comparator.comparingInt(Origin::tenant)).toList();
    indexedOrigins.stream().findFirst().map(rules::zonesOf).ifPresent(commonZones::addAll);
    indexedOrigins.forEach(origin -> commonZones.retainAll(rules.zonesOf(origin)));
    this.unreportedTenants = indexedOrigins.stream().filter(origin -> !rules.isReadable(origin)).map(this::tenantOf)
        .distinct().collect(Collectors.toCollection(ArrayList::new));
    index.withoutText().stream().filter(each -> rules.isReadable(each.origin()))
        .forEach(each -> tooLarge.computeIfAbsent(each.origin().tenant(), _ -> eligible.apply(each).orElse(null)));
  }

  /** Reports the gaps of a search from this version. Returns whether every version shares a zone with it. */
  boolean check(VersionAt source, Origin origin) {
    boolean isCovered = isCoveredByOrigin.computeIfAbsent(origin, this::checkZones);
    if (rules.mayRead(source)) {
      // One for each tenant, so that a decision on one covers no other.
      unreportedTenants.forEach(gaps::addTextNotSearched);
      unreportedTenants.clear();
      tooLarge.values().forEach(each -> gaps.addTextTooLarge(each.path()));
      tooLarge.clear();
    } else {
      gaps.addTextNotSearched(tenantOf(origin));
    }
    return isCovered;
  }

  private boolean checkZones(Origin origin) {
    List<Zone> zones = rules.zonesOf(origin);
    if (zones.stream().anyMatch(commonZones::contains)) {
      return true;
    }
    Optional<Origin> other = indexedOrigins.stream().filter(each -> Collections.disjoint(zones, rules.zonesOf(each)))
        .findFirst();
    other.ifPresent(each -> gaps.addNotCompared(tenantOf(rules.isReadable(origin) ? each : origin)));
    return other.isEmpty();
  }

  /** One is enough if it contains every version. */
  List<Zone> zonesToSearch(Origin origin) {
    List<Zone> zones = rules.zonesOf(origin);
    return zones.stream().filter(commonZones::contains).findFirst().map(List::of).orElse(zones);
  }

  private String tenantOf(Origin origin) {
    return store.tenants().name(origin.tenant()).orElseThrow();
  }
}
