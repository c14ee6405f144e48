package io.spike.nexus.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the disk space that a quorum has, which decides what the cluster refuses. A minority that runs full exits and
 * the rest serve on. Not thread-safe.
 */
final class DiskQuorum {

  /** How long a silent node still counts, so that a restart beside one full node interrupts nothing. */
  static final Duration GRACE = Duration.ofMinutes(2);

  private record Report(DiskSpace space, long nanos) {}

  private final Map<String, Report> reports = new HashMap<>();

  /**
   * Returns the fullest disk of the quorum with the most space; without a quorum, of the nodes that respond.
   *
   * @param responses what the nodes that responded have reported, by name
   */
  DiskSpace update(Set<String> members, Map<String, DiskSpace> responses, long nowNanos) {
    responses.forEach((node, space) -> reports.put(node, new Report(space, nowNanos)));
    members.forEach(node -> reports.putIfAbsent(node, new Report(DiskSpace.AMPLE, nowNanos)));
    reports.keySet().retainAll(members);
    return reports.values().stream().filter(report -> nowNanos - report.nanos < GRACE.toNanos()).map(Report::space)
        .sorted(DiskSpace.EMPTIEST_FIRST).limit(members.size() / 2 + 1).max(DiskSpace.EMPTIEST_FIRST)
        .orElse(DiskSpace.AMPLE);
  }

  /** The members that last reported this level or a worse one. */
  List<String> membersAt(DiskSpace.Level level) {
    return reports.entrySet().stream().filter(node -> node.getValue().space.hasReached(level)).map(Map.Entry::getKey)
        .sorted().toList();
  }
}
