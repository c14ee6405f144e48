package io.spike.nexus.cluster;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Whether the loss of one zone can be borne. Pure functions of where everybody stands; who has no zone stands alone. */
final class ZoneSpread {

  private ZoneSpread() {}

  /** The zone without which nodes are no majority, in one clause; empty where there is none, or too few nodes to bear any loss. */
  static Optional<String> ofVoters(Collection<String> zones) {
    return zones.size() < 3
        ? Optional.empty()
        : largest(zones).filter(zone -> 2 * (zones.size() - zone.getValue()) <= zones.size())
            .map(zone -> "zone " + zone.getKey() + " has " + zone.getValue() + " of " + zones.size()
                + " nodes: without it nothing can be written");
  }

  /** The zone without which the Keepers' shards do not open the store; as above. */
  static Optional<String> ofKeepers(Collection<String> zones, int threshold) {
    return largest(zones).filter(zone -> zones.size() - zone.getValue() < threshold && zones.size() > threshold)
        .map(zone -> "zone " + zone.getKey() + " has " + zone.getValue() + " of " + zones.size()
            + " Keepers: without it no node that starts gets the root key");
  }

  private static Optional<Map.Entry<String, Integer>> largest(Collection<String> zones) {
    Map<String, Integer> sizes = new TreeMap<>();
    zones.stream().filter(zone -> !zone.isEmpty()).forEach(zone -> sizes.merge(zone, 1, Integer::sum));
    return sizes.entrySet().stream().max(Map.Entry.comparingByValue());
  }
}
