package io.spike.nexus.incident;

import io.spike.store.incident.Finding.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Decides how the values of a pruned or destroyed version are followed. Not thread-safe. */
final class RemovedVersions {

  private final ScanContext scan;
  private final EntryNames names;
  private final NavigableMap<Long, List<Item>> credentialsBySource = new TreeMap<>();

  RemovedVersions(ScanContext scan) {
    this.scan = scan;
    this.names = scan.names();
    for (Item credential : scan.incident().items(Kind.CREDENTIAL)) {
      credential.finding.entries()
          .forEach(source -> credentialsBySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(credential));
    }
  }

  /** Whether a scan has listed the version's credentials, and has lost track of none. */
  boolean isTracked(long entry) {
    List<Item> credentials = credentialsBySource.getOrDefault(entry, List.of());
    return credentials.stream().flatMap(each -> each.finding.references().stream())
        .anyMatch(each -> each.entry() == entry)
        && credentials.stream()
            .allMatch(each -> each.isResolved() || Credential.wasReplaced(each.finding) || each.finding
                .references().stream().anyMatch(kept -> !kept.position().isEmpty() && names.hasValue(kept.entry())));
  }

  /** The kept versions that are assumed to be known in place of a secret's removed ones. */
  List<Long> standInsFor(Item secret) {
    if (secret.isResolved() || !names.hasKeys(secret.finding.tenant())) {
      return List.of();
    }
    return secret.finding.entries().stream().filter(entry -> !names.hasValue(entry))
        .flatMap(entry -> scan.values().successorOf(entry).filter(next -> !hasTrackedVersion(entry, next)).stream())
        .filter(next -> !secret.finding.entries().contains(next)).distinct().toList();
  }

  /** Replacing credentials prunes versions too, and the new values must not then count as known. */
  private boolean hasTrackedVersion(long from, long before) {
    long secret = names.secretOf(from);
    return credentialsBySource.subMap(from, before).keySet().stream()
        .anyMatch(entry -> names.secretOf(entry) == secret && isTracked(entry));
  }
}
