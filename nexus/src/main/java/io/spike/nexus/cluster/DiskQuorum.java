package io.spike.nexus.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether the cluster must stop growing: when the nodes outside their {@link DiskReserve} are no quorum. A
 * minority that runs full exits and the rest serve on. Not thread-safe.
 */
final class DiskQuorum {

  /** How long a silent node still counts, so that a restart beside one full node interrupts nothing. */
  static final Duration GRACE = Duration.ofMinutes(2);

  private record Report(boolean inReserve, long nanos) {}

  private final Map<String, Report> reports = new HashMap<>();

  /**
   * Returns the members whose disks stop the cluster; empty if it may grow.
   *
   * @param inReserve what the nodes that responded have reported, by name
   */
  List<String> update(Set<String> members, Map<String, Boolean> inReserve, long nowNanos) {
    inReserve.forEach((node, reached) -> reports.put(node, new Report(reached, nowNanos)));
    members.forEach(node -> reports.putIfAbsent(node, new Report(false, nowNanos)));
    reports.keySet().retainAll(members);
    long withSpace = reports.values().stream()
        .filter(report -> !report.inReserve && nowNanos - report.nanos < GRACE.toNanos()).count();
    return withSpace > members.size() / 2
        ? List.of()
        : reports.entrySet().stream().filter(node -> node.getValue().inReserve).map(Map.Entry::getKey).sorted()
            .toList();
  }
}
