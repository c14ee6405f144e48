package io.spike.nexus.cluster;

import io.spike.api.cluster.ProblemCode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks whether the cluster keeps its quorum, and enough Keepers (holders of root key shards) to unseal, if one
 * availability zone fails. A member without a zone counts as its own zone. Stateless.
 */
final class ZoneSpread {

  private ZoneSpread() {}

  /**
   * Describes the zone whose loss would break the quorum; empty if there is none, or too few nodes to survive any loss.
   */
  static Optional<String> quorumRisk(Collection<String> zones) {
    return zones.size() < 3
        ? Optional.empty()
        : largestZone(zones).filter(zone -> 2 * (zones.size() - zone.getValue()) <= zones.size())
            .map(zone -> "zone " + zone.getKey() + " has " + zone.getValue() + " of " + zones.size()
                + " nodes: if it fails, the cluster loses quorum");
  }

  /** Likewise, the zone whose loss would leave too few Keeper shards to unseal. */
  static Optional<String> unsealRisk(Collection<String> zones, int threshold) {
    return largestZone(zones).filter(zone -> zones.size() - zone.getValue() < threshold && zones.size() > threshold)
        .map(zone -> "zone " + zone.getKey() + " has " + zone.getValue() + " of " + zones.size()
            + " Keepers: if it fails, restarted nodes cannot unseal");
  }

  /** Empty for fewer than three nodes, which already have the problem that they tolerate no failure. */
  static List<NodeProblem> missingZones(int nodes, boolean nodesHaveZones, boolean keepersHaveZones) {
    if (nodes < 3 || (nodesHaveZones && keepersHaveZones)) {
      return List.of();
    }
    if (nodesHaveZones) {
      return List.of(new NodeProblem(ProblemCode.ZONES_NOT_CHECKED, "SPIKE_NEXUS_KEEPER_ZONES is not set"));
    }
    NodeProblem unknown = new NodeProblem(ProblemCode.ZONES_NOT_CHECKED, "not all nodes have SPIKE_NEXUS_ZONE");
    // The chart accepts that problem if it requires three zones, which are enough for every size but this one.
    return nodes == 4
        ? List.of(unknown, new NodeProblem(ProblemCode.ZONE_INDISPENSABLE, "4 nodes are not known to be in 4 zones"))
        : List.of(unknown);
  }

  private static Optional<Map.Entry<String, Integer>> largestZone(Collection<String> zones) {
    Map<String, Integer> sizes = new TreeMap<>();
    zones.stream().filter(zone -> !zone.isEmpty()).forEach(zone -> sizes.merge(zone, 1, Integer::sum));
    return sizes.entrySet().stream().max(Map.Entry.comparingByValue());
  }
}
