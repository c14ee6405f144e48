package io.spike.raft.model;

import java.util.Set;

/**
 * The voting members by Raft peer ID; {@code previous} is empty unless a membership change is in progress (joint
 * consensus).
 */
public record Voters(Set<String> current, Set<String> previous) {

  /** Whether {@code nodes} are a majority of each set. */
  public boolean isMajority(Set<String> nodes) {
    return isMajority(current, nodes) && (previous.isEmpty() || isMajority(previous, nodes));
  }

  private static boolean isMajority(Set<String> all, Set<String> nodes) {
    return 2 * all.stream().filter(nodes::contains).count() > all.size();
  }
}
